/**
 * Shrinks a failed test of a party, using only sequences of events that the whole system allows. It tries shorter paths to the same transition, then
 * takes steps out, and last tries any shorter path. Each try runs the program again.
 */
import type { PartyPath } from '../paths.ts';
import type { TestedRole } from '../tested-role.ts';
import { hasFailed, type PartyTestResult, type PartyTestRunner } from './test-runner.ts';

/** The most tests in each phase. */
const MAX_TRIES = 150;

export interface Failed {
  readonly path: PartyPath;
  readonly testResult: PartyTestResult;
}

/** Cuts a path and its test after the step that has failed. */
export function upToFailure(tested: TestedRole, path: PartyPath, testResult: PartyTestResult): Failed {
  const { length } = testResult.steps;
  let shorter = path;
  while (shorter.before !== undefined && tested.testOf(shorter.before).stimuli.length >= length)
    shorter = shorter.before;
  const test = { ...testResult.test, stimuli: testResult.test.stimuli.slice(0, length) };
  return { path: shorter, testResult: { ...testResult, test } };
}

export async function shortest(tested: TestedRole, runner: PartyTestRunner, first: Failed): Promise<Failed> {
  const { suite } = tested;
  const tried = new Set<string>();
  const attempt = async (path: PartyPath | undefined): Promise<Failed | undefined> => {
    if (path === undefined || tried.has(suite.keyOf(path))) return undefined;
    tried.add(suite.keyOf(path));
    const testResult = await runner.run(tested.testOf(path));
    return hasFailed(testResult) ? upToFailure(tested, path, testResult) : undefined;
  };
  const firstFailing = async (paths: readonly PartyPath[], than: Failed): Promise<Failed> => {
    for (const path of paths.filter(({ length }) => length < than.path.length).slice(0, MAX_TRIES)) {
      const failed = await attempt(path);
      if (failed !== undefined) return failed;
    }
    return than;
  };

  const all = suite.shortest();
  let best = await firstFailing(
    all.filter(({ transition }) => transition === first.path.transition),
    first,
  );
  /** After a timeout, each further try that failed in the same way would cost the whole timeout. */
  if (best.testResult.hasTimedOut) return best;
  /** The bug may depend on steps long before, so runs of steps are taken out: long runs at first, then single steps. The start, at index 0, stays. */
  const limit = tried.size + MAX_TRIES;
  for (let count = Math.max(1, best.path.length >> 1); count > 0; count = count > 4 ? count >> 1 : count - 1)
    for (let from = 1; from + count < best.path.length && tried.size < limit;) {
      const failed = await attempt(suite.without(best.path, from, count));
      if (failed === undefined) from += count > 4 ? count : 1;
      else best = failed;
    }
  return firstFailing(all, best);
}
