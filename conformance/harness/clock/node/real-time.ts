/**
 * Finds what still reads the real time in a Node program whose virtual clock is in JavaScript: SQLite's date functions, worker threads and `node:vm`. Each
 * finding becomes a line `real-time` in the fence's journal, and later a warning. The fence itself notes child processes.
 */
import { subscribe } from 'node:diagnostics_channel';
import vm from 'node:vm';
import { excerpt } from '../../../../model/excerpt.ts';
import { type FenceGuard, type InterceptedCall, wrap, wrapIfPossible } from '../../fence/javascript/guard.ts';
import { sqlite } from '../../fence/javascript/sqlite.ts';

/** Matches SQL that reads the time, such as `CURRENT_TIMESTAMP`, `datetime('now')` and `unixepoch()`. */
const TIME_IN_SQL =
  /\bcurrent_(timestamp|date|time)\b|\b(date|time|datetime|julianday|unixepoch|strftime|timediff)\s*\((\s*|[^)]*'(now|subsec)'[^)]*|\s*'%[^']*'\s*)\)/i;

/** Takes a call of native code, which may get SQL as any of its values. */
export function noteTimeInSql({ guard, values }: InterceptedCall): void {
  for (const value of values.flat()) {
    const [found] = (typeof value === 'string' && TIME_IN_SQL.exec(value)) || [];
    if (found !== undefined) guard.journal.add('real-time', `${excerpt(found)} in SQL`);
  }
}

export function watchRealTime(guard: FenceGuard): void {
  const note = (what: string): void => guard.run(({ journal }) => journal.add('real-time', what));
  using example = new sqlite.DatabaseSync(':memory:');
  for (const owner of [sqlite.DatabaseSync.prototype, Object.getPrototypeOf(example.createTagStore())])
    for (const name of ['exec', 'prepare', 'run', 'get', 'all', 'iterate'])
      wrapIfPossible(owner, name, (call) => {
        noteTimeInSql(call);
        return call.proceed();
      });
  subscribe('worker_threads', (message) => {
    /** Node runs the hooks of a loader such as tsx in a thread of its own. */
    const { worker } = message as { readonly worker: object };
    if (worker.constructor.name !== 'InternalWorker') note('a worker thread');
  });
  for (const name of ['createContext', 'runInNewContext'])
    wrap(vm, name, ({ proceed }) => {
      note('a context of node:vm');
      return proceed();
    });
}
