/**
 * Prints the result of `finality main`, which runs a sample of everything on the built-in models: the linter, a campaign, planted bugs, fast-check's
 * fault plans, proofs, and one known defect of the Internet-Draft. If all has passed, the text is an introduction for a newcomer. Otherwise, and with
 * --verbose, it is a report like any other.
 */
import type { MainResult, PlanSearch } from '../../properties/results/main-result.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import { checksOf, conclusionOf, hasMustFinding } from '../checks.ts';
import { type TextColours, verdictText } from '../colours.ts';
import { faultPlanChecks } from '../plan-checks.ts';
import { campaignFacts, campaignLines } from './campaign.ts';
import { conclusionLines, type LabelledFact, terminalReport } from './conclusion.ts';
import { failureStepLines } from './failure.ts';
import { indented, withHangingLabel, wrapped } from './layout.ts';
import { lintLines } from './lint.ts';
import { mutantLines } from './mutants.ts';

export function mainText(result: MainResult, colours: TextColours, isVerbose = false): string {
  const { lint, campaign, mutants, proofs = [] } = result;
  const facts: readonly LabelledFact[] = [
    ...campaignFacts(campaign),
    ...faultPlanChecks(result.fastCheck).map(
      ({ name, verdict }): LabelledFact => ['fast-check', `${name}: ${verdictText(verdict)}`],
    ),
    ...proofs.map(
      ({ properties }): LabelledFact => [
        'Proofs',
        properties.map((each) => `${each.property} ${each.verdict}`).join(', '),
      ],
    ),
    ['Documents', lint.map((each) => `${each.file} is ${hasMustFinding(each) ? 'refused' : 'accepted'}`).join(', ')],
    ['Mutations', mutants.map(({ mutation, outcome, title }) => `${mutation} (${title}) ${outcome}`).join('; ')],
  ];
  const checks = checksOf({ kind: 'main', result });
  if (!isVerbose && conclusionOf(checks) === 'held')
    return [...introduction(result, colours), ...conclusionLines(checks, colours)].join('\n');
  return terminalReport(
    { checks, facts, showsAllFacts: true, details: mainLines(result, colours) },
    colours,
    isVerbose,
  );
}

/** A violation shows at the end of its run, so the introduction has only so many of the last steps. */
const STEPS_IN_INTRODUCTION = 9;

function introduction(
  { campaign, mutants, fastCheck, proofs = [], defect }: MainResult,
  colours: TextColours,
): readonly string[] {
  /** `references` are fast-check's searches of the correct models, and `plantedBugs` those of the mutants. */
  const { claims = [], references = [], plantedBugs = [] } = fastCheck ?? {};
  const paragraph = (label: string, text: string): readonly string[] => withHangingLabel(label, 9, wrapped(text, 104));
  const claimLines = claims.map(({ property, name, statement }) => {
    const searched = references.filter(({ properties }) => properties.includes(property));
    const proved = proofs.flatMap(({ properties }) => properties.filter((each) => each.property === property));
    const verdicts = [...searched, ...proved].map(({ verdict }) => verdictText(verdict));
    return `  ${colours.green(verdicts.join(', ').padEnd(16))}${name}: ${statement}.`;
  });
  const plans = references.reduce((sum, search) => sum + search.plans, 0);
  const [timerBug, ...otherBugs] = plantedBugs;
  return [
    'One act has three children: pay, book, notify. Each reserves its part and promises to keep it. A write-once',
    'log takes COMMIT or ABORT. Then each child posts its part, which makes it real, or releases it.',
    'A separate machine, the delegation gate, reserves the budget of a task that an agent hands to another one.',
    '',
    colours.bold(
      'These claims hold of our models. That of the protocol, "reference", is a repaired reading of the Internet-Draft:',
    ),
    ...claimLines,
    '',
    ...paragraph(
      'passed',
      `under ${formatNumber(plans)} plans of crashes, timeouts and partitions that fast-check drew. The protocol also kept all its properties in ${formatNumber(campaign.runs)} simulated runs from seed ${campaign.seed}.`,
    ),
    ...paragraph(
      'proved',
      'of the same XState machines, for any number of children, crashes, outages of the log and lost messages. The delegation gate is proved for one purchase, and so is that no timer frees its budget.',
    ),
    ...paragraph(
      'assumed',
      'There is one honest coordinator. The log keeps its first decision, and each access to it is atomic. Parties crash only between steps, no message is forged, and no provider ends a reservation by itself. Closure also needs children that can post (A4), retries (A5), a log that each party reaches again (A6), and that some child prepares or a coordinator decides (A7, which the draft lacks).',
    ),
    ...defectLines(defect, colours),
    '',
    /** The timer's bug is also among the mutants of the seeded runs. */
    colours.bold(
      `All ${mutants.length + otherBugs.length} planted bugs were caught. In this one a timer releases without asking the log:`,
    ),
    ...planLines(timerBug, STEPS_IN_INTRODUCTION),
    '',
    'Next: "finality findings" reviews the draft, and "finality --help" tests a program or a protocol of your own.',
    'In a clone, "finality" is "npm run -s finality --". "finality main --verbose" lists the checks of the last line.',
  ];
}

function planLines(search: PlanSearch | undefined, mostSteps = Number.POSITIVE_INFINITY): readonly string[] {
  if (search === undefined || search.counterexample === null) return [];
  const { plan, steps } = search.counterexample;
  return [
    `For ${search.draft}, fast-check has shrunk the faults to this plan:`,
    ...indented(plan.map((entry) => JSON.stringify(entry))),
    ...(steps.length > mostSteps ? [`  (${countWithNoun(steps.length - mostSteps, 'earlier step')})`] : []),
    ...steps.slice(-mostSteps),
  ];
}

function defectLines(defect: MainResult['defect'], colours: TextColours): readonly string[] {
  if (defect === undefined || defect.run === null) return [];
  return [
    '',
    colours.bold(
      'Read literally, the draft has defects. In three places it tells a child whose ABORT has lost to commit:',
    ),
    ...failureStepLines(defect.run, colours),
    'Nothing crashed, and the invoice is booked but not paid. No defect refutes Theorem 1: this run breaks its',
    "premise that a child posts only after reading COMMIT. The draft's pseudocode has the rule right.",
  ];
}

function mainLines(
  { lint, campaign, mutants, fastCheck, defect }: MainResult,
  colours: TextColours,
): readonly string[] {
  return [
    colours.bold('Documents'),
    ...lint.flatMap((each) => {
      const [title = '', ...findings] = lintLines(each, colours);
      const expected = hasMustFinding(each) === (each.expected === 'refused');
      const remark = expected ? colours.green('as expected') : colours.red(`violated, should be ${each.expected}`);
      return indented([`${title}: ${remark}`, ...findings]);
    }),
    '',
    ...campaignLines(campaign, colours),
    '',
    ...mutantLines(mutants, colours),
    ...[...(fastCheck?.references ?? []), ...(fastCheck?.plantedBugs ?? [])].flatMap((search) => planLines(search)),
    ...defectLines(defect, colours),
  ];
}
