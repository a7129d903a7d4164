/**
 * Prints the result of `finality findings`, which is our review of the Internet-Draft, as Markdown: a summary, then major issues, minor
 * issues, questions and nits. Each issue has a failing run that the command has just found, and a check of its repair. `review-notes.ts` has
 * the fixed texts.
 *
 * An `ambiguity` is an id such as AMB-03. A *reading* is one interpretation of an ambiguous clause, and `neighbours` is the result of searching pairs of
 * readings.
 */
import type {
  FindingResult,
  FindingsResult,
  ReadingPairsResult,
  ReviewEvidence,
  ReviewIssue,
} from '../../properties/results/findings.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import { NO_COLOURS, verdictText } from '../colours.ts';
import { findingsChecks } from '../findings-checks.ts';
import { failureStepLines } from './failure.ts';
import { BASIS, FURTHER_QUESTIONS, NITS, PITFALLS, RECOMMENDED_DRAFT } from './review-notes.ts';

const list = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');
const block = (language: string, lines: readonly string[]): string => [`\`\`\`${language}`, ...lines, '```'].join('\n');

export function findingsText(result: FindingsResult): string {
  const { findings, neighbours, issues = [] } = result;
  const sections = (severity: ReviewIssue['severity']): readonly string[] =>
    issues.flatMap((issue, index) => (issue.severity === severity ? issueParagraphs(issue, index + 1) : []));
  const failed = findingsChecks(result).filter(({ verdict }) => verdict !== 'held');
  return [
    '# Review of draft-das-composite-execution-finality-01',
    ...failed.map(({ name, why }) => `**Not confirmed**: ${why}. The check "${name}" did not pass.`),
    '## Summary',
    summary(issues),
    '## What this review rests on',
    list(BASIS),
    '## Major issues',
    ...sections('major'),
    '## Minor issues',
    ...sections('minor'),
    '## Questions',
    ...sections('question'),
    '### Further questions',
    list(FURTHER_QUESTIONS),
    '## Nits',
    list(NITS),
    '## Pitfalls for implementers',
    'The text does not ask for any of these, so they are no defects of it. The model checker finds a violation for each, and checks its remedy.',
    pitfallTable(findings),
    '## All repairs together',
    ...allRepairs(),
    ...pairs(neighbours),
  ].join('\n\n');
}

function summary(issues: readonly ReviewIssue[]): string {
  const count = (severity: ReviewIssue['severity']): number =>
    issues.filter((each) => each.severity === severity).length;
  return [
    'We modelled the coordinator, the children and the decision log as state machines, and checked them under crashes, timers, outages and lost messages.',
    'Theorem 1 stands, and for a repaired reading of the text we have proved it for any number of children, as well as Theorem 2 under one further assumption.',
    `Read literally, the text has ${count('major')} major and ${count('minor')} minor defects, and each major one lets a composite take effect in part: the rule for a lost write, the trust in the writer of COMMIT, and authorizations that lapse.`,
  ].join('\n');
}

function issueParagraphs(issue: ReviewIssue, number: number): readonly string[] {
  const { ambiguity, title, where, says, problem, consequence, proposal, checked, evidence, bound } = issue;
  return [
    `### ${number}. ${title} (${ambiguity})`,
    `**Where.** ${where}`,
    `**What the text says.** ${says}`,
    `**The problem.** ${problem}`,
    ...runBlocks(evidence),
    `**Consequence.** ${consequence}`,
    `**Proposed change.** ${proposal}`,
    `**Check of the repair.** ${checked}`,
    list([evidence, ...(bound === undefined ? [] : [bound])].map(repairWords)),
    ...(bound === undefined
      ? []
      : [
          '<details><summary>With one millisecond less, the authorization can lapse</summary>',
          ...runBlocks(bound),
          '</details>',
        ]),
  ];
}

const runBlocks = ({ command, run }: ReviewEvidence): readonly string[] => [
  block('sh', [command]),
  run === null ? '**The search has found no such run.**' : block('text', failureStepLines(run, NO_COLOURS)),
];

function repairWords({ repairCommand, repair, states }: ReviewEvidence): string {
  const outcome = {
    held: 'finds no such run',
    violated: '**still finds such a run**',
    'not judged': '**has no verdict**',
  }[repair];
  return `\`${repairCommand}\` ${outcome} in ${countWithNoun(states, 'state')}.`;
}

function pitfallTable(findings: readonly FindingResult[]): string {
  const rows = findings.flatMap(({ draft, ambiguity, repair }) => {
    const words = PITFALLS.get(draft);
    return words === undefined ? [] : [`| ${ambiguity} | ${words.join(' | ')} | ${verdictText(repair.verdict)} |`];
  });
  return ['| Id | Mistake | Harm | Remedy | Its check |', '| --- | --- | --- | --- | --- |', ...rows].join('\n');
}

function allRepairs(): readonly string[] {
  return [
    'Our model `published` takes the literal reading of the text, but follows the pseudocode in issue 1. With the repairs that the issues recommend, this command proves both theorems of it for any number of children, crashes, outages and lost replies. Its coordinator is honest, its log checks neither votes nor handles, and a prepare does not read the log:',
    block('sh', [`finality prove --allow usual --draft ${RECOMMENDED_DRAFT}`]),
  ];
}

/** Reports the search for violations that need two literal readings of the text together. */
function pairs({ readings, searches, found }: ReadingPairsResult): readonly string[] {
  const lead = `We also tried ${readings.length} literal readings alone and in pairs, in ${formatNumber(searches)} bounded searches.`;
  if (found.length === 0) return [`${lead} No pair breaks more than its two readings do alone.`];
  const items = found.map(
    ({ readings: pair, property }) => `${pair.map((each) => `\`${each}\``).join(' with ')} breaks ${property}.`,
  );
  return [
    `${lead} These break a property under faults with which neither does alone, so either repair removes that run. \`finality findings --json\` has it.`,
    list(items),
  ];
}
