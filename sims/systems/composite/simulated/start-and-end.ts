/**
 * This file begins and ends a run. At the start it issues the composites and schedules their first events. At the end it tells the monitors
 * which assumptions of the specification have held in the run.
 */
import { NO_CAUSE } from '../../../simulator/world.ts';
import { observe } from './observations.ts';
import { scheduleOutsideFault } from './outside-faults.ts';
import type { CompositeRun } from './run.ts';
import { hasEverPromised } from './time-bounds.ts';

/** Returns the id of each composite's first observation, which names its children and its join rule. */
export function issuedObservationIdOf({
  act,
  groups,
  simulatorObservationIds: engineIds,
  isLastOptional,
}: CompositeRun): number {
  const children = act.children.map(({ child }, index) => ({
    child,
    required: groups[index] !== 'optional',
    ...(groups[index] === 'unprepared' ? { unprepared: true } : {}),
  }));
  return engineIds.issued(children, isLastOptional ? 'ALL_THEN_OPTIONAL' : act.joinRule);
}

export function beginRun(run: CompositeRun, issuedId: number): void {
  const { world, timing } = run;
  run.nameStep?.('composites issued');
  for (const composite of run.composites) {
    observe(run, issuedId, composite);
    for (const coordinator of run.coordinators) {
      const isFirst = composite.index === 0 && coordinator === run.coordinator;
      const wait = isFirst ? undefined : world.faultAt(run.laterStartPoint);
      world.schedule(wait?.delayMs ?? 0, { kind: 'start', head: composite.instanceAt(coordinator) }, NO_CAUSE);
    }
    // Some drafts have a sweeper, which is an operator that tries to abort every composite long after its start.
    if (run.rules.abortWriters === 'and_sweeper')
      world.schedule(timing.faultsEndAt + timing.longestTtl, { kind: 'sweep', composite }, NO_CAUSE);
  }
  for (const source of run.outsideSources) scheduleOutsideFault(run, source);
}

/**
 * A composite has to close only under three assumptions: no promise is broken by force (A4), the decision stays reachable (A6), and the
 * composite gets far enough for somebody to decide it (A7). `quiet` says that the run has come to rest by itself.
 */
export function endRun(run: CompositeRun, quiet: boolean): void {
  const { rules, switches } = run.compiled.draft;
  run.nameStep?.('end of run');
  run.world.cause = NO_CAUSE;
  const up = run.coordinators.some(({ isDown }) => !isDown);
  /** In the profile without a log (`mitigation_nocdl`), all parties must be able to reach the coordinator instead. */
  const isDecisionKept = up || rules.profile !== 'mitigation_nocdl';
  /** The `global` reading of A6 asks only that some party reaches the log, so one that is cut off does not break it. */
  const A6 = isDecisionKept && (!run.isLogGone || switches.A6_scope === 'global');
  /** A coordinator that is up must decide, unless the draft lets one wait that has restarted. */
  const mustDecide = !run.coordinator.isDown && rules.restartPolicy !== 'wait';
  for (const composite of run.composites) {
    const A4 = !composite.hadLegalStop;
    /** A7 holds if a coordinator must decide or has written, or if a child has promised (AMB-07). */
    const A7 = mustDecide || composite.hasCoordinatorWritten || composite.children.some(hasEverPromised);
    observe(run, run.simulatorObservationIds.runEnded({ quiet, A4, A6, A7, up }), composite);
  }
}
