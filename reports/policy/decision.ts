/**
 * The decision of the CI gate: whether the given runs satisfy a policy, with every reason. Evidence that is missing,
 * outdated, too small or unfinished never gives a yes, and neither does an excuse that is no longer needed. Otherwise
 * a gate could stay green because a check has stopped running.
 */

import type { Job } from '../run/index.ts';
import type { Baseline } from './baseline.ts';
import { reasonsForFlakyRuns, reasonsForRunSetAside } from './earlier-failures.ts';
import { reasonsForEntry, reasonsForUnrequestedRuns } from './entry-runs.ts';
import { type GateInput, sortedByStanding } from './gate.ts';
import type { Policy } from './policy.ts';
import type { Decision, GateReason } from './reason.ts';
import { refusedCommands } from './refused-commands.ts';
import { reasonsForStaleExcuses, warningsOfSharedExcuses } from './stale-excuses.ts';
import type { InspectedRun } from './standing.ts';

/** `today` is written as 2027-01-31. `job` is the CI job in which the gate runs, or null outside of CI. */
export function decideGate(
  policy: Policy,
  baseline: Baseline,
  given: readonly InspectedRun[],
  today: string,
  job: Job | null = null,
): Decision {
  const gate: GateInput = { entries: policy.evidence, baseline, today, ...sortedByStanding(given, job) };
  const reasons = [
    ...gate.entries.flatMap((entry) => reasonsForEntry(entry, gate)),
    ...reasonsForUnrequestedRuns(gate),
    ...gate.disqualifiedRuns.flatMap((each) => reasonsForRunSetAside(each, gate)),
    ...reasonsForFlakyRuns(gate),
    ...refusedCommands(given, gate.entries, job),
    ...reasonsForStaleExcuses(gate),
    ...warningsOfSharedExcuses(gate),
  ];
  return { answer: worstAnswer(reasons), reasons };
}

function worstAnswer(reasons: readonly GateReason[]): Decision['answer'] {
  if (reasons.some(({ answer }) => answer === 'no')) return 'no';
  return reasons.some(({ answer }) => answer === 'missing') ? 'missing' : 'yes';
}
