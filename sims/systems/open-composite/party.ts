/**
 * The behaviour of a head, a leg, a child or the operator on the generic engine. Beside the state of its chart, the party keeps what the specialised
 * engines keep for it: waiting messages, an access to the log, and for a head the tags of its legs. `party-wiring.ts` explains those fields and the
 * events that begin with `$`. A method returns undefined if the party ignores the event. Tests compare this engine with the specialised ones, so both
 * must give the same observations.
 *
 * A state's `marks` say what has happened to the party permanently, such as `revoked`. `hearing` is an index among the events as which a message may
 * arrive, and `way` among those as which the log may see an access. The `mode` is `search` for safety, `ends` for liveness, and `run` for a seeded
 * run.
 */

import { withAddedMessages } from '../../../model/composite/added-messages.ts';
import { foldHolds } from '../../../model/composite/coordinator.ts';
import { effectiveOutputs } from '../../../model/composite/crash.ts';
import { ROLE_OF } from '../../../model/composite/output-checks.ts';
import { promiseStatusAfter } from '../../../model/composite/promise-status.ts';
import { areSameChartReaction, retryOf } from '../../../model/composite/retries.ts';
import { accessStartedOn, replyEventFor, withoutLieMark } from '../../../model/composite/rogue-writes.ts';
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { ComputedMachine } from '../../../model/machine/hidden-state.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { CHILD_GROUPS, type CompositeMessage, type LogReply, type Output } from '../../../model/outputs.ts';
import {
  type Behaviour,
  type BehaviourReaction,
  type PartyEvent,
  type PartyOutput,
  type StateView,
  SystemRefused,
} from '../../../model/system/model.ts';
import { observationOfReceivedEvent } from '../../composite/compiled-draft.ts';
import { accessIndex, observationOfLogReply, observationOfLogRequest } from '../../composite/log-accesses.ts';
import { type AccessOutcome, mayHeadCrashInAnyState } from '../../model-checker/assembly.ts';

import {
  ABANDONED,
  ANSWER,
  type BuiltInPartyInput,
  type BuiltInPartyState,
  LOG,
  legGroupAndTags,
  type PartyWiring,
  type PendingLogAccess,
  sameStepCall,
  unknownReplyTo,
} from './party-wiring.ts';
import { observationOfAddressed, receiverOf } from './steps.ts';

/** A head that takes more folds than this in one step is taken to loop. A fold is a condition on all legs, such as "every child has voted yes". */
const MOST_FOLDS = 64;

type Result = BehaviourReaction<BuiltInPartyState> | undefined;

/** What the engine's own conditions read of a party. */
export type PartyFacts = Pick<BuiltInPartyState, 'marks' | 'promise'> & Pick<ChartState, 'tags'>;

export class CompositeParty implements Behaviour<BuiltInPartyState> {
  private readonly wiring: PartyWiring;

  constructor(wiring: PartyWiring) {
    this.wiring = wiring;
  }

  start(): BehaviourReaction<BuiltInPartyState> {
    const { stepper: steps, legs } = this.wiring;
    const tags = legs.map(({ text }) => text).sort();
    const idle = { waiting: [], pending: null, isDown: false, marks: [], crashes: 0, about: null };
    return { state: { chart: steps.initial, legs: tags, promise: 'none', ...idle }, outputs: [] };
  }

  computed(): ComputedMachine {
    return this.wiring.stepper.computed();
  }

  key({ chart, waiting, pending, isDown, promise, marks, legs, crashes, about }: BuiltInPartyState): string {
    return JSON.stringify([chart.key, waiting, pending, isDown, promise, marks, legs, crashes, about]);
  }

  view({ chart, isDown, marks, promise }: BuiltInPartyState): PartyFacts & StateView {
    return { ...this.wiring.stepper.view(chart, isDown, this.wiring.siblings), marks, promise, tags: chart.tags };
  }

  renamed(state: BuiltInPartyState, names: ReadonlyMap<string, string>): BuiltInPartyState {
    return state.about === null ? state : { ...state, about: names.get(state.about) ?? state.about };
  }

  react(state: BuiltInPartyState, event: PartyEvent): Result {
    if (event.type.startsWith('$') || event.type === ANSWER)
      return this.takeEngineEvent(state, event as BuiltInPartyInput);
    if (event.from === undefined) return this.enqueue(state, event as CompositeMessage);
    return state.isDown ? undefined : this.takeAddressed(state, event);
  }

