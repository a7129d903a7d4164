/**
 * Writes the message of a failed test for a test runner. Unlike the report of a command, the message has no facts about the run, names the
 * library's options (`callTimeout`) in place of flags (`--call-timeout`), and ends with the code of a regression test.
 */

import type { ConformanceResult } from '../../properties/results/result.ts';
import { sanitizedLine } from '../characters.ts';
import type { Check } from '../check.ts';
import { NO_COLOURS } from '../colours.ts';
import { conformanceChecks } from '../conformance-checks.ts';
import { type Cause, causesOf, isFailureWithCounterexample, withoutSummaryClauses } from '../explanation/index.ts';
import { checksOfWarnings, failingWarnings } from '../remarks.ts';
import { failureBodyLines } from './failure.ts';

export interface FailureStyle {
  /** Every step is shown, and not only those that matter. */
  readonly verbose?: boolean | undefined;
  /** False leaves out the code of a regression test, for a caller that has its own way to repeat a failure. */
  readonly withCode?: boolean;
}

/** Only these flags are rewritten, because the text may quote a command of the user, whose flags must stay. */
const FLAG =
  /(?<![\w-])--(case|call-timeout|timeout|time-budget|runs|seed|depth|level|probe|power-loss|sources|schedule|corpus|search-only|max-failures|yes-sandbox|start-cmd|kill-cmd|verbose)(?![\w-])/g;

const optionOf = (flag: string): string =>
  flag === 'case' ? 'cases' : flag.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

export const withOptionNames = (text: string): string =>
  text.replace(FLAG, (_, flag: string) => `\`${optionOf(flag)}\``);

export function causeMessage(
  { example: { explanation } }: Cause,
  { verbose = false, withCode = true }: FailureStyle,
): string {
  const { harm, rules, steps, keySteps, replay } = explanation;
  const hasMore = !verbose && keySteps.length < steps.length;
  return [
    sanitizedLine(`${harm} (${rules.join(', ')})`),
    ...failureBodyLines(explanation, NO_COLOURS, verbose),
    ...(hasMore ? [`  More    \`verbose: true\` shows all ${steps.length} steps`] : []),
    ...(withCode ? ['To keep it as a regression test:', `  ${sanitizedLine(replay)}`] : []),
  ].join('\n');
}

/** Returns why required checks have not passed, each reason once. Failures that `causeMessage` explains are left out. */
export function unpassedCheckMessages(checks: readonly Check[]): readonly string[] {
  const open = withoutSummaryClauses(checks).filter(
    (check) => check.required && check.verdict !== 'held' && !isFailureWithCounterexample(check),
  );
  return [...new Set(open.map(({ why }) => withOptionNames(sanitizedLine(why))))];
}

/**
 * Returns the message that a failed test would show for the result of a suite. The message is empty if the suite has passed.
 *
 * @example
 * const { result } = await runConformance('hooks', createHooks, { ledger });
 * expect(failureMessage(result)).toBe('');
 */
export function failureMessage(result: ConformanceResult, style: FailureStyle = {}): string {
  /** With `inCode`, each failure is repeated by a line of code, and not by a command. */
  const checks = conformanceChecks({ inCode: { options: {} }, ...result });
  const causes = causesOf(checks).map((cause) => causeMessage(cause, style));
  const ofWarnings = checksOfWarnings(failingWarnings({ kind: 'conformance', result }));
  return [...causes, ...unpassedCheckMessages([...checks, ...ofWarnings])].join('\n\n');
}
