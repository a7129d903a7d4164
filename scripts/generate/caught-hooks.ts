/**
 * `npm run generate -- caught-hooks [PATTERN]` records in `caught-by.json` which case catches each set of faulty hooks in the tests' corpus, so that a test
 * needs to run only that case. PATTERN selects by `BATCH/NAME`, where a batch is a folder of the corpus. A recorded case stays while it catches the bug.
 * Otherwise the case that failed in the first run ever is tried, and then the default run until a case fails.
 */

import '../../package/parts.ts';
import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import {
  CAUGHT_BY,
  FAULTY_HOOKS,
  type Hooks,
  hooksBlamedIn,
  testHooks,
} from '../../test/conformance/hooks/model-written-hooks.ts';
import { programsMatching } from '../matching.ts';

/** Returns the first case that fails, provided that the first hook which the run blames is a faulty one. */
async function catchOf(hooks: Hooks, options: ConformanceOptions): Promise<string | undefined> {
  const { result } = await testHooks(hooks, options);
  const [blamed = ''] = hooksBlamedIn(result);
  const failed = result.cases.find(({ verdict }) => verdict.verdict === 'failed');
  return hooks.faultyHooks.includes(blamed) ? failed?.id : undefined;
}

async function caseThatCatches(hooks: Hooks): Promise<string | undefined> {
  for (const id of new Set([CAUGHT_BY.of(hooks), hooks.failedAtFirst]))
    if (id !== undefined && (await catchOf(hooks, { cases: [id] })) === id) return id;
  return catchOf(hooks, { failFast: true });
}

const [pattern = ''] = process.argv.slice(2);
for (const hooks of programsMatching(FAULTY_HOOKS, pattern)) {
  const id = await caseThatCatches(hooks);
  if (id === undefined) process.exitCode = 1;
  else CAUGHT_BY.write(hooks, id);
  process.stdout.write(`${hooks.batch}/${hooks.name}: ${id ?? 'no case catches it'}\n`);
}
/** A run may leave a handle open, which would keep this process alive. */
process.exit();
