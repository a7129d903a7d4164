/**
 * Declares what the relays between services and before brokers need of the current run, beyond what a store needs. `RunContext` in `drivers/`
 * implements it. The interface keeps this folder from importing the drivers.
 */

import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import type { StoreContext as StoreHost } from '../database/context.ts';
import type { Instance } from '../sandbox/instance.ts';

export interface EdgeContext extends StoreHost {
  readonly signal: AbortSignal;
  readonly deployment: StoreHost['deployment'] & {
    /** Collects the secrets in a request, so that reports can hide them. */
    readonly credentials: { addRequest(url: string, headers: object): void };
    /** Checks whether a request between services is late work of an earlier run. */
    notice(request: RawRequest): void;
  };
  readonly polls: StoreHost['polls'] & {
    /**
     * Notes a message that a service sent before the first request. `place` names the message, and `form` is a digest of its content without ids and
     * numbers.
     */
    noticeIdleForm(place: string, form: string): void;
    /** Whether the idle program also sends such a message, as it does a heartbeat. Such a message gets no faults. */
    isRoutineInForm(place: string, form: string): boolean;
  };
  readonly supervisor: {
    /** The replica of a service that gets the next call. It resolves once that has started. */
    reach(service: string): Promise<Instance>;
  };
  killCaller(instance: Instance): Promise<void>;
  /** Tells the run that a fault lasts for this long from now, so that the wait is not taken for a hang. */
  disturbed(ms: number): void;
}
