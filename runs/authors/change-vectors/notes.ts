/** Writes the summary and the notes that a report prints beside the vectors: what they mean, why there is none, and what was not searched. */

import { CHILD_RULES } from '../../../model/composite/child-rules.ts';
import { COORDINATOR_RULES } from '../../../model/composite/coordinator-rules.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { LOG_RULES } from '../../../model/composite/log-rules.ts';
import { type ChartName, EDITABLE_CHART_NAMES, kindOfChart } from '../../../model/composite/machines.ts';
import type { RuleName } from '../../../model/composite/rules.ts';
import type { ChangeVectors } from '../../../properties/results/result.ts';
import type { DraftChange } from '../comparison/comparison.ts';
import type { Pair } from '../comparison/options.ts';
import { TTL_MS } from './child-machine.ts';
import { secondsText } from './sentences.ts';
import { MOST_STEPS_WITH_A_FAULT } from './steps.ts';

/** What the search has found, as far as the notes depend on it. */
export interface VectorFindings extends Pick<ChangeVectors, 'list' | 'searchedSteps' | 'missingMessages'> {
  /** The tables of the children, or the lengths of their timers, differ. */
  readonly childrenDiffer: boolean;
  /** Why the child of a draft has no table. Nothing was searched then. */
  readonly obstacle?: string;
}

const PARTIES = {
  head: 'the coordinator',
  leg: 'the coordinator',
  child: 'the child',
  log: 'the log',
  operator: 'the operator',
} as const;

const RULES_BY_PARTY = [
  [PARTIES.child, CHILD_RULES],
  [PARTIES.head, COORDINATOR_RULES],
  [PARTIES.log, LOG_RULES],
] as const;

const isChart = (machine: string): machine is ChartName => EDITABLE_CHART_NAMES.some((chart) => chart === machine);

/** The parties whose rules or transitions differ. */
function changedParties([a, b]: Pair<Draft>, { transitions }: DraftChange): readonly string[] {
  const differs = (rule: string): boolean => a.rules[rule as RuleName] !== b.rules[rule as RuleName];
  const byRules = RULES_BY_PARTY.filter(([, rules]) => Object.keys(rules).some(differs)).map(([party]) => party);
  const byTransitions = transitions.map(({ machine }) =>
    isChart(machine) ? PARTIES[kindOfChart(machine)] : `the role ${machine}`,
  );
  return [...new Set([...byRules, ...byTransitions])];
}

const searchedText = (steps: number): string =>
  `Every script of up to ${steps} steps for one child was searched. The steps are prepares, decisions and their messages, waits, and outages of the log. ` +
  `A script of up to ${Math.min(steps, MOST_STEPS_WITH_A_FAULT)} steps may also have one of these: a crash, a lost or overtaken write, a refusal of the provider, a revocation, or another staged act. ` +
  'Wrong handles, signed decisions, optional children, compensations, crashes within a call, and several composites were not searched.';

const PERMITTED =
  `A promise has a TTL of ${secondsText(TTL_MS)}. An outcome is taken after the last step, once the timers have fired and a sink has had the contract's time for deferred work. ` +
  'A draft allows several outcomes where the contract leaves a sink free: to poll the log, to retry at its own pace, or to write ABORT early.';

const HOLD_LIMIT =
  'A sink chooses how long a HOLD may last. These vectors take that limit to be an hour at most, and do not show what a sink does later.';

const POSITIONS =
  'The wire does not tell a sink the position of its child. In these vectors, the id of a child ends in 1, 2 or 3.';

export function summaryAndNotes(
  drafts: Pair<Draft>,
  change: DraftChange,
  { list, searchedSteps, missingMessages, childrenDiffer, obstacle }: VectorFindings,
): Pick<ChangeVectors, 'summary' | 'notes'> {
  const parties = changedParties(drafts, change);
  const others = parties.filter((party) => party !== PARTIES.child).join(' and ');
  const missing = `The child of B sends or receives ${missingMessages.join(', ')}, which the wire lacks. No sink can follow B until the adapter contract has ${missingMessages.length === 1 ? 'that message' : 'those messages'}.`;
  const ofWire = missingMessages.length === 0 ? [] : [{ label: 'Wire', text: missing }];
  const names = `A is ${drafts[0].name}, and B is ${drafts[1].name}.`;
  if (obstacle !== undefined)
    return { summary: `${names} There is no vector, because the child could not be searched: ${obstacle}.`, notes: [] };
  if (!childrenDiffer && !parties.includes(PARTIES.child)) {
    const concerns = others === '' ? '' : ` The change concerns only ${others}.`;
    const caveat =
      others === ''
        ? []
        : [{ label: 'Not covered', text: `A sink may still depend on what ${others} did before the change.` }];
    return {
      summary: `${names} Both have the same child, so there is no vector.${concerns}`,
      notes: [...ofWire, ...caveat],
    };
  }
  const found =
    list.length === 0
      ? 'No vector was found. That is no proof that sinks are unaffected.'
      : `After ${list.length === 1 ? 'this script' : `each of these ${list.length} scripts`}, their children may differ from outside.`;
  return {
    summary: `${names} ${found}`,
    notes: [
      ...ofWire,
      { label: 'Outcomes', text: PERMITTED },
      ...(list.some(({ waitsForHoldLimit }) => waitsForHoldLimit) ? [{ label: 'HOLD', text: HOLD_LIMIT }] : []),
      ...(list.some(({ position }) => position !== 'any') ? [{ label: 'Positions', text: POSITIONS }] : []),
      { label: 'Searched', text: searchedText(searchedSteps) },
      ...(others === ''
        ? []
        : [{ label: 'Not covered', text: `The change also concerns ${others}, for which there are no vectors.` }]),
    ],
  };
}
