/** Compares two runs check by check: new failures, resolved ones, ongoing ones, and checks that did not run. */
import type { Check } from '../check.ts';
import { checksOfRun, type RunRecord } from './record.ts';

/** `not run`: the check was judged before and is not now, which needs attention whatever its verdict was. */
export const CHANGES = ['new', 'not run', 'ongoing', 'resolved'] as const;
export type CheckChange = (typeof CHANGES)[number];

export interface Difference {
  readonly change: CheckChange;
  readonly suite: string;
  readonly subject: string;
  readonly check: string;
  /** The reason from the newer run, or from the older one if the newer has none. */
  readonly why: string;
}

export function difference(before: RunRecord, after: RunRecord): readonly Difference[] {
  const then = new Map(required(before));
  const now = new Map(required(after));
  const all = [...new Set([...then.keys(), ...now.keys()])].flatMap((key) => {
    const [was, is] = [then.get(key), now.get(key)];
    const change = changeOf(was, is);
    const check = is ?? was;
    if (change === null || check === undefined) return [];
    const why = is === undefined ? `it is not there any more; ${was?.verdict} before` : is.why;
    return [{ change, suite: check.suite, subject: check.subject, check: check.name, why }];
  });
  return CHANGES.flatMap((change) => all.filter((each) => each.change === change));
}

const required = (run: RunRecord): readonly (readonly [string, Check])[] =>
  checksOfRun(run)
    .filter((check) => check.required)
    .map((check) => [JSON.stringify([check.suite, check.subject, check.name]), check]);

function changeOf(was: Check | undefined, is: Check | undefined): CheckChange | null {
  const [failed, fails] = [was?.verdict === 'violated', is?.verdict === 'violated'];
  if (fails) return failed ? 'ongoing' : 'new';
  if (is?.verdict !== 'held') return 'not run';
  return failed ? 'resolved' : null;
}
