/**
 * `npm run generate -- caught-hooks [PATTERN]` writes `caught-by.json` for the faulty hooks whose `BATCH/NAME` matches. A recorded case stays
 * while it catches the fault. Otherwise the case of the first run is tried, and then the default run until a case fails.
 */

import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import {
  CAUGHT_BY,
  FAULTY_HOOKS,
  type Hooks,
  hooksBlamedIn,
  testHooks,
} from '../../test/conformance/hooks/model-written-hooks.ts';
import { matching } from '../matching.ts';

/** The first case that fails, if the run blames a faulty hook first. */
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
for (const hooks of matching(FAULTY_HOOKS, pattern)) {
  const id = await caseThatCatches(hooks);
  if (id === undefined) process.exitCode = 1;
  else CAUGHT_BY.write(hooks, id);
  process.stdout.write(`${hooks.batch}/${hooks.name}: ${id ?? 'no case catches it'}\n`);
}
/** A run may leave a handle open, which would keep this process alive. */
process.exit();
