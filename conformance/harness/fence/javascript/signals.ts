/**
 * The part of the fence that wraps `process.kill`. While the fence is raised, a signal to a process outside the test is dropped. The supervisor's
 * `fence-processes.c` has the same rules for other programs, so change both together.
 */
import { membersOfGroup, withDescendants } from '../../../io/launch/tree.ts';
import { realProcess } from '../../../io/real-process.ts';
import type { FenceJournal } from '../journal.ts';
import { type InterceptedCall, wrap } from './guard.ts';

/** Without /proc, only the processes that the journal names are known. */
function processesOfTest(journal: FenceJournal): ReadonlySet<number> {
  const noted = (['harness', 'started', 'child', 'node'] as const).flatMap((kind) => journal.all(kind));
  return new Set([realProcess.pid, ...noted.map((value) => Number.parseInt(value, 10))].flatMap(withDescendants));
}

/** The target -1 is every process, 0 is the caller's group, and another negative number is the group of that leader. */
function reachesOutside(journal: FenceJournal, target: number): boolean {
  if (target === -1) return true;
  const own = processesOfTest(journal);
  const members = target > 0 ? [] : membersOfGroup(-target);
  return members.length === 0 ? !own.has(Math.abs(target)) : members.some((pid) => !own.has(pid));
}

/** The native function returns 0, or the negative number of an error. The signal 0 only asks whether the target exists. */
function onSignal({ guard: { journal }, values, proceed }: InterceptedCall): unknown {
  const [target = 0, signal = 0] = values.map(Number);
  if (signal === 0 || !journal.isRaised || !reachesOutside(journal, target)) return proceed();
  const error = proceed([target, 0]);
  if (error === 0)
    journal.noteIgnored(`the process ${target > 0 ? target : `group ${-target}`} (by a signal)`, 'altered');
  return error;
}

export const fenceSignals = (): void => wrap(realProcess, '_kill', onSignal);
