/**
 * Turns every result into a list of checks. The conclusion, JUnit, the JSON summary and the exit code are all made from
 * this list, so that a failing check fails in all of them. A check has the same name whether it holds or not.
 */

import type {
  CampaignResult,
  CorpusResult,
  LintResult,
  MainResult,
  MutantResult,
  MutationTableResult,
  ReplayResult,
  VerificationResult,
} from '../properties/results/result.ts';
import type { TraceProperty, TraceResult } from '../properties/results/trace-result.ts';
import { countWithNoun } from './characters.ts';
import type { Check, Conclusion } from './check.ts';
import { comparisonChecks } from './comparison-checks.ts';
import { conformanceChecks } from './conformance-checks.ts';
import { evidenceOfFailure, evidenceOfLintFinding, evidenceOfReplay, evidenceOfTrace } from './evidence.ts';
import { counterexampleFoundCheck, findingsChecks } from './findings-checks.ts';
import { matrixChecks } from './matrix-checks.ts';
import { faultPlanChecks } from './plan-checks.ts';
import { lostProofChecks, proofChecks } from './proof-checks.ts';
import {
  expectedCatchVerdict,
  explainModelCheckerVerdict,
  explainPropertyVerdict,
  mutantVerdict,
  replayVerdict,
} from './reasons.ts';
import { checksOfWarnings, failingWarnings } from './remarks.ts';
import type { Report } from './report.ts';

export type { Check, Conclusion };

/** `held` only if at least one check is required and all required checks hold. */
export function conclusionOf(checks: readonly Check[]): Conclusion {
  const required = checks.filter((check) => check.required);
  if (required.some(({ verdict }) => verdict === 'violated')) return 'violated';
  return required.length > 0 && required.every(({ verdict }) => verdict === 'held') ? 'held' : 'inconclusive';
}

/** The exit code, the record and the text each ask for the checks of a result, and a trace has thousands. */
const checksByResult = new WeakMap<Report['result'], readonly Check[]>();

export function checksOf(report: Report): readonly Check[] {
  const checks = checksByResult.get(report.result) ?? [
    ...checksOfVerdicts(report),
    ...checksOfWarnings(failingWarnings(report)),
  ];
  checksByResult.set(report.result, checks);
  return checks;
}

function checksOfVerdicts(report: Report): readonly Check[] {
  switch (report.kind) {
    case 'main':
      return mainChecks(report.result);
    case 'campaign':
      return campaignChecks(report.result);
    case 'lint':
      return lintChecks(report.result, 'accepted');
    case 'mutations':
      return mutationTableChecks(report.result);
    case 'trace':
      return traceChecks(report.result);
    case 'replay':
      return replayChecks(report.result);
    case 'verification':
      return verificationChecks(report.result);
    case 'conformance':
      return conformanceChecks(report.result);
    case 'comparison':
      return [...comparisonChecks(report.result), ...lostProofChecks(report.result)];
    case 'matrix':
      return matrixChecks(report.result);
    case 'proof':
      return [
        ...atLeastOneRequired(
          'properties',
          report.result.draft,
          'the draft claims nothing that can be proved',
          proofChecks(report.result),
        ),
        ...deadHandlerChecks(report.result),
      ];
    case 'findings':
      return findingsChecks(report.result);
  }
}

/** The id of the worst defect that we know in the text of the Internet-Draft. */
const WORST_DEFECT = 'AMB-03';

/**
 * `finality main` lints documents, simulates, plants bugs and proves. It also lets the model checker find that defect,
 * and `defect.run` is null if the search has missed it.
 */
function mainChecks({ lint, campaign, mutants, fastCheck, proofs = [], defect }: MainResult): readonly Check[] {
  const ofDocuments = lint.flatMap((each) => lintChecks(each, each.expected));
  const ofSearchesAndProofs = [...faultPlanChecks(fastCheck), ...proofs.flatMap(proofChecks)];
  return [
    ...atLeastOneRequired('lint', 'documents', 'no document was judged', ofDocuments),
    ...campaignChecks(campaign),
    ...atLeastOneRequired('mutations', campaign.draft, 'no mutation was tried', mutants.map(mutantCheck)),
    /** Users' scripts read the number of checks, so the following ones appear only if they do not hold. */
    ...ofSearchesAndProofs.filter(({ verdict }) => verdict !== 'held'),
    ...(defect?.run === null ? [counterexampleFoundCheck(WORST_DEFECT, defect)] : []),
  ];
}

/** A document is refused for MUST findings, not for SHOULD findings. */
export function hasMustFinding({ findings }: LintResult): boolean {
  return findings.some(({ level }) => level === 'MUST');
}

