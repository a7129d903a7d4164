/**
 * An engine makes some observations itself: accesses to the log, timers, crashes and faults. This class gives them their ids before any run,
 * so that the hot loops use only integers. An observation names the kind of party that it belongs to, its *side*, so most have one id for each
 * side.
 */
import { type Role, TIME_BOUND_NAMES } from '../../model/names.ts';
import type { ObservationBody, ObservationOf } from '../../model/observation.ts';
import { LOG_REPLIES } from '../../model/outputs.ts';
import { type CompiledDraft, observationOfReceivedEvent } from './compiled-draft.ts';
import { ACCESSES, observationOfLogReply, observationOfLogRequest, READ } from './log-accesses.ts';

/** This is the name of the second coordinator, if a run has one. */
export const SECOND_COORDINATOR_NAME = 'coordinator-2';

export const SIDE = { coordinator: 0, child: 1, secondCoordinator: 2, operator: 3 } as const;
const NO_ID = -1;
export const SIDES = 4;
export type CompositeSide = (typeof SIDE)[keyof typeof SIDE];
/** Each side has its role at its index. */
const ROLES: readonly Role[] = ['coordinator', 'child', 'coordinator', 'operator'];

/** An observation is about one child, or about the whole composite. */
const ABOUT_CHILD = true;
const ABOUT_COMPOSITE = false;

const known = new WeakMap<CompiledDraft, EngineObservationIds>();

/** All simulations of a draft share one instance. */
export function engineObservationIdsOf(compiled: CompiledDraft): EngineObservationIds {
  return known.getOrInsertComputed(compiled, () => new EngineObservationIds(compiled));
}

export class EngineObservationIds {
  /** The index of each of these ten lists is the side. From `cutOff` on, each is the fault whose words the constructor gives. */
  readonly crashed: Int32Array;
  readonly restarted: Int32Array;
  readonly logDown: Int32Array;
  readonly logUp: Int32Array;
  readonly cutOff: Int32Array;
  readonly lost: Int32Array;
  readonly repeated: Int32Array;
  readonly replyLost: Int32Array;
  readonly logGone: Int32Array;
  readonly skewed: Int32Array;
  readonly logCrashed: number;
  readonly handleRevoked: number;
  readonly childRevoked: number;
  readonly stopped: number;
  /** These observations say that a time bound has passed, in the order of `TIME_BOUND_NAMES`. */
  readonly bounds: Int32Array;
  private readonly compiled: CompiledDraft;
  /** These are tables with several dimensions, which the methods below index. */
  private readonly fired: Int32Array;
  private readonly invoked: Int32Array;
  private readonly answered: Int32Array;
  private readonly decisions: (number | undefined)[] = [];
  private readonly prepares: (number | undefined)[] = [];
  private readonly ended = new Map<number, number>();

