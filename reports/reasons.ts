/**
 * Words the `why` of checks: one short sentence for the verdict on a property. For mutations and replays, whose results have other outcomes,
 * it also decides the verdict. A mutation is a planted bug, so its check passes if the bug is caught (`killed`). `checks.ts` and `text/` call
 * these functions. The reason codes of failures are another thing (`properties/results/reasons/`).
 */
import type {
  ExploredProperty,
  KillResult,
  MutantResult,
  MutationRowResult,
  PropertyResult,
  ReplayResult,
  VerificationResult,
} from '../properties/results/result.ts';
import type { PropertyVerdict } from '../properties/results/verdict.ts';
import { countWithNoun, formatNumber } from './characters.ts';

interface Judged {
  readonly verdict: PropertyVerdict;
  readonly why: string;
}

/** Passes if the mutation was caught by the expected property, within `atMost` steps, and by a schedule that passes without the mutation. */
export function mutantVerdict(mutant: MutantResult): Judged {
  const { outcome, property, failure, runs, atMost, cleanWithoutMutation } = mutant;
  switch (outcome) {
    case 'survived':
      return { verdict: 'violated', why: `${property} did not notice it in ${countWithNoun(runs, 'run')}` };
    case 'not exercised':
      return {
        verdict: 'not exercised',
        why: `the mutated rule was never put to use in ${countWithNoun(runs, 'run')}`,
      };
    case 'killed':
      if (failure === null) return { verdict: 'not judged', why: 'caught, but no schedule was kept that shows it' };
      if (failure.property !== property) {
        return { verdict: 'violated', why: `caught by ${failure.property}, not by ${property}` };
      }
      if (!(failure.steps <= atMost)) {
        return {
          verdict: 'violated',
          why: `its schedule has ${countWithNoun(failure.steps, 'step')}, at most ${atMost} are accepted`,
        };
      }
      if (!cleanWithoutMutation) return { verdict: 'violated', why: 'its schedule also fails without the mutation' };
      return {
        verdict: 'held',
        why: `caught after ${countWithNoun(runs, 'run')} by a schedule of ${countWithNoun(failure.steps, 'step')}`,
      };
  }
}

/** Passes if the expected check (`by`) has caught the mutation, and passes without it. `acceptedDifference` explains a miss that is known and allowed. */
export function expectedCatchVerdict(kill: KillResult, { runs, judgedBy }: MutationRowResult): Judged {
  const { by, outcome, cases, failure, run, cleanWithoutMutation, acceptedDifference } = kill;
  const searched = judgedBy === 'simulator' ? ` in ${countWithNoun(runs, 'run')}` : '';
  switch (outcome) {
    case 'survived':
      return { verdict: 'violated', why: acceptedDifference ?? `${by} did not notice it${searched}` };
    case 'not exercised':
      return { verdict: 'not exercised', why: acceptedDifference ?? `${by} was never put to use${searched}` };
    case 'killed':
      if (!cleanWithoutMutation)
        return { verdict: 'violated', why: `what ${by} shows fails without the mutation, too` };
      if (failure !== null) {
        const { steps } = failure;
        return {
          verdict: 'held',
          why: `caught in run ${formatNumber(run ?? 0)} by a schedule of ${countWithNoun(steps, 'step')}`,
        };
      }
      if (cases.length === 0) return { verdict: 'not judged', why: 'caught, but nothing was kept that shows it' };
      return { verdict: 'held', why: cases.join('; ') };
  }
}

export function replayVerdict(result: ReplayResult): Judged {
  const { property } = result;
  switch (result.verdict) {
    case 'FIXED':
      return { verdict: 'held', why: `${property} is no longer violated` };
    case 'STILL FAILS':
      return { verdict: 'violated', why: `${property} is still violated: ${result.seen.join('; ')}` };
    case 'DIVERGED': {
      const { diverged } = result;
      const where =
        diverged === null ? '' : ` at step ${diverged.step}: expected ${diverged.expected}, got ${diverged.got}`;
      return { verdict: 'not judged', why: `diverged${where}` };
    }
  }
}

/**
 * Explains the verdict of a simulation or a trace. `minimum` is how often the property must be exercised, and `unit` is what violations are
 * counted in, such as `run`.
 */
export function explainPropertyVerdict(result: PropertyResult, minimum: number, unit: string): string {
  const { verdict, violations, exercised, unjudged } = result;
  switch (verdict) {
    case 'held':
      return `exercised ${countWithNoun(exercised, 'time')}`;
    case 'violated':
      return `violated in ${countWithNoun(violations, unit)}`;
    case 'not exercised':
      return `exercised ${countWithNoun(exercised, 'time')}, ${formatNumber(Math.max(1, minimum))} needed`;
    case 'not judged':
      return `what was seen in ${countWithNoun(unjudged, unit)} allows both verdicts`;
  }
}

const isAboutClosure = (id: ExploredProperty['property']): boolean => id === 'T2' || id === 'GATE-CLOSE';

/**
 * Explains the model checker's verdict. `excuse` says why the property was not searched or is not required, and `bounded` why the search did
 * not finish.
 */
export function explainModelCheckerVerdict(
  { property, verdict, excuse }: ExploredProperty,
  { bounded, states, closure }: VerificationResult,
): string {
  switch (verdict) {
    case 'held':
      if (excuse !== null) return excuse;
      if (closure !== null && isAboutClosure(property)) return `on every fair way: ${closure}`;
      return `in every schedule: ${countWithNoun(states, 'state')}`;
    case 'violated':
      return excuse ?? 'some schedule violates it';
    case 'not exercised':
      return excuse ?? 'within these bounds no situation comes up that could violate it';
    case 'not judged':
      if (bounded !== null) return `not violated so far, and ${bounded}`;
      return excuse ?? 'some schedule allows both verdicts';
  }
}
