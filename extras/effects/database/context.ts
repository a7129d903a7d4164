/**
 * Declares what the relay before a database or Redis needs of the current run (`StoreContext`, which `RunContext` in `drivers/` implements), and how
 * the relay describes a statement. A *place* is a statement's name as a fault point. The *routine* is what the idle program sends by itself, which
 * gets no faults.
 */
import type { Socket } from 'node:net';
import type { NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { Access, Branch, CallEvent, Event, Phase } from '../../../conformance/harness/events/events.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import type { Kind } from '../../../conformance/harness/stores/statements.ts';
import type { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { NotSeenLine } from '../history/unseen.ts';
import type { FaultPath } from '../messages/fault-path.ts';
import type { PendingMessage } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Site } from '../sandbox/site.ts';

export interface StoreContext {
  readonly spec: Spec;
  /** The listeners and the network in which the program runs. */
  readonly site: Site;
  readonly schedule: readonly { readonly at: string; readonly fault: FaultName }[];
  /** `credentials` are hidden in reports, and `callerOf` returns the replica that has opened a connection. */
  readonly deployment: {
    readonly credentials: { add(secret: string): void };
    callerOf(socket: Socket): Instance;
  };
  /** `unrecordedCount` counts the statements that have passed without being recorded. */
  readonly outputs: { unrecordedCount: number };
  /** The lines that the report lists under "Not seen". */
  readonly unseen: NotSeenLine[];
  /** Notes which names of the effects file were found, so that a misspelt one is reported. */
  readonly lookups: NameLookupLog;
  /** The fault points of the run without faults. It is undefined during that run itself. */
  readonly root: { readonly points: readonly InjectionPoint[] } | undefined;
  /** Records each message, and injects its fault. */
  readonly path: FaultPath;
  /** Decides when time passes for the program. */
  readonly scheduler: Scheduler;
  /** Set during background work and `recover`, for which no request waits. */
  readonly phase: Phase | undefined;
  /** True during the part of the run in which faults may be injected. */
  readonly isTrying: boolean;
  /** Statements are recorded although no faults are tried, as those of an earlier action are. */
  readonly isRecordingStatements: boolean;
  /** Removes the values that differ between runs from a text. */
  scrubbed(text: string): string;
  /** Does what `scrubbed` does, and replaces each value that a step has saved by its name, as `{cart}`. */
  withNames(text: string): string;
  /** Runs a command of the file that is not under test, and returns its output. `timeoutFactor` multiplies the usual time limit. */
  helper(name: string, command: string, values: undefined, timeoutFactor: number): Promise<string>;
  /** Pauses the statement while a rival runs, if the schedule has one here. */
  meet(arrival: PendingMessage): Promise<void>;
  /** Learns which statements the program repeats by itself. A `fingerprint` identifies a transaction by its statements. */
  readonly polls: {
    noticeCall(place: string): void;
    noticeCommit(fingerprint: string): void;
    isKnownPoll(fingerprint: string): boolean;
    /** The services are running, and no job can have been queued yet. */
    readonly isLearningRoutine: boolean;
    learnRoutine(placeOrFingerprint: string): void;
    noticeIdleWrite(placeOrFingerprint: string): void;
    isRoutine(placeOrFingerprint: string): boolean;
  };
  record(event: Event): void;
  /** Ends the run without a verdict. */
  refuse(error: CouldNotRun): void;
}

/** A statement as a fault point. `call` names it in a schedule, and `label` in a report. */
export interface NamedStatement
  extends Pick<CallEvent, 'fields' | 'scriptCalls' | 'states'>,
    Pick<Access, 'plainWrites'> {
  readonly call: string;
  readonly label: string;
  /** The name by which the routine is recognized, if that is more exact than `call`. */
  readonly identity?: string;
  readonly kind: Kind;
  readonly tables: readonly string[];
  readonly databases?: readonly string[] | undefined;
  /** True if the statement's text does not rule out that it commits. */
  readonly mayCommit?: boolean;
  readonly branch?: Branch;
  /** True for a worker's first write to Redis since a blocking command has removed a job, which then exists only in that worker. */
  readonly followsPop?: boolean;
  /** For a commit, this is the fingerprint of the transaction that it ends. */
  readonly transaction?: string;
  /** The names of a second pause point, between the work of a statement outside a transaction and its implicit commit. */
  readonly commit?: Pick<NamedStatement, 'call' | 'label'>;
}
