/**
 * Turns the verdicts on the logs of several parties (`../joint/`) into the cases and notes of a result, for `finality check`. There is one case for
 * the rule that each received message was sent, and one for each property. A violation with a `doubt` only warns, and a check that these logs cannot
 * decide may become a note.
 *
 * A `doubt` is the reason why the order of the violation may be impossible, or outside what the property assumes. `saw` describes a violation, and
 * `harm` names it in one line. A party's `seat` has its id and role.
 */

import { scheduleId } from '../../../../conformance/harness/search/saved.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { eventText } from '../../../../model/system/data.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { type Remark, remark } from '../../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import { changesText } from '../../../../sims/generic/narration.ts';
import { type HistoryEntry, logPositionText } from '../joint/histories.ts';
import type { ShownStep } from '../joint/judged-order.ts';
import type { JointOutcome, JointVerdicts } from '../joint/verdicts.ts';
import { messagesText } from '../messages.ts';
import type { PartyAdvice } from './advice.ts';

interface JointCheck extends PartyAdvice {
  /** The id of the check's case. */
  readonly id: string;
  readonly name: string;
  readonly rule: string;
  /** If true, a check that cannot be decided makes the run inconclusive. Otherwise it only gets a note. */
  readonly isRequired: boolean;
  readonly outcome: JointOutcome;
}

const OF_MESSAGES = {
  id: 'messages-sent',
  name: 'messages-sent',
  rule: 'each message that a party takes has been sent to it',
  harm: 'a party takes a message that was not sent to it',
  fix: 'look for what makes up, changes or misroutes messages between the two, and check that the logs are of one run',
};
const FIX_OF_PROPERTIES =
  'each party has followed its machine, so compare the inputs, parties and faults of this run with those under which the model was verified';

/** Describes what sets a step off. */
function leadOf({ kind, event }: HistoryEntry): string {
  if (event === undefined) return kind === 'crash' ? 'CRASHES' : `${kind}s`;
  if (kind === 'message') return `receives ${eventText(event)} from ${event.from}`;
  if (kind === 'event') return `takes ${eventText(event)}`;
  return kind === 'timer' ? 'times out' : 'learns how its promise has ended';
}

function wordsOf({ entry, before, observed }: ShownStep): string {
  const { state, context, sends, history } = entry;
  const sent = sends.length === 0 ? '' : messagesText(sends, history.seat.id);
  const follows = [changesText(before, { name: state.name, context }), sent].filter((each) => each !== '').join('; ');
  const beside = observed.map(({ observer, before: from, after }) => {
    return ` [${observer.id}: ${excerpt(changesText(observer.view(from), observer.view(after)))}]`;
  });
  return `${excerpt(leadOf(entry))} (${logPositionText(entry)})${follows && `: ${excerpt(follows)}`}${beside.join('')}`;
}

const partyOf = ({ entry }: ShownStep): string => entry.history.seat.id;

function timelineOf(steps: readonly ShownStep[]): Timeline {
  const seats = [...new Set(steps.map(({ entry }) => entry.history.seat))];
  const events = steps.map((step, seq): TimelineEvent => {
    const { kind, history } = step.entry;
    const drawnAs = kind === 'crash' || kind === 'restart' || kind === 'timer' ? kind : 'other';
    return { seq, at: seq, party: seats.indexOf(history.seat), kind: drawnAs, text: wordsOf(step) };
  });
  const parties = seats.map(({ id, role }) => ({ name: id, role }));
  return { clock: 'steps', parties, properties: [], events, omitted: 0, witnesses: [events.length - 1], charts: [] };
}

function casesOf({ id, name, rule, harm, cause, fix, isRequired, outcome }: JointCheck): readonly CaseResult[] {
  const verdict = { verdict: 'passed' } as const;
  const passed: CaseResult = { id, title: rule, verdict, failed: [], kept: [], violated: [], schedule: [], hint: '' };
  if (outcome.verdict === 'held') return [passed];
  if (outcome.verdict !== 'violated') {
    const counts = isRequired && outcome.verdict === 'not judged';
    return counts ? [{ ...passed, verdict: { verdict: 'could not run', fault: 'limit', why: outcome.why } }] : [];
  }
  const { saw, steps, doubt } = outcome;
  const schedule = steps.map((step) => ({ text: `${partyOf(step)} ${wordsOf(step)}`, from: partyOf(step), to: null }));
  const shown = { ...passed, schedule, ...(steps.length > 0 && { timeline: timelineOf(steps) }) };
  const place = steps.slice(-1).map(({ entry }) => `, after ${logPositionText(entry)}`);
  if (doubt !== undefined) {
    const warning = `${saw}${place.join('')}; ${doubt}`;
    return [
      { ...shown, warning, remarks: [remark('violated-in-some-order', warning, { subject: name, rules: [name] })] },
    ];
  }
  const faults = steps.some(({ entry }) => entry.kind === 'crash') ? 'a crash' : 'no crash';
  return [
    {
      ...shown,
      verdict: { verdict: 'failed' },
      violated: [{ property: name, rule }],
      reasons: [{ rule: name, ...reason('party/wrong-together', {}, [...steps.keys()]) }],
      hint: fix,
      finding: {
        id: scheduleId('party', [id, schedule]),
        harm,
        cause,
        faults,
        schedules: 1,
        reproduced: [1, 1],
        others: [],
      },
    },
  ];
}

/** Returns one note for each reason why checks were not decided. */
function unjudgedNotes(checks: readonly JointCheck[]): readonly string[] {
  const names = new Map<string, readonly string[]>();
  for (const { name, outcome } of checks)
    if ('why' in outcome) names.set(outcome.why, [...(names.get(outcome.why) ?? []), name]);
  return [...names].map(([why, all]) => `${all.join(', ')}: not judged, since ${why}`);
}

/**
 * `isComplete` is the user's statement that the logs are complete. Without it, a log may be that of one party, which says nothing about properties,
 * so they need not be decided. An observer must be decided in any case.
 */
export function jointCases(
  { messages, claims, warnings, orders }: JointVerdicts,
  isComplete: boolean,
): Pick<ConformanceResult, 'cases' | 'unseen'> & { readonly remarks: readonly Remark[] } {
  const causeIn = (outcome: JointOutcome): string => ('saw' in outcome ? outcome.saw : '');
  const ofMessages = { ...OF_MESSAGES, cause: causeIn(messages), isRequired: isComplete, outcome: messages };
  const ofClaims = [...claims].map(
    ([{ id, rule, observer }, outcome]): JointCheck => ({
      id: `property-${id}`,
      name: id,
      rule,
      harm: `this rule is broken: ${rule}`,
      cause: causeIn(outcome),
      fix:
        messages.verdict === 'violated' ? 'first find the source of the message that was not sent' : FIX_OF_PROPERTIES,
      isRequired: isComplete || observer !== undefined,
      outcome,
    }),
  );
  const checks = messages.verdict === 'left out' ? ofClaims : [ofMessages, ...ofClaims];
  const isSample = orders > 1 && ofClaims.some(({ outcome }) => outcome.verdict === 'held');
  const ofOrders = isSample ? [`other orders of the steps than the ${orders} that were judged`] : [];
  return {
    cases: checks.flatMap(casesOf),
    unseen: [...unjudgedNotes(checks), ...ofOrders],
    remarks: warnings.map((text) => remark('misdelivered', text)),
  };
}
