/** Computes the exit code of every command from its verdicts. Zero means that at least one required check was judged, and that all required checks held. */

import type { Recovery } from '../properties/results/recovery.ts';
import type { CouldNotRunCause, PropertyVerdict } from '../properties/results/verdict.ts';
import { checksOf, type Decision, type Difference, type Report } from '../reports/index.ts';
import { EXIT, type ExitCode } from './exit.ts';

export { EXIT, type ExitCode, exitCodeAfterFailedWrite } from './exit.ts';

/** Returns the exit code of the CI gate: the policy is met, is violated, or a required run is missing. */
export function exitCodeOfDecision({ answer }: Decision): ExitCode {
  return { yes: EXIT.held, no: EXIT.violated, missing: EXIT.inconclusive }[answer];
}

/** Returns the exit code for the sagas in a journal. It is inconclusive if lines of the journal are missing or may have been misread. */
export function exitCodeOfRecovery({ sagas, journal }: Recovery): ExitCode {
  if (sagas.some(({ state }) => state === 'needs a person')) return EXIT.violated;
  const isInDoubt = journal.timeUnit !== undefined || journal.unknownNames?.some((each) => each.mayChangeVerdict);
  return journal.unread > 0 || journal.missing > 0 || isInDoubt === true ? EXIT.inconclusive : EXIT.held;
}

/** Returns the exit code for a comparison of two runs. A new failure counts as a violation. */
export function exitCodeOfDifference(differences: readonly Difference[]): ExitCode {
  const changes = new Set(differences.map(({ change }) => change));
  return changes.has('new') ? EXIT.violated : changes.has('not run') ? EXIT.inconclusive : EXIT.held;
}

/** One thing that came out of a command. */
export type CommandOutcome =
  /** A check is a verdict on a property, a mutant, a document or a replay. `reports/checks.ts` lists the checks of a result. */
  | { readonly kind: 'check'; readonly required: boolean; readonly verdict: PropertyVerdict }
  | { readonly kind: 'could not run'; readonly fault: Exclude<CouldNotRunCause, 'limit'> }
  | { readonly kind: 'usage' }
  | { readonly kind: 'bad input' }
  | { readonly kind: 'interrupted' };

/** The first of these codes that any outcome has is the exit code (see `EXIT`). So a violation counts even if something else could not run. */
const PRECEDENCE: readonly ExitCode[] = [130, 65, 64, 1, 70, 3, 2, 0];

/** Takes a result, or single outcomes if the command has no result. */
export function exitCode(input: (Report & { readonly interrupted?: boolean }) | readonly CommandOutcome[]): ExitCode {
  const outcomes = 'kind' in input ? outcomesOf(input) : input;
  const codes = new Set(outcomes.map(codeOf));
  return PRECEDENCE.find((code) => codes.has(code)) ?? EXIT.inconclusive;
}

function outcomesOf(report: Report & { readonly interrupted?: boolean }): readonly CommandOutcome[] {
  const checks = checksOf(report).map(
    ({ required, verdict }): CommandOutcome => ({ kind: 'check', required, verdict }),
  );
  const stuck = faultsIn(report).flatMap(outcomesOfCause);
  return [...checks, ...stuck, ...(report.interrupted === true ? [{ kind: 'interrupted' } as const] : [])];
}

/** Whose fault it is that a test of a real program could not run. */
function faultsIn(report: Report): readonly CouldNotRunCause[] {
  if (report.kind === 'comparison')
    return report.result.sink?.errorOf === undefined ? [] : [report.result.sink.errorOf];
  if (report.kind !== 'conformance') return [];
  const { cases, random } = report.result;
  const faults = cases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? [verdict.fault] : []));
  return [...faults, ...(random?.stuck ? [random.stuck.fault] : [])];
}

/** A case that a limit has kept from running already counts as a check that was not judged, so it adds no outcome. */
const outcomesOfCause = (fault: CouldNotRunCause): readonly CommandOutcome[] =>
  fault === 'limit' ? [] : [{ kind: 'could not run', fault }];

/** A check that is not required has no code: it neither fails a command nor shows that anything was judged. */
function codeOf(outcome: CommandOutcome): ExitCode | undefined {
  switch (outcome.kind) {
    case 'check':
      return outcome.required ? verdictCode(outcome.verdict) : undefined;
    case 'could not run':
      return outcome.fault === 'harness' ? EXIT.harnessFault : EXIT.targetUnusable;
    case 'usage':
      return EXIT.usage;
    case 'bad input':
      return EXIT.badInput;
    case 'interrupted':
      return EXIT.interrupted;
    default:
      return unreachable(outcome);
  }
}

function verdictCode(verdict: PropertyVerdict): ExitCode {
  switch (verdict) {
    case 'held':
      return EXIT.held;
    case 'violated':
      return EXIT.violated;
    case 'not exercised':
    case 'not judged':
      return EXIT.inconclusive;
    default:
      return unreachable(verdict);
  }
}

/** An unknown verdict must not look like success. */
function unreachable(value: never): never {
  throw new Error(`no exit code for ${JSON.stringify(value)}`);
}
