/**
 * Builds the cases and the result that reports read, for a test of a party and for the check of a log. Hundreds of tests make only a few cases, so
 * that the ids which policies and baselines name stay the same when the model changes.
 *
 * A case's `kept` lists the rules that it has shown to hold, and `saw` says what was seen of a broken one. `POWER_CASE` is the case that counts the
 * simulated power cuts. A finding's `harm` is the violation in one line.
 */

import { ruleNamed } from '../../../../conformance/harness/contract/rules.ts';
import { POWER_CASE } from '../../../../conformance/harness/power/coverage.ts';
import { resultsByClause } from '../../../../conformance/harness/runner/clause-results.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { type Remark, remarksField, textsOf } from '../../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult } from '../../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import type { ComparedStep } from '../comparison.ts';
import { adviceFor } from './advice.ts';
import { RULES, SUITE_VERSION } from './test-runner.ts';
import { scheduleOf, timelineOf } from './timeline.ts';

const TITLES = {
  transitions: 'it reacts as its model does in each reachable transition, and in each two successive ones',
  'seeded-paths': 'it reacts as its model does on seeded longer paths',
  'state-reported': 'it reports every field that a property reads',
  'saved-failure': 'it reacts as its model does to the events of a saved failure',
  [POWER_CASE]: 'power cuts in the data folder',
  log: 'each line of the log is what its model does',
} as const;
export type CaseId = keyof typeof TITLES;

/** Returns the rules that a case checks. Two cases compare no reactions, and only say how much the others have shown. */
const rulesOf = (id: string): readonly string[] =>
  id === 'state-reported' || id === POWER_CASE ? [] : Object.keys(RULES);

export function caseWith(id: CaseId, verdict: CheckVerdict): CaseResult {
  const kept = verdict.verdict === 'passed' ? rulesOf(id) : [];
  return { id, title: TITLES[id], verdict, failed: [], kept, violated: [], schedule: [], hint: '' };
}

export const skippedAfter = (id: CaseId, failed: string): CaseResult =>
  caseWith(id, { verdict: 'not applicable', why: 'the run ends at the first failure', followsFrom: failed });

export interface PartyFailure {
  readonly id: string;
  readonly party: string;
  readonly steps: readonly ComparedStep[];
  readonly failed: CaseResult['failed'];
  readonly messages?: string | undefined;
  /** What is known of the failure's cause beside its events, such as a missing sync. */
  readonly reasons?: CaseResult['reasons'];
  /** How many runs of these steps have failed, and how many runs there were. */
  readonly reproduced: readonly [number, number];
  /** True if the program has passed the same steps in another test. */
  readonly isInconsistent?: boolean;
}

export function failedCase(id: CaseId, failure: PartyFailure): CaseResult {
  const { party, steps, failed, messages, reasons = [], reproduced, isInconsistent = false } = failure;
  const differences = steps.at(-1)?.differences ?? [];
  const crashes = steps.filter(({ kind }) => kind === 'restart').length;
  /** A log is not shrunk, so only a restart just before the difference is suspect. */
  const needsCrash = (id === 'log' ? steps.slice(-2) : steps).some(({ kind }) => kind === 'restart');
  const { harm, cause, fix } = adviceFor(party, steps, { needsCrash, isInconsistent });
  const timeline = timelineOf(party, steps);
  const sideOf = (side: 'model' | 'program'): string => differences.map((each) => excerpt(each[side])).join('; ');
  const reactions =
    differences.length > 0
      ? { model: sideOf('model'), program: sideOf('program') }
      : { model: 'responds', program: failed[0]?.saw ?? '' };
  const shownEvents = timeline.events.slice(-MAX_SHOWN_EVENTS).map(({ seq }) => seq);
  return {
    ...caseWith(id, { verdict: 'failed' }),
    failed,
    reasons: [...reasons, { rule: failed[0]?.clause ?? '', ...reason('party/differs-after-events', {}, shownEvents) }],
    schedule: scheduleOf(party, steps),
    hint: fix,
    timeline,
    ...(messages === undefined ? {} : { messages }),
    finding: {
      id: failure.id,
      harm,
      cause,
      faults: crashes === 0 ? 'no crash' : `${crashes === 1 ? 'one crash' : `${crashes} crashes`}`,
      schedules: 1,
      reproduced,
      others: [],
      reactions,
    },
  };
}

/** The most events of the timeline that a reason points to. Each step has two. */
const MAX_SHOWN_EVENTS = 40;

type Particular = Pick<ConformanceResult, 'target' | 'sink' | 'cases' | 'unseen'> & {
  readonly remarks: readonly Remark[];
  readonly party: NonNullable<ConformanceResult['party']>;
};

export function resultWith({ party, cases, remarks, ...particular }: Particular): ConformanceResult {
  const rows = cases.map(({ id, title, hint }) => ({ id, title, hint, clauses: rulesOf(id) }));
  return {
    ...particular,
    role: 'party',
    suite: SUITE_VERSION,
    /** A policy tells runs apart by this field, so it may require one program in several roles. */
    requirements: party.role === undefined ? party.system : `${party.role} of ${party.system}`,
    profile: null,
    level: 'MUST',
    clauses: resultsByClause(rows, cases, (id) => ruleNamed(id, RULES)),
    cases,
    coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
    random: null,
    oddities: textsOf(remarks),
    ...remarksField(remarks),
    party,
  };
}
