/**
 * `npm run generate -- mutations` pipes the JSON of `finality mutate --simulate` into this script. It records which properties catch each mutation, for
 * `test/runs/authors/mutations/judge-mutation.slow.test.ts`, and writes the page about that.
 */
import '../../package/parts.ts';
import { writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import type { MutationTableResult } from '../../properties/results/result.ts';
import { mutationsPage, recordedTable } from '../mutations-page.ts';

const table = recordedTable(JSON.parse(await text(process.stdin)) as MutationTableResult);
const rows = table.rows.map((row) => `    ${JSON.stringify(row)}`).join(',\n');
const golden = `{\n  "seed": ${JSON.stringify(table.seed)},\n  "limit": ${table.limit},\n  "rows": [\n${rows}\n  ]\n}\n`;
writeFileSync(new URL('../../test/golden/mutants.json', import.meta.url), golden);
writeFileSync(new URL('../../docs/generated/mutations.md', import.meta.url), mutationsPage(table));
