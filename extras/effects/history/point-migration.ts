/** Releases up to 0.6 did not know the UUID of an order, so their saved failures name a message that has it by its size. */
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { exchangeAt, parsePoint } from './points.ts';

export function namesBySize(schedule: FaultSchedule, port: number): boolean {
  const exchanges = schedule.map(({ at }) => exchangeAt(parsePoint(at).place));
  return exchanges.some((each) => each?.port === port && each.kind === 'size');
}
