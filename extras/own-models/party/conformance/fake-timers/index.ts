/**
 * `composite-finality/fake-timers`: makes a party for `finality test party` of code that uses `setTimeout`, the clock and promises,
 * such as a library from npm. Import it before that code, which may keep `setTimeout` in a variable when it is loaded.
 *
 * `installClockRouters` makes the global timer functions use the fake clock of the party whose code is running. A `Seat` has a party's id, role and input,
 * and the ids of all parties.
 */

import { installClockRouters } from '../../../../../conformance/io/clock-routing.ts';
import type { TargetHost } from '../../../../../conformance/kit/contract/target-host.ts';
import type { PartyEvent } from '../../../../../model/system/model.ts';
import type { Seat } from '../../model-party.ts';
import type { CreateParty, PartyObject, PartyReaction } from '../objects.ts';
import { type LengthInModel, PartyTimers } from './party-timers.ts';
import { PartyStepRunner } from './steps.ts';

export type { ProgramTimer } from './party-timers.ts';

/** What the party's code can do, at any time. It counts for the event that is being handled. */
export interface FakeTimersHost extends Pick<TargetHost, 'disk' | 'dataDir'> {
  /** `to` is the id of a party, or a role. */
  send(to: string, event: PartyEvent): void;
  /** Starts the promise that the model invokes under this name. The harness ends it, unless `signal` gives it up before. */
  invoke(name: string, input?: unknown, options?: { readonly signal?: AbortSignal }): Promise<unknown>;
  /** Leaves the message that is being handled in the network, in a role with `unhandled: 'wait'`. */
  letMessageWait(): void;
}

/** A promise that a method returns is not awaited. If it rejects, the event at which it does so fails. */
export interface FakeTimersParty {
  start?(identity: Seat): unknown;
  /** By default `start` is called. */
  restart?(identity: Seat): unknown;
  message?(params: { readonly event: PartyEvent & { readonly from: string } }): unknown;
  event?(params: { readonly event: PartyEvent }): unknown;
  /** It is asked at the end of each step. */
  state?(): PartyReaction['state'];
  /** Called at a crash, and at the end of a test. */
  close?(): void;
}

export interface FakeTimersOptions {
  /** For timers with jitter, and for those that the model does not have: they never fire if it returns undefined. */
  readonly lengthInModel?: LengthInModel;
}

const FIRST_TIME = Date.UTC(2030, 0, 1);
/** The key on the disk under which the time outlives a crash. */
const SAVED_TIME = 'composite-finality/fake-timers';

installClockRouters();

/** `create` is called for each start and restart, and may be async. Timers that it starts count for that first step. */
export function withFakeTimers(
  create: (host: FakeTimersHost) => FakeTimersParty | Promise<FakeTimersParty>,
  { lengthInModel = ({ ms }) => ms }: FakeTimersOptions = {},
): CreateParty {
  return async ({ disk, dataDir }) => {
    const timers = new PartyTimers(Number(disk.get(SAVED_TIME) ?? FIRST_TIME), lengthInModel);
    const steps = new PartyStepRunner(timers);
    const host: FakeTimersHost = {
      disk,
      dataDir,
      send: (to, event) => steps.send(to, event),
      invoke: (name, input, options) => steps.promises.invoke(name, input, options?.signal),
      letMessageWait: () => steps.letMessageWait(),
    };
    const party = await steps.created(() => create(host));
    if (typeof party !== 'object' || party === null)
      throw new TypeError(
        'the function given to withFakeTimers() must return an object, with methods such as message() and state()',
      );
    return partyObjectOf(party, steps, () => disk.set(SAVED_TIME, timers.clock.now));
  };
}

function partyObjectOf(party: FakeTimersParty, steps: PartyStepRunner, saveTime: () => void): PartyObject {
  const step = (react: () => unknown): Promise<PartyReaction> => steps.take(react, () => party.state?.());
  const fire = (id: string): void => {
    steps.timers.fire(id);
    saveTime();
  };
  return {
    start: (identity) => step(() => party.start?.(identity)),
    restart: (identity) => step(() => (party.restart ?? party.start)?.call(party, identity)),
    ...(party.message && { message: (params) => step(() => party.message?.(params)) }),
    ...(party.event && { event: (params) => step(() => party.event?.(params)) }),
    timer: ({ id }) => step(() => fire(id)),
    promise: (ending) => step(() => steps.promises.end(ending)),
    close: () => steps.run(() => party.close?.()),
  };
}
