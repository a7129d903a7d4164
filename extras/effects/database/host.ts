/** What a store needs of the run, and how it names a statement to it. */
import type { Socket } from 'node:net';
import type { Lookups } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { Access, Branch, CallEvent, Event, Phase } from '../../../conformance/harness/events/events.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { Point } from '../../../conformance/harness/search/injector.ts';
import type { Kind } from '../../../conformance/harness/stores/statements.ts';
import type { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { Unseen } from '../history/unseen.ts';
import type { FaultPath } from '../messages/fault-path.ts';
import type { Arrival } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Site } from '../sandbox/site.ts';

export interface Host {
  readonly spec: Spec;
  readonly site: Site;
  readonly schedule: readonly { readonly at: string; readonly fault: FaultName }[];
  readonly deployment: {
    readonly credentials: { add(secret: string): void };
    callerOf(socket: Socket): Instance;
  };
  readonly outputs: { unrecordedCount: number };
  readonly unseen: Unseen[];
  readonly lookups: Lookups;
  readonly root: { readonly points: readonly Point[] } | undefined;
  readonly path: FaultPath;
  readonly scheduler: Scheduler;
  readonly phase: Phase | undefined;
  /** Faults are being tried. */
  readonly isTrying: boolean;
  /** Statements are recorded although no faults are tried, as those of an earlier action are. */
  readonly isRecordingStatements: boolean;
  scrubbed(text: string): string;
  /** It also puts the name of each value that a step has kept in its place, as `{cart}`. */
  withNames(text: string): string;
  helper(name: string, command: string, values: undefined, patience: number): Promise<string>;
  /** A race may hold a statement there. */
  meet(arrival: Arrival): Promise<void>;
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
  refuse(error: CouldNotRun): void;
}

/** A statement as a fault point. `call` names it in a schedule, and `label` in a report. */
export interface Named extends Pick<CallEvent, 'fields' | 'scriptCalls' | 'states'>, Pick<Access, 'plainWrites'> {
  readonly call: string;
  readonly label: string;
  /** What a system's routine knows it by, if that is more exact than `call`. */
  readonly identity?: string;
  readonly kind: Kind;
  readonly tables: readonly string[];
  readonly databases?: readonly string[] | undefined;
  /** Its text does not rule out that it commits. */
  readonly mayCommit?: boolean;
  readonly branch?: Branch;
  /** It is a worker's first write to Redis since a blocking command has removed a job, which now exists only in that worker. */
  readonly followsPop?: boolean;
  /** Of a commit: the fingerprint of the transaction that it ends. */
  readonly transaction?: string;
  /** Outside a transaction, a rival can also meet it between its work and its commit. */
  readonly commit?: Pick<Named, 'call' | 'label'>;
}