  private takeAddressed(state: BuiltInPartyState, event: PartyEvent): Result {
    const taken = this.takeEvent(state, event);
    if (taken === undefined) return undefined;
    const { name } = this.view(taken.state);
    const observed = this.observe(observationOfAddressed(event, name));
    return { state: taken.state, outputs: [observed, ...taken.outputs] };
  }

  private takeEngineEvent(state: BuiltInPartyState, stimulus: BuiltInPartyInput): Result {
    const { pending, waiting } = state;
    switch (stimulus.type) {
      case '$take':
        return state.isDown ? undefined : this.takeEvent(state, stimulus.event, [], stimulus);
      case '$happen':
        return this.takeInternalEvent({ ...state, about: stimulus.about ?? null }, stimulus.what);
      case '$mark':
        return this.marked(state, stimulus.mark);
      case '$host':
        return { state: { ...state, isDown: stimulus.isDown }, outputs: [] };
      case '$arrive':
        return this.enqueue(state, stimulus.message);
      case '$timer': {
        const observed = this.observe({ type: 'timer.fired', timer: stimulus.timer });
        return this.takeEvent(state, { type: `TIMER.${stimulus.timer}` }, [observed]) ?? { state, outputs: [observed] };
      }
      case '$deliver':
        return state.isDown || !waiting.includes(stimulus.message) ? undefined : this.deliver(state, stimulus);
      case '$lose': {
        if (!waiting.includes(stimulus.message)) return undefined;
        const observed = this.observe({ type: 'fault', fault: 'message lost' }, 'engine');
        return {
          state: { ...state, waiting: waiting.filter((each) => each !== stimulus.message) },
          outputs: [observed],
        };
      }
      case '$access':
        return pending?.stage === 'request' && accessIndex(pending.access) === accessIndex(stimulus.access)
          ? this.beginAccess(state, stimulus.outcome, stimulus.way)
          : undefined;
      case '$go on':
        if (pending?.stage === 'reply') return this.takeReply(state, pending.reply as LogReply);
        return pending?.stage === 'write' ? this.toLog(state, { type: '$write' }, 'answered') : undefined;
      case ANSWER:
        return pending?.stage === 'sent'
          ? this.toLog(state, { ...stimulus }, pending.outcome ?? 'answered')
          : undefined;
      case '$answer':
        return pending === null ? undefined : this.takeAnswer(state, pending, stimulus);
      case '$tags': {
        const place = state.legs.indexOf(stimulus.before);
        if (place < 0) return undefined;
        const after = { ...state, legs: state.legs.with(place, stimulus.after).sort() };
        return (stimulus.isOrder ? undefined : this.takeFold(after, 0)) ?? { state: after, outputs: [] };
      }
      case '$settle':
        return this.takeFold(state, stimulus.depth);
    }
  }

  // ---- the chart -------------------------------------------------------------------------------------------------------

  /** Gives an event to the chart. `first` is put before the chart's outputs. An access to the log comes last, since its answer may come at once. */
  private takeEvent(
    state: BuiltInPartyState,
    event: EventObject,
    first: readonly PartyOutput[] = [],
    { isOrder = false, depth = 0 }: { readonly isOrder?: boolean; readonly depth?: number } = {},
  ): Result {
    const { kind, id, stepper: steps, head, group, maxCountedCrashes: countsCrashes } = this.wiring;
    const reaction = steps.take(state.chart, event);
    if (this.wiring.checksRetries) this.checkRetryOf(event, state.chart);
    if (reaction === null) return undefined;
    const crashes = Math.min(countsCrashes, state.crashes + Number(event.type === 'CRASH'));
    const effective = effectiveOutputs(event.type, steps.justifiedOutputs(reaction.outputs, event, isOrder));
    const promise = kind === 'child' ? promiseStatusAfter(state.promise, effective) : state.promise;
    let after = this.withoutDeadMessages({ ...state, chart: reaction.target, crashes, promise });
    /** `takeAddressed` has already observed a message that names its sender. */
    const narrated = withAddedMessages(kind, event, effective, isOrder || 'from' in event);
    const outputs = [...first, ...narrated.flatMap((output) => this.outputsOf(output, state, event))];
    const [access, another] = effective.flatMap((output) => (output.type === 'call' ? [output.access] : []));
    if (another !== undefined)
      throw new SystemRefused(`${id}: two accesses to the log in one reaction to ${event.type}`);
    if (access !== undefined) {
      outputs.push(...this.abandonAccess(after));
      after = { ...after, pending: { access: accessStartedOn(event, access), stage: 'request' } };
      const isAtOnce = this.wiring.needsNoStepOfItsOwn(access) && !/^(READ|CAS)\./.test(event.type);
      const asked = isAtOnce ? this.beginAccess(after, 'answered', 0) : undefined;
      after = asked?.state ?? after;
      outputs.push(...(asked?.outputs ?? []));
    }
    const [was, is] = [legGroupAndTags(group, state.chart), legGroupAndTags(group, after.chart)];
    if (kind === 'leg' && was !== is)
      outputs.push(sameStepCall(head, { type: '$tags', before: was, after: is, isOrder }));
    if (kind === 'head' && this.handlesAnyFold(after.chart))
      outputs.push(sameStepCall(id, { type: '$settle', depth: depth + 1 }));
    return { state: after.pending === null ? { ...after, about: null } : after, outputs };
  }

