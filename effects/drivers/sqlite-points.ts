/**
 * Each transaction that writes to SQLite has two fault points. Before its first write, the program can be killed, or held for a rival,
 * which then reads what was there before. When it gives up its write lock, the program can be killed. The harness does not see the
 * statements, so a transaction is known only by its number, and is no event of the history.
 */
import { procFile } from '../../io/launch/tree.ts';
import type { SqliteStep } from '../../io/power/sqlite-watch.ts';
import { allowed } from '../file/spec.ts';
import type { WorkerName } from '../history/events.ts';
import { placeOfTransaction } from '../history/points.ts';
import { type Arrival, hasUnreadRequest } from '../sandbox/callers.ts';
import type { Program } from '../sandbox/program.ts';
import type { RunContext } from './run-context.ts';

/** So many transactions of one scope are points, and so many of those may come in the background, where a heartbeat has no end. */
export const MAX_TRANSACTIONS = 24;
export const MAX_IN_BACKGROUND = 8;

const KILL_AT = { write: 'kill-before', unlock: 'kill-after' } as const;

interface Writer {
  readonly pid: number;
  readonly worker: WorkerName | undefined;
}

export class SqlitePoints {
  /** The server did not read a rival's request while one of its threads was held. */
  wasRivalUnread = false;
  /** A transaction got no faults, since there were too many. */
  wereTooMany = false;
  private readonly context: RunContext;
  /** By scope and writer. */
  private readonly counts = new Map<string, { all: number; inBackground: number }>();
  /** By database: who has the open transaction, if that is a point. */
  private readonly writers = new Map<string, Writer | undefined>();

  constructor(context: RunContext) {
    this.context = context;
  }

  readonly atStep = async (step: SqliteStep): Promise<void> => {
    const { context, writers } = this;
    if (step.kind === 'write') writers.set(step.database, this.admittedWriter(step));
    const writer = writers.get(step.database);
    if (writer === undefined || context.signal.aborted) return;
    await context.scheduler
      .holding(() => this.injectFaults(step, writer))
      .catch((error: unknown) => {
        if (!context.signal.aborted) throw error;
      });
  };

  private async injectFaults({ kind, database }: SqliteStep, { pid, worker }: Writer): Promise<void> {
    const { context } = this;
    const { faults, log, spec } = context;
    const name = context.scrubbed(database);
    const place = placeOfTransaction(kind, name, worker !== undefined);
    const isGone = () => procFile(`${pid}/cmdline`) === '';
    const arrival: Arrival = { place, label: `the write to ${name}`, isWrite: true, worker, isGone, holdsLock: true };
    if (kind === 'write') await this.meetRival(arrival, pid);
    else faults.noticeCaller(arrival);

    const fault = isGone() ? undefined : faults.offer(place, allowed([KILL_AT[kind]], spec));
    if (fault === undefined) return;
    const number = faults.latestId(place)?.replace(/.*#/, '');
    const when =
      kind === 'write' ? `before transaction ${number} writes to` : `after transaction ${number} has written to`;
    context.disturbed(0);
    log.noteInjection(fault, `${when} ${name}`);
    await context.killCaller(worker);
  }

  private async meetRival(arrival: Arrival, pid: number): Promise<void> {
    const { faults, spec, site } = this.context;
    const injectedBefore = faults.injectedCount;
    await this.context.meet(arrival);
    const port = typeof spec.server?.port === 'number' ? spec.server.port : site.programPort;
    this.wasRivalUnread ||= faults.injectedCount > injectedBefore && hasUnreadRequest(pid, port);
  }

  /** Undefined if the transaction is no point. The harness could not restart a program that it is still starting. */
  private admittedWriter({ thread }: SqliteStep): Writer | undefined {
    const { faults, deployment, polls, phase } = this.context;
    if (faults.scopeName === undefined || deployment.isStarting || polls.isLearningRoutine) return undefined;
    const writer = this.writerOf(thread);
    if (writer === undefined) return undefined;
    const key = `${faults.scopeName} ${writer.worker}`;
    const count = this.counts.get(key) ?? { all: 0, inBackground: 0 };
    const isInBackground = phase === 'background';
    const isTooMany = count.all >= MAX_TRANSACTIONS || (isInBackground && count.inBackground >= MAX_IN_BACKGROUND);
    this.wereTooMany ||= isTooMany;
    if (isTooMany) return undefined;
    this.counts.set(key, { all: count.all + 1, inBackground: count.inBackground + Number(isInBackground) });
    return writer;
  }

  /** Undefined for a command that is not under test, such as a query. */
  private writerOf(thread: number): Writer | undefined {
    const { target, commands, workers } = this.context.deployment;
    const pid = Number(/^Tgid:\s*(\d+)/m.exec(procFile(`${thread}/status`))?.[1]);
    const hasProcess = (program: Program | undefined) =>
      program?.isRunning === true && program.process.tree().includes(pid);
    const [worker] = [...workers].find(([, program]) => hasProcess(program)) ?? [];
    return worker !== undefined || [target, ...commands].some(hasProcess) ? { pid, worker } : undefined;
  }
}
