/**
 * Accesses to the log: what happens to an access, at once or in three parts, and which answer the caller gets. With
 * `atomic` access all of it is one step. With `split`, request, effect and reply are three steps, and other steps may
 * come between them.
 */
import type { EventObject } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import { canLoseItsValue, type LogAccess, type LogReply, type Output } from '../../../model/outputs.ts';
import type { Assembly, Outcome } from '../assembly.ts';
import type { Observer, Side } from '../observer.ts';
import type { Facts } from '../state/facts.ts';
import { Interner, keyOfPending, type Pending } from '../state/state.ts';
import {
  about,
  callerOf,
  changed,
  conditionOf,
  headOf,
  type PartialStep,
  partOf,
  withHead,
  withPart,
  withTuple,
  withWhole,
} from './partial-step.ts';

/** The parties that access the log and receive its answers. */
export interface Callers {
  readonly assembly: Assembly;
  readonly composites: number;
  readonly facts: Facts;
  readonly head: MachineTable;
  readonly child: MachineTable;
  readonly log: MachineTable;
  readonly operator: MachineTable | undefined;
  say(at: PartialStep, ofChild: boolean, letter: (observer: Observer) => number): PartialStep;
  said(at: PartialStep, speaker: 'log', head: number, output: Output): PartialStep;
  hear(at: PartialStep, ofChild: boolean, letter: number): PartialStep;
  sideSeen(side: Side): Side;
  takes(at: PartialStep, role: 'log', table: MachineTable, row: number): PartialStep;
  reacts(at: PartialStep, side: Side, event: number, cause?: LogReply): readonly PartialStep[];
}

export class LogAccesses {
  readonly pending = new Interner<Pending>(keyOfPending);
  private readonly callers: Callers;

  constructor(callers: Callers) {
    this.callers = callers;
    /** Number 0 means that nothing is pending. */
    this.pending.number({ access: { operation: 'read' }, stage: 'reply', composite: 0 });
  }

  /**
   * An access is answered in the same step, unless it is split or follows another answer: then other steps may come
   * between. An operator's access is always answered in the same step.
   */
  calls(at: PartialStep, side: Side, access: LogAccess, cause: LogReply | undefined): readonly PartialStep[] {
    const atOnce = side === 3 || (this.callers.assembly.logAccess === 'atomic' && cause === undefined);
    if (atOnce) return this.ends(at, side, access);
    return [this.waits(this.abandons(at, side), side, { access, stage: 'request', composite: at.composite })];
  }

  /** The next step of a pending access. */
  goesOn(
    at: PartialStep,
    side: Side,
    number: number,
  ): { readonly what: string; readonly results: readonly PartialStep[] } {
    const { access, stage, reply } = this.pending.value(number);
    const idle = this.withPending(at, side, 0);
    switch (stage) {
      case 'request':
        return { what: 'reaches the log', results: this.ends(idle, side, access) };
      case 'write':
        return { what: 'is written', results: this.writes(idle, side, access) };
      case 'reply':
        return { what: 'is answered', results: reply === undefined ? [] : this.hears(idle, side, access, reply) };
    }
  }

  /** A write that takes effect although its caller has stopped waiting. */
  takesEffectAlone(at: PartialStep, index: number): readonly PartialStep[] {
    const stray = this.pending.value(at.whole.strays[index] as number);
    const { access, stage, composite, participant } = stray;
    const rest = withWhole(about(at, composite), { strays: at.whole.strays.toSpliced(index, 1) });
    if (stage === 'write') return [this.applies(rest, [this.secondHalf(access)]).at];
    return this.asked(rest, participant === true ? 1 : 0, access).map(({ at: asked, events }) => {
      const { at: applied, reply } = this.applies(asked, events);
      /** A log that has read will write, even if its caller is gone. */
      return reply === undefined ? this.strays(applied, { ...stray, stage: 'write' }) : applied;
    });
  }

  private strays(at: PartialStep, pending: Pending): PartialStep {
    const number = this.pending.number(pending);
    return withWhole(at, { strays: [...at.whole.strays, number].sort((a, b) => a - b) });
  }

  /**
   * The caller crashes or asks for something else. With `split`, its access may still take effect; a log that has read
   * writes in any case.
   */
  abandons(at: PartialStep, side: Side): PartialStep {
    const number = this.pendingOf(at, side);
    if (number === 0) return at;
    const idle = this.withPending(at, side, 0);
    const pending = this.pending.value(number);
    const { access, stage } = pending;
    const isGone = stage === 'request' && this.callers.assembly.logAccess !== 'split';
    if (isGone || stage === 'reply' || access.operation === 'read') return idle;
    const isParticipant = side === 1 && access.value === 'COMMIT';
    return this.strays(idle, isParticipant ? { ...pending, participant: true } : pending);
  }

  withTimers(at: PartialStep, side: Side, timers: number): PartialStep {
    return side === 1 ? withTuple(at, { timers }) : withHead(at, headOf(side), { timers });
  }

  private waits(at: PartialStep, side: Side, pending: Pending): PartialStep {
    return this.withPending(at, side, this.pending.number(pending));
  }

  pendingOf({ whole, tuple }: PartialStep, side: Side): number {
    if (side === 1) return tuple.pending;
    return side === 3 ? 0 : (whole.heads[headOf(side)]?.pending as number);
  }

  private withPending(at: PartialStep, side: Side, pending: number): PartialStep {
    if (side === 1) return withTuple(at, { pending });
    return side === 3 ? at : withHead(at, headOf(side), { pending });
  }

