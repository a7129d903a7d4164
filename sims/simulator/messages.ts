/** A message arrives. For a sink, this is also where its handle is checked and where its provider may refuse. */
import type { EventObject } from 'xstate';
import { PREPARE_MESSAGE, PREPARE_RETRY } from '../composite/compiled-draft.ts';
import { FAULT_CLASSES } from '../composite/scenario.ts';
import { T_PREPARE, watchBound } from './bounds.ts';
import { MESSAGE_TO_CHILD } from './entries.ts';
import { AT_ONCE, PRESENT, REFUSE_ACT, STORE_DOWN } from './menus.ts';
import { observe } from './observations.ts';
import { bringToRest, stepChild, stepLeg } from './reactions.ts';
import { NO_PARTY, type RunState } from './run-state.ts';
import { IN_HOLD } from './wiring.ts';

const REFUSAL = FAULT_CLASSES.indexOf('refusal');

/** Returns the coordinator that has reacted, or `NO_PARTY` if it is down. */
export function deliverToLeg(run: RunState, leg: number, event: number): number {
  const { roster } = run;
  const incarnation = leg < run.children.length ? 0 : 1;
  const coordinator = roster.coordinatorParty(incarnation);
  if (run.isDown[coordinator] === 1) return NO_PARTY;
  const sender = roster.firstChild + leg - incarnation * run.children.length;
  run.events++;
  run.narrator?.stimulus(
    run.now,
    `message to ${roster.partyName(coordinator)} about ${roster.instanceName(sender)}: ${inWords(run.compiled.leg.events[event])}`,
  );
  stepLeg(run, leg, event);
  bringToRest(run, incarnation * roster.composites + roster.compositeOf(sender));
  return coordinator;
}

/** Returns the sink that has got the message, or `NO_PARTY` if it is down. */
export function deliverToChild(run: RunState, index: number, message: number): number {
  const { roster, letters } = run;
  const instance = roster.firstChild + index;
  const sink = roster.partyOf(instance);
  if (run.isDown[sink] === 1) return NO_PARTY;
  const child = sink - 1;
  const composite = roster.compositeOf(instance);
  const event = eventAtSink(run, index, child, message);
  run.events++;
  run.narrator?.stimulus(
    run.now,
    `message to ${roster.instanceName(instance)}: ${inWords(run.compiled.child.events[event])}`,
  );
  const decisionReceived = letters.decisionReceived(event);
  if (decisionReceived >= 0) observe(run, decisionReceived, composite, child);
  const prepareReceived = letters.prepareReceived(event);
  if (prepareReceived >= 0) {
    observe(run, prepareReceived, composite, child);
    watchBound(run, T_PREPARE, instance, run.now + run.timing.delta);
    if (run.sharesLock && isInHoldForAnother(run, composite, child)) {
      run.schedule(run.now + run.timing.retry, MESSAGE_TO_CHILD, index, message);
      return sink;
    }
  }
  stepChild(run, index, event);
  if (decisionReceived >= 0 && run.mixesUpDecisions) applyToOthers(run, composite, child, event, decisionReceived);
  return sink;
}

/** The event that a message becomes, once the sink has checked the handle and asked its provider. */
function eventAtSink(run: RunState, index: number, child: number, message: number): number {
  const { wiring } = run;
  if (message === PREPARE_MESSAGE || message === PREPARE_RETRY) {
    const verdict = verdictOnPrepare(run, index, child);
    return message === PREPARE_RETRY && verdict === wiring.prepareOk ? wiring.prepareAgain : verdict;
  }
  const refusal = wiring.refusable[message];
  if (refusal === undefined) return message;
  const isRefused = run.drawFault(run.menus.prepare, run.sites.prepare + child, 0, 'post') === REFUSE_ACT;
  if (isRefused) run.counters.strike(REFUSAL);
  /** A sink that posts immediately must verify the handle too (CEF-PRE-05, CEF-DIG-24). */
  const isAttempt = message === wiring.attempt || message === wiring.attemptAgain;
  const isHandleValid = run.isChildRevoked[index] === 0 && run.act.children[child]?.verification === 'ok';
  if (isAttempt && !isHandleValid) return wiring.attemptRefused;
  return isRefused ? refusal : message;
}

/** The verdict on the documents, or on what an attacker presents instead. */
function verdictOnPrepare(run: RunState, index: number, child: number): number {
  const { wiring } = run;
  const onDocuments = run.isChildRevoked[index] === 1 ? wiring.prepareRevoked : (wiring.prepare[child] as number);
  const fault = run.drawFault(run.menus.prepare, run.sites.prepare + child);
  if (fault === STORE_DOWN) return wiring.prepareStoreDown;
  if (fault >= PRESENT && fault < AT_ONCE) return wiring.preparePresented[fault - PRESENT] as number;
  /** A wrong handle is refused with its own code, whatever the provider would do. */
  if (onDocuments !== wiring.prepareOk) return onDocuments;
  if (fault === REFUSE_ACT) return wiring.prepareRefused;
  return fault === AT_ONCE ? wiring.prepareAtOnce : onDocuments;
}

function isInHoldForAnother(run: RunState, composite: number, child: number): boolean {
  for (let other = 0; other < run.roster.composites; other++) {
    const flags = run.wiring.childFlags(run.children[other * run.roster.children + child] as number);
    if (other !== composite && (flags & IN_HOLD) !== 0) return true;
  }
  return false;
}

function applyToOthers(run: RunState, composite: number, child: number, decision: number, received: number): void {
  for (let other = 0; other < run.roster.composites; other++) {
    if (other === composite) continue;
    observe(run, received, other, child);
    stepChild(run, other * run.roster.children + child, decision);
  }
}

function inWords(event: EventObject | undefined): string {
  const { type, ...rest } = (event ?? { type: 'nothing' }) as Readonly<Record<string, unknown>>;
  const values = Object.entries(rest)
    .filter(([name, value]) => !(name === 'presented' && value === 'bound'))
    .map(([name, value]) => `${name} ${String(value)}`);
  return values.length === 0 ? String(type) : `${String(type)} (${values.join(', ')})`;
}