  constructor(compiled: CompiledDraft) {
    this.compiled = compiled;
    const forEachSide = (body: ObservationBody) =>
      Int32Array.from(ROLES, (role, side) => {
        const id = compiled.observationId(role, body, role === 'child');
        return side === SIDE.secondCoordinator ? compiled.idBySecondCoordinator(id, SECOND_COORDINATOR_NAME) : id;
      });
    const fault = (name: string) => forEachSide({ type: 'fault', fault: name });
    this.crashed = forEachSide({ type: 'crashed' });
    this.restarted = forEachSide({ type: 'restarted' });
    this.logDown = forEachSide({ type: 'log.down' });
    this.logUp = forEachSide({ type: 'log.up' });
    this.cutOff = fault('cut off from the other parties');
    this.lost = fault('message lost');
    this.repeated = fault('message repeated');
    this.replyLost = fault('reply lost after the write');
    this.logGone = fault('log gone for good');
    this.skewed = fault('clock skewed');
    this.logCrashed = compiled.observationId('log', { type: 'crashed' }, ABOUT_COMPOSITE);
    this.handleRevoked = compiled.observationId('engine', { type: 'revoked' }, ABOUT_COMPOSITE);
    this.childRevoked = compiled.observationId('engine', { type: 'revoked' }, ABOUT_CHILD);
    this.stopped = compiled.observationId('engine', { type: 'stopped' }, ABOUT_CHILD);
    // The time bounds for closing a composite (`T_close`) and for collecting its votes (`T_collect`) are about no single child.
    this.bounds = Int32Array.from(TIME_BOUND_NAMES, (bound) =>
      compiled.observationId('engine', { type: 'bound.passed', bound }, bound !== 'T_close' && bound !== 'T_collect'),
    );
    this.fired = Int32Array.from(compiled.timers.flatMap((timer) => [...forEachSide({ type: 'timer.fired', timer })]));
    this.invoked = Int32Array.from(ACCESSES.flatMap((access) => [...forEachSide(observationOfLogRequest(access))]));
    /** A read has no reply of a write, and a write none of a read, so those combinations have no id. */
    this.answered = Int32Array.from(
      ACCESSES.flatMap((access) =>
        LOG_REPLIES.flatMap((reply) =>
          reply.startsWith('READ') === (access === READ)
            ? [...forEachSide(observationOfLogReply(reply, access))]
            : Array<number>(SIDES).fill(NO_ID),
        ),
      ),
    );
  }

  /** Returns the id of a composite's first observation. */
  issued(children: ObservationOf<'composite.issued'>['children'], joinRule: string): number {
    const body: ObservationBody = { type: 'composite.issued', children: [...children], joinRule };
    return this.compiled.observationId('engine', body, ABOUT_COMPOSITE);
  }

  timerFired(side: CompositeSide, timer: number): number {
    return this.fired[timer * SIDES + side] as number;
  }

  logInvoked(side: CompositeSide, access: number): number {
    return this.invoked[access * SIDES + side] as number;
  }

  logAnswered(side: CompositeSide, access: number, reply: number): number {
    return this.answered[(access * LOG_REPLIES.length + reply) * SIDES + side] as number;
  }

  /** Returns the id of the observation that a decision reaches a child as this event, or -1 for any other event. */
  decisionReceived(childEvent: number): number {
    this.decisions[childEvent] ??= this.idOfArrival(childEvent, 'decision.received');
    return this.decisions[childEvent];
  }

  /** Returns the id of the observation that a prepare reaches a child as this event, or -1 for any other event. */
  prepareReceived(childEvent: number): number {
    this.prepares[childEvent] ??= this.idOfArrival(childEvent, 'prepare.received');
    return this.prepares[childEvent];
  }

  private idOfArrival(childEvent: number, type: ObservationBody['type']): number {
    const event = this.compiled.child.events[childEvent];
    const body = event && observationOfReceivedEvent(event);
    return body?.type === type ? this.compiled.observationId('child', body, ABOUT_CHILD) : NO_ID;
  }

  /**
   * Returns the id of a run's last observation. It says whether the run ended by itself (`quiet`), whether a coordinator is `up`, and which
   * assumptions have held: no promise was broken by force (A4), the log stayed reachable (A6), and somebody could decide (A7). The assumption
   * A5, that children restart and timers fire, always holds here.
   */
  runEnded(end: {
    readonly quiet: boolean;
    readonly A4: boolean;
    readonly A6: boolean;
    readonly A7: boolean;
    readonly up: boolean;
  }): number {
    /** The five flags are the bits of the cache's key. */
    const bits = Number(end.quiet) + 2 * Number(end.A4) + 4 * Number(end.A6) + 8 * Number(end.A7) + 16 * Number(end.up);
    const known = this.ended.get(bits);
    if (known !== undefined) return known;
    const { quiet, A4, A6, A7, up } = end;
    const body = { quiet, assumptions: { A4, A5: true, A6, A7 }, coordinator: up ? 'up' : 'gone' } as const;
    const id = this.compiled.observationId('engine', { type: 'run.ended', ...body }, ABOUT_COMPOSITE);
    this.ended.set(bits, id);
    return id;
  }
}
