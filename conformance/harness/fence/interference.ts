/**
 * Reads from the journal which of the things that the fence has done could have changed what the program does.
 *
 * A process *works* once it uses the data folder or a server of the test. A *launcher*, such as `npm start`, never does, and has a descendant that does. What
 * the fence keeps from a launcher is no concern of the program. Neither is a scratch file that a runtime, such as a JVM, makes before the program works.
 */
import type { FenceJournal, JournalLine } from './journal.ts';

export interface Interference {
  /** Each change that was answered as if it had been made, except for the scratch files of a launcher. */
  readonly ignored: readonly string[];
  /** The first of those changes that the program could have read back. */
  readonly noticeable: string | undefined;
  /** The first thing for which the program has got an error. It may rightly stop working from then on. */
  readonly refused: string | undefined;
}

export function interferenceIn(journal: FenceJournal): Interference {
  const { lines } = journal;
  const beginsOfWork = new Map(lines.flatMap(({ kind, value }, index) => (kind === 'works' ? [[value, index]] : [])));
  const ancestors = new Set(journal.all('above'));
  const isOfProgram = ({ pid = '' }: JournalLine): boolean => beginsOfWork.has(pid) || !ancestors.has(pid);
  /** A write shows only to a process that reads the file. Any other change, such as a new or a missing name, may show in a listing of its folder. */
  const isNoticeable = (line: JournalLine, index: number): boolean =>
    line.kind === 'read' || (line.kind === 'altered' && index > (beginsOfWork.get(line.pid ?? '') ?? 0));
  const alterations = Map.groupBy(
    lines.filter(({ kind }) => kind === 'altered'),
    ({ value }) => value,
  );
  return {
    ignored: journal.all('ignored').filter((what) => alterations.get(what)?.some(isOfProgram) ?? true),
    noticeable: lines.find((line, index) => isNoticeable(line, index) && isOfProgram(line))?.value,
    refused: lines.find((line) => line.kind === 'refused' && isOfProgram(line))?.value,
  };
}
