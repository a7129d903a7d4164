/**
 * Each transaction that writes to SQLite has two fault points. Before its first write, the program can be killed, or held for a rival,
 * which then reads what was there before. When it gives up its write lock, the program can be killed. The harness does not see the
 * statements, so a transaction is known only by its number, and is no event of the history. `path.pass` first pauses the thread for a rival if one is due,
 * then asks `admit` for the possible faults, and calls `open` with the event that has the chosen one.
 */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { readProcFile } from '../../../conformance/io/launch/tree.ts';
import { placeOfTransaction } from '../history/points.ts';
import { type NotSeenLine, notSeenLine } from '../history/unseen.ts';
import { hasUnreadRequest } from '../sandbox/callers.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { RunContext } from './run-context.ts';
import type { SqliteStep } from './sqlite-watch.ts';

/**
 * At most this many transactions of one action are fault points, and at most `MAX_BACKGROUND_TRANSACTIONS` of those in the background, where a heartbeat has
 * no end.
 */
export const MAX_TRANSACTIONS = 24;
export const MAX_BACKGROUND_TRANSACTIONS = 8;

const KILL_AT = { write: 'kill-before', unlock: 'kill-after' } as const;

interface Writer {
  readonly pid: number;
  readonly caller: Instance;
}

export class SqlitePoints {
  /** The server did not read a rival's request while one of its threads was held. */
  wasRivalUnread = false;
  /** A transaction got no faults, since there were too many. */
  exceededTransactionLimit = false;
  private readonly context: RunContext;
  /** Counts the transactions that were fault points, by scope and writing instance. */
  private readonly counts = new Map<string, { all: number; inBackground: number }>();
  /** By database: who has the open transaction, if that is a point. */
  private readonly writers = new Map<string, Writer | undefined>();

  constructor(context: RunContext) {
    this.context = context;
  }

  /**
   * The lines for "Not seen" about databases whose lock was never given up. Only an unlock shows the end of a transaction, so later ones cannot be
   * told apart.
   */
  get keptLocks(): readonly NotSeenLine[] {
    return [...this.writers.keys()].map((name) => notSeenLine('sqlite-lock-kept', { database: name }));
  }

  readonly atStep = async (step: SqliteStep): Promise<void> => {
    const { context, writers } = this;
    if (step.kind === 'write') writers.set(step.database, this.admittedWriter(step));
    const writer = writers.get(step.database);
    if (step.kind === 'unlock') writers.delete(step.database);
    if (writer === undefined || context.signal.aborted) return;
    await context.scheduler
      .withClockHeld(() => this.pass(step, writer))
      .catch((error: unknown) => {
        if (!context.signal.aborted) throw error;
      });
  };

  private async pass({ kind, database }: SqliteStep, { pid, caller }: Writer): Promise<void> {
    const { faults, log, path, scrubbed } = this.context;
    const [callee, injectedBefore] = [scrubbed(database), faults.injectedCount];
    const isGone = () => readProcFile(`${pid}/cmdline`) === '';
    const port = caller.isWorker ? this.context.deployment.front.host.port : caller.host.port;
    /** The thread goes on by itself, unless it is killed. */
    const open = ({ fault, exposure }: CallEvent) => {
      const number = exposure?.point?.replace(/.*#/, '');
      const when =
        kind === 'write' ? `before transaction ${number} writes to` : `after transaction ${number} has written to`;
      if (fault !== null) log.noteInjection(fault, `${when} ${callee}`);
      return { carryOut() {}, answer() {} };
    };
    await path.pass({
      caller,
      callee,
      place: placeOfTransaction(kind, callee, caller.isWorker),
      label: `the write to ${callee}`,
      isWrite: true,
      isGone,
      holdsLock: true,
      mayBeHeld: kind === 'write',
      admit: () => {
        this.wasRivalUnread ||= faults.injectedCount > injectedBefore && hasUnreadRequest(pid, port);
        return { faults: [KILL_AT[kind]], isSpared: isGone(), open };
      },
    });
  }

  /** Returns the writer if the transaction is a fault point. The harness could not restart a program that it is still starting, so that gets none. */
  private admittedWriter({ thread }: SqliteStep): Writer | undefined {
    const { faults, deployment, polls, phase } = this.context;
    if (faults.scopeName === undefined || deployment.isStarting || polls.isLearningRoutine) return undefined;
    const writer = this.writerOf(thread);
    if (writer === undefined) return undefined;
    const key = `${faults.scopeName} ${writer.caller.name}`;
    const count = this.counts.get(key) ?? { all: 0, inBackground: 0 };
    const isInBackground = phase === 'background';
    const isTooMany =
      count.all >= MAX_TRANSACTIONS || (isInBackground && count.inBackground >= MAX_BACKGROUND_TRANSACTIONS);
    this.exceededTransactionLimit ||= isTooMany;
    if (isTooMany) return undefined;
    this.counts.set(key, { all: count.all + 1, inBackground: count.inBackground + Number(isInBackground) });
    return writer;
  }

  /** Returns the process and the instance of a thread, or undefined for a command that is not under test, such as a query. */
  private writerOf(thread: number): Writer | undefined {
    const pid = Number(/^Tgid:\s*(\d+)/m.exec(readProcFile(`${thread}/status`))?.[1]);
    const caller = this.context.deployment.instances.find(
      ({ service, pids }) => service.hasFaults && pids.includes(pid),
    );
    return caller && { pid, caller };
  }
}
