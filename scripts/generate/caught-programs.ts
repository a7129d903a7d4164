/**
 * `npm run generate -- caught-programs BATCH [VARIANT…]` runs a role's cases on a batch (a folder) of model-written programs: all cases on a correct one, and
 * on a faulty one, which has `breaks`, until a case fails. The clauses that each case finds violated go to `caught-by.json`, and also to `first-run.json` if
 * that has no entry for the program yet. The environment variable `CASES` limits later runs to the ids that match it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  BATCHES,
  brokenIn,
  casesOn,
  isBlamed,
  resultsOf,
} from '../../package/test/conformance/model-written-programs.ts';
import type { CaseResult } from '../../properties/results/result.ts';

const [name, ...wanted] = process.argv.slice(2);
const batch = BATCHES.find((each) => each.name === name);
if (batch === undefined) throw new Error(`name one of ${BATCHES.map((each) => each.name).join(', ')}`);

const programs = [...batch.right, ...batch.faulty];
const unknown = wanted.find((name) => !programs.some(({ variant }) => variant === name));
if (unknown !== undefined) throw new Error(`${batch.name} has no program "${unknown}"`);

for (const each of programs) {
  const { variant } = each;
  if (wanted.length > 0 && !wanted.includes(variant)) continue;
  const isFirst = resultsOf(batch, 'first-run.json')[variant] === undefined;
  const only = batch.role.cases.map(({ id }) => id).filter((id) => isFirst || id.match(process.env.CASES ?? ''));
  const enough = new AbortController();
  const blamed: CaseResult[] = [];
  const judged = (result: CaseResult) => {
    if (!enough.signal.aborted && isBlamed(result)) blamed.push(result);
    if ('breaks' in each && result.verdict.verdict === 'failed') enough.abort('the fault is found');
  };
  await casesOn(batch, variant, { only, onCaseEnd: judged, signal: enough.signal });
  const found = Object.fromEntries(blamed.map((result) => [result.id, brokenIn(result)]));
  for (const file of isFirst ? (['first-run.json', 'caught-by.json'] as const) : (['caught-by.json'] as const)) {
    const rows = Object.entries({ ...resultsOf(batch, file), [variant]: found });
    const lines = rows.map((row) => `  ${row.map((part) => JSON.stringify(part)).join(': ')}`);
    writeFileSync(join(batch.folder, file), `{\n${lines.join(',\n')}\n}\n`);
  }
  const seen = blamed.map(({ id, failed, verdict }) => `${id} ${JSON.stringify(failed[0] ?? verdict)}`);
  process.stdout.write(`${'breaks' in each ? 'faulty' : 'right'} ${variant}: ${seen.join('; ') || 'passes'}\n`);
}
