/**
 * Each relay passes every *step* of the hooks (a request, a statement or a write) through a `Barrier`, which can list the steps and pause one of them. For
 * example, `pauseAt({ nth: 1, label: 'COMMIT', … }, call)` resolves once the next COMMIT is waiting, and its `resume` lets that step go on, with or without a
 * fault. A barrier serves one request for a pause at a time.
 */
import type { HookFault } from '../record/fault.ts';
import type { CallStep, Point, StepFault } from './pause-points.ts';

/** A loop of retries mostly gives up after three to five tries. One that never does gets through afterwards. */
const MOST_FAULTY_RETRIES = 5;
/** Every transaction has these statements, so a further one is not known to be a retry. */
const OF_ALL_TRANSACTIONS = /^(begin|start transaction|commit)\b/i;

export interface PausedStep<RelayStep> {
  readonly step: RelayStep;
  resume(stepFault?: StepFault): void;
}

export class Barrier<RelayStep extends CallStep = CallStep> {
  private readonly listeners = new Set<(step: RelayStep) => void>();
  private pauseIfWanted: ((step: RelayStep) => Promise<StepFault | undefined> | undefined) | undefined;
  private faultOfRetry: ((step: RelayStep) => HookFault | undefined) | undefined;

  /**
   * A relay calls this before it passes a step on. If there is a result, the relay must await it, and inject the `fault` with which it resolves, if there is
   * one.
   */
  pass(step: RelayStep): Promise<StepFault | undefined> | undefined {
    for (const listener of this.listeners) listener(step);
    const fault = this.faultOfRetry?.(step);
    return fault === undefined ? this.pauseIfWanted?.(step) : Promise.resolve({ fault });
  }

  /** Returns the steps that pass while the work runs. The work gets that list, and sees it grow. */
  async stepsDuring(work: (steps: readonly RelayStep[]) => Promise<unknown>): Promise<readonly RelayStep[]> {
    const steps: RelayStep[] = [];
    const listener = (step: RelayStep): void => void steps.push(step);
    this.listeners.add(listener);
    await work(steps).finally(() => this.listeners.delete(listener));
    return steps;
  }

  /** Returns the labels that pass during each of two waits. A job that an earlier order has left runs only once, and may share its statements with a call. */
  async recurringLabels(wait: () => Promise<unknown>): Promise<ReadonlySet<CallStep['label']>> {
    const labelsOfWait = async () => new Set((await this.stepsDuring(wait)).map(({ label }) => label));
    return (await labelsOfWait()).intersection(await labelsOfWait());
  }

  /**
   * Pauses the step at the point, counted from now on. A step with `isOfJob` comes from a background job, and is not counted. Resolves with undefined if the
   * work ends before that step.
   */
  pauseAt({ nth, label }: Point, work: Promise<unknown>): Promise<PausedStep<RelayStep> | undefined> {
    let count = 0;
    const isCounted = (step: RelayStep): boolean =>
      step.isOfJob !== true && (label === undefined || label === step.label);
    return this.pauseFirst((step) => isCounted(step) && ++count === nth, work);
  }

  /** Lists the repeats of a failed step until the work ends, and lets the first of them meet the fault, if there is one. The result grows meanwhile. */
  failRetries({ label = '' }: CallStep, fault: HookFault | undefined, work: Promise<unknown>): readonly CallStep[] {
    const retries: CallStep[] = [];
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

  /** Pauses every step with this label, until `resume` is called. `paused` grows meanwhile. */
  pauseAll(label: Point['label']): { readonly paused: readonly unknown[]; resume(): void } {
    const paused: RelayStep[] = [];
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.pauseIfWanted = (step) => {
      if (step.label !== label || step.isOfJob === true) return undefined;
      paused.push(step);
      return promise;
    };
    const resume = (): void => {
      this.pauseIfWanted = undefined;
      resolve(undefined);
    };
    return { paused, resume };
  }

  /** Pauses the first step that is wanted, which may be that of a job. Resolves with undefined if the work ends before such a step. */
  pauseFirst(
    isWanted: (step: RelayStep) => boolean,
    work: Promise<unknown>,
  ): Promise<PausedStep<RelayStep> | undefined> {
    const paused = new Promise<PausedStep<RelayStep>>((announce) => {
      this.pauseIfWanted = (step) => (isWanted(step) ? new Promise((resume) => announce({ step, resume })) : undefined);
    });
    return Promise.race([paused, work.then(() => undefined)]).finally(() => {
      this.pauseIfWanted = undefined;
    });
  }
}