  private checkRetryOf(event: EventObject, chart: ChartState): void {
    const { id, stepper: steps } = this.wiring;
    const retry = retryOf(event);
    if (retry === undefined || areSameChartReaction(steps.take(chart, event), steps.take(chart, retry))) return;
    throw new SystemRefused(
      `${id} tells a retry of ${event.type} from the first one, but only in a state that the data of a message leads to: let the leg send its retry under a type of your own`,
    );
  }

  private outputsOf(output: Output, { about }: BuiltInPartyState, event: EventObject): readonly PartyOutput[] {
    const { id, legs, recipientsOf, link, mode, timers, addressed } = this.wiring;
    switch (output.type) {
      case 'observe':
        return [this.observe(output.observation, undefined, about ?? id)];
      case 'call':
        return [this.observe(observationOfLogRequest(accessIndex(output.access)))];
      case 'tell': {
        const recipients = legs.filter(({ group }) => recipientsOf(output.order).includes(group));
        return recipients.map((leg) =>
          sameStepCall(leg.id, { type: '$take', event: { type: output.order }, isOrder: true }),
        );
      }
      case 'send': {
        const { message, to } = output;
        if (to !== undefined) return addressed(receiverOf(id, to, event as PartyEvent), { ...message, from: id });
        if (link === undefined) return about === null ? [] : [sameStepCall(about, { type: '$take', event: message })];
        const isCall = mode !== 'run' && link.inbox.numberOf(message) >= 0;
        const sent = 'from' in message ? { type: '$arrive', message } : message;
        return link.to.map((each) => (isCall ? sameStepCall(each, sent) : { type: 'send', to: each, event: sent }));
      }
      case 'arm': {
        const { timer, mode: how } = output;
        const ms = timers.get(timer);
        if (ms === undefined)
          throw new SystemRefused(`${id} starts the timer "${timer}" in a computed action: name it under timers`);
        const resumes = how === 'resume' && mode === 'run' && { resumes: true as const };
        return Number.isFinite(ms) ? [{ type: 'arm', timer, ms, event: { type: '$timer', timer }, ...resumes }] : [];
      }
      case 'disarm':
        return [output];
      default:
        return [];
    }
  }

  private observe(body: ObservationBody, role?: 'engine', about = this.wiring.id): PartyOutput {
    const { kind, party, childIndexOf: placeOf } = this.wiring;
    const child = placeOf(about);
    const named = role === undefined && party !== undefined && { party };
    return { type: 'observe', role: role ?? ROLE_OF[kind], ...named, ...(child !== undefined && { child }), body };
  }

  private handlesAnyFold(chart: ChartState): boolean {
    return this.wiring.folds.some(({ event }) => this.wiring.stepper.take(chart, event) !== null);
  }

  /** Takes the first fold that holds and that the head handles. */
  private takeFold(state: BuiltInPartyState, depth: number): Result {
    const { folds, stepper: steps, id } = this.wiring;
    if (state.isDown) return undefined;
    if (depth > MOST_FOLDS)
      throw new SystemRefused(`${id}: it never comes to rest; a fold must lead to a state that ignores it`);
    const legs = state.legs.map((each) => each.split('|'));
    const [preparing = [], unprepared = [], optional = []] = CHILD_GROUPS.map((group) =>
      legs.flatMap(([of, ...tags]) => (of === group ? [new Set(tags)] : [])),
    );
    const fold = folds.find(
      (each) => steps.take(state.chart, each.event) !== null && foldHolds(each, { preparing, unprepared, optional }),
    );
    return fold && this.takeEvent(state, fold.event, [], { depth });
  }

