/** The two ends of a run: what is issued and scheduled at its start, and which assumptions have held at its end. */
import { NO_CAUSE } from '../../../simulator/world.ts';
import { hasEverPromised } from './bounds.ts';
import { observe } from './observations.ts';
import { scheduleOutsideFault } from './outside-faults.ts';
import type { Run } from './run.ts';

/** The first observation of each composite, which names its children and its join rule. */
export function issuedLetterOf({ act, groups, letters, isLastOptional }: Run): number {
  const children = act.children.map(({ child }, place) => ({
    child,
    required: groups[place] !== 'optional',
    ...(groups[place] === 'unprepared' ? { unprepared: true } : {}),
  }));
  return letters.issued(children, isLastOptional ? 'ALL_THEN_OPTIONAL' : act.joinRule);
}

export function beginRun(run: Run, issuedLetter: number): void {
  const { world, timing } = run;
  run.narrate?.('composites issued');
  for (const composite of run.composites) {
    observe(run, issuedLetter, composite);
    for (const coordinator of run.coordinators) {
      const isFirst = composite.index === 0 && coordinator === run.coordinator;
      const wait = isFirst ? undefined : world.faultAt(run.laterStartPoint);
      world.schedule(wait?.delayMs ?? 0, { kind: 'start', head: composite.at(coordinator) }, NO_CAUSE);
    }
    if (run.rules.abortWriters === 'and_sweeper')
      world.schedule(timing.heal + timing.longest, { kind: 'sweep', composite }, NO_CAUSE);
  }
  for (const source of run.outsideSources) scheduleOutsideFault(run, source);
}

/** Tells the monitors which of the draft's assumptions have held, since closure is owed only under those. */
export function endRun(run: Run, quiet: boolean): void {
  const { rules, switches } = run.compiled.draft;
  run.narrate?.('end of run');
  run.world.cause = NO_CAUSE;
  const up = run.coordinators.some(({ isDown }) => !isDown);
  /** Without a log, all parties must be able to reach the coordinator instead. */
  const isDecisionKept = up || rules.profile !== 'mitigation_nocdl';
  const A6 = isDecisionKept && (!run.isLogGone || switches.A6_scope === 'global');
  /** A coordinator that is up must decide, unless the draft lets one wait that has restarted. */
  const mustDecide = !run.coordinator.isDown && rules.restartPolicy !== 'wait';
  for (const composite of run.composites) {
    const A4 = !composite.wasStopped;
    /** AMB-07: a coordinator decides, or a child was PREPARED. */
    const A7 = mustDecide || composite.hasCoordinatorWritten || composite.children.some(hasEverPromised);
    observe(run, run.letters.runEnded({ quiet, A4, A6, A7, up }), composite);
  }
}
