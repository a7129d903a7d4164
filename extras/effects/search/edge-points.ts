/**
 * Leaves out the faults at calls between services that can show nothing new. The run has shown what each callee did while it handled
 * a call:
 * - A GET during which it only read from a store is a read, and keeps only its rival. Without a store, its writes would not be seen.
 * - If it sent a statement, a rival meets the call there, just as it would on the call's way.
 *
 * The default wait is tried at each call and delivery, since a timeout does not show before it expires. At a read, a statement or
 * a publication, it is tried only if some timer has sent a message, and only before it: the next message stands for the time after it.
 * A rival follows the default wait at each of these, since a lock or a claim may have expired by then. Among many statements, that is
 * tried only before a write becomes visible, when all that was read is stale. The default wait is part of no pair.
 */

import { isRead } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { Point } from '../../../conformance/harness/search/injector.ts';
import { isDefaultWait } from '../clock/time.ts';
import { isDurable } from '../database/statement-faults.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { BEFORE_COMMIT, isAtStore, parsePoint } from '../history/points.ts';
import { isBookkeeping } from '../history/statements.ts';
import { endOf, sentAt, timeOf } from '../history/time.ts';

/** A run with no more statements than this gets a wait with a rival at each of them. */
const FEW_STATEMENTS = 16;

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
  const statements = calls.filter(({ isStatement, exposure }) => isStatement && exposure?.point !== undefined);
  const makesWriteVisible = ({ access }: CallEvent) =>
    access !== undefined && isDurable(access.kind, access.isInTransaction);
  const isMinorStatement = (place: string): boolean => {
    const tries = statements.filter((call) => call.place === place);
    return statements.length > FEW_STATEMENTS && tries.length > 0 && !tries.some(makesWriteVisible);
  };

  return points.map((point) => {
    const { place, companion } = parsePoint(point.id);
    if (place === BEFORE_COMMIT) return { ...point, isAlone: true };
    const tries = calls.filter((call) => call.place === place && (call.sort === 'read' || call.sort === 'call'));
    const isPlainRead = () =>
      tries.length > 0 && tries.every((call) => call.sort === 'read' && leadsToStatement(call) && !leadsToWrite(call));
    const isPublication = () => calls.some((call) => call.place === place && call.sort === 'publish');
    const needsTimer = () => isAtStore(place) || isPublication() || isPlainRead();
    if (spec.clock === undefined && isDefaultWait(companion)) {
      const isTried = faults.injectedCount === 0 && (!needsTimer() || (hasTimer && companion === 'a slow request'));
      return { ...point, faults: isTried ? point.faults : [], isAlone: true };
    }
    const hasHadDefaultWait = spec.clock === undefined && context.time?.jumpMs !== undefined;
    if (hasHadDefaultWait) return { ...point, faults: [] };
    if (companion === undefined) return isPlainRead() ? { ...point, faults: [] } : point;

    const isNeeded = (fault: FaultName): boolean => {
      if (fault === 'rival') return tries.length === 0 || !tries.every(leadsToStatement);
      return (
        fault !== 'time-passes' || spec.clock !== undefined || (faults.injectedCount === 0 && !isMinorStatement(place))
      );
    };
    /** Such a point is offered only until the first fault, so it must not count for the shape of a run. */
    const isOnlyDelayed = spec.clock === undefined && point.faults.length === 1 && point.faults[0] === 'time-passes';
    return { ...point, faults: point.faults.filter(isNeeded), ...(isOnlyDelayed && { isAlone: true }) };
  });
}