/** SHOULD findings are reported as checks that are not required. */
function lintChecks(result: LintResult, expected: 'accepted' | 'refused'): readonly Check[] {
  const musts = result.findings.filter(({ level }) => level === 'MUST');
  const why = hasMustFinding(result)
    ? `refused: ${musts.map(({ rule, pointer }) => `${rule} at ${pointer === '' ? 'the whole document' : pointer}`).join(', ')}`
    : 'no MUST finding';
  const verdict = hasMustFinding(result) === (expected === 'refused') ? 'held' : 'violated';
  const name = `${result.file} is ${expected}`;
  const shows = verdict === 'violated' ? musts.map((finding) => evidenceOfLintFinding(result, finding)) : [];
  const common = { suite: 'lint', subject: 'documents' } as const;
  const recommendations = result.findings
    .filter(({ level }) => level === 'SHOULD')
    .map((finding): Check => {
      const place = `${result.file}${finding.pointer === '' ? '' : ` at ${finding.pointer}`}`;
      const found = { name: `${finding.rule} in ${place}`, verdict: 'violated', why: finding.message } as const;
      return { ...common, ...found, required: false, shows: [evidenceOfLintFinding(result, finding)] };
    });
  return [{ ...common, name, required: true, verdict, why, shows }, ...recommendations];
}

function campaignChecks(campaign: CampaignResult): readonly Check[] {
  const { draft, composite, properties, failures, minimum, runs, requested } = campaign;
  const interrupted: Check = {
    suite: 'properties',
    subject: draft,
    name: `all runs of ${composite}`,
    required: true,
    verdict: 'not judged',
    why: `interrupted after ${countWithNoun(runs, 'run')} of ${requested}`,
    shows: [],
  };
  const checks = properties.map(
    (result): Check => ({
      suite: 'properties',
      subject: draft,
      name: `${result.property} of ${composite}`,
      required: result.required,
      verdict: result.verdict,
      why: explainPropertyVerdict(result, minimum, 'run'),
      shows: failures.filter(({ property }) => property === result.property).map(evidenceOfFailure),
    }),
  );
  const faultsNeverInjected = (campaign.faults ?? [])
    .filter(({ required, count }) => required && count === 0)
    .map(
      ({ name }): Check => ({
        suite: 'properties',
        subject: draft,
        name: `fault "${name}" of ${composite}`,
        required: true,
        verdict: 'not exercised',
        why: `it never occurred in ${countWithNoun(runs, 'run')}; try more runs, or leave it out if it cannot happen`,
        shows: [],
      }),
    );
  const judged = [
    ...campaign.corpus.map((each) => corpusCheck(each, draft)),
    ...atLeastOneRequired('properties', draft, 'no required property was judged', checks),
    ...faultsNeverInjected,
  ];
  return runs < requested ? [...judged, interrupted] : judged;
}

/** The corpus holds schedules that once violated a property. A simulation replays them first, as regression tests. */
function corpusCheck({ id, property, failure }: CorpusResult, subject: string): Check {
  return {
    suite: 'replay',
    subject,
    name: `${id} is fixed`,
    required: true,
    verdict: failure === null ? 'held' : 'violated',
    why:
      failure === null ? `it violated ${property} once` : `${failure.property} is violated: ${failure.seen.join('; ')}`,
    shows: failure === null ? [] : [evidenceOfFailure(failure)],
  };
}

function mutantCheck(mutant: MutantResult): Check {
  const { mutation, property, draft, failure } = mutant;
  const name = `${mutation} is caught by ${property} in ${draft}`;
  const shows = failure === null ? [] : [evidenceOfFailure(failure)];
  return { suite: 'mutations', subject: draft, name, required: true, ...mutantVerdict(mutant), shows };
}

/** A mutation is a planted bug. Each of its `kills` is a property or lint rule that is expected to catch it. */
function mutationTableChecks({ rows }: MutationTableResult): readonly Check[] {
  const checks = rows.flatMap((row) =>
    row.kills.map((kill): Check => {
      return {
        suite: 'mutations',
        subject: row.draft ?? row.judgedBy,
        name: `${row.mutation} is caught by ${kill.by}`,
        /** `acceptedDifference` explains why this check need not catch the mutation after all. */
        required: kill.acceptedDifference === null,
        ...expectedCatchVerdict(kill, row),
        shows: kill.failure === null ? [] : [evidenceOfFailure(kill.failure)],
      };
    }),
  );
  return atLeastOneRequired('mutations', 'mutations', 'no mutation was tried', checks);
}

