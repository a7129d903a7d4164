/**
 * This file delivers a message to a coordinator's leg or to a child. The child's machine has no cryptography and no provider. So for a
 * prepare or a post, the simulator first decides whether the handle is valid and whether the provider refuses, and puts that into the event.
 */
import type { EventObject } from '../../../../model/machine/setup.ts';
import type { Verification } from '../../../../model/names.ts';
import { PREPARE_MESSAGE, PREPARE_RETRY } from '../../../composite/compiled-draft.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';
import { observe } from './observations.ts';
import type { Instance } from './parties.ts';
import { stepAndReactToFolds, stepMachineInstance } from './reactions.ts';
import type { CompositeRun } from './run.ts';
import { startTimeBound } from './time-bounds.ts';

export function deliverToLeg(run: CompositeRun, leg: Instance, message: MachineEvent): void {
  const sender = leg.composite.children[leg.child];
  run.nameStep?.(`message to ${leg.party.name} about ${sender?.name}: ${inWords(run.compiled.leg.events[message])}`);
  stepAndReactToFolds(run, leg, message);
}

export function deliverToChild(run: CompositeRun, child: Instance, message: MachineEvent): void {
  const isPrepare = message === PREPARE_MESSAGE || message === PREPARE_RETRY;
  const event = isPrepare ? eventForPrepare(run, child, message) : eventAfterProviderAnswer(run, child, message);
  run.nameStep?.(`message to ${child.name}: ${inWords(run.compiled.child.events[event])}`);
  if (isPrepare) {
    observe(run, run.simulatorObservationIds.prepareReceived(event), child.composite, child.child);
    startTimeBound(run, 'T_prepare', child.composite, child.child);
    if (waitsForLock(run, child)) run.world.deliverIn(run.timing.retry, child, message);
    else stepMachineInstance(run, child, event);
    return;
  }
  const isDecision = run.simulatorObservationIds.decisionReceived(event) >= 0;
  if (!isDecision) {
    stepMachineInstance(run, child, event);
    return;
  }
  takeDecision(run, child, event);
  /** A faulty sink applies a decision to its children of all composites. */
  if (run.rules.decisionFor === 'whatever_is_pending') {
    for (const other of othersAtSink(child)) takeDecision(run, other, event);
  }
}

function takeDecision(run: CompositeRun, child: Instance, decision: MachineEvent): void {
  observe(run, run.simulatorObservationIds.decisionReceived(decision), child.composite, child.child);
  stepMachineInstance(run, child, decision);
}

const othersAtSink = (child: Instance): readonly Instance[] => child.party.instances.filter((each) => each !== child);

/** A faulty sink (M-16) has one lock for all its composites, which a child in HOLD keeps. */
const waitsForLock = (run: CompositeRun, child: Instance): boolean =>
  run.rules.locks === 'per_sink' && othersAtSink(child).some((other) => run.hasTag(other, 'in_hold'));

const verificationOf = ({ act }: CompositeRun, { child }: Instance): Verification =>
  act.children[child]?.verification as Verification;

/** Returns the event that a prepare becomes, once the sink has checked the handle and asked its provider. */
function eventForPrepare(run: CompositeRun, child: Instance, message: MachineEvent): MachineEvent {
  const { verdicts, presented, refused, atOnce, again } = run.events.child.prepare;
  const fault = run.world.faultAt(child.party.preparePoint)?.fault;
  // `EF-081` is the specification's error code for a consume store that is down.
  if (fault === 'store down') return verdicts['EF-081'];
  if (fault === 'other effect presented') return presented['other effect'];
  if (fault === 'other list presented') return presented['other list'];
  if (fault === 'composite handle presented') return presented['composite handle'];
  /** A wrong handle is refused with its own code, whatever the provider would do. */
  if (child.isRevoked) return presented['revoked handle'];
  const verification = verificationOf(run, child);
  if (verification !== 'ok') return verdicts[verification];
  if (fault === 'prepare refused') return refused;
  if (fault === 'provider posts at once') return atOnce;
  return message === PREPARE_RETRY ? again : verdicts.ok;
}

/** A provider may refuse a compensation, or a post that had no prepare. Any other message stays as it is. */
function eventAfterProviderAnswer(run: CompositeRun, child: Instance, message: MachineEvent): MachineEvent {
  const { refusals, attempt, attemptAgain, attemptRefused } = run.events.child;
  const refusal = refusals[message];
  if (refusal === undefined) return message;
  const isRefused = run.world.faultAt(child.party.postPoint) !== undefined;
  /** A sink that posts immediately must verify the handle too (CEF-PRE-05, CEF-DIG-24). */
  const isAttempt = message === attempt || message === attemptAgain;
  const isHandleValid = !child.isRevoked && verificationOf(run, child) === 'ok';
  if (isAttempt && !isHandleValid) return attemptRefused;
  return isRefused ? refusal : message;
}

/**
 * Describes an event for the name of a step. `presented: 'bound'` says that the handle is the right one, and is left out. Failure files store these
 * words, and a replay compares them.
 */
function inWords(event: EventObject | undefined): string {
  const { type, ...rest } = (event ?? { type: 'nothing' }) as Readonly<Record<string, unknown>>;
  const values = Object.entries(rest)
    .filter(([name, value]) => !(name === 'presented' && value === 'bound'))
    .map(([name, value]) => `${name} ${String(value)}`);
  return values.length === 0 ? String(type) : `${String(type)} (${values.join(', ')})`;
}
