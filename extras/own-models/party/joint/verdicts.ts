/**
 * Checks the logs of several parties together: that each received message was sent, and that the observers and the `always` properties hold. Logs
 * have no common clock, so up to 16 orders that respect the messages are tried. A violation only warns if the model's timing or bounds might rule its
 * order out. A *claim* is a property, and `partyIds` has the ids of the parties by role.
 *
 * The model's timing is one of three options: `time` gives timers and messages clocks, `timely` lets timers fire only when nothing else can happen,
 * and `readsOthers` lets an event wait for another party's state.
 */

import { modelPropertiesOf } from '../../../../model/system/claims.ts';
import { eventTypesOf } from '../../../../model/system/compiler/observed-events.ts';
import { chartsOf, observersOf } from '../../../../model/system/compiler/observed-parties.ts';
import type { Observer } from '../../../../model/system/compiler/observer.ts';
import type { RoleDefinition, SystemDefinition } from '../../../../model/system/definition.ts';
import type { ModelProperty } from '../../../../model/system/model.ts';
import { Causes, missingLogText, receivedMessageText } from './causes.ts';
import type { Histories, HistoryEntry } from './histories.ts';
import { JudgedOrder, SHOWN_STEPS, type ShownStep } from './judged-order.ts';
import { LoggedGlobalState, type PartyIdsByRole, partyIdsInLogs } from './logged-world.ts';
import { CausalOrder } from './order.ts';

export type JointOutcome =
  | { readonly verdict: 'held' }
  /** If `doubt` is set, it says why the violation only warns. */
  | {
      readonly verdict: 'violated';
      readonly saw: string;
      readonly steps: readonly ShownStep[];
      readonly doubt?: string | undefined;
    }
  /** `left out` means that these logs could not decide the check, even if they lacked nothing. */
  | { readonly verdict: 'not judged' | 'left out'; readonly why: string };

export interface JointVerdicts {
  /** The verdict on whether each received message was also sent. */
  readonly messages: JointOutcome;
  readonly claims: ReadonlyMap<ModelProperty, JointOutcome>;
  readonly warnings: readonly string[];
  /** How many orders were checked. */
  readonly orders: number;
}

/** One order has the parties take turns, and each of the others puts one party first. */
const MAX_ORDERS = 16;

/** Names the assumption by which the model may rule out an order that the messages allow, if it has one. */
function timingOf({ time, network, roles }: SystemDefinition, orders: readonly JudgedOrder[]): string | undefined {
  const events = Object.values<RoleDefinition>(roles).flatMap(({ spontaneous = [], faults = [] }) => [
    ...spontaneous,
    ...faults,
  ]);
  const readsOthers = events.some((each) => 'readsOthers' in each) || orders.some((order) => order.readsOthers);
  if (time !== undefined) return 'time';
  if (network?.timely === true) return 'timely';
  return readsOthers ? 'readsOthers' : undefined;
}

/** Returns the last steps of a party, up to this one. */
function stepsUpTo(last: HistoryEntry): readonly ShownStep[] {
  const { entries } = last.history;
  const end = entries.indexOf(last) + 1;
  const from = Math.max(0, end - SHOWN_STEPS);
  return entries.slice(from, end).map((entry, index) => {
    const { state, context } = entries[from + index - 1] ?? entry;
    return { entry, before: { name: state.name, context }, observed: [] };
  });
}

function outcomeOfMessages(
  { neverSent, of }: Causes,
  { takenTooEarly }: CausalOrder,
  lacks: string | undefined,
): JointOutcome {
  const entry = neverSent ?? takenTooEarly;
  const how = neverSent === undefined ? ' before that can have been sent' : ', which has never sent it';
  if (entry !== undefined)
    return { verdict: 'violated', saw: `${receivedMessageText(entry)}${how}`, steps: stepsUpTo(entry) };
  if (lacks !== undefined) return { verdict: 'not judged', why: lacks };
  return of.size === 0 ? { verdict: 'left out', why: 'no party takes a message' } : { verdict: 'held' };
}

interface Circumstances {
  readonly orders: readonly JudgedOrder[];
  /** Why some steps are in no order. */
  readonly lacks: string | undefined;
  /** Why the run may have gone on after the logs end. */
  readonly mayGoOn: string | undefined;
  readonly timing: string | undefined;
  /** How the run may differ from those that the properties are written for. */
  readonly differenceFromModel: string | undefined;
}

/** A property may be written for the numbers of its model, as in `taken <= 5`, whereas a log may have any. Returns how the logs differ in that way. */
function differenceFromModelOf(
  { roles }: SystemDefinition,
  partyIds: PartyIdsByRole,
  [order]: readonly JudgedOrder[],
): string | undefined {
  const other = Object.entries(roles).find(([role, { count = 1 }]) => partyIds.get(role)?.length !== count);
  if (other !== undefined) return `the model has another number of parties of ${other[0]}`;
  return order?.hasUnlistedData === true ? 'the logs have events with data that the model does not list' : undefined;
}

