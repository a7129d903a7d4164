/** A party may crash after any reaction. It then loses its timers and its calls, and is restarted after an outage. */
import { RESTART } from './entries.ts';
import { abandonCall } from './log-accesses.ts';
import { BENIGN, CRASH } from './menus.ts';
import { observeAbout } from './observations.ts';
import { react, stepChild, stepHead } from './reactions.ts';
import { CHILD_SIDE, OPERATOR_SIDE } from './roster.ts';
import type { RunState } from './run-state.ts';
import { disarm } from './timers.ts';

export function maybeCrash(run: RunState, party: number): void {
  if (!run.isInFaultWindow) return;
  const side = run.roster.sideOf(party);
  if (side === OPERATOR_SIDE || (run.crashes[party] as number) >= run.scenario.crashesPerParty) return;
  const menu = side === CHILD_SIDE ? run.menus.crashChild : run.menus.crashCoordinator;
  const fault = run.drawFault(menu, run.sites.crash + party);
  if (fault === BENIGN) return;
  crash(run, party);
  if (side === CHILD_SIDE || run.scenario.coordinatorReturns)
    run.schedule(Math.max(run.now + 1, run.endOfOutage(fault - CRASH)), RESTART, party, 0);
}

function crash(run: RunState, party: number): void {
  const { roster, wiring } = run;
  run.crashes[party] = (run.crashes[party] as number) + 1;
  run.isDown[party] = 1;
  run.narrator?.stimulus(run.now, `crash of ${roster.partyName(party)}`);
  for (let composite = 0; composite < roster.composites; composite++) {
    observeAbout(run, party, composite, run.letters.crashed);
    const instance = roster.instanceOf(party, composite);
    abandonCall(run, instance);
    for (let timer = 0; timer < run.timersPerInstance; timer++) disarm(run, instance, timer);
    if (roster.sideOf(party) === CHILD_SIDE) stepChild(run, instance - roster.firstChild, wiring.childCrash);
    else stepHead(run, roster.headOf(party, composite), wiring.headCrash);
  }
}

export function restart(run: RunState, party: number): void {
  const { roster, wiring } = run;
  run.isDown[party] = 0;
  run.lastExcuseAt[party] = run.now;
  run.events++;
  run.narrator?.stimulus(run.now, `restart of ${roster.partyName(party)}`);
  const isCoordinator = roster.sideOf(party) !== CHILD_SIDE;
  for (let composite = 0; composite < roster.composites; composite++) {
    if (isCoordinator && run.compiled.log.tags[run.logs[composite] as number]?.has('committed'))
      run.counters.restartsOnCommit++;
    observeAbout(run, party, composite, run.letters.restarted);
    /** A coordinator has missed a revocation that came while it was down. */
    if (isCoordinator && run.isHandleRevoked[composite] === 1)
      stepHead(run, roster.headOf(party, composite), wiring.headHandleRevoked);
    react(run, roster.instanceOf(party, composite), isCoordinator ? wiring.headRestart : wiring.childRestart);
  }
}