  private ends(before: PartialStep, side: Side, access: LogAccess): readonly PartialStep[] {
    const { unknown, outcomes } = this.callers.assembly;
    const hears = (at: PartialStep, reply: LogReply) => this.hears(at, side, access, reply);
    const hearsNothing = (at: PartialStep): readonly PartialStep[] =>
      hears(changed(at, { isUnanswered: true }), unknown(access));
    if (before.whole.logDown) return hearsNothing(before);
    return this.asked(before, side, access).flatMap(({ at, events }) => {
      const { at: applied, reply } = this.applies(at, events);
      const isChanged = this.registerOf(applied) !== this.registerOf(before);
      const possible = outcomes(callerOf(side), access);
      const endsAs = (outcome: Outcome): readonly PartialStep[] => {
        switch (outcome) {
          case 'unreachable':
            return hearsNothing(at);
          case 'reply lost':
            /** If the access changes nothing, a lost reply is the same as `unreachable`. */
            return isChanged || !possible.includes('unreachable') ? hearsNothing(applied) : [];
          case 'reply to a change lost':
            return isChanged ? hearsNothing(applied) : [];
          case 'refused without value':
            return reply !== undefined && canLoseItsValue(reply) ? hears(applied, 'CAS.refused_no_value') : [];
          case 'answered':
            if (reply !== undefined) return this.replies(applied, side, access, reply);
            return side === 3
              ? this.writes(applied, side, access)
              : [this.waits(applied, side, { access, stage: 'write', composite: at.composite })];
        }
      };
      return possible.flatMap(endsAs);
    });
  }

  private writes(before: PartialStep, side: Side, access: LogAccess): readonly PartialStep[] {
    const { at, reply } = this.applies(before, [this.secondHalf(access)]);
    return reply === undefined ? [at] : this.replies(at, side, access, reply);
  }

  private replies(at: PartialStep, side: Side, access: LogAccess, reply: LogReply): readonly PartialStep[] {
    return this.callers.assembly.logAccess === 'split' && side !== 3
      ? [this.waits(at, side, { access, stage: 'reply', reply, composite: at.composite })]
      : this.hears(at, side, access, reply);
  }

  private hears(at: PartialStep, side: Side, access: LogAccess, reply: LogReply): readonly PartialStep[] {
    const told = this.callers.say(at, side === 1, (observer) =>
      observer.answered(this.callers.sideSeen(side), access, reply),
    );
    const table = side === 1 ? this.callers.child : side === 3 ? this.callers.operator : this.callers.head;
    if (table === undefined) return [told];
    return this.callers.reacts(told, side, table.event({ type: reply }), reply);
  }

  /** The access as events of the log, with one entry per condition that may hold. */
  private asked(
    at: PartialStep,
    side: Side,
    access: LogAccess,
  ): readonly { readonly at: PartialStep; readonly events: EventObject[] }[] {
    return this.callers.assembly
      .asked(access, callerOf(side), partOf(at).revoked)
      .flatMap(({ event, when, unless }) => {
        const fact = when ?? unless;
        if (fact === undefined) return [{ at, events: [event] }];
        const condition = conditionOf(this.callers.facts.number(fact), at.composite, unless === undefined);
        if (at.when === -condition) return [];
        if (at.when !== 0 && at.when !== condition) throw new RangeError('a step with two different conditions');
        return [{ at: changed(at, { when: condition }), events: [event] }];
      });
  }

  private secondHalf(access: LogAccess): EventObject {
    return { type: `WRITE.${access.operation === 'cas' ? access.value : 'COMMIT'}` };
  }

  /** Applies events to the log. Returns the reply to the last one; absent if the reply comes later. */
  applies(
    before: PartialStep,
    events: readonly EventObject[],
  ): { readonly at: PartialStep; readonly reply: LogReply | undefined } {
    let at = before;
    let reply: LogReply | undefined;
    for (const event of events) {
      const row = this.callers.log.heard(this.registerOf(at), this.callers.log.event(event));
      at = this.withRegister(
        this.callers.takes(at, 'log', this.callers.log, row),
        this.callers.log.next[row] as number,
      );
      reply = undefined;
      for (const output of this.callers.log.outputs[row] as readonly Output[]) {
        if (output.type === 'answer') reply = output.reply;
        if (output.type === 'later') reply = undefined;
        at = this.written(this.callers.said(at, 'log', 0, output), output);
      }
    }
    return { at, reply };
  }

  /** Another composite that shares the register sees a value that was not written for it. */
  private written(at: PartialStep, output: Output): PartialStep {
    const { observer, sharedRegister } = this.callers.assembly;
    if (sharedRegister !== true || observer === undefined || output.type !== 'observe') return at;
    const letter = observer.foreign(observer.said('log', 0, output.observation, false));
    let so = at;
    for (let each = 0; each < this.callers.composites; each++) {
      if (each !== at.composite) so = this.callers.hear(about(so, each), false, letter);
    }
    return about(so, at.composite);
  }

  /** The state of the log's register for the composite. */
  registerOf(at: PartialStep): number {
    return partOf(about(at, this.callers.assembly.sharedRegister === true ? 0 : at.composite)).log;
  }

  private withRegister(at: PartialStep, log: number): PartialStep {
    const holder = this.callers.assembly.sharedRegister === true ? 0 : at.composite;
    return about(withPart(about(at, holder), { log }), at.composite);
  }
}
