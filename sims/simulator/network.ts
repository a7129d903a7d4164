/** The network between the coordinators and the sinks. It delays, loses and duplicates messages, and cuts parties off. */
import { MESSAGE_TO_CHILD, MESSAGE_TO_LEG } from './entries.ts';
import { CRASH, DUPLICATE, LOSE, PARTITION } from './menus.ts';
import { observeAbout } from './observations.ts';
import type { RunState } from './run-state.ts';

/** Sends an event from a coordinator to a child. `index` counts the children of all composites. */
export function sendToChild(run: RunState, incarnation: number, index: number, event: number): void {
  const { roster } = run;
  const sink = roster.partyOf(roster.firstChild + index);
  const link = run.sites.message + 2 * incarnation * roster.children + roster.childOf(sink);
  const coordinator = roster.coordinatorParty(incarnation);
  transmit(run, MESSAGE_TO_CHILD, index, event, run.observations - 1, coordinator, sink, link);
}

/** A child responds to every coordinator, because it cannot distinguish incarnations. */
export function sendToCoordinators(run: RunState, index: number, event: number): void {
  const { roster } = run;
  const sink = roster.partyOf(roster.firstChild + index);
  /** Each copy is caused by the child's observation, and not by what has happened to the copy before it. */
  const cause = run.observations - 1;
  for (let incarnation = 0; incarnation < roster.coordinators; incarnation++) {
    const leg = incarnation * run.children.length + index;
    const link = run.sites.message + (2 * incarnation + 1) * roster.children + roster.childOf(sink);
    transmit(run, MESSAGE_TO_LEG, leg, event, cause, sink, roster.coordinatorParty(incarnation), link);
  }
}

/** `receiver` is a child or a leg, `from` and `to` are parties, and `link` is the choice point between them. */
function transmit(
  run: RunState,
  kind: number,
  receiver: number,
  event: number,
  cause: number,
  from: number,
  to: number,
  link: number,
): void {
  const { queue, now, cutOffUntil, letters, roster } = run;
  if (!run.isInFaultWindow) {
    queue.push(now + run.timing.base, kind, receiver, event, cause);
    return;
  }
  const fault = run.drawFault(run.menus.message, link);
  const composite = roster.compositeOf(roster.firstChild + (receiver % run.children.length));
  if (fault >= PARTITION && fault < CRASH) {
    cutOffUntil[from] = Math.max(cutOffUntil[from] as number, run.endOfOutage(fault - PARTITION));
    observeAbout(run, from, composite, letters.cutOff);
  }
  if ((cutOffUntil[from] as number) > now || (cutOffUntil[to] as number) > now) return;
  if (fault === LOSE) {
    observeAbout(run, from, composite, letters.lost);
    return;
  }
  queue.push(now + run.latencyUnder(fault), kind, receiver, event, cause);
  if (fault === DUPLICATE) {
    queue.push(now + run.timing.base + run.drawDelay(link), kind, receiver, event, cause);
    observeAbout(run, from, composite, letters.repeated);
  }
}
