/** The main job as text: if all has passed, for a newcomer; else as every report of failures. */
import type { MainResult } from '../../properties/results/result.ts';
import { grouped } from '../characters.ts';
import { checksOf, conclusionOf, isRefused } from '../checks.ts';
import { type Paint, verdictText } from '../paint.ts';
import { campaignFacts, campaignLines } from './campaign.ts';
import { conclusionLines, type Fact, framed } from './conclusion.ts';
import { runLines } from './failure.ts';
import { indented, labelled, wrapped } from './layout.ts';
import { lintLines } from './lint.ts';
import { mutantLines } from './mutants.ts';

export function mainText(result: MainResult, paint: Paint, isVerbose = false): string {
  const { lint, campaign, mutants, proofs = [] } = result;
  const facts: readonly Fact[] = [
    ...campaignFacts(campaign),
    ...proofs.map(
      ({ properties }): Fact => ['Proofs', properties.map((each) => `${each.property} ${each.verdict}`).join(', ')],
    ),
    ['Documents', lint.map((each) => `${each.file} is ${isRefused(each) ? 'refused' : 'accepted'}`).join(', ')],
    ['Mutations', mutants.map(({ mutation, outcome, title }) => `${mutation} (${title}) ${outcome}`).join('; ')],
  ];
  const checks = checksOf({ kind: 'main', result });
  if (!isVerbose && conclusionOf(checks) === 'held')
    return [...story(result, paint), ...conclusionLines(checks, paint)].join('\n');
  return framed({ checks, facts, hasAllFacts: true, details: mainLines(result, paint) }, paint, isVerbose);
}

const CLAIMS = [
  ['T1', 'Theorem 1: no child posts while another has lost the reservation that it promised.'],
  ['T2', 'Closure: once the faults end, either all children post or none does.'],
  ['NO-TIMEOUT-RELEASE', 'No release on a timeout: a timer only asks the log, and the answer decides.'],
  ['GATE-RELEASE', "The gate's rule: a canceled task keeps its budget until it is compensated or written off."],
] as const;

function story({ campaign, mutants, proofs = [], defect }: MainResult, paint: Paint): readonly string[] {
  const say = (label: string, text: string): readonly string[] => labelled(label, 9, wrapped(text, 96));
  const claims = CLAIMS.map(([id, claim]) => {
    const verdicts = [campaign, ...proofs].flatMap(
      ({ properties }) => properties.find((each) => each.property === id)?.verdict ?? [],
    );
    return `  ${paint.green(verdicts.map(verdictText).join(', ').padEnd(16))}${claim}`;
  });
  const struck = (...names: readonly string[]): string =>
    grouped((campaign.faults ?? []).reduce((sum, { name, count }) => sum + (names.includes(name) ? count : 0), 0));
  const faults = `${struck('child-crash', 'coordinator-crash')} crashes, ${struck('partition')} partitions, ${struck('log-outage')} outages of the log, ${struck('loss')} lost messages`;
  const planted = mutants.find(({ mutation }) => mutation === 'M-14')?.failure;
  return [
    'One act has three children: pay, book, notify. Each reserves its part and promises to keep it. A write-once',
    'log takes COMMIT or ABORT. Then each child posts its part, which makes it real, or releases it.',
    'The gate is a separate machine: it holds the budget of a task that an agent hands to another organization.',
    '',
    paint.bold(
      'These claims hold of our models. That of the protocol, "reference", is a repaired reading of the Internet-Draft:',
    ),
    ...claims,
    '',
    ...say(
      'passed',
      `in ${grouped(campaign.runs)} simulated runs from seed ${campaign.seed}, with ${faults}, and other faults`,
    ),
    ...say(
      'proved',
      'of the same XState machines, for any number of children, crashes, outages of the log and lost messages, with timers that fire at any moment; of the gate, for one purchase',
    ),
    ...say(
      'assumed',
      'The log keeps its first decision, and no provider ends a reservation by itself. Closure also needs an honest coordinator, children that can post (A4), retries (A5), a log that each party reaches again (A6), and that some child prepares or a coordinator decides (A7, which the draft lacks).',
    ),
    ...defectLines(defect, paint),
    '',
    paint.bold(`All ${mutants.length} planted bugs were caught. In this one a timer releases without asking the log:`),
    ...(planted ? runLines(planted, paint) : []),
    'The act is split: one part is real, and one never will be. The run has only the children that the bug needs.',
    '',
    'Next, in a clone with "npm run -s finality --" for "finality":',
    ...say('', 'finality findings (the review of the draft: each defect, its run and its repair)'),
    ...(planted ? say('', `${planted.replay} (the planted bug again, with every step)`) : []),
    ...say('', 'finality main --verbose (each check that the last line counts; "held" means that all passed)'),
    ...say('', 'finality --help (test a program or a protocol of your own)'),
  ];
}

function defectLines(defect: MainResult['defect'], paint: Paint): readonly string[] {
  if (defect === undefined || defect.run === null) return [];
  return [
    '',
    paint.bold(
      'Read literally, the draft has defects. In three places it tells a child whose ABORT has lost to commit:',
    ),
    ...runLines(defect.run, paint),
    'Nothing crashed, and the invoice is booked but not paid. No defect refutes Theorem 1: this run breaks its',
    "premise that a child posts only after reading COMMIT. The draft's pseudocode has the rule right.",
  ];
}

function mainLines({ lint, campaign, mutants, defect }: MainResult, paint: Paint): readonly string[] {
  return [
    paint.bold('Documents'),
    ...lint.flatMap((each) => {
      const [title = '', ...findings] = lintLines(each, paint);
      const expected = isRefused(each) === (each.expected === 'refused');
      const remark = expected ? paint.green('as expected') : paint.red(`violated, should be ${each.expected}`);
      return indented([`${title}: ${remark}`, ...findings]);
    }),
    '',
    ...campaignLines(campaign, paint),
    '',
    ...mutantLines(mutants, paint),
    ...defectLines(defect, paint),
  ];
}
