/**
 * Forces the races of a resource. A client's fault such as `race` sends two requests at once, and only luck says how their statements
 * interleave. So each statement of a step is also held in turn while that second request runs, which is the fault `rival`. Calls to
 * providers are left out, since the client's fault holds those itself.
 */
import { allowed, isAskedFor } from '../file/spec.ts';
import { isAtStore, withCompanion } from '../history/points.ts';
import type { Arrival } from '../messages/message.ts';
import { appliesTo, opposite, type ServiceFault, type Step, sendEarlyAbort } from './client-faults.ts';
import { COPY } from './concurrent-requests.ts';
import { RivalHold } from './rival-hold.ts';

interface Rival {
  /** The client's fault that sends the same request. A file that leaves it out gets no such rival either. */
  readonly fault: ServiceFault;
  /** It is part of the ids of fault points, which stored schedules contain. */
  readonly name: string;
  send(): Promise<unknown>;
}

function rivalsOf(step: Step): readonly Rival[] {
  const { session, order, verb, first } = step;
  const { spec } = session.context;
  if (allowed(['rival'], spec, order.effect).length === 0) return [];
  const all: readonly Rival[] = [
    { fault: 'overlap', name: COPY, send: () => session.sendOnce(order, verb) },
    { fault: 'race', name: opposite(verb), send: () => session.sendOnce(order, opposite(verb)) },
    { fault: 'overtaken', name: 'abort', send: () => sendEarlyAbort(step) },
    { fault: 'overlap-other', name: 'another order', send: () => session.sendOnce(step.another?.() ?? order, first) },
  ];
  return all.filter(({ fault }) => appliesTo(fault, step) && isAskedFor(fault, spec, order.effect));
}

export class StepRivals {
  /** The step whose request is under way. */
  private step: Step | undefined;
  /** Resolves when the rival has its response. A run has at most one. */
  private rivalEnded: Promise<unknown> | undefined;
  private readonly hold = new RivalHold();

  get warnings(): readonly string[] {
    return this.hold.warnings;
  }

  /** Offers rivals while `send` sends the step's request, and then waits for the one that was sent. */
  async during<T>(step: Step, send: () => Promise<T>): Promise<T> {
    this.step = step;
    const outcome = await send().finally(() => {
      this.step = undefined;
    });
    if (this.rivalEnded !== undefined) await step.session.context.until(this.rivalEnded);
    return outcome;
  }

  /** Called before each call of the program. If a rival is due there, the call is held until the promise resolves. */
  holdIfDue({ place, label, caller }: Arrival): Promise<void> | undefined {
    const { step } = this;
    if (step === undefined || this.rivalEnded !== undefined || caller.isWorker || !isAtStore(place)) return undefined;
    const { faults } = step.session.context;
    if (faults.isRetry(`${step.order.name} ${step.verb}`, place)) return undefined;
    const due = rivalsOf(step).find(({ name }) => faults.offer(withCompanion(place, name), ['rival']) !== undefined);
    return due && this.run(due, step, label);
  }

  private async run(rival: Rival, { session: { context }, order }: Step, heldLabel: string): Promise<void> {
    context.log.noteInjection('rival', `it sends ${rival.name} while it holds ${heldLabel}`);
    this.rivalEnded = rival.send().catch(() => {});
    await this.hold.until(context, this.rivalEnded, order.effect.name, heldLabel);
  }
}
