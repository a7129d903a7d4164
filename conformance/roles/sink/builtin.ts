/** Built-in sinks by name: `reference` and `mail`, each with faults behind a plus. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { CreateTarget } from '../../process/targets/in-process.ts';
import { type Habit, RIGHT_HABITS, withHabit } from './mutants/habits.ts';
import { MAIL_FAULTS, mailSink } from './reference/mail-sink.ts';
import { referenceSink } from './reference/reference-sink.ts';

/** `reference`, or `reference+HABIT`, which is wrong (or odd) in that one way. */
export function builtinSink(name: string): Parsed<CreateTarget> {
  const [base, ...habits] = name.split('+');
  if (base === 'mail') return mailTarget(habits);
  if (base !== 'reference')
    return refused(
      '',
      `there is no built-in sink "${base}"`,
      'use builtin:reference, or builtin:mail, which cannot prepare',
    );
  const unknown = habits.find((habit) => !Object.hasOwn(RIGHT_HABITS, habit));
  if (unknown !== undefined)
    return refused(
      '',
      `the built-in sink has no habit "${unknown}"`,
      `it has: ${Object.keys(RIGHT_HABITS).join(', ')}`,
    );
  return parsed(referenceSink(withHabit(...(habits as Habit[]))));
}

/** `mail` cannot prepare; `mail+FAULT` is wrong in that way as well. */
function mailTarget(faults: readonly string[]): Parsed<CreateTarget> {
  const [first, ...more] = faults;
  const fault = MAIL_FAULTS.find((each) => each === first);
  if (more.length > 0 || (first !== undefined && fault === undefined))
    return refused('', `the mail sink has no fault "${faults.join('+')}"`, `it has one of: ${MAIL_FAULTS.join(', ')}`);
  return parsed(mailSink(fault));
}
