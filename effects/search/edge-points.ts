/**
 * Leaves out the faults at calls between services that can show nothing new. The run has shown what each callee did while it handled
 * a call:
 * - A GET during which it only read from a store is a read, and keeps only its rival. Without a store, its writes would not be seen.
 * - If it sent a statement, a rival meets the call there, just as it would on the call's way.
 */
import type { Point } from '../../harness/search/tree.ts';
import { isRead } from '../file/spec.ts';
import { type CallEvent, callsIn, type Event } from '../history/events.ts';
import { parsePoint } from '../history/points.ts';
import { isBookkeeping } from '../history/statements.ts';
import { endOf, sentAt, timeOf } from '../history/time.ts';

const mayWrite = ({ access, sort, verb }: CallEvent): boolean => {
  if (access !== undefined) return access.kind === 'write';
  return sort === undefined ? !isRead(verb) : sort !== 'read';
};

export function withoutNeedlessFaults(points: readonly Point[], events: readonly Event[]): readonly Point[] {
  const calls = callsIn(events).filter((call) => call.isRoutine !== true && !isBookkeeping(call));
  const sentWithin = (outer: CallEvent) =>
    calls.filter((call) => sentAt(call) > timeOf(outer) && sentAt(call) < endOf(outer));
  const sentByCallee = (outer: CallEvent) => sentWithin(outer).filter(({ from }) => from === outer.receiver);
  const leadsToWrite = (call: CallEvent): boolean =>
    sentByCallee(call).some((inner) => (inner.sort === 'read' ? leadsToWrite(inner) : mayWrite(inner)));
  const leadsToStatement = (call: CallEvent): boolean =>
    sentByCallee(call).some((inner) => inner.isStatement === true || leadsToStatement(inner));

  return points.map((point) => {
    const { place, companion } = parsePoint(point.id);
    const tries = calls.filter((call) => call.place === place && (call.sort === 'read' || call.sort === 'call'));
    if (tries.length === 0) return point;
    if (companion === undefined) {
      const isPlainRead = tries.every((call) => call.sort === 'read' && leadsToStatement(call) && !leadsToWrite(call));
      return isPlainRead ? { ...point, faults: [] } : point;
    }
    return tries.every(leadsToStatement)
      ? { ...point, faults: point.faults.filter((fault) => fault !== 'rival') }
      : point;
  });
}
