/**
 * Declares what the search gives to one run. The search's first run has no faults, and is called the *root*. Later runs get what the root has found
 * out, as a `Baseline`.
 */

import type { ClockStepSize } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import type { LastingWrite } from '../history/edges.ts';
import type { ClientWaits } from '../history/gaps.ts';
import type { JobTimes } from '../history/job-times.ts';
import type { Deployment } from './deployment.ts';

/** The choices that a client may make after a fault just as well as its usual ones. Each gets a run of its own, since one could cover up the other. */
export const CLIENT_VARIANTS = ['webhooks before the retry', 'a repeat of the accepted request'] as const;
export type ClientVariant = (typeof CLIENT_VARIANTS)[number];

export interface RunOptions {
  readonly spec: Spec;
  readonly deployment: Deployment;
  /** The folder of the file. */
  readonly here: string;
  readonly schedule: FaultSchedule;
  /** Undefined if this is the run without faults. */
  readonly root: Baseline | undefined;
  readonly watcher: OutgoingCallWatcher | undefined;
  /** The action that this run is about, if the file has actions. */
  readonly action?: Action | undefined;
  /**
   * The name of a concurrent request that is prepared but not sent. Such a run finds the points at which it could be sent.
   * Without a `root`, it is a cancel, and is sent at each call until it is accepted.
   */
  readonly preparedRequestName?: string | undefined;
  /** Nothing is expected after the last response, so the run waits for the program only if it finds a violation. */
  readonly skipsFinalWait?: boolean;
  /** The fingerprints of the transactions that are polls. By default, those that `root` has found. */
  readonly pollingTransactions?: readonly string[] | undefined;
  /** The schedule's outage lasts longer than usual, so that the program gives up. */
  readonly isOutageLong?: boolean;
  /** How long the client waits before each of its steps, counted in changes of the program (`history/gaps.ts`). The default is that of `root`. */
  readonly gaps?: ClientWaits | undefined;
  /** One of those waits is longer than it has to be. A hold may then have expired, and a request may rightly be refused. */
  readonly isClientLate?: boolean | undefined;
  /** The client lets time pass before it gives up on a request. */
  readonly retriesAfterLongPauses?: boolean;
  readonly variant?: ClientVariant | undefined;
  /** The action or verb with which the order goes on after its fault. */
  readonly followUpAction?: string;
  /** True if the follow-up is sent before the background work that follows the fault. */
  readonly isFollowUpEarly?: boolean;
  /** How large the steps of the clock are. */
  readonly grain?: ClockStepSize;
  /** The name of a book, list or invariant that is read at each step, to find out when it became wrong. */
  readonly traced?: string | undefined;
}

/** What the run without faults, the root of the search, has found out about the program. */
export interface Baseline {
  /** For each action, the statements and publications that changed something. Only a file with several services has them. */
  readonly lastingWrites?: Readonly<Record<string, readonly LastingWrite[]>> | undefined;
  readonly points: readonly InjectionPoint[];
  /** The program called its services after it had responded. */
  readonly hasBackground: boolean;
  /** The shapes of its successful responses (see `response-shapes.ts`), and the forms of key that the server took. */
  readonly answers: readonly string[];
  /** How long responses took on the program's clock: by action or resource, under `WEBHOOK_REQUEST_NAME` or `PROGRAM`, or by a place at a port. */
  readonly requestMs?: Readonly<Record<string, number>> | undefined;
  /** For each effect, the orders that a script asked for. */
  readonly orders: Readonly<Record<string, readonly string[]>>;
  /** The kinds of calls that came while no request was open. */
  readonly jobs: readonly string[];
  /** The transactions that are polls, and the client's waits, as `RunOptions` explains them. */
  readonly pollingTransactions?: readonly string[] | undefined;
  readonly gaps?: ClientWaits | undefined;
  /** The reads that the file does not name, and that a slow timer sends even without faults. They cause no violation. */
  readonly unknownTimerReads?: readonly string[] | undefined;
  /** The lengths of the sleeps that the idle program repeats. */
  readonly idleSleepsMs?: readonly number[] | undefined;
  readonly jobTimes?: JobTimes | undefined;
  /** The invariants that are false until the worker's first poll, for longer than the repair time. */
  readonly invariantsAwaitingPoll?: readonly string[] | undefined;
  /** The program did not respond, or end, while its job was held. */
  readonly waitsForJob?: boolean | undefined;
}

/** Sees every call that the program makes to the outside, even of one that the harness refuses. */
export interface OutgoingCallWatcher {
  request(service: string, raw: RawRequest, order: string): void;
  unknownHost(name: string): void;
}
