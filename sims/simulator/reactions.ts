/**
 * A party's machine reacts to an event, and its outputs are delivered: observations to the monitors, messages to the
 * network, accesses to the log, and timers to the clock. A reaction is one row of the machine's table.
 */
import { MachineRefused } from '../../model/machine/table.ts';
import { SECOND } from '../composite/engine-letters.ts';
import { ARM, CALL, DISARM, END, OBSERVE, OPERATIONS, SEND_LEG, TELL } from '../composite/machine-program.ts';
import { MESSAGE_TO_CHILD } from './entries.ts';
import { callLog } from './log-accesses.ts';
import { sendToChild, sendToCoordinators } from './network.ts';
import { observe } from './observations.ts';
import { NO_CHILD } from './roster.ts';
import type { RunState } from './run-state.ts';
import { arm, disarm } from './timers.ts';

/** A head that takes more steps than this without a new event is in a loop. */
const MOST_STEPS_TO_REST = 64;

/** Lets any instance react. A negative event is one that its machine does not have. */
export function react(run: RunState, instance: number, event: number): void {
  if (event < 0) return;
  const { roster } = run;
  if (instance < roster.firstChild) stepCoordinator(run, instance, event);
  else if (instance < roster.firstSecondHead) stepChild(run, instance - roster.firstChild, event);
  else if (instance >= roster.firstOperator) stepOperator(run, roster.compositeOf(instance), event);
  else stepCoordinator(run, roster.composites + roster.compositeOf(instance), event);
}

/** A head reacts to an event, and then to what holds of its legs. */
export function stepCoordinator(run: RunState, head: number, event: number): void {
  stepHead(run, head, event);
  bringToRest(run, head);
}

/** Tells a head each condition on its legs that holds and that it handles, until none is left. */
export function bringToRest(run: RunState, head: number): void {
  if (run.isHeadAtRest[head] === 1) return;
  const { children } = run.roster;
  for (let steps = 0; steps < MOST_STEPS_TO_REST; steps++) {
    const event = run.wiring.nextFold(run.heads[head] as number, run.legs, head * children, children);
    if (event < 0) {
      run.isHeadAtRest[head] = 1;
      return;
    }
    stepHead(run, head, event);
  }
  throw new MachineRefused('coordinator-head: it never comes to rest');
}

/** `head` is the composite for the first coordinator. The heads of the second one follow. */
export function stepHead(run: RunState, head: number, event: number): void {
  const { roster, wiring } = run;
  const program = run.compiled.programs.head;
  const row = program.step(run.heads[head] as number, event);
  const { code } = program;
  if (run.heads[head] !== code[row]) run.isHeadAtRest[head] = 0;
  run.heads[head] = code[row] as number;
  const isSecond = head >= roster.composites;
  const composite = isSecond ? head - roster.composites : head;
  const instance = isSecond ? roster.firstSecondHead + composite : composite;
  for (let output = row + OPERATIONS, end = code[row + END] as number; output < end; output += 3) {
    const argument = code[output + 1] as number;
    switch (code[output]) {
      case OBSERVE:
        observe(run, isSecond ? run.compiled.bySecond(argument, SECOND) : argument, composite, NO_CHILD);
        break;
      case TELL: {
        const firstLeg = head * roster.children;
        const lastTold = wiring.toldTo(argument, roster.children);
        for (let leg = wiring.toldFrom(argument); leg < lastTold; leg++) stepLeg(run, firstLeg + leg, argument);
        break;
      }
      case CALL:
        callLog(run, instance, argument);
        break;
      case ARM:
        arm(run, instance, argument, code[output + 2] === 1);
        break;
      case DISARM:
        disarm(run, instance, argument);
        break;
    }
  }
}

/** The first coordinator's legs are numbered like the children. Those of the second one follow. */
export function stepLeg(run: RunState, leg: number, event: number): void {
  const { roster } = run;
  const program = run.compiled.programs.leg;
  const row = program.step(run.legs[leg] as number, event);
  const { code } = program;
  const incarnation = leg < run.children.length ? 0 : 1;
  const index = leg - incarnation * run.children.length;
  const child = roster.partyOf(roster.firstChild + index) - 1;
  const composite = roster.compositeOf(roster.firstChild + index);
  if (run.legs[leg] !== code[row]) run.isHeadAtRest[incarnation * roster.composites + composite] = 0;
  run.legs[leg] = code[row] as number;
  for (let output = row + OPERATIONS, end = code[row + END] as number; output < end; output += 3) {
    const argument = code[output + 1] as number;
    if (code[output] !== OBSERVE) sendToChild(run, incarnation, index, argument);
    else observe(run, incarnation === 0 ? argument : run.compiled.bySecond(argument, SECOND), composite, child);
  }
}

/** `index` counts the children of all composites. */
export function stepChild(run: RunState, index: number, event: number): void {
  const { roster } = run;
  const program = run.compiled.programs.child;
  const row = program.step(run.children[index] as number, event);
  const { code } = program;
  run.children[index] = code[row] as number;
  const instance = roster.firstChild + index;
  for (let output = row + OPERATIONS, end = code[row + END] as number; output < end; output += 3) {
    const argument = code[output + 1] as number;
    switch (code[output]) {
      case OBSERVE:
        observe(run, argument, roster.compositeOf(instance), roster.partyOf(instance) - 1);
        break;
      case SEND_LEG:
        sendToCoordinators(run, index, argument);
        break;
      case CALL:
        callLog(run, instance, argument);
        break;
      case ARM:
        arm(run, instance, argument, code[output + 2] === 1);
        break;
      case DISARM:
        disarm(run, instance, argument);
        break;
    }
  }
}

export function stepOperator(run: RunState, composite: number, event: number): void {
  const { roster } = run;
  const program = run.compiled.programs.operator;
  const row = program.step(run.operators[composite] as number, event);
  const { code } = program;
  run.operators[composite] = code[row] as number;
  for (let output = row + OPERATIONS, end = code[row + END] as number; output < end; output += 3) {
    const argument = code[output + 1] as number;
    switch (code[output]) {
      case OBSERVE:
        observe(run, argument, composite, run.operatorTarget);
        break;
      case CALL:
        callLog(run, roster.firstOperator + composite, argument);
        break;
      /** An order arrives at once, because there is no network between an operator and the sink. */
      default:
        run.schedule(run.now, MESSAGE_TO_CHILD, composite * roster.children + run.operatorTarget, argument);
    }
  }
}
