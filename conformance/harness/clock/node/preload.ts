/**
 * Node preloads this script into each process of a program that the C library and the supervisor cannot serve, and into the threads and child processes of a
 * user's function. The script puts the process behind the fence, which blocks changes outside the test. If the C library is missing, the script also puts the
 * process on a virtual clock in JavaScript. It reports to the harness by appending lines to the fence's journal.
 */
import { existsSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { FenceGuard, guardWholeProcess } from '../../fence/javascript/guard.ts';
import { fenceThisProcess } from '../../fence/javascript/index.ts';
import { FenceJournal } from '../../fence/journal.ts';
import { clockFileIn } from './clock-file.ts';
import { followClock } from './process-clock.ts';
import { noteTimeInSql, watchRealTime } from './real-time.ts';

function begin(journal: FenceJournal): void {
  journal.keepOpen();
  const movesClock = isMainThread && existsSync(clockFileIn(journal));
  const onCallOfAddon = movesClock ? noteTimeInSql : undefined;
  const whyNot = fenceThisProcess({ findScript: () => import.meta.filename, isWholeProcess: true, onCallOfAddon });
  if (whyNot !== undefined) journal.add('unfenced', whyNot);
  const guard = new FenceGuard(journal);
  guard.open();
  if (movesClock) {
    followClock(clockFileIn(journal));
    watchRealTime(guard);
  }
  if (isMainThread) journal.add('node', String(process.pid));
  syncBuiltinESMExports();
  guardWholeProcess(guard);
}

const folder = process.env.FINALITY_FENCE_OF_THREAD ?? process.env.FINALITY_FENCE;
delete process.env.FINALITY_FENCE_OF_THREAD;
/** Bun and Deno may follow NODE_OPTIONS too, but have other native modules. */
const isNode = !('bun' in process.versions || 'deno' in process.versions);
if (folder !== undefined && isNode && existsSync(folder)) begin(new FenceJournal(folder));
