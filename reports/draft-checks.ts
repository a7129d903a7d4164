/**
 * The checks of commands that judge drafts: comparing two, running their mutations, and confirming defects of their
 * text.
 */

import type { FindingsResult, ReviewEvidence } from '../properties/results/findings.ts';
import type { ControlResult, MatrixRow, MutationMatrixResult } from '../properties/results/matrix-result.ts';
import type { ClaimAnswer, ComparedVerdict, ComparisonResult, SeparatingSchedule } from '../properties/results/result.ts';
import { counted } from './characters.ts';
import type { Check, Evidence } from './check.ts';
import { commandWith, quoted } from './evidence.ts';

/**
 * The comparison fails if the second draft is worse. A property that fails equally early in both is no reason to fail.
 */
export const comparisonChecks = (result: ComparisonResult): readonly Check[] => [
  ...claimChecks(result),
  ...propertyChecks(result),
  ...sinkChecks(result),
];

/** The vectors change with the draft, and a policy lists checks by name. So all vectors share one check. */
export const SINK_CHECK = 'the sink follows the changed draft in its vectors';

function sinkChecks({ sink }: ComparisonResult): readonly Check[] {
  if (sink === undefined) return [];
  const verdict = ({ follows: 'held', 'does not follow': 'violated', 'not judged': 'not judged' } as const)[
    sink.verdict
  ];
  return [
    { suite: 'cases', subject: sink.target, name: SINK_CHECK, required: true, verdict, why: sink.summary, shows: [] },
  ];
}

/** Theorem 1 is lost to a dishonest coordinator. No property stands for that. */
export const isLostToLies = ({ coordinator, run, inBaseline }: ClaimAnswer): boolean =>
  coordinator === 'dishonest' && run !== undefined && inBaseline !== true;

/** The name of the check that has the run of a claim. */
export const checkOfClaim = ({ claim, property, coordinator }: ClaimAnswer, baseline: string): string =>
  coordinator === undefined ? propertyCheckName(property, baseline) : claimCheckName(claim);

const claimCheckName = (claim: string): string => `the claim "${claim}" is kept`;
const propertyCheckName = (property: string, baseline: string): string =>
  `${property} falls no sooner than in ${baseline}`;

/** An interruption has come before the other properties were compared. */
export const hasOnlyClaims = ({ claims, settings }: ComparisonResult): boolean =>
  claims !== undefined && settings.length === 0;

/** Scripts read the count of checks, so a claim counts only where it says more than the check of its property. */
function claimChecks(result: ComparisonResult): readonly Check[] {
  const { drafts, claims = [] } = result;
  const common = { suite: 'properties', subject: drafts[1] } as const;
  const checks = claims
    .filter((answer) => answer.required && (isLostToLies(answer) || answer.verdict === 'undecided'))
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
  return hasOnlyClaims(result) ? [...checks, rest] : checks;
}

function propertyChecks(result: ComparisonResult): readonly Check[] {
  const { drafts, properties, settings, schedules, claims = [], accepted = [] } = result;
  const [first, second] = drafts;
  const isWhole = settings.every(({ upTo }) => upTo[0] === null && upTo[1] === null);
  return properties.map(({ property, verdicts, change }): Check => {
    const [before, now] = verdicts;
    const isWorse = change === 'broken' || change === 'sooner';
    const falls = ({ steps, verdict, why }: ComparedVerdict): string => {
      if (why !== undefined) return `${verdict === 'violated' ? 'at once' : 'nowhere that was judged'} (${why})`;
      return steps === null ? 'nowhere' : `after ${counted(steps, 'step')}`;
    };
    const isOpen = now.why !== undefined && now.verdict !== 'violated';
    const seen = isWhole ? '' : ', and not every schedule was seen';
    /** The run of a claim was printed before the shortest one was known, and all formats show the same. */
    const ofClaim = claims.find((each) => each.property === property && each.coordinator === undefined)?.run;
    const telling = ofClaim ? [ofClaim] : schedules.filter((each) => each.falls === 1 && each.property === property);
    const isUnseen = !isWhole && verdicts.every(({ steps, why }) => steps === null && why === undefined);
    return {
      suite: 'properties',
      subject: second,
      name: propertyCheckName(property, first),
      required: now.claimed && !accepted.includes(property),
      verdict: isWorse ? 'violated' : isOpen ? now.verdict : isWhole ? 'held' : 'not judged',
      why: isUnseen
        ? 'no violation was found, but a search stopped at --max-states'
        : `it falls ${falls(now)}, and in ${first} ${falls(before)}${seen}`,
      shows: isWorse ? telling.map((each) => evidenceOfDifference(each, result)) : [],
    };
  });
}

