/**
 * This file lists the enabled actions that are about no particular child, and so depend only on the global state: a head's
 * timer fires, a head's access to the log goes on, an orphaned write takes effect, or a spontaneous event happens to a
 * head or to the log.
 */
import type { EventObject } from '../../../model/machine/setup.ts';
import { isMachineEditedByDraft, mayHeadCrashInAnyState, type SpontaneousEvent } from '../assembly.ts';
import { partyOfHead } from '../observer.ts';
import { NO_ACCESS } from '../state/state.ts';
import { isArmed, withoutTimer } from '../state/timers.ts';
import {
  type Action,
  headName,
  type MachineTimer,
  orphanedWriteName,
  pendingAccessAction,
  plainAction,
  spontaneousAction,
  timerFiresName,
  timersOf,
} from './action.ts';
import { applySpontaneousEffect, FaultBudgets } from './faults.ts';
import { isIgnored, type Machines } from './machines.ts';
import { compositeStateOf, headStateOf, type PartialStep, withCurrentComposite, withHead } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

export class GlobalActions {
  private readonly reactions: Reactions;
  private readonly machines: Machines;
  private readonly budgets: FaultBudgets;
  private readonly headTimers: readonly MachineTimer[];

  constructor(reactions: Reactions) {
    this.reactions = reactions;
    this.machines = reactions.machines;
    this.budgets = new FaultBudgets(this.machines);
    this.headTimers = timersOf(this.machines, this.machines.head);
  }

  /** `start` is a step in which nothing has happened yet. */
  enabledIn(start: PartialStep): readonly Action[] {
    const { machines, reactions } = this;
    const actions: Action[] = [];
    for (const head of start.global.heads.keys())
      actions.push(...this.timersAndAccessOf(withCurrentComposite(start, machines.compositeOfHead(head)), head));
    for (const [index, id] of start.global.orphanedWrites.entries()) {
      const name = orphanedWriteName(machines.pendingAccesses.get(id).access);
      actions.push(plainAction(name, reactions.logAccesses.advanceOrphan(start, index)));
    }
    for (const spontaneous of machines.assembly.spontaneous) {
      if (spontaneous.at !== 'head' && spontaneous.at !== 'log') continue;
      const step = this.budgets.chargeAndGuard(start, spontaneous);
      if (step === undefined) continue;
      if (spontaneous.at === 'log') actions.push(...this.eventAtLog(step, spontaneous));
      else if (spontaneous.effect === 'revoke composite') actions.push(...this.revocations(step, spontaneous));
      else actions.push(...this.eventAtHeads(step, spontaneous));
    }
    return actions;
  }

  /**
   * Whether an event happens to a head even in a state in which the head's machine ignores it. A coordinator that a
   * user has edited may lack a handler for a crash, and must be able to crash all the same (`mayHeadCrashInAnyState`).
   */
  happensEvenIfIgnored({ effect }: SpontaneousEvent): boolean {
    return effect === 'restart' || (effect === 'crash' && mayHeadCrashInAnyState(this.machines.assembly));
  }

  private timersAndAccessOf(step: PartialStep, head: number): readonly Action[] {
    const { reactions } = this;
    const { timers, pending } = headStateOf(step, head);
    const party = partyOfHead(head);
    const name = headName(this.machines, head);
    const actions: Action[] = [];
    for (const timer of this.headTimers) {
      if (!isArmed(timers, timer.index)) continue;
      const disarmed = withHead(step, head, { timers: withoutTimer(timers, timer.index) });
      const fired = reactions.monitoring.timerFired(disarmed, party, timer.index);
      actions.push(plainAction(timerFiresName(timer.name, name), reactions.reactAsParty(fired, party, timer.event)));
    }
    if (pending !== NO_ACCESS) actions.push(pendingAccessAction(reactions, step, { party, name }, pending));
    return actions;
  }

