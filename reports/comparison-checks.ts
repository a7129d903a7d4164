/**
 * Turns the result of `finality compare` into checks. There is one check for each property, which fails if the changed
 * draft is worse than the baseline. A property that fails equally early in both drafts is no reason to fail.
 *
 * The baseline is the first of the two drafts. In the result, `falls` says which draft a schedule violates, and `parting` where the two drafts
 * diverge.
 *
 * A *claim* is a guarantee that a draft promises, such as Theorem 1. A *setting* is one search. A property's `change` is `sooner` or `later` if both
 * drafts violate it, and the changed draft needs fewer or more steps.
 */

import { stepCountOf } from '../properties/results/failure.ts';
import {
  CHANGED,
  type ClaimAnswer,
  type ComparedProperty,
  type ComparedVerdict,
  type ComparisonResult,
  isUnderHonestCoordinator,
  type SeparatingSchedule,
} from '../properties/results/result.ts';
import { countWithNoun } from './characters.ts';
import type { Check, Evidence } from './check.ts';
import { commandWithOptions, shellQuoted } from './evidence.ts';

export const comparisonChecks = (result: ComparisonResult): readonly Check[] => [
  ...claimChecks(result),
  ...propertyChecks(result),
  ...sinkChecks(result),
];

/**
 * With `--sink`, a real service runs the test vectors that tell the two drafts apart. The vectors change with the
 * draft, whereas the policy of a CI gate lists checks by name. So all vectors share one check.
 */
export const VECTORS_CHECK_NAME = 'the sink follows the changed draft in its vectors';

function sinkChecks({ sink }: ComparisonResult): readonly Check[] {
  if (sink === undefined) return [];
  const verdict = ({ follows: 'held', 'does not follow': 'violated', 'not judged': 'not judged' } as const)[
    sink.verdict
  ];
  const { target: subject, summary: why, errorOf } = sink;
  return [
    {
      suite: 'cases',
      subject,
      name: VECTORS_CHECK_NAME,
      required: true,
      verdict,
      why,
      shows: [],
      ...(errorOf && { errorOf }),
    },
  ];
}

/**
 * Whether a dishonest coordinator can violate Theorem 1 in the changed draft, but not in the baseline. The properties
 * are compared with an honest coordinator only, so this claim needs a check of its own.
 */
export const isBrokenByDishonestCoordinator = ({ coordinator, run, inBaseline }: ClaimAnswer): boolean =>
  coordinator === 'dishonest' && run !== undefined && inBaseline !== true;

export const isWorseInChangedDraft = ({ change }: ComparedProperty): boolean =>
  change === 'broken' || change === 'sooner';

/** The name of the check that has the run of a claim. */
export const checkNameOfClaim = (answer: ClaimAnswer, baseline: string): string =>
  isUnderHonestCoordinator(answer) ? propertyCheckName(answer.property, baseline) : claimCheckName(answer.claim);

const claimCheckName = (claim: string): string => `the claim "${claim}" is kept`;
const propertyCheckName = (property: string, baseline: string): string =>
  `${property} falls no sooner than in ${baseline}`;

/**
 * The name of a check as a report shows it. The check of a property is stored under a name such as `T1 falls no sooner than in
 * reference`, by which policies and baselines know it.
 */
export const displayNameOfCheck = ({ name }: Pick<Check, 'name'>): string =>
  name.replace(/^(\S+) falls no sooner than in .*/, '$1');

/** Whether the comparison was interrupted after the claims, before the other properties were compared. */
export const wasInterruptedAfterClaims = ({ claims, settings }: ComparisonResult): boolean =>
  claims !== undefined && settings.length === 0;

/** Scripts rely on the number of checks, so a claim gets one only if it says more than the check of its property. */
function claimChecks(result: ComparisonResult): readonly Check[] {
  const { drafts, claims = [] } = result;
  const common = { suite: 'properties', subject: drafts[CHANGED] } as const;
  const checks = claims
    .filter((answer) => answer.required && (isBrokenByDishonestCoordinator(answer) || answer.verdict === 'undecided'))
    .map(
      ({ claim, detail, run }): Check => ({
        ...common,
        name: claimCheckName(claim),
        required: true,
        verdict: run === undefined ? 'not judged' : 'violated',
        why: detail,
        shows: run === undefined ? [] : [evidenceOfDifference(run, result)],
      }),
    );
  const rest: Check = {
    ...common,
    name: 'all properties are compared',
    required: true,
    verdict: 'not judged',
    why: 'it was interrupted',
    shows: [],
  };
  return wasInterruptedAfterClaims(result) ? [...checks, rest] : checks;
}