export const settingText = ({ setting, composite }: SeparatingSchedule): string =>
  composite === undefined ? setting : `${setting}; of several composites, only the steps of ${composite} are shown`;

function evidenceOfDifference(run: SeparatingSchedule, { drafts: [first, second], options }: ComparisonResult): Evidence {
  const { property, rule, clauses, schedule, parting, timeline } = run;
  const instead = parting === null || parting.instead.length === 0 ? ['nothing of the kind'] : parting.instead;
  return {
    id: null,
    label: property,
    rule,
    clauses,
    where: { name: 'setting', value: settingText(run) },
    seen: parting === null ? [] : [`${first}, after ${counted(parting.common, 'step')}: ${instead.join(', ')}`],
    schedule,
    fix: null,
    file: null,
    replay: commandWith(`finality compare ${quoted(first)} ${quoted(second)}`, options),
    ...(timeline === undefined ? {} : { timeline }),
    other: { draft: first, common: parting?.common ?? schedule.length, instead: parting?.instead ?? [] },
  };
}

/** Every rule must be needed, and no correct schedule may be flagged. */
export function matrixChecks({ draft, rows, controls }: MutationMatrixResult): readonly Check[] {
  const common = { suite: 'mutations', subject: draft, shows: [] } as const;
  return [
    ...rows.map((row): Check => ({ ...common, name: `${row.mutation} is noticed`, ...rowVerdict(row) })),
    ...controls.map(
      ({ control, schedule, verdict, flagged }: ControlResult): Check => ({
        ...common,
        name: `${control} is not flagged`,
        required: true,
        verdict,
        why: flagged.length === 0 ? schedule : `${flagged.join(', ')}: ${schedule}`,
      }),
    ),
  ];
}

function rowVerdict({ outcome, title, why, bounded, falls }: MatrixRow): Pick<Check, 'required' | 'verdict' | 'why'> {
  switch (outcome) {
    case 'killed': {
      const by = falls.length === 0 && why !== null ? why : `by ${falls.map((fall) => fall.by).join(', ')}`;
      if (bounded === null) return { required: true, verdict: 'held', why: by };
      return { required: true, verdict: 'not judged', why: `${by}, and ${bounded}` };
    }
    case 'survived':
      return { required: true, verdict: 'violated', why: `nothing falls because of it: ${title}` };
    case 'not judged':
      return { required: true, verdict: 'not judged', why: bounded ?? 'the rule was never put to use' };
    case 'did nothing':
      return { required: false, verdict: 'not exercised', why: why ?? 'nothing that it changes ever happens' };
    case 'equivalent':
      return { required: false, verdict: 'held', why: why ?? 'it changes nothing' };
  }
}

/** A defect of the text must still be reproducible, and its repair must hold. */
export function findingsChecks({ findings, issues = [] }: FindingsResult): readonly Check[] {
  const ofIssues = issues.flatMap(({ ambiguity, evidence, bound }) => [
    ...evidenceChecks(ambiguity, evidence),
    ...(bound === undefined ? [] : evidenceChecks(`the bound of ${ambiguity}`, bound)),
  ]);
  /** Scripts read the count of checks, so these count only where they fail. */
  return [...readingChecks(findings), ...ofIssues.filter(({ verdict }) => verdict !== 'held')];
}

export const runCheck = (name: string, { command, run }: Pick<ReviewEvidence, 'command' | 'run'>): Check => ({
  suite: 'properties',
  subject: 'review',
  name: `${name} has a run`,
  required: true,
  verdict: run === null ? 'violated' : 'held',
  why: `${command} finds ${run === null ? 'none' : 'one'}`,
  shows: [],
});

function evidenceChecks(name: string, evidence: ReviewEvidence): readonly Check[] {
  const shown = runCheck(name, evidence);
  return [shown, { ...shown, name: `${name} has a repair`, verdict: evidence.repair, why: evidence.repairCommand }];
}

function readingChecks(findings: FindingsResult['findings']): readonly Check[] {
  return findings.flatMap(({ ambiguity, draft, clauses, confirmed, missing, schedules, repair }): readonly Check[] => {
    const common = { suite: 'properties', subject: draft, required: true, shows: [] } as const;
    const falls = schedules.map(({ property }) => property).join(', ');
    return [
      {
        ...common,
        name: `${ambiguity} is confirmed`,
        verdict: confirmed ? 'held' : 'violated',
        why: confirmed ? `${falls} (${clauses.join(', ')})` : `${missing.join(', ')} did not fall`,
      },
      {
        ...common,
        name: `${ambiguity} is repaired by ${repair.change.join(', ')}`,
        verdict: repair.verdict,
        why: `${counted(repair.states, 'state')} of ${repair.draft}`,
      },
    ];
  });
}
