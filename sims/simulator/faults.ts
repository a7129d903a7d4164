/** The one question that a simulated run asks: which fault is due here? */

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
  /** It is asked each time that the run passes the point. Without a fault, the answer is undefined. */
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

export const messageOn = (link: string): string => `message ${link}`;
export const stepOf = (party: string): string => `step of ${party}`;

/** Answers by a lookup: the fault that a plan has for the `nth` time that the run passes a point. */
export class PlannedFaults implements Faults {
  private readonly points = new Map<string, { passes: number; readonly faults: object[] }>();

  /** Of two faults for one occasion, the first counts. One for a point that the run does not have is never due. */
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

/** Answers by a function for each point, which draws from a seed or reads a saved choice sequence. */
export abstract class DrawnFaults implements Faults {
  private readonly draws: (() => unknown)[] = [];

  protected answer<Fault, const Drawn extends Fault>(point: FaultPoint<Fault>, draw: () => Drawn | undefined): void {
    this.draws[point.index] = draw;
  }

  dueAt<Fault>({ name, index }: FaultPoint<Fault>): Fault | undefined {
    const draw = this.draws[index];
    if (draw === undefined) throw new RangeError(`nothing draws the faults at "${name}"`);
    return draw() as Fault | undefined;
  }
}
