/**
 * A recorder keeps the observations of one run as integers, and notes where each step begins. The run's `System` turns the integers into
 * full observations afterwards, if somebody needs the trace.
 */

/** This stands for the child in an observation that is about the whole act. */
export const NO_CHILD = -1;
/** This stands for the cause of an observation or an event to which no observation has led. */
export const NO_CAUSE = -1;

/** In a step, the simulator hands one event to a party, and the party reacts with observations. */
export interface RunStep {
  /** This is the time of the step, in ms. */
  readonly at: number;
  /** The stimulus is the event in words, such as `timer reservation of pay`. */
  readonly stimulus: string;
  /** The step's observations have a `seq` from `from` up to, but not including, `to`. */
  readonly from: number;
  readonly to: number;
}

/** Each of the five public lists has one element for each observation, at the index of its `seq`. */
export class Recorder {
  /** These are the ids of the observations. An id stands for an observation without its time, act and child. */
  readonly observationIds: number[] = [];
  /** Each element is the index of an act among those that run side by side. */
  readonly composites: number[] = [];
  /** Each element is the index of a child, or `NO_CHILD`. */
  readonly children: number[] = [];
  readonly times: number[] = [];
  /** Each element is the `seq` of the observation that has led to this one, or `NO_CAUSE`. */
  readonly causes: number[] = [];
  private readonly stepStarts: Omit<RunStep, 'to'>[] = [];

  clear(): void {
    for (const list of [this.observationIds, this.composites, this.children, this.times, this.causes, this.stepStarts])
      list.length = 0;
  }

  add(id: number, act: number, child: number, at: number, cause: number): void {
    this.observationIds.push(id);
    this.composites.push(act);
    this.children.push(child);
    this.times.push(at);
    this.causes.push(cause);
  }

  /** Begins a step. All observations up to the next stimulus belong to this step. */
  stimulus(at: number, stimulus: string): void {
    this.stepStarts.push({ at, stimulus, from: this.observationIds.length });
  }

  steps(): readonly RunStep[] {
    const { stepStarts } = this;
    const observationCount = this.observationIds.length;
    return stepStarts.map((start, index) => ({ ...start, to: stepStarts[index + 1]?.from ?? observationCount }));
  }
}
