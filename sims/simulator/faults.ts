/**
 * This file defines the one question that a simulated run asks: which fault is due here? The run asks it at each *fault point*. The answer
 * comes either from a written plan (`PlannedFaults`), or from a seed or a saved choice sequence (`DrawnFaults`).
 */

/** A place that a run may pass many times, such as the messages on one link. `Fault` is what may happen there. */
export interface FaultPoint<Fault> {
  /** A plan finds its entries by the name. */
  readonly name: string;
  /** The points of one world are numbered from 0. */
  readonly index: number;
  /** This is never set. It ties the type of the answer to the point. */
  readonly answer?: Fault;
}

export interface Faults {
  /** The run calls this each time that it passes the point. Without a fault, the result is undefined. */
  dueAt<Fault>(point: FaultPoint<Fault>): Fault | undefined;
}

export type NetworkFault = Readonly<
  | { fault: 'message lost' }
  | { fault: 'message delayed'; delayMs: number }
  /** The copy is late by `delayMs`. With `firstDelayMs`, the original is late too. */
  | { fault: 'message duplicated'; delayMs: number; firstDelayMs?: number | undefined }
  /** From this message on, its sender is cut off from all parties. */
  | { fault: 'partition'; forMs: number }
>;

export type Crash = Readonly<{ fault: 'crash'; forMs: number }>;

/** The answer where the only thing that can happen is a wait. */
export type Delay = Readonly<{ delayMs: number }>;

/** These two return the names of the points for the messages on a link, and for the end of a party's reaction, where the party may crash. */
export const messageFaultPointName = (link: string): string => `message ${link}`;
export const crashFaultPointName = (party: string): string => `step of ${party}`;

/** This class answers by a lookup. It returns the fault that a plan has for the `nth` time that the run passes a point, counted from 1. */
export class PlannedFaults implements Faults {
  private readonly points = new Map<string, { passes: number; readonly faults: object[] }>();

  /** Of two faults for the same pass, the first counts. A fault for a point that the run does not have is never due. */
  add(pointName: string, nth: number, fault: object): void {
    const point = this.points.get(pointName) ?? { passes: 0, faults: [] };
    point.faults[nth] ??= fault;
    this.points.set(pointName, point);
  }

  dueAt<Fault>({ name }: FaultPoint<Fault>): Fault | undefined {
    const point = this.points.get(name);
    if (point === undefined) return undefined;
    point.passes++;
    return point.faults[point.passes] as Fault | undefined;
  }
}

/** This class answers by a function for each point, which draws from a seed or reads a saved choice sequence. */
export abstract class DrawnFaults implements Faults {
  private readonly draws: (() => unknown)[] = [];

  /** Sets the function for a point. A subclass must do so for every point at which its runs ask. */
  protected answer<Fault, const Drawn extends Fault>(point: FaultPoint<Fault>, draw: () => Drawn | undefined): void {
    this.draws[point.index] = draw;
  }

  dueAt<Fault>({ name, index }: FaultPoint<Fault>): Fault | undefined {
    const draw = this.draws[index];
    if (draw === undefined) throw new RangeError(`nothing draws the faults at "${name}"`);
    return draw() as Fault | undefined;
  }
}