function doubtAbout(
  claim: ModelProperty,
  isBeyondBounds: boolean,
  { timing, differenceFromModel }: Circumstances,
): string | undefined {
  if (timing !== undefined) return `under \`${timing}\` that order may be impossible`;
  if (isBeyondBounds) return 'the run has left `within` or a `when` by then, which the property may assume';
  if (differenceFromModel === undefined || claim.observer !== undefined) return undefined;
  return `${differenceFromModel}, so the property may not be written for this run: --complete makes it a failure`;
}

function outcomeOf(claim: ModelProperty, circumstances: Circumstances): JointOutcome {
  const { id, kind, observer } = claim;
  const { orders, lacks, mayGoOn, timing } = circumstances;
  if (kind !== 'always' && observer === undefined)
    return { verdict: 'left out', why: 'logs show only `always` properties and observers' };
  /** All orders of a finished run end in the same states, so no timing can rule a violation in those states out. */
  const atEnd = orders.flatMap((order) => order.violationsAtEnd.get(id) ?? []).find((each) => !each.isBeyondBounds);
  if (atEnd !== undefined && timing !== undefined && mayGoOn === undefined)
    return { verdict: 'violated', saw: `${id} is violated in the states in which the logs end`, steps: atEnd.steps };
  const violations = orders.flatMap((order) => order.violations.get(id) ?? []);
  const violation = violations.find(({ isBeyondBounds }) => !isBeyondBounds) ?? violations[0];
  if (violation !== undefined && kind === 'leadsTo' && mayGoOn !== undefined)
    return { verdict: 'not judged', why: `it is still pending, and ${mayGoOn}` };
  if (violation !== undefined) {
    const saw = `${id} is ${kind === 'always' ? 'violated in' : 'still pending at the end of'} an order that the logs allow`;
    const doubt = doubtAbout(claim, violation.isBeyondBounds, circumstances);
    return { verdict: 'violated', saw, steps: violation.steps, doubt };
  }
  const why = orders.flatMap((order) => order.unjudged.get(id) ?? [])[0] ?? lacks;
  if (why !== undefined) return { verdict: 'not judged', why };
  const isExercised = orders.some(({ exercised }) => exercised.has(id));
  return isExercised ? { verdict: 'held' } : { verdict: 'left out', why: 'nothing in these logs exercises it' };
}

/** `isComplete` is the user's statement that the run is over, and that no party has done more than its log shows. */
export function jointVerdicts(system: SystemDefinition, histories: Histories, isComplete: boolean): JointVerdicts {
  const [partyIds, charts] = [partyIdsInLogs(system, histories), chartsOf(system)];
  /** The parties start in the order of the model, whatever that of the files is. */
  const all = [...new Set([...partyIds.values()].flat())].flatMap((id) => histories.all.get(id) ?? []);
  const missing = [...partyIds].flatMap(([role, ids]) =>
    ids.filter((id) => !histories.all.has(id)).map((id) => ({ role, why: missingLogText(histories, id) })),
  );
  const whyLogIsMissingFor = (observer: Observer): string | undefined =>
    missing.find(({ role }) => observer.handlersFor(eventTypesOf(role, charts)).length > 0)?.why;
  const observers = observersOf(system, true);
  const usableObservers = observers.filter((observer) => whyLogIsMissingFor(observer) === undefined);
  const properties = modelPropertiesOf(system.properties as never, true);
  const invariants = properties.filter(({ kind }) => kind === 'always');

  const causes = new Causes(system, histories, isComplete);
  const byTurns = new CausalOrder(all, causes);
  const checkOrder = ({ entries }: CausalOrder): JudgedOrder =>
    new JudgedOrder(system, new LoggedGlobalState(partyIds, histories), usableObservers).follow(entries, invariants);
  const firsts = all.length > 1 ? all.slice(0, MAX_ORDERS - 1) : [];
  const orders = [checkOrder(byTurns), ...firsts.map((first) => checkOrder(new CausalOrder(all, causes, first)))];

  const lacks =
    all.length === 0
      ? missing[0]?.why
      : (byTurns.whyIncomplete ?? all.find(({ whyTruncated: cut }) => cut !== undefined)?.whyTruncated);
  const mayGoOn = lacks ?? (isComplete ? undefined : 'the run may have gone on: if it is over, say --complete');
  const isAlone = all.length === 1;
  const timing = isAlone && missing.length === 0 ? undefined : timingOf(system, orders);
  const differenceFromModel = isAlone
    ? 'the log of a single party may have any input'
    : differenceFromModelOf(system, partyIds, orders);
  const circumstances = {
    orders,
    lacks,
    mayGoOn,
    timing,
    differenceFromModel: isComplete ? undefined : differenceFromModel,
  };
  const claims = new Map(properties.map((claim) => [claim, outcomeOf(claim, circumstances)]));
  for (const observer of observers) {
    const why = whyLogIsMissingFor(observer);
    for (const claim of observer.claims)
      claims.set(claim, why === undefined ? outcomeOf(claim, circumstances) : { verdict: 'not judged', why });
  }
  const { misdelivered } = causes;
  const warnings = misdelivered
    ? [`${receivedMessageText(misdelivered)} again or out of order, which the \`network\` of the model rules out`]
    : [];
  return { messages: outcomeOfMessages(causes, byTurns, lacks), claims, warnings, orders: orders.length };
}