  /** A crash of the log hits all registers in one action. Any other event gives one action for each register. */
  private eventAtLog(step: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    const { reactions } = this;
    const { logAccesses } = reactions;
    const { log, assembly } = this.machines;
    const { event, effect } = spontaneous;
    if (effect === 'log down' && step.global.logDown) return [];
    if (effect === 'log up' && !step.global.logDown) return [];
    if (event === undefined)
      return [spontaneousAction(spontaneous, [applySpontaneousEffect(reactions, step, spontaneous)])];

    const registers = assembly.sharedRegister === true ? [0] : [...step.global.composites.keys()];
    const reacting = registers.filter(
      (composite) => !isIgnored(log, logAccesses.registerOf(withCurrentComposite(step, composite)), log.event(event)),
    );
    const react = (before: PartialStep, composite: number): PartialStep =>
      logAccesses.reactionOfLog(withCurrentComposite(before, composite), event).step;
    if (effect !== 'log crash')
      return reacting.map((composite) => spontaneousAction(spontaneous, [react(step, composite)]));
    if (reacting.length === 0) return [];
    return [
      spontaneousAction(spontaneous, [reacting.reduce(react, applySpontaneousEffect(reactions, step, spontaneous))]),
    ];
  }

  /** Returns one action for each composite whose handle can be revoked. All heads of that composite get the event. */
  private revocations(start: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    const { machines } = this;
    const { event } = spontaneous;
    return start.global.composites.flatMap(({ revoked }, composite) => {
      // A second revocation means nothing to the built-in head, but an edited head may react to it.
      if (revoked && !isMachineEditedByDraft(machines.assembly, 'head')) return [];
      let results: readonly PartialStep[] = [
        applySpontaneousEffect(this.reactions, withCurrentComposite(start, composite), spontaneous),
      ];
      for (const head of start.global.heads.keys()) {
        if (event === undefined || machines.compositeOfHead(head) !== composite) continue;
        results = results.flatMap((step) => this.notify(step, head, event));
      }
      return [spontaneousAction(spontaneous, results)];
    });
  }

  private eventAtHeads(start: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    return start.global.heads.flatMap((_, head) => {
      if (spontaneous.head !== undefined && spontaneous.head !== head) return [];
      const results = this.resultsAtHead(
        withCurrentComposite(start, this.machines.compositeOfHead(head)),
        head,
        spontaneous,
      );
      return results === undefined ? [] : [spontaneousAction(spontaneous, results, head)];
    });
  }

  /** Returns undefined if the event cannot happen to this head now. */
  private resultsAtHead(
    step: PartialStep,
    head: number,
    spontaneous: SpontaneousEvent,
  ): readonly PartialStep[] | undefined {
    const { reactions, machines } = this;
    const party = partyOfHead(head);
    const isRevoked = compositeStateOf(step).revoked;
    // Some spontaneous events reach the head as another event once the handle of its composite is revoked.
    const eventObject = isRevoked ? (spontaneous.eventOnceRevoked ?? spontaneous.event) : spontaneous.event;
    if (eventObject === undefined) return [applySpontaneousEffect(reactions, step, spontaneous, party)];

    const event = machines.head.event(eventObject);
    const { state, down, started } = headStateOf(step, head);
    const isRestart = spontaneous.effect === 'restart';
    // A head that is down can only restart, and a head that is up cannot.
    if (down !== isRestart) return undefined;
    if (started && spontaneous.effect === 'start') return undefined;
    if (isIgnored(machines.head, state, event) && !this.happensEvenIfIgnored(spontaneous)) return undefined;

    const affected = applySpontaneousEffect(reactions, step, spontaneous, party);
    const { revocation } = machines.assembly;
    const learnsOfRevocation = isRestart && isRevoked && revocation !== undefined;
    const informed = learnsOfRevocation ? this.notify(affected, head, revocation) : [affected];
    return informed.flatMap((result) => reactions.reactAsParty(result, party, event));
  }

  /** Gives a head an event within another action. A head that is down, or that ignores the event, stays as it is. */
  private notify(step: PartialStep, head: number, eventObject: EventObject): readonly PartialStep[] {
    const table = this.machines.head;
    const event = table.event(eventObject);
    const { state, down } = headStateOf(step, head);
    if (down || isIgnored(table, state, event)) return [step];
    return this.reactions.reactAsParty(step, partyOfHead(head), event);
  }
}
