/**
 * The decision log as a party of the open engine. If a draft has a `logClient`, the clients find the answers, and this party
 * only keeps the value that they have reported, so that the monitors see when it changes.
 */
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import { nearestText } from '../../../model/nearest-name.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { canLoseItsValue, type LogAccess, type LogReply, type Output } from '../../../model/outputs.ts';
import {
  type Behaviour,
  type PartyEvent,
  type PartyOutput,
  type Reaction,
  type StateView,
  SystemRefused,
} from '../../../model/system/model.ts';
import type { Assembly, Caller, Outcome, Spontaneous } from '../../../sims/model-checker/assembly.ts';
import { ANSWER, call, unknownOf } from './party-wiring.ts';
import type { Steps } from './steps.ts';

/** A write whose caller has stopped waiting. */
export interface Stray {
  readonly access: LogAccess;
  readonly stage: 'request' | 'write';
  readonly kind: Caller;
}

interface State {
  readonly chart: ChartState;
  readonly isDown: boolean;
  /** It has held a decision, if only for a while. */
  readonly wasDecided: boolean;
  /** EH_C was revoked. */
  readonly isRevoked: boolean;
  /** As JSON, sorted. */
  readonly strays: readonly string[];
}

interface Call {
  readonly access: LogAccess;
  readonly outcome: Outcome;
  readonly caller: string;
  readonly kind: Caller;
  readonly client?: string;
}

type Stimulus =
  /** `way`: the place among the events that the access can be. */
  | ({ readonly type: '$access'; readonly way: number } & Call)
  | ({ readonly type: '$write' } & Call)
  | ({ readonly type: typeof ANSWER; readonly value: string } & Call)
  | { readonly type: '$stray'; readonly stray: Stray }
  | { readonly type: '$alone'; readonly stray: Stray; readonly way: number }
  | { readonly type: '$happen'; readonly what: Pick<Spontaneous, 'event' | 'effect'> };

type Applied = Reaction<State> & { readonly reply: LogReply | 'later' | undefined };

const RESULTS = ['EMPTY', 'COMMIT', 'ABORT', 'unknown'];
const says = (role: 'log' | 'engine', body: ObservationBody): PartyOutput => ({ type: 'observe', role, body });
const secondHalf = (access: LogAccess): EventObject => ({
  type: `WRITE.${access.operation === 'cas' ? access.value : 'COMMIT'}`,
});
const textOf = ({ access, stage, kind }: Stray): string => JSON.stringify([access, stage, kind]);

export type LogFacts = Pick<State, 'wasDecided'>;

const isDecision = (output: Output): boolean =>
  output.type === 'observe' && output.observation.type === 'log.effective' && output.observation.value !== 'EMPTY';

export class LogParty implements Behaviour<State> {
  private readonly steps: Steps;
  private readonly asked: Assembly['eventsAtLog'];
  private readonly heads: readonly string[];

  constructor(steps: Steps, asked: Assembly['eventsAtLog'], heads: readonly string[]) {
    this.steps = steps;
    this.asked = asked;
    this.heads = heads;
  }

  start(): Reaction<State> {
    return {
      state: { chart: this.steps.initial, isDown: false, wasDecided: false, isRevoked: false, strays: [] },
      outputs: [],
    };
  }

  key({ chart, isDown, wasDecided, isRevoked, strays }: State): string {
    return JSON.stringify([chart.key, isDown, wasDecided, isRevoked, strays]);
  }

  view({ chart, isDown, wasDecided }: State): LogFacts & StateView {
    return { ...this.steps.view(chart, isDown), wasDecided };
  }

  react(state: State, event: PartyEvent): Reaction<State> | undefined {
    const stimulus = event as unknown as Stimulus;
    switch (stimulus.type) {
      case '$access':
        return this.isAsked(state, stimulus);
      case '$write':
        return this.answers(this.applies(state, secondHalf(stimulus.access)), stimulus);
      case ANSWER:
        return this.answers(this.records(state, stimulus), stimulus);
      case '$stray':
        return { state: this.withStray(state, stimulus.stray), outputs: [] };
      case '$alone':
        return this.takesEffectAlone(state, stimulus.stray, stimulus.way);
      case '$happen':
        return this.happens(state, stimulus.what);
    }
  }

  private eventOf({ isRevoked }: State, { access, kind }: Pick<Call, 'access' | 'kind'>, way: number): EventObject {
    const ways = this.asked(access, kind, isRevoked);
    return (ways[way] ?? (ways[0] as (typeof ways)[number])).event;
  }