/** Names the lines that the trace would need for a verdict on this property. */
function missingLinesText({ lacks }: TraceProperty): string {
  return lacks.length === 0 ? '' : `; a verdict needs ${lacks.join('; and ')}`;
}

/** A trace may have thousands of composites. The result lists some, and only counts the verdicts of the `others`. */
function traceChecks({ file, options, composites, others, unknownNames = [] }: TraceResult): readonly Check[] {
  const checks = composites.flatMap(({ composite, properties, violations }) =>
    properties.map((result): Check => {
      const found = violations.find(({ property }) => property === result.property);
      const where = found === undefined ? '' : `, first at seq ${found.seq}: ${found.seen.join('; ')}`;
      return {
        suite: 'trace',
        subject: file,
        name: `${result.property} of ${composite}`,
        required: result.required,
        verdict: result.verdict,
        why: `${explainPropertyVerdict(result, 1, 'place')}${missingLinesText(result)}${where}`,
        shows: found === undefined ? [] : [evidenceOfTrace({ file, options }, composite, found)],
      };
    }),
  );
  const counts = others.verdicts.map(({ property, required, verdict, composites: count }): Check => {
    const name = `${property} of ${countWithNoun(count, 'more composite')}`;
    const why = `${verdict} in each of them`;
    return { suite: 'trace', subject: file, name: `${name}, ${verdict}`, required, verdict, why, shows: [] };
  });
  const names = unknownNames.map(({ kind, name, line, says, mayChangeVerdict: required }): Check => {
    const why = `line ${line}: ${says}`;
    return { suite: 'trace', subject: file, name: `${kind} ${name}`, required, verdict: 'not judged', why, shows: [] };
  });
  const ofProperties = atLeastOneRequired('trace', file, 'no required property was judged', [...checks, ...counts]);
  return [...ofProperties, ...names];
}

/**
 * If a schedule no longer breaks its property but breaks another one, the replay still fails. If the replay diverged,
 * it is another schedule, and its violations do not count.
 */
function replayChecks(result: ReplayResult): readonly Check[] {
  const { id, draft } = result;
  const alsoViolated = result.verdict === 'DIVERGED' ? [] : result.alsoViolated;
  const common = { suite: 'replay', subject: draft, required: true } as const;
  const shows = result.verdict === 'STILL FAILS' ? [evidenceOfReplay(result)] : [];
  const also = alsoViolated.map((other): Check => {
    return {
      ...common,
      name: `${id} keeps ${other}`,
      verdict: 'violated',
      why: `the same schedule violates ${other}`,
      shows: [],
    };
  });
  return [{ ...common, name: `${id} is fixed`, ...replayVerdict(result), shows }, ...also];
}

function verificationChecks(result: VerificationResult): readonly Check[] {
  const { draft, composite, properties, failures, bounded } = result;
  const checks = properties.map(
    (each): Check => ({
      suite: 'properties',
      subject: draft,
      name: `${each.property} of ${composite}`,
      required: each.required,
      verdict: each.verdict,
      why: explainModelCheckerVerdict(each, result),
      shows: failures.filter(({ property }) => property === each.property).map(evidenceOfFailure),
    }),
  );
  const whole: Check = {
    suite: 'properties',
    subject: draft,
    name: `all schedules of ${composite}`,
    required: true,
    verdict: bounded === null ? 'held' : 'not judged',
    why: bounded === null ? `complete: ${countWithNoun(result.states, 'state')}` : `bounded: ${bounded}`,
    shows: [],
  };
  return [
    ...atLeastOneRequired('properties', draft, 'no required property was judged', checks),
    whole,
    ...deadHandlerChecks(result),
  ];
}

/**
 * A mistake in a user's model can leave an event handler that nothing triggers. Such a handler was not checked, so it
 * makes the run inconclusive.
 */
function deadHandlerChecks(result: Pick<VerificationResult, 'draft' | 'unchecked'>): readonly Check[] {
  const { draft, unchecked = [] } = result;
  if (unchecked.length === 0) return [];
  const name = 'every handler can be triggered';
  return [
    {
      suite: 'properties',
      subject: draft,
      name,
      required: true,
      verdict: 'not judged',
      why: unchecked.join('. '),
      shows: [],
    },
  ];
}

/** A list without a required check must not pass, so it gets one that says `why` nothing was exercised. */
function atLeastOneRequired(
  suite: Check['suite'],
  subject: string,
  why: string,
  checks: readonly Check[],
): readonly Check[] {
  if (checks.some(({ required }) => required)) return checks;
  const nothing: Check = {
    suite,
    subject,
    name: 'something was judged',
    required: true,
    verdict: 'not exercised',
    why,
    shows: [],
  };
  return [...checks, nothing];
}
