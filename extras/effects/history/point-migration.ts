/**
 * Keeps old saved failures replayable. At a port with an unknown protocol, a fault point names a message by its content, as in `port(5672, order)`,
 * or else by its size, as in `port(5672, 21 bytes)`. Releases up to 0.6 did not recognize the UUID of an order, and so named a message that has it
 * by its size.
 */
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { parsePoint, portExchangeAt } from './points.ts';

/** Whether the schedule names a message at this port by its size. */
export function scheduleNamesMessageBySize(schedule: FaultSchedule, port: number): boolean {
  const exchanges = schedule.map(({ at }) => portExchangeAt(parsePoint(at).place));
  return exchanges.some((each) => each?.port === port && each.kind === 'size');
}
