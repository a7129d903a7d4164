/** The programs of a batch that are replayed and recorded: each faulty program, and its repaired twin under the same schedule. */
import type { Batch, Twin } from './batches.ts';
import { type Caught, caughtBy } from './caught-by.ts';

export interface Program {
  /** Its key in the batch's outcomes. */
  readonly id: string;
  /** What the batch calls it. */
  readonly name: string;
  readonly twin: Twin;
  /** The names of the known faults whose schedules it runs under. */
  readonly faults: readonly string[];
  readonly schedules: readonly Caught[];
  /** The cases that must fail. A right program has none. */
  readonly mustFail: readonly string[];
}

export function programsOf(batch: Batch): readonly Program[] {
  const names = batch.faults.map(({ name }) => name);
  const groups =
    batch.isOneProgram === true
      ? [{ name: batch.folder, faults: names }]
      : names.map((name) => ({ name, faults: [name] }));
  return groups.flatMap(({ name, faults }): readonly Program[] => {
    const schedules = faults.map((fault) => caughtBy(batch.folder, fault));
    const mustFail = schedules.flatMap(({ breaks }) => breaks);
    const faulty = { id: name, name, twin: 'faulty', faults, schedules, mustFail } as const;
    const twin = {
      ...faulty,
      id: `${name}, repaired`,
      twin: 'repaired',
      mustFail: batch.wrongTwins?.[name] ?? [],
    } as const;
    return batch.lacksTwins === true ? [faulty] : [faulty, twin];
  });
}
