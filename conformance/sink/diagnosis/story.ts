/** What has happened to one child of a sink up to a moment, as the sink can know it. */

import type { Observation } from '../../../model/observation.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import type { Exchange } from './exchanges.ts';

export interface Setting {
  readonly exchanges: readonly Exchange[];
  readonly trace: readonly Observation[];
  readonly world: Provider;
  /** ms of the trial. */
  readonly at: number;
  readonly retryMs: number;
  readonly isDriven: boolean;
  readonly canPrepare: boolean;
  /** It posts with `world.post`, and reserves with `world.reserve`. */
  readonly callsWorld: boolean;
  readonly reservesAtWorld: boolean;
  /** It learns a decision only from the log. */
  readonly asksLog: boolean;
}

/** Calls to the sink that give it a reason to act, each as a reader calls it. */
const OCCASIONS: Readonly<Record<string, string>> = {
  'sink.prepare': 'a prepare',
  'sink.commit': 'a commit message',
  'sink.abort': 'an abort message',
  'sink.revoke': 'a revocation',
  'world.event': 'a webhook',
  'fault.set': 'an outage of the consume store',
  'clock.advance': 'a timer',
  initialize: 'a restart',
  shutdown: 'a shutdown',
};

export const occasionOf = (exchange: Exchange | undefined): string => OCCASIONS[exchange?.method ?? ''] ?? 'no call';
export const isMessage = ({ method }: Exchange): boolean => method === 'sink.commit' || method === 'sink.abort';
export const isOfLog = ({ method }: Exchange): boolean => method === 'log.read' || method === 'log.cas';
export const isDecision = (outcome: string | undefined): boolean => outcome === 'COMMIT' || outcome === 'ABORT';
export const isError = (outcome: string | undefined): boolean => outcome === 'definite' || outcome === 'indefinite';

export class Story {
  readonly setting: Setting;
  readonly compositeId: string | undefined;
  readonly childId: string | undefined;
  readonly now: number;
  /** Of all children, begun before `now`. */
  readonly all: readonly Exchange[];
  readonly own: readonly Exchange[];
  /** The prepare that was first answered PREPARED. */
  readonly promise: Exchange | undefined;
  /** The accesses to the register of its composite. */
  readonly log: readonly Exchange[];

  constructor(setting: Setting, { compositeId, childId }: Exchange, now: number) {
    this.setting = setting;
    this.compositeId = compositeId;
    this.childId = childId;
    this.now = now;
    this.all = setting.exchanges.filter(({ began }) => began < now);
    this.own = this.all.filter((each) => this.isOwn(each));
    this.promise = this.answered('sink.prepare', 'PREPARED')[0];
    const digest = (this.promise ?? this.calls('sink.prepare').at(-1))?.params.compositeDigest;
    this.log = this.all.filter(
      (each) =>
        isOfLog(each) &&
        each.compositeId === compositeId &&
        (digest === undefined || each.params.compositeDigest === digest),
    );
  }

  isOwn({ compositeId, childId }: Exchange): boolean {
    return compositeId === this.compositeId && childId === this.childId;
  }

  calls(method: string): readonly Exchange[] {
    return this.own.filter((each) => each.method === method);
  }

  /** Its calls of this method that have ended so by now. */
  answered(method: string, outcome: string): readonly Exchange[] {
    return this.calls(method).filter((each) => each.outcome === outcome && each.ended < this.now);
  }

  /** The access by which the sink first learnt this decision. */
  learnt(value: string): Exchange | undefined {
    return this.log.find(({ outcome, ended }) => outcome === value && ended < this.now);
  }

  get lastAccess(): Exchange | undefined {
    return this.log.filter(({ ended }) => ended < this.now).sort((a, b) => b.ended - a.ended)[0];
  }

  /** What the sink has said of the child, in order. */
  get states(): readonly Exchange[] {
    return this.own
      .filter(
        ({ method, outcome, ended }) => method.startsWith('sink.') && outcome && !isError(outcome) && ended < this.now,
      )
      .sort((a, b) => a.ended - b.ended);
  }

  /** The provider has told the sink that the effect exists. */
  get confirmation(): Exchange | undefined {
    return this.answered('world.post', 'accepted')[0] ?? this.answered('world.lookup', 'found')[0];
  }

  /** The provider will never post for it. */
  get isHopeless(): boolean {
    return (
      this.answered('world.post', 'for good').length > 0 || this.setting.world.hasExpired(this.promise?.handleId ?? '')
    );
  }

  /** The call that the sink is acting on: one that is open, or else the last. Waiting for its background work is none. */
  get occasion(): Exchange | undefined {
    const start = this.restartAfter(0)?.began ?? 0;
    const occasions = this.all.filter(
      ({ method, params, began }) => began >= start && OCCASIONS[method] !== undefined && params.ms !== 0,
    );
    const open = occasions.filter(({ ended }) => ended >= this.now);
    return open.findLast((each) => this.isOwn(each)) ?? open.at(-1) ?? occasions.at(-1);
  }

  /** The last start after this place. */
  restartAfter(place: number): Exchange | undefined {
    return this.all.findLast(({ method, began }) => method === 'initialize' && began > place);
  }

  /** The observations that tell of these exchanges, and of the crashes since the first of them. */
  eventsOf(...exchanges: readonly (Exchange | undefined)[]): readonly number[] {
    const events = exchanges.flatMap((each) => each?.events ?? []);
    const from = exchanges.some((each) => each?.method === 'initialize') ? 0 : Math.min(...events);
    const crashes = this.setting.trace.filter(
      ({ type, seq, composite, child }) =>
        type === 'crashed' && seq > from && composite === this.compositeId && child === this.childId,
    );
    return [...events, ...crashes.slice(-MAX_CRASHES).map(({ seq }) => seq)];
  }
}

const MAX_CRASHES = 3;
