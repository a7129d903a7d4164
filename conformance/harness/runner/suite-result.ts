/** Builds the result of a whole run from its cases and its search. Every report is made from that result. */
import { remarksField, textsOf } from '../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult, RandomResult } from '../../../properties/results/result.ts';
import { asksForShortRun } from '../../../properties/results/short-run.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { ruleNamed } from '../contract/rules.ts';
import { MISSING_SYNC_TEXT, POWER_LOSS_NOT_TESTED_TEXT } from '../power/coverage.ts';
import type { Omissions, Summary } from '../role.ts';
import { rulesBrokenIn } from './case-result.ts';
import { resultsByClause } from './clause-results.ts';
import type { ScheduleSearchResult } from './search-record.ts';
import { casesOfRun, type SuiteProgress } from './suite-progress.ts';
import { sortedRemarks } from './target-facts.ts';

/** Each pair is a count of what was covered, and the total. */
const NO_COVERAGE = { paths: [0, 0], states: [0, 0], transitions: [0, 0] } as const;

/** `target` is the name by which the user has given the target. */
export function buildSuiteResult(target: string, progress: SuiteProgress): ConformanceResult {
  const { request, results, powerCoverage, search } = progress;
  const { role, facts } = progress.state;
  const finishedCases = casesOfRun(progress).filter((each) => results.has(each));
  // What the power cuts have covered is reported like one more case.
  const cases = [
    ...finishedCases.flatMap((each) => results.get(each) ?? []),
    ...(powerCoverage === undefined ? [] : [powerCoverage.result]),
  ];
  const summary = summaryOfRole(progress, cases);
  // `posture` exists only for an agent, and says what its callers must do about what was seen.
  const { profile = null, coverage = NO_COVERAGE, limitations = [], posture } = summary;
  const remarks = [...sortedRemarks(facts), ...(search?.remarks ?? []), ...(summary.remarks ?? [])];
  const random = search === undefined ? null : withKnownFailuresMarked(search, cases);
  const newFailuresOfSearch = (random?.found ?? []).flatMap((each) => (each.isKnown === true ? [] : (each.case ?? [])));
  const isShortRun = asksForShortRun(request.only);

  // The keys are released. `sink` is the identity of any target, `random` the search, and `unseen` what the run cannot have shown.
  return {
    target,
    role: role.name,
    sink: facts.identity,
    suite: role.suite,
    requirements: role.requirements.id,
    profile,
    level: request.level,
    ...(isShortRun && { isShortRun }),
    clauses: resultsByClause(finishedCases, [...cases, ...newFailuresOfSearch], (id) => ruleNamed(id, role.rules)),
    cases,
    coverage,
    random,
    oddities: textsOf(remarks),
    ...remarksField(remarks),
    unseen: [
      ...(powerCoverage?.limitations ?? []),
      ...limitations.flatMap((each) =>
        each === POWER_LOSS_NOT_TESTED_TEXT ? notTestedLinesOfPowerCut(progress) : each,
      ),
      ...(search?.limitations ?? []),
    ],
    ...(posture === undefined ? {} : { posture }),
  };
}

/** Returns what takes the place of a role's line about power cuts. Under `--power-loss`, the coverage has lines of its own. */
function notTestedLinesOfPowerCut({ powerCoverage, state: { facts } }: SuiteProgress): readonly string[] {
  const hasRemark = facts.remarks.some(({ id }) => id === 'power-not-cut');
  if (powerCoverage !== undefined || facts.hasCutPower || hasRemark) return [];
  return [facts.whyNoPowerCut === null ? POWER_LOSS_NOT_TESTED_TEXT : `${MISSING_SYNC_TEXT}: ${facts.whyNoPowerCut}`];
}

function summaryOfRole(progress: SuiteProgress, cases: readonly CaseResult[]): Summary {
  const { request, state } = progress;
  const idsWith = (...verdicts: readonly CheckVerdict['verdict'][]): readonly string[] =>
    cases.filter(({ verdict }) => verdicts.includes(verdict.verdict)).map(({ id }) => id);
  const summary = state.role.summary?.(state.facts.learnt, {
    judged: idsWith('passed', 'failed'),
    failed: idsWith('failed'),
    unjudged: idsWith('could not run'),
    inapplicable: idsWith('not applicable'),
    hasVirtualClock: state.facts.hasVirtualClock,
    probe: request.probe,
    omissions: asksForShortRun(request.only) ? omissionsOfShortRun(progress) : undefined,
  });
  return summary ?? {};
}

function omissionsOfShortRun(progress: SuiteProgress): Omissions {
  const included = casesOfRun(progress);
  const cases = progress.state.role.cases.filter((each) => !included.includes(each)).map(({ id }) => id);
  return { cases, hasNoSearch: (progress.search?.random?.runs ?? 0) === 0 };
}

/**
 * A search that nobody has asked for mostly finds again what a named case has found. Such a failure is marked as known, and is no
 * violation of its own, so that a baseline of accepted failures which excuses the case still excuses the run.
 */
function withKnownFailuresMarked(
  { isDefault, random }: ScheduleSearchResult,
  cases: readonly CaseResult[],
): RandomResult | null {
  if (random === null || isDefault !== true) return random;
  const brokenByCases = new Set(cases.flatMap(rulesBrokenIn));
  const found = random.found.map((failure) => {
    const isFromCorpus = failure.run === null;
    const isKnown = !isFromCorpus && failure.breaks?.some((rule) => brokenByCases.has(rule)) === true;
    return isKnown ? { ...failure, isKnown } : failure;
  });
  return { ...random, found };
}
