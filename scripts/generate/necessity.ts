/**
 * `npm run generate -- necessity` pipes the JSON of `finality mutate` into this script. That is the matrix of which property catches which mutation of the
 * reference draft, and of what each rule is needed for. The script records it, one row on a line, for `test/runs/authors/mutations/matrix.full.test.ts`, and
 * writes its page.
 */
import { writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { necessityPage, type RecordedMatrix } from '../necessity-page.ts';

const matrix = JSON.parse(await text(process.stdin)) as RecordedMatrix;
if (matrix.necessity === null || matrix.draft !== 'reference')
  throw new Error('record the whole matrix of the reference');
const lines = (rows: readonly unknown[]) => rows.map((row) => `    ${JSON.stringify(row)}`).join(',\n');
const { draft, properties, rows, controls, necessity } = matrix;
const golden = [
  '{',
  `  "draft": ${JSON.stringify(draft)},`,
  `  "properties": ${JSON.stringify(properties)},`,
  `  "rows": [\n${lines(rows)}\n  ],`,
  `  "controls": [\n${lines(controls)}\n  ],`,
  `  "necessity": {`,
  `  "rules": [\n${lines(necessity.rules)}\n  ],`,
  `  "unremoved": ${JSON.stringify(necessity.unremoved)},`,
  `  "properties": [\n${lines(necessity.properties)}\n  ]`,
  '  }',
  '}',
];
writeFileSync(new URL('../../test/golden/necessity.json', import.meta.url), `${golden.join('\n')}\n`);
writeFileSync(new URL('../../docs/generated/necessity.md', import.meta.url), necessityPage(matrix));