  // ---- messages --------------------------------------------------------------------------------------------------------

  private withoutDeadMessages(state: BuiltInPartyState): BuiltInPartyState {
    const { inbox, futureEffectsKey: futures, mode } = this.wiring;
    const future = mode === 'run' ? undefined : futures(state.crashes);
    return inbox === undefined || future === undefined
      ? state
      : { ...state, waiting: inbox.withoutDeadMessages(state.waiting, state.chart, future) };
  }

  /** Puts a message into the inbox. In a seeded run it is taken at once, unless the sink has a choice of responses. */
  private enqueue(state: BuiltInPartyState, message: CompositeMessage): Result {
    const { inbox, mode } = this.wiring;
    const number = inbox?.numberOf(message) ?? -1;
    const [usual, ...others] = inbox?.arrivalEventsOf(message, state.marks.includes('revoked')) ?? [];
    if (usual === undefined || (state.isDown && (mode === 'run' || number < 0))) return undefined;
    if (number < 0 || (mode === 'run' && others.length === 0)) return this.receive(state, usual);
    if (state.waiting.includes(number)) return undefined;
    const after = this.withoutDeadMessages({ ...state, waiting: [...state.waiting, number].sort((a, b) => a - b) });
    const isNeverTaken =
      mode === 'ends' &&
      !state.isDown &&
      this.withoutDeadMessages({ ...state, waiting: [number] }).waiting.length === 0;
    return { state: after, outputs: isNeverTaken ? this.receiptOutputs(usual) : [] };
  }

  private deliver(
    state: BuiltInPartyState,
    { message, hearing }: Extract<BuiltInPartyInput, { type: '$deliver' }>,
  ): Result {
    const { inbox, mode } = this.wiring;
    const event = inbox?.arrivalEventsOf(inbox.messages[message] as CompositeMessage, state.marks.includes('revoked'))[
      hearing
    ];
    if (event === undefined) return undefined;
    if (mode !== 'run') return this.takeEvent(state, event, this.receiptOutputs(event));
    return this.receive({ ...state, waiting: state.waiting.filter((each) => each !== message) }, event);
  }

  /** Takes a message. Its arrival is observed even if the chart ignores it. */
  private receive(state: BuiltInPartyState, event: EventObject): BehaviourReaction<BuiltInPartyState> {
    return this.takeEvent(state, event, this.receiptOutputs(event)) ?? { state, outputs: this.receiptOutputs(event) };
  }

  private receiptOutputs(event: EventObject): readonly PartyOutput[] {
    const body = this.wiring.kind === 'child' ? observationOfReceivedEvent(event) : undefined;
    return body === undefined ? [] : [this.observe(body)];
  }

  // ---- the log ---------------------------------------------------------------------------------------------------------

  private beginAccess(state: BuiltInPartyState, outcome: AccessOutcome, way: number): Result {
    const { access } = state.pending as PendingLogAccess;
    return outcome === 'unreachable'
      ? this.takeReply(state, unknownReplyTo(access))
      : this.toLog(state, { type: '$access', way }, outcome);
  }

  private toLog(state: BuiltInPartyState, event: object, outcome: AccessOutcome): BehaviourReaction<BuiltInPartyState> {
    const { access } = state.pending as PendingLogAccess;
    const { id, kind, client } = this.wiring;
    const asked = { ...event, access, outcome, caller: id, kind, ...(client !== undefined && { client }) };
    return { state: { ...state, pending: { access, stage: 'sent', outcome } }, outputs: [sameStepCall(LOG, asked)] };
  }

  private takeAnswer(
    state: BuiltInPartyState,
    { access }: PendingLogAccess,
    { reply, isAtOnce }: Extract<BuiltInPartyInput, { type: '$answer' }>,
  ): Result {
    if (reply === 'later') return { state: { ...state, pending: { access, stage: 'write' } }, outputs: [] };
    if (isAtOnce === true || !this.wiring.splitsLogAccess) return this.takeReply(state, reply);
    return { state: { ...state, pending: { access, stage: 'reply', reply } }, outputs: [] };
  }

  private takeReply(state: BuiltInPartyState, reply: LogReply): BehaviourReaction<BuiltInPartyState> {
    const { access } = state.pending as PendingLogAccess;
    const observed = this.observe(observationOfLogReply(reply, accessIndex(access)));
    const idle = { ...state, pending: null };
    return (
      this.takeEvent(idle, { type: replyEventFor(access, reply) }, [observed]) ?? {
        state: { ...idle, about: null },
        outputs: [observed],
      }
    );
  }

