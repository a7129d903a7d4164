/**
 * The decision log as a party of the generic engine. Other parties call it within their own step, and it calls them back with `$answer`. If a draft
 * has a `logClient`, the clients find the answers, and this party only keeps the value that they have reported, so that the monitors see when it
 * changes.
 *
 * `$happen` carries a spontaneous event or a fault of the log, such as an outage. The engine caches each reaction by the state's `key` and the event,
 * and takes undefined for an ignored event.
 */
import { type ClientAnswer, refusesWriter, replyOfClient } from '../../../model/composite/called-roles.ts';
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { canBecomeRefusalWithoutValue, type LogAccess, type LogReply, type Output } from '../../../model/outputs.ts';
import type { Behaviour, BehaviourReaction, PartyEvent, PartyOutput, StateView } from '../../../model/system/model.ts';
import type { AccessOutcome, Assembly, LogCaller, SpontaneousEvent } from '../../model-checker/assembly.ts';
import { ANSWER, sameStepCall, unknownReplyTo } from './party-wiring.ts';
import type { ChartStepper } from './steps.ts';

/** A CAS whose caller has stopped waiting, but which may still take effect. At the stage `request` it has not reached the log; at `write` it is half done. */
export interface AbandonedWrite {
  readonly access: LogAccess;
  readonly stage: 'request' | 'write';
  readonly kind: LogCaller;
}

interface LogState {
  readonly chart: ChartState;
  readonly isDown: boolean;
  /** True once the log has held a decision, even if it has lost it since. */
  readonly wasDecided: boolean;
  /** True once the composite's handle has been revoked. */
  readonly isRevoked: boolean;
  /** The abandoned writes that are still under way, each as JSON, sorted. */
  readonly abandonedWrites: readonly string[];
}

interface LogCall {
  readonly access: LogAccess;
  readonly outcome: AccessOutcome;
  readonly caller: string;
  readonly kind: LogCaller;
  readonly client?: string;
}

type LogInput =
  /** `way` selects among the events as which the log's chart may see the access. `$stray` records an abandoned write, and `$alone` lets one take effect. */
  | ({ readonly type: '$access'; readonly way: number } & LogCall)
  | ({ readonly type: '$write' } & LogCall)
  | ({ readonly type: typeof ANSWER; readonly value: ClientAnswer } & LogCall)
  | { readonly type: '$stray'; readonly stray: AbandonedWrite }
  | { readonly type: '$alone'; readonly stray: AbandonedWrite; readonly way: number }
  | { readonly type: '$happen'; readonly what: Pick<SpontaneousEvent, 'event' | 'effect'> };

type Applied = BehaviourReaction<LogState> & { readonly reply: LogReply | 'later' | undefined };

const observation = (role: 'log' | 'engine', body: ObservationBody): PartyOutput => ({ type: 'observe', role, body });
/** If the log's chart answers `later`, it has split a CAS in two, and this event completes the write. */
const secondHalf = (access: LogAccess): EventObject => ({
  type: `WRITE.${access.operation === 'cas' ? access.value : 'COMMIT'}`,
});
const textOf = ({ access, stage, kind }: AbandonedWrite): string => JSON.stringify([access, stage, kind]);

export type LogFacts = Pick<LogState, 'wasDecided'>;

const isDecision = (output: Output): boolean =>
  output.type === 'observe' && output.observation.type === 'log.effective' && output.observation.value !== 'EMPTY';

export class LogParty implements Behaviour<LogState> {
  private readonly steps: ChartStepper;
  private readonly eventsAtLog: Assembly['eventsAtLog'];
  private readonly heads: readonly string[];

  constructor(steps: ChartStepper, eventsAtLog: Assembly['eventsAtLog'], heads: readonly string[]) {
    this.steps = steps;
    this.eventsAtLog = eventsAtLog;
    this.heads = heads;
  }

  start(): BehaviourReaction<LogState> {
    return {
      state: { chart: this.steps.initial, isDown: false, wasDecided: false, isRevoked: false, abandonedWrites: [] },
      outputs: [],
    };
  }

  key({ chart, isDown, wasDecided, isRevoked, abandonedWrites }: LogState): string {
    return JSON.stringify([chart.key, isDown, wasDecided, isRevoked, abandonedWrites]);
  }

  view({ chart, isDown, wasDecided }: LogState): LogFacts & StateView {
    return { ...this.steps.view(chart, isDown), wasDecided };
  }

  react(state: LogState, event: PartyEvent): BehaviourReaction<LogState> | undefined {
    const stimulus = event as unknown as LogInput;
    switch (stimulus.type) {
      case '$access':
        return this.takeAccess(state, stimulus);
      case '$write':
        return this.answerCaller(this.applyEvent(state, secondHalf(stimulus.access)), stimulus);
      case ANSWER:
        return this.answerCaller(this.recordClientAnswer(state, stimulus), stimulus);
      case '$stray':
        return { state: this.withAbandonedWrite(state, stimulus.stray), outputs: [] };
      case '$alone':
        return this.applyAbandonedWrite(state, stimulus.stray, stimulus.way);
      case '$happen':
        return this.takeInternalEvent(state, stimulus.what);
    }
  }

