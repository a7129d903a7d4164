/**
 * Prints the result of `finality doctor`: one line for each step of the checkup, with what was seen (`saw`), and the fix under each failed
 * step. The `oddities` are messages of the target that its contract does not allow.
 */
import type { CheckupResult } from '../../properties/results/result.ts';
import { sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { indented, withHangingLabel, wrapped } from './layout.ts';

/** The width of the column with the names of the steps. */
const STEP = 22;
const WIDTH = 220;

/** Returns the status of the target. `fails` means that it can be tested, and will not pass: each failed step `isJudged` by the suite too. */
export function statusAfterCheckup({ steps, oddities }: CheckupResult): 'well' | 'fails' | 'unusable' {
  const bad = steps.filter(({ ok }) => !ok);
  if (steps.length === 0 || oddities.length > 0 || bad.some(({ isJudged }) => isJudged !== true)) return 'unusable';
  return bad.length === 0 ? 'well' : 'fails';
}

/** `command` tests the same target. There is none for a target that only the user's code has. */
export function checkupText(result: CheckupResult, colours: TextColours, command?: string): string {
  const { target, steps, oddities } = result;
  const lines = steps.flatMap(({ step, ok, saw, fix }) => [
    ...(saw.trim() === '' ? [''] : wrapped(saw, WIDTH)).map((line, index) =>
      index === 0
        ? `${ok ? colours.green('ok  ') : colours.red('BAD ')} ${sanitizedLine(step).padEnd(STEP)} ${line}`
        : `${' '.repeat(STEP + 6)}${line}`,
    ),
    ...(fix === null ? [] : withHangingLabel('', STEP + 6, wrapped(`fix: ${fix}`, WIDTH).map(colours.cyan))),
  ]);
  const next = command === undefined ? '' : `: ${sanitizedLine(command)}`;
  return [
    colours.bold(`Checkup of ${sanitizedLine(target)}`),
    ...indented(lines),
    ...(oddities.length === 0
      ? []
      : ['', colours.bold('Not in the contract'), ...indented(oddities.flatMap((each) => wrapped(each, WIDTH)))]),
    '',
    {
      well: colours.green(`it can be tested${next}`),
      fails: colours.red(`it can be tested, and what is BAD above fails there too${next}`),
      unusable: colours.red('it cannot be tested yet'),
    }[statusAfterCheckup(result)],
  ].join('\n');
}