  /** Gives up the pending access. A CAS may still take effect after its caller has stopped waiting, so the log is told of it. */
  private abandonAccess({ pending }: BuiltInPartyState): readonly PartyOutput[] {
    const { client, splitsLogAccess: isSplit, kind } = this.wiring;
    if (pending === null) return [];
    const { access, stage } = pending;
    if (client !== undefined) return stage === 'sent' ? [sameStepCall(client, { type: ABANDONED })] : [];
    const mayStillWrite = access.operation === 'cas' && (stage === 'write' || (stage === 'request' && isSplit));
    return mayStillWrite
      ? [sameStepCall(LOG, { type: '$stray', stray: { access: withoutLieMark(access), stage, kind } })]
      : [];
  }

  // ---- faults ----------------------------------------------------------------------------------------------------------

  private marked(state: BuiltInPartyState, mark: string): Result {
    if (state.marks.includes(mark) || (mark === 'gone' && !state.isDown)) return undefined;
    const after = { ...state, marks: [...state.marks, mark].sort() };
    return (
      (mark === 'revoked' && !state.isDown && this.takeEvent(after, { type: 'HANDLE.revoked' })) || {
        state: after,
        outputs: [],
      }
    );
  }

  /** The built-in legs ignore every message while their coordinator is down. Edited legs have to be told of the crash and the restart. */
  private toLegs(isDown: boolean): readonly PartyOutput[] {
    return mayHeadCrashInAnyState(this.wiring)
      ? this.wiring.legs.map(({ id }) => sameStepCall(id, { type: '$host', isDown }))
      : [];
  }

  private takeInternalEvent(
    state: BuiltInPartyState,
    { event, eventOnceRevoked, effect }: Extract<BuiltInPartyInput, { type: '$happen' }>['what'],
  ): Result {
    const { kind, stepper: steps, timers, mode } = this.wiring;
    const isRevoked = state.marks.includes('revoked');
    const taken = ((isRevoked ? eventOnceRevoked : undefined) ?? event) as EventObject;
    const marked = (mark: string): BuiltInPartyState => ({
      ...state,
      marks: [...new Set([...state.marks, mark])].sort(),
    });
    const needsNoHandler = kind === 'child' || effect === 'restart' || mayHeadCrashInAnyState(this.wiring);
    const reactTo = (after: BuiltInPartyState, first: readonly PartyOutput[]): Result =>
      this.takeEvent(after, taken, first) ?? (needsNoHandler ? { state: after, outputs: first } : undefined);
    if (effect === 'revoke handle') {
      const observed = [this.observe({ type: 'revoked' }, 'engine')];
      return isRevoked
        ? undefined
        : state.isDown
          ? { state: marked('revoked'), outputs: observed }
          : reactTo(marked('revoked'), observed);
    }
    if (state.isDown !== (effect === 'restart') || state.marks.includes('gone')) return undefined;
    switch (effect) {
      case 'crash': {
        const disarmed = [...timers.keys()].flatMap((timer) =>
          steps.handles(`TIMER.${timer}`) ? [{ type: 'disarm', timer } as const] : [],
        );
        const waiting = mode === 'run' ? [] : state.waiting;
        const first = [this.observe({ type: 'crashed' }), ...disarmed, ...this.abandonAccess(state)];
        const crashed = reactTo({ ...state, isDown: true, pending: null, waiting }, first);
        return crashed && { state: crashed.state, outputs: [...crashed.outputs, ...this.toLegs(true)] };
      }
      case 'restart': {
        const up = { ...state, isDown: false };
        const first = [this.observe({ type: 'restarted' }), ...this.toLegs(false)];
        const informed =
          kind === 'head' && isRevoked ? this.takeEvent(up, { type: 'HANDLE.revoked' }, first) : undefined;
        return reactTo(informed?.state ?? up, informed?.outputs ?? first);
      }
      case 'start':
        return state.marks.includes('started') ? undefined : this.takeEvent(marked('started'), taken);
      case 'stop':
        return this.takeEvent(marked('stopped'), taken, [this.observe({ type: 'stopped' }, 'engine')]);
      default:
        return kind === 'operator' && state.pending !== null ? undefined : this.takeEvent(state, taken);
    }
  }
}