  private eventOf(
    { isRevoked }: LogState,
    { access, kind }: Pick<LogCall, 'access' | 'kind'>,
    way: number,
  ): EventObject {
    const ways = this.eventsAtLog(access, kind, isRevoked);
    return (ways[way] ?? (ways[0] as (typeof ways)[number])).event;
  }

  private takeAccess(state: LogState, asked: LogCall & { readonly way: number }): BehaviourReaction<LogState> {
    const { access, client } = asked;
    if (state.isDown) return this.answerCaller({ state, outputs: [], reply: undefined }, asked);
    const applied = this.applyEvent(state, this.eventOf(state, asked, asked.way));
    if (client === undefined || refusesWriter(applied.reply)) return this.answerCaller(applied, asked);
    return {
      state,
      outputs: [
        sameStepCall(client, access.operation === 'read' ? { type: 'READ' } : { type: 'CAS', value: access.value }),
      ],
    };
  }

  /** Gives an event to the log's chart, and returns the reaction with the chart's reply. */
  private applyEvent(state: LogState, event: EventObject): Applied {
    const reaction = this.steps.take(state.chart, event);
    let reply: Applied['reply'];
    const outputs = this.steps.justifiedOutputs(reaction?.outputs ?? [], event).flatMap((output) => {
      if (output.type === 'answer') reply = output.reply;
      if (output.type === 'later') reply = 'later';
      return output.type === 'observe' ? [observation('log', output.observation)] : [];
    });
    const wasDecided = state.wasDecided || reaction?.outputs.some(isDecision) === true;
    return { state: { ...state, chart: reaction?.target ?? state.chart, wasDecided }, outputs, reply };
  }

  /** Records a client's answer. A decision takes effect when a client first reports it. */
  private recordClientAnswer(state: LogState, { access, value }: LogCall & { readonly value: ClientAnswer }): Applied {
    const attempted = access.operation === 'cas' ? access.value : undefined;
    if (value === 'unknown' || value === 'EMPTY')
      return { state, outputs: [], reply: replyOfClient(attempted, value, false) };
    const written = this.applyEvent({ ...state, chart: this.steps.initial }, { type: `CAS.${value}` });
    const isNew = written.state.chart !== state.chart;
    return {
      state: written.state,
      outputs: isNew ? written.outputs : [],
      reply: replyOfClient(attempted, value, isNew),
    };
  }

  /** Calls the caller back. The access's `outcome` may lose the reply, or the value in it. */
  private answerCaller(
    { state, outputs, reply }: Applied,
    { access, outcome, caller }: LogCall,
  ): BehaviourReaction<LogState> {
    const isLost = reply === undefined || outcome === 'reply lost';
    const isWithheld =
      outcome === 'refused without value' &&
      reply !== undefined &&
      reply !== 'later' &&
      canBecomeRefusalWithoutValue(reply);
    const received = isLost ? unknownReplyTo(access) : isWithheld ? 'CAS.refused_no_value' : reply;
    const answer = { type: '$answer', reply: received, ...((isLost || isWithheld) && { isAtOnce: true }) };
    return { state, outputs: [...outputs, sameStepCall(caller, answer)] };
  }

  private withAbandonedWrite(state: LogState, stray: AbandonedWrite): LogState {
    return { ...state, abandonedWrites: [...state.abandonedWrites, textOf(stray)].sort() };
  }

  private applyAbandonedWrite(
    state: LogState,
    stray: AbandonedWrite,
    way: number,
  ): BehaviourReaction<LogState> | undefined {
    const place = state.abandonedWrites.indexOf(textOf(stray));
    if (place < 0) return undefined;
    const rest = { ...state, abandonedWrites: state.abandonedWrites.toSpliced(place, 1) };
    const applied = this.applyEvent(
      rest,
      stray.stage === 'write' ? secondHalf(stray.access) : this.eventOf(rest, stray, way),
    );
    const after =
      applied.reply === 'later' ? this.withAbandonedWrite(applied.state, { ...stray, stage: 'write' }) : applied.state;
    return { state: after, outputs: applied.outputs };
  }

  private takeInternalEvent(
    state: LogState,
    { event, effect }: Pick<SpontaneousEvent, 'event' | 'effect'>,
  ): BehaviourReaction<LogState> | undefined {
    if (effect === 'revoke composite') {
      const notices = this.heads.map((head) => sameStepCall(head, { type: '$mark', mark: 'revoked' }));
      return state.isRevoked
        ? undefined
        : { state: { ...state, isRevoked: true }, outputs: [observation('engine', { type: 'revoked' }), ...notices] };
    }
    if (event === undefined) {
      const isDown = effect === 'log down';
      const observed = observation('engine', { type: isDown ? 'log.down' : 'log.up' });
      return isDown === state.isDown ? undefined : { state: { ...state, isDown }, outputs: [observed] };
    }
    if (this.steps.take(state.chart, event) === null) return undefined;
    const applied = this.applyEvent(state, event);
    return {
      state: applied.state,
      outputs: [...(effect === 'log crash' ? [observation('log', { type: 'crashed' })] : []), ...applied.outputs],
    };
  }
}
