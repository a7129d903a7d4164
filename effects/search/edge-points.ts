/**
 * Leaves out the faults at calls between services that can show nothing new. The run has shown what each callee did while it handled
 * a call:
 * - A GET during which it only read from a store is a read, and keeps only its rival. Without a store, its writes would not be seen.
 * - If it sent a statement, a rival meets the call there, just as it would on the call's way.
 *
 * The default wait is tried at each call and delivery, since a timeout does not show before it expires. At a read, a statement or
 * a publication, it is tried only if some timer has sent a message, and only before it: the next message stands for the time after it.
 */
import type { Point } from '../../harness/search/tree.ts';
import { isDefaultWait } from '../clock/time.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { isRead } from '../file/spec.ts';
import { type CallEvent, callsIn } from '../history/events.ts';
import { isAtStore, parsePoint } from '../history/points.ts';
import { isBookkeeping } from '../history/statements.ts';
import { endOf, sentAt, timeOf } from '../history/time.ts';

const mayWrite = ({ access, sort, verb }: CallEvent): boolean => {
  if (access !== undefined) return access.kind === 'write';
  return sort === undefined ? !isRead(verb) : sort !== 'read';
};

export function withoutNeedlessFaults(points: readonly Point[], context: RunContext): readonly Point[] {
  const { events, spec, faults, deployment } = context;
  const hasTimer = deployment.routine.size > 0 || faults.late.size > 0;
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
    const isPlainRead = () =>
      tries.length > 0 && tries.every((call) => call.sort === 'read' && leadsToStatement(call) && !leadsToWrite(call));
    if (spec.clock === undefined && isDefaultWait(companion)) {
      const isPublication = calls.some((call) => call.place === place && call.sort === 'publish');
      const needsTimer = isAtStore(place) || isPublication || isPlainRead();
      const isTried = faults.injectedCount === 0 && (!needsTimer || (hasTimer && companion === 'a slow request'));
      return { ...point, faults: isTried ? point.faults : [], isAlone: true };
    }
    if (tries.length === 0) return point;
    if (companion === undefined) return isPlainRead() ? { ...point, faults: [] } : point;
    return tries.every(leadsToStatement)
      ? { ...point, faults: point.faults.filter((fault) => fault !== 'rival') }
      : point;
  });
}
