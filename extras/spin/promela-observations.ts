/**
 * This class numbers everything that an export can observe. The id that the monitor knows an observation by also depends on the head that
 * makes it, and on the group of the child, but a machine's table is shared by all heads and children. So the tables hold one number, which
 * stands for a list of observation ids, one for each head and group. The exported array `means` resolves it.
 */
import { CHILD_GROUPS, type ChildGroup } from '../../model/outputs.ts';
import type { Assembly } from '../../sims/model-checker/assembly.ts';
import type { Observer } from '../../sims/model-checker/observer.ts';
import type { ExportedObservation, MonitorLookupTable } from './promela-monitor.ts';

export class ObservationNumbers {
  /** So many heads are told apart. With two composites, each has only one head. */
  readonly headCount: number;
  readonly groups: readonly ChildGroup[];
  private readonly observer: Observer;
  private readonly observationsByNumber: (readonly ExportedObservation[])[] = [];
  private readonly numbers = new Map<string, number>();

  constructor({ heads, composites, kinds }: Assembly, observer: Observer) {
    this.observer = observer;
    this.headCount = composites === 2 ? 1 : heads;
    const found = CHILD_GROUPS.filter((group) => kinds?.some((kind) => kind.group === group));
    this.groups = found.length === 0 ? ['preparing'] : found;
    /** The number 0 stands for no observation, which has the id -1. */
    this.number(false, () => -1);
  }

  /** Returns the number for an observation, and adds it if it is new. `idAt` gives the observation's id at each head. */
  number(ofChild: boolean, idAt: (head: number) => number): number {
    const observations = Array.from({ length: this.headCount }, (_, head) => idAt(head)).flatMap((id) =>
      this.groups.map(
        (group): ExportedObservation => ({
          observationId: id >= 0 && ofChild ? this.observer.forGroup(id, group) : id,
          ofChild,
        }),
      ),
    );
    const key = observations.map((each) => each.observationId).join();
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    const number = this.observationsByNumber.push(observations) - 1;
    this.numbers.set(key, number);
    return number;
  }

  get observations(): readonly ExportedObservation[] {
    return this.observationsByNumber.flat().filter((each) => each.observationId >= 0);
  }

  /** Returns the monitor's column for each number, head and group, at the index `(number * headCount + head) * groups + group`. */
  columnsIn(monitor: MonitorLookupTable): readonly number[] {
    return this.observationsByNumber
      .flat()
      .map((each) => (each.observationId < 0 ? 0 : monitor.columnOf(each.observationId)));
  }
}
