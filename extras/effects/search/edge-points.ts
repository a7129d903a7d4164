/**
 * Removes the faults at calls between services that can show nothing new, before `summary.ts` stores the fault points of a run. The run has shown what each
 * callee did while it handled a call. If the callee of a GET only read from a store, the GET is a read, and keeps only its rival; without a store, the callee's
 * writes would not be seen. If the callee sent a statement, the call needs no rival, since the rival at that statement tests the same race.
 */

import { isRead } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { BEFORE_COMMIT, parsePoint } from '../history/points.ts';
import { onlyManagesConnection } from '../history/statements.ts';
import { endOf, sentAt, timeOf } from '../history/time.ts';

/** `access` is what an SQL statement does, `sort` is the kind of a call between services, and `verb` decides for a call to a provider. */
const mayWrite = ({ access, sort, verb }: CallEvent): boolean => {
  if (access !== undefined) return access.kind === 'write';
  return sort === undefined ? !isRead(verb) : sort !== 'read';
};

export function withoutNeedlessFaults(
  points: readonly InjectionPoint[],
  context: RunContext,
): readonly InjectionPoint[] {
  const { events } = context;
  const calls = callsIn(events).filter((call) => call.isRoutine !== true && !onlyManagesConnection(call));
  const sentWithin = (outer: CallEvent) =>
    calls.filter((call) => sentAt(call) > timeOf(outer) && sentAt(call) < endOf(outer));
  const sentByCallee = (outer: CallEvent) => sentWithin(outer).filter(({ from }) => from === outer.receiver);
  const leadsToWrite = (call: CallEvent): boolean =>
    sentByCallee(call).some((inner) => (inner.sort === 'read' ? leadsToWrite(inner) : mayWrite(inner)));
  const leadsToStatement = (call: CallEvent): boolean =>
    sentByCallee(call).some((inner) => inner.isStatement === true || leadsToStatement(inner));

  return points.map((point) => {
    // `place` names the call, and `companion` the concurrent request that is sent there. `BEFORE_COMMIT` lies between a prepare and its commit. `isAlone`
    // means that no further fault follows this one.
    const { place, companion } = parsePoint(point.id);
    if (place === BEFORE_COMMIT) return { ...point, isAlone: true };
    const tries = calls.filter((call) => call.place === place && (call.sort === 'read' || call.sort === 'call'));
    const isPlainRead = () =>
      tries.length > 0 && tries.every((call) => call.sort === 'read' && leadsToStatement(call) && !leadsToWrite(call));
    if (companion === undefined) return isPlainRead() ? { ...point, faults: [] } : point;

    const isRivalNeedless = tries.length > 0 && tries.every(leadsToStatement);
    return isRivalNeedless ? { ...point, faults: point.faults.filter((fault) => fault !== 'rival') } : point;
  });
}
