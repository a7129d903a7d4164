/**
 * Forces the races of a resource. A client's fault such as `race` sends two requests at once, and only luck says how their statements
 * interleave. So each statement of a step is also held in turn while that second request runs, which is the fault `rival`. Calls to
 * providers are left out, since the client's fault holds those itself. Time may also pass before the rival
 * is sent, at a statement and at a call, so that a lock or a claim has become stale.
 *
 * The client's faults that a rival imitates are `overlap` (a duplicate), `race` (a commit against an abort), `overtaken` (the abort before its prepare) and
 * `overlap-other` (another order).
 */

import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import { faultsNotExcluded, isAskedFor } from '../../../conformance/harness/effects-file/spec.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import { BEFORE_COMMIT, isAtStore, placeWithCompanion } from '../history/points.ts';
import type { PendingMessage } from '../messages/message.ts';
import { waitWithinReservation } from './before-commit.ts';
import {
  clientFaultApplies,
  type OrderStep,
  oppositeDecision,
  type ServerClientFault,
  sendEarlyAbort,
} from './client-faults.ts';
import { DUPLICATE_REQUEST_NAME } from './concurrent-requests.ts';
import { RivalHold } from './rival-hold.ts';

interface Rival {
  /** The client's fault that sends the same request. A file that leaves it out gets no such rival either. */
  readonly fault: ServerClientFault;
  /** The name is part of the ids of fault points, which saved failures store. */
  readonly name: string;
  send(): Promise<unknown>;
}

function rivalsOf(step: OrderStep): readonly Rival[] {
  const { session, order, verb, first } = step;
  const { spec } = session.context;
  if (faultsNotExcluded(['rival'], spec, order.effect).length === 0) return [];
  const all: readonly Rival[] = [
    { fault: 'overlap', name: DUPLICATE_REQUEST_NAME, send: () => session.sendOnce(order, verb) },
    { fault: 'race', name: oppositeDecision(verb), send: () => session.sendOnce(order, oppositeDecision(verb)) },
    { fault: 'overtaken', name: 'abort', send: () => sendEarlyAbort(step) },
    {
      fault: 'overlap-other',
      name: 'another order',
      send: () => session.sendOnce(step.beginAnotherOrder?.() ?? order, first),
    },
  ];
  return all.filter(({ fault }) => clientFaultApplies(fault, step) && isAskedFor(fault, spec, order.effect));
}

export class StepRivals {
  /** The step whose request is under way. */
  private step: OrderStep | undefined;
  /** True once a rival has been chosen. A run has at most one. */
  private hasRival = false;
  /** Resolves when the rival has its response. */
  private rivalEnded: Promise<unknown> | undefined;
  private readonly hold = new RivalHold();

  get warnings(): readonly Remark[] {
    return this.hold.warnings;
  }

  /** Offers rivals while `send` sends the step's request, and then waits for the one that was sent. */
  async during<T>(step: OrderStep, send: () => Promise<T>): Promise<T> {
    this.step = step;
    const outcome = await send().finally(() => {
      this.step = undefined;
    });
    if (this.rivalEnded !== undefined) await step.session.context.until(this.rivalEnded);
    return outcome;
  }

  /**
   * Lets time pass and sends another order before the commit, if the schedule says so. A program without a timer may drop an old reservation when
   * the next order comes.
   */
  async sendBeforeCommitIfDue(step: OrderStep): Promise<void> {
    const { context } = step.session;
    const rival = rivalsOf(step).find(({ fault }) => fault === 'overlap-other');
    const delays = context.faults.injectedCount === 0 ? delaysFor(step) : [];
    if (rival === undefined || delays.length === 0) return;
    if (context.faultAt(placeWithCompanion(BEFORE_COMMIT, rival.name), delays) === undefined) return;
    await waitWithinReservation(step.session);
    await rival.send();
  }

  /** Called before each call of the program. If a rival is due there, the call is held until the promise resolves. */
  holdIfDue(arrival: PendingMessage): Promise<void> | undefined {
    const { step } = this;
    const { place, caller, holdsLock } = arrival;
    if (step === undefined || this.hasRival || caller.isWorker) return undefined;
    const { faults } = step.session.context;
    const offered = [...(isAtStore(place) ? ['rival' as const] : []), ...(holdsLock ? [] : delaysFor(step))];
    if (offered.length === 0 || faults.isRetry(`${step.order.name} ${step.verb}`, place)) return undefined;
    for (const rival of rivalsOf(step)) {
      const fault = faults.offer(placeWithCompanion(place, rival.name), offered);
      if (fault !== undefined) return this.run(rival, step, arrival, fault === 'time-passes');
    }
    return undefined;
  }

  private async run(
    rival: Rival,
    step: OrderStep,
    { label, isGone }: PendingMessage,
    isDelayed: boolean,
  ): Promise<void> {
    const { context } = step.session;
    this.hasRival = true;
    if (isDelayed) await context.time?.hold(label, isGone, retryWindowOf(context.spec));
    /** The program may have given the call up, and have responded meanwhile. */
    if (this.step !== step) return;
    context.log.noteInjection('rival', `it sends ${rival.name} while it holds ${label}`);
    this.rivalEnded = rival.send().catch(() => {});
    await this.hold.pauseUntilRivalEnds(context, this.rivalEnded, step.order.effect.name, label);
  }
}

const delaysFor = ({ session: { context }, order }: OrderStep): readonly 'time-passes'[] =>
  context.time?.faults(order.effect) ?? [];
