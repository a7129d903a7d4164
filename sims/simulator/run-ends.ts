/** The two ends of a run: what is issued and planned at its start, and which assumptions have held at its end. */
import { START, SWEEP } from './entries.ts';
import { POKES } from './menus.ts';
import { observe } from './observations.ts';
import { planOutsideFault } from './outside-faults.ts';
import { NO_CHILD } from './roster.ts';
import { NO_CAUSE, NO_PARTY, type RunState } from './run-state.ts';

/** The first observation of each composite, which names its children and its join rule. */
export function issuedLetterOf({ act, roster, letters }: RunState): number {
  const children = act.children.map(({ child }, index) => ({
    child,
    required: roster.isOptional[index] === 0,
    ...(roster.isUnprepared[index] === 1 ? { unprepared: true } : {}),
  }));
  return letters.issued(children, roster.isLastOptional ? 'ALL_THEN_OPTIONAL' : act.joinRule);
}

export function beginRun(run: RunState, issuedLetter: number): void {
  const { queue, roster, sites, timing } = run;
  run.narrator?.stimulus(0, 'composites issued');
  for (let composite = 0; composite < roster.composites; composite++) {
    observe(run, issuedLetter, composite, NO_CHILD);
    queue.push(composite === 0 ? 0 : run.drawDelay(sites.start), START, composite, 0, NO_CAUSE);
    if (roster.coordinators === 2) queue.push(run.drawDelay(sites.start), START, composite, 1, NO_CAUSE);
    if (run.compiled.draft.rules.abortWriters === 'and_sweeper')
      queue.push(timing.heal + timing.longest, SWEEP, composite, 0, NO_CAUSE);
  }
  for (let place = 0; place < POKES.length; place++) planOutsideFault(run, place);
}

/** Tells the monitors which of the draft's assumptions have held, since closure is owed only under those. */
export function endRun(run: RunState, quiet: boolean): void {
  const { roster, isDown } = run;
  const { rules, switches } = run.compiled.draft;
  run.narrator?.stimulus(run.now, 'end of run');
  run.cause = NO_CAUSE;
  const up = isDown[0] === 0 || (roster.coordinators === 2 && isDown[roster.coordinatorParty(1)] === 0);
  /** Without a log, all parties must be able to reach the coordinator instead. */
  const A6 = (run.partyWithoutLog === NO_PARTY || switches.A6_scope === 'global') && (up || !run.hasNoLog);
  /** A coordinator that is up must decide, unless the draft lets one wait that has restarted. */
  const mustDecide = isDown[0] === 0 && rules.restartPolicy !== 'wait';
  for (let composite = 0; composite < roster.composites; composite++) {
    const A4 = run.wasStopped[composite] === 0;
    /** AMB-07: a child was PREPARED, or a coordinator decides. */
    const A7 = run.hasPromise[composite] === 1 || run.coordinatorReachedLog[composite] === 1 || mustDecide;
    observe(run, run.letters.runEnded({ quiet, A4, A6, A7, up }), composite, NO_CHILD);
  }
}
