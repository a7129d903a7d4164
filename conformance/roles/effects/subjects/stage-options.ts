/** What a run is given. */
import type { FaultSchedule } from '../../../search/faults.ts';
import type { Grain } from '../clock/lengths.ts';
import type { Action, Spec } from '../file/spec.ts';
import type { RawRequest } from '../provider/request.ts';
import type { Deployment } from './deployment.ts';
import type { Run } from './run.ts';

export interface StageOptions {
  readonly spec: Spec;
  readonly deployment: Deployment;
  /** The folder of the file. */
  readonly here: string;
  readonly schedule: FaultSchedule;
  /** The run without faults; undefined if this is it. */
  readonly root: Run | undefined;
  readonly watcher: Watcher | undefined;
  /** The one that this run is about, if the file has actions. */
  readonly action?: Action | undefined;
  /** The name of a partner that is prepared, although the schedule does not send it. */
  readonly beside?: string | undefined;
  /** Nothing is expected after the last answer, so the run waits for the program only if it finds a harm. */
  readonly isHurried?: boolean;
  /** The fingerprints of the transactions that are polls. By default, those that `root` has found. */
  readonly pollingTransactions?: readonly string[] | undefined;
  readonly grain?: Grain;
  /** The name of a book, list or invariant that is read at each step. */
  readonly traced?: string | undefined;
}

/** Told of all that the program tries, also of what is refused. */
export interface Watcher {
  request(service: string, raw: RawRequest, order: string): void;
  unknownHost(name: string): void;
}
