/**
 * Faults that happen at some moment of the fault window, independent of what the parties are doing. The environment
 * causes them, and the draft's rules decide: a correct machine ignores or survives them.
 */
import { POKE_WORDS, type Poke } from '../composite/mishaps.ts';
import { FAULT_CLASSES } from '../composite/scenario.ts';
import { OUTSIDE_FAULT } from './entries.ts';
import { stepLog } from './log-accesses.ts';
import { BENIGN, type Menu, POKES } from './menus.ts';
import { observe } from './observations.ts';
import { stepChild, stepCoordinator, stepHead, stepLeg, stepOperator } from './reactions.ts';
import { NO_CHILD } from './roster.ts';
import { NO_CAUSE, type RunState } from './run-state.ts';
import { PROMISED } from './wiring.ts';

/** Draws whether and when a fault happens next. `place` is its place in `POKES`. */
export function planOutsideFault(run: RunState, place: number): void {
  const delay = run.drawFault(run.menus.pokes[place] as Menu, run.sites.poke + place, 0);
  if (delay === BENIGN) return;
  const at = run.now + run.latencyUnder(delay);
  if (at < run.timing.heal) run.queue.push(at, OUTSIDE_FAULT, place, 0, NO_CAUSE);
}

export function injectOutsideFault(run: RunState, place: number): void {
  const fault = POKES[place] as Poke;
  run.events++;
  if (takesEffect(run, fault, run.sites.poke + place)) run.counters.strike(FAULT_CLASSES.indexOf(fault));
  planOutsideFault(run, place);
}

/** Carries a fault out. It has no effect if its target is down, or if the draft has no such act. */
function takesEffect(run: RunState, fault: Poke, site: number): boolean {
  const { choices, wiring, letters } = run;
  const { children, composites, preparing } = run.roster;
  const composite = composites === 1 ? 0 : choices.pick(site, composites, 'composite');
  const firstChild = composite * children;
  run.narrator?.stimulus(run.now, POKE_WORDS[fault]);
  switch (fault) {
    case 'attack': {
      const choice = choices.pick(site, 2 * children, 'target');
      const child = choice >> 1;
      if (!isChildUp(run, child)) return false;
      /** One choice stands for both wrong ways to undo, because a further one would change what stored tapes mean. */
      const events = (choice & 1) === 0 ? [wiring.childUndo, wiring.childUnverified] : [wiring.childEffectChanged];
      for (const event of events) stepChild(run, firstChild + child, event);
      return true;
    }
    case 'revocation': {
      const child = choices.pick(site, children + 1, 'target') - 1;
      if (child === NO_CHILD) revokeCompositeHandle(run, composite);
      else {
        observe(run, letters.childRevoked, composite, child);
        run.isChildRevoked[firstChild + child] = 1;
        if (isChildUp(run, child)) stepChild(run, firstChild + child, wiring.childRevoked);
      }
      return true;
    }
    case 'stop': {
      const child = choices.pick(site, preparing, 'target');
      if (!isChildUp(run, child)) return false;
      const hasPromised = (wiring.childFlags(run.children[firstChild + child] as number) & PROMISED) !== 0;
      if (run.scenario.stopsOnlyPromises && !hasPromised) return false;
      run.wasStopped[composite] = 1;
      observe(run, letters.stopped, composite, child);
      stepChild(run, firstChild + child, wiring.childStop);
      return true;
    }
    case 'operator': {
      run.operatorTarget = choices.pick(site, preparing, 'target');
      const commits = run.haveEnoughPromised(composite) && choices.pick(site, 2, 'commits') === 1;
      stepOperator(run, composite, commits ? wiring.interveneCommit : wiring.interveneAbort);
      return true;
    }
    case 'impatience': {
      const child = choices.pick(site, children, 'target');
      if (!isChildUp(run, child)) return false;
      stepChild(run, firstChild + child, wiring.childImpatient);
      return true;
    }
    case 'rogue':
      return actAsRogue(run, composite, site);
    case 'logRestart':
      for (let each = 0; each < composites; each++) {
        observe(run, letters.logCrashed, each, NO_CHILD);
        stepLog(run, each, wiring.logCrash);
      }
      return true;
    case 'collect':
      stepLog(run, composite, wiring.logCollect);
      return true;
  }
}

const isChildUp = (run: RunState, child: number): boolean => run.isDown[child + 1] === 0;

function revokeCompositeHandle(run: RunState, composite: number): void {
  const { roster } = run;
  observe(run, run.letters.handleRevoked, composite, NO_CHILD);
  run.isHandleRevoked[composite] = 1;
  for (let incarnation = 0; incarnation < roster.coordinators; incarnation++) {
    const party = roster.coordinatorParty(incarnation);
    if (run.isDown[party] === 0) stepCoordinator(run, roster.headOf(party, composite), run.wiring.headHandleRevoked);
  }
}

/** Only for drafts with a rogue coordinator; the machine of an honest one has no such events. */
function actAsRogue(run: RunState, composite: number, site: number): boolean {
  const { legRogue, headRogue } = run.wiring;
  const { children } = run.roster;
  const actsOfLegs = legRogue.length * children;
  const choice = run.choices.pick(site, actsOfLegs + headRogue.length, 'target');
  if (run.compiled.draft.rules.coordinator !== 'rogue' || run.isDown[0] === 1) return false;
  if (choice >= actsOfLegs) stepHead(run, composite, headRogue[choice - actsOfLegs] as number);
  else stepLeg(run, composite * children + (choice % children), legRogue[Math.floor(choice / children)] as number);
  return true;
}