/** `why` is set if the engine could not check the property, or has found it violated without a schedule. */
export const couldNotBeChecked = ({ verdict, why }: ComparedVerdict): boolean =>
  why !== undefined && verdict !== 'violated';

/**
 * Returns the runs in which the changed draft violates a property. The run of a claim was printed before a shorter one could be known, and is
 * preferred so that all formats agree.
 */
function runsThatViolate(id: string, { claims = [], schedules }: ComparisonResult): readonly SeparatingSchedule[] {
  const ofClaim = claims.find((each) => each.property === id && isUnderHonestCoordinator(each))?.run;
  if (ofClaim !== undefined) return [ofClaim];
  return schedules.filter(({ falls: failingSide, property }) => failingSide === CHANGED && property === id);
}

function propertyChecks(result: ComparisonResult): readonly Check[] {
  const { drafts, properties, settings, accepted = [] } = result;
  const [baseline, changed] = drafts;
  // `upTo` has the depth at which the search of each draft was cut off, or null if that search has finished.
  const isComplete = settings.every(({ upTo }) => upTo.every((depth) => depth === null));
  return properties.map((row): Check => {
    const { property, verdicts } = row;
    const now = verdicts[CHANGED];
    const runs = isWorseInChangedDraft(row) ? runsThatViolate(property, result) : [];
    /** Both drafts violate the property, and a search that was cut off may hide a shorter run of the change. */
    const mayFailSooner = !isWorseInChangedDraft(row) && now.verdict === 'violated' && !isComplete;
    const isOpen = mayFailSooner || now.verdict === 'not judged';
    const verdictUnlessWorse = isOpen ? 'not judged' : couldNotBeChecked(now) ? now.verdict : 'held';
    return {
      suite: 'properties',
      subject: changed,
      name: propertyCheckName(property, baseline),
      required: now.claimed && !accepted.includes(property),
      verdict: isWorseInChangedDraft(row) ? 'violated' : verdictUnlessWorse,
      why: `${changeText(row, runs[0], result)}${mayFailSooner ? ', and a search stopped at --max-states' : ''}`,
      shows: runs.map((run) => evidenceOfDifference(run, result)),
    };
  });
}

/** Says how the property has changed. The sentence uses the words of the report, and counts the steps that the report prints. */
function changeText(
  { property, verdicts: [, now], change }: ComparedProperty,
  run: SeparatingSchedule | undefined,
  { drafts: [baseline], claims = [] }: ComparisonResult,
): string {
  const claim = claims.find((each) => each.property === property && isUnderHonestCoordinator(each))?.claim;
  const does = claim === undefined ? `the change departs from ${property}` : `the change breaks "${claim}"`;
  const where = run === undefined ? '' : ` in ${countWithNoun(stepCountOf(run.schedule), 'step')}`;
  const how = `${where}${parenthesised(run?.setting ?? now.why)}`;
  if (change === 'broken') return `${does}${how}`;
  if (change === 'sooner') return `${does}${how}, sooner than ${baseline} does`;
  if (change === 'repaired') return `only ${baseline} violates it`;
  if (now.verdict === 'violated')
    return `the change violates it, and ${baseline} does so ${change === 'later' ? 'sooner' : 'too'}`;
  if (now.why !== undefined) return now.why;
  return now.verdict === 'not judged'
    ? 'no violation was found, but a search stopped at --max-states'
    : 'no violation was found';
}

const parenthesised = (text: string | undefined): string => (text === undefined ? '' : ` (${text})`);

export const settingText = ({ setting, composite }: SeparatingSchedule): string =>
  composite === undefined ? setting : `${setting}; of several composites, only the steps of ${composite} are shown`;

/** Both drafts take the first `parting.common` steps. The baseline then takes the steps `parting.instead`. */
function evidenceOfDifference(run: SeparatingSchedule, { drafts, options }: ComparisonResult): Evidence {
  const [baseline, changed] = drafts;
  const { property, rule, clauses, schedule, parting, timeline } = run;
  const instead = parting === null || parting.instead.length === 0 ? ['nothing of the kind'] : parting.instead;
  return {
    id: null,
    label: property,
    rule,
    clauses,
    where: { name: 'setting', value: settingText(run) },
    seen:
      parting === null ? [] : [`${baseline}, after ${countWithNoun(parting.common, 'step')}: ${instead.join(', ')}`],
    schedule,
    fix: null,
    file: null,
    replay:
      run.replay ?? commandWithOptions(`finality compare ${shellQuoted(baseline)} ${shellQuoted(changed)}`, options),
    ...(timeline === undefined ? {} : { timeline }),
    other: { draft: baseline, common: parting?.common ?? schedule.length, instead: parting?.instead ?? [] },
  };
}
