/** Payments or bookings in a file: each is held, and then posted or released. */
import type { HookCall, SinkHooks } from 'composite-finality/sink';
import { Journal } from './journal.ts';

/** The four functions that the kit makes a sink from. */
export type Provider = Required<Omit<SinkHooks, 'reverse'>>;

export interface Line extends Pick<HookCall, 'compositeId' | 'childId'> {
  readonly key: string;
  readonly act?: HookCall['act'];
  readonly state: 'held' | 'posted' | 'released';
}

export function ledger(path: string): Provider {
  const lines = new Journal<Line>(path);
  const stateOf = ({ reservationId }: HookCall) => lines.get(reservationId)?.state;
  function write({ reservationId: key, compositeId, childId, act }: HookCall, state: Line['state']): 'done' {
    lines.put({ key, compositeId, childId, act, state });
    return 'done';
  }
  return {
    reserve(call) {
      if (stateOf(call) === undefined) return write(call, 'held');
      return stateOf(call) === 'released' ? 'refused' : 'done';
    },
    post(call) {
      if (stateOf(call) === 'held') return write(call, 'posted');
      return stateOf(call) === 'posted' ? 'done' : 'refused';
    },
    /** The line is written even if nothing is held, so that a reserve that comes later holds nothing. */
    release: (call) => (stateOf(call) === 'posted' ? 'absent' : write(call, 'released')),
    lookup: (call) => (stateOf(call) === 'posted' ? 'done' : 'absent'),
  };
}
