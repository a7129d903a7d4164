/** The part that all relays share: each step of the hooks passes a barrier, which lists the steps and can hold one of them. */
import type { Fault } from '../record/fault.ts';
import type { Point, Step, StepFault } from './pause-points.ts';

/** A loop of retries mostly gives up after three to five tries. One that never does gets through afterwards. */
const MOST_FAULTY_RETRIES = 5;
/** Any other transaction has these statements too. */
const OF_ALL_TRANSACTIONS = /^(begin|start transaction|commit)\b/i;

export interface HeldStep<Passing> {
  readonly step: Passing;
  resume(stepFault?: StepFault): void;
}

export class Barrier<Passing extends Step = Step> {
  private readonly listeners = new Set<(step: Passing) => void>();
  private hold: ((step: Passing) => Promise<StepFault | undefined> | undefined) | undefined;
  private faultOfRetry: ((step: Passing) => Fault | undefined) | undefined;

  /** A relay calls this before it passes a step on. If the step is held, the result resolves with the step's fate. */
  pass(step: Passing): Promise<StepFault | undefined> | undefined {
    for (const listener of this.listeners) listener(step);
    const fault = this.faultOfRetry?.(step);
    return fault === undefined ? this.hold?.(step) : Promise.resolve({ fault });
  }

  /** The steps that pass while the work runs. The work sees that list grow. */
  async stepsDuring(work: (steps: readonly Passing[]) => Promise<unknown>): Promise<readonly Passing[]> {
    const steps: Passing[] = [];
    const listener = (step: Passing): void => void steps.push(step);
    this.listeners.add(listener);
    await work(steps).finally(() => this.listeners.delete(listener));
    return steps;
  }

  /** Returns the labels that pass during each of two waits. A job that an earlier order has left runs only once, and may share its statements with a call. */
  async recurringLabels(wait: () => Promise<unknown>): Promise<ReadonlySet<Step['label']>> {
    const labelsOfWait = async () => new Set((await this.stepsDuring(wait)).map(({ label }) => label));
    return (await labelsOfWait()).intersection(await labelsOfWait());
  }

  /** Holds the step at the point, counted from now on. Undefined if the work ends before that step. */
  holdAt({ nth, label }: Point, work: Promise<unknown>): Promise<HeldStep<Passing> | undefined> {
    let count = 0;
    const isCounted = (step: Passing): boolean =>
      step.isOfJob !== true && (label === undefined || label === step.label);
    return this.holdFirst((step) => isCounted(step) && ++count === nth, work);
  }

  /** Lists the repeats of a failed step until the work ends, and lets the first of them meet the fault, if there is one. The result grows meanwhile. */
  failRetries({ label = '' }: Step, fault: Fault | undefined, work: Promise<unknown>): readonly Step[] {
    const retries: Step[] = [];
    this.faultOfRetry = (step) => {
      if (step.label !== label || step.isOfJob === true || OF_ALL_TRANSACTIONS.test(label)) return undefined;
      return retries.push(step) <= MOST_FAULTY_RETRIES ? fault : undefined;
    };
    const stop = (): void => {
      this.faultOfRetry = undefined;
    };
    work.then(stop, stop);
    return retries;
  }

  /** Holds every step with this label, until `resume` is called. `held` grows meanwhile. */
  holdAll(label: Point['label']): { readonly held: readonly unknown[]; resume(): void } {
    const held: Passing[] = [];
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.hold = (step) => {
      if (step.label !== label || step.isOfJob === true) return undefined;
      held.push(step);
      return promise;
    };
    const resume = (): void => {
      this.hold = undefined;
      resolve(undefined);
    };
    return { held, resume };
  }

  /** Holds the first step that is wanted, which may be that of a job. Undefined if the work ends before such a step. */
  holdFirst(isWanted: (step: Passing) => boolean, work: Promise<unknown>): Promise<HeldStep<Passing> | undefined> {
    const held = new Promise<HeldStep<Passing>>((announce) => {
      this.hold = (step) => (isWanted(step) ? new Promise((resume) => announce({ step, resume })) : undefined);
    });
    return Promise.race([held, work.then(() => undefined)]).finally(() => {
      this.hold = undefined;
    });
  }
}