  private isAsked(state: State, asked: Call & { readonly way: number }): Reaction<State> {
    const { access, client } = asked;
    if (state.isDown) return this.answers({ state, outputs: [], reply: undefined }, asked);
    const applied = this.applies(state, this.eventOf(state, asked, asked.way));
    const isRefused = applied.reply === 'CAS.refused_handle' || applied.reply === 'CAS.refused_no_value';
    if (client === undefined || isRefused) return this.answers(applied, asked);
    return {
      state,
      outputs: [call(client, access.operation === 'read' ? { type: 'READ' } : { type: 'CAS', value: access.value })],
    };
  }

  private applies(state: State, event: EventObject): Applied {
    const reaction = this.steps.take(state.chart, event);
    let reply: Applied['reply'];
    const outputs = this.steps.attested(reaction?.outputs ?? [], event).flatMap((output) => {
      if (output.type === 'answer') reply = output.reply;
      if (output.type === 'later') reply = 'later';
      return output.type === 'observe' ? [says('log', output.observation)] : [];
    });
    const wasDecided = state.wasDecided || reaction?.outputs.some(isDecision) === true;
    return { state: { ...state, chart: reaction?.target ?? state.chart, wasDecided }, outputs, reply };
  }

  /** The value takes effect when a client first reports it. A CAS has won if that is its own value. */
  private records(state: State, { access, value, client }: Call & { readonly value: string }): Applied {
    if (!RESULTS.includes(value))
      throw new SystemRefused(`${client} answers with the value "${value}": ${nearestText(value, RESULTS)}`);
    const isRead = access.operation === 'read';
    if (value === 'unknown' || value === 'EMPTY')
      return { state, outputs: [], reply: isRead && value === 'EMPTY' ? 'READ.EMPTY' : undefined };
    const written = this.applies({ ...state, chart: this.steps.initial }, { type: `CAS.${value}` });
    const isNew = written.state.chart !== state.chart;
    const reply = isRead ? `READ.${value}` : isNew && access.value === value ? 'CAS.won' : `CAS.refused.${value}`;
    return { state: written.state, outputs: isNew ? written.outputs : [], reply: reply as LogReply };
  }

  private answers({ state, outputs, reply }: Applied, { access, outcome, caller }: Call): Reaction<State> {
    const isLost = reply === undefined || outcome === 'reply lost';
    const isWithheld =
      outcome === 'refused without value' && reply !== undefined && reply !== 'later' && canLoseItsValue(reply);
    const heard = isLost ? unknownOf(access) : isWithheld ? 'CAS.refused_no_value' : reply;
    const answer = { type: '$answer', reply: heard, ...((isLost || isWithheld) && { isAtOnce: true }) };
    return { state, outputs: [...outputs, call(caller, answer)] };
  }

  private withStray(state: State, stray: Stray): State {
    return { ...state, strays: [...state.strays, textOf(stray)].sort() };
  }

  private takesEffectAlone(state: State, stray: Stray, way: number): Reaction<State> | undefined {
    const place = state.strays.indexOf(textOf(stray));
    if (place < 0) return undefined;
    const rest = { ...state, strays: state.strays.toSpliced(place, 1) };
    const applied = this.applies(
      rest,
      stray.stage === 'write' ? secondHalf(stray.access) : this.eventOf(rest, stray, way),
    );
    const after =
      applied.reply === 'later' ? this.withStray(applied.state, { ...stray, stage: 'write' }) : applied.state;
    return { state: after, outputs: applied.outputs };
  }

  private happens(state: State, { event, effect }: Pick<Spontaneous, 'event' | 'effect'>): Reaction<State> | undefined {
    if (effect === 'revoke composite') {
      const told = this.heads.map((head) => call(head, { type: '$mark', mark: 'revoked' }));
      return state.isRevoked
        ? undefined
        : { state: { ...state, isRevoked: true }, outputs: [says('engine', { type: 'revoked' }), ...told] };
    }
    if (event === undefined) {
      const isDown = effect === 'log down';
      const said = says('engine', { type: isDown ? 'log.down' : 'log.up' });
      return isDown === state.isDown ? undefined : { state: { ...state, isDown }, outputs: [said] };
    }
    if (this.steps.take(state.chart, event) === null) return undefined;
    const applied = this.applies(state, event);
    return {
      state: applied.state,
      outputs: [...(effect === 'log crash' ? [says('log', { type: 'crashed' })] : []), ...applied.outputs],
    };
  }
}
