/** Built-in decision logs by name. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { CreateTarget } from '../../process/targets/in-process.ts';
import { decisionLog, LOG_FAULTS, LOG_ODDITIES, type LogHabit } from './reference/decision-logs.ts';

const HABITS = Object.keys({ ...LOG_FAULTS, ...LOG_ODDITIES }) as readonly LogHabit[];

/** `reference`, or the name of what is different about it. */
export function builtinLog(name: string): Parsed<CreateTarget> {
  if (name === 'reference') return parsed(decisionLog());
  const habit = HABITS.find((each) => each === name);
  if (habit !== undefined) return parsed(decisionLog(habit));
  return refused('', `there is no built-in log "${name}"`, `there is reference, and ${HABITS.join(', ')}`);
}
