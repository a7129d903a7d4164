/** `docs/generated/findings.md`: defects of the draft for its authors, each with a command that reproduces it. */

import type { FindingResult, FindingsResult, NeighboursResult } from '../../properties/results/findings.ts';
import { counted, grouped } from '../characters.ts';
import { verdictText } from '../paint.ts';

type Bounds = FindingResult['bounds'];

export function findingsText({ findings, neighbours }: FindingsResult): string {
  const confirmed = findings.filter((each) => each.confirmed).length;
  const repaired = findings.filter(({ repair }) => repair.verdict === 'held').length;
  return `${[
    '# Findings for the authors of the composite draft',
    '',
    'Written by `finality findings`, which explores all of it anew. What the text prints or allows is taken at its word, one reading at a time, in a',
    'draft that is the reference otherwise; the schedule is the shortest of all, in registry steps. A repair holds if every schedule of the repaired',
    `draft was seen, within the same bounds, and nothing of the finding falls. ${confirmed} of ${findings.length} findings are confirmed, ${repaired} of ${findings.length} repairs hold.`,
    '',
    '| ambiguity | draft | falls, in so many steps | repaired by | then |',
    '| --- | --- | --- | --- | --- |',
    ...findings.map(summary),
    '',
    'Other findings no schedule shows: AMB-10, 11, 12, 26 and 27 are about claims, receipts and time (`finality explain AMB-26`). The delegation',
    'gate and the sagas are documents of their own ([coverage.md](coverage.md)).',
    ...findings.flatMap((finding) => ['', ...section(finding)]),
    '',
    ...allRepairs(findings),
    '',
    ...together(neighbours),
  ].join('\n')}\n`;
}

function summary({ ambiguity, draft, schedules, missing, repair, withoutA7 }: FindingResult): string {
  const falls = [
    ...schedules.map(({ property, schedule }) => `${property} ${withoutA7 ? '*open*' : schedule.length}`),
    ...missing.map((id) => `${id} **not seen**`),
  ];
  const change = repair.change.map((each) => `\`${each}\``).join(', ');
  return `| ${[ambiguity, `\`${draft}\``, falls.join(', '), change, verdictText(repair.verdict)].join(' | ')} |`;
}

function section(finding: FindingResult): readonly string[] {
  const { ambiguity, clauses, says, draft, isPrinted, changed, schedules, missing, repair, withoutA7 } = finding;
  const reading =
    changed === null ? (isPrinted ? 'printed' : 'allowed by the text') : `allowed by the text: ${changed}`;
  const change = repair.change.map((each) => `\`${each}\``).join(', ');
  const outcome = {
    held: `passed, over every schedule (${counted(repair.states, 'state')})`,
    violated: '**violated**',
    'not judged': '**not judged**: not every schedule was seen',
  }[repair.verdict];
  return [
    `## ${ambiguity}: \`${draft}\``,
    '',
    `**What the text says** (${clauses.join(', ')}): ${says}`,
    '',
    `The reading is ${reading}. What may go wrong: ${wrong(finding.bounds)}.`,
    ...alike(schedules).flatMap(([first, ...others]) => [
      '',
      ...[first, ...others].map(({ property, rule }) => `- **${property}** falls: ${rule}`),
      '',
      ...steps(first.schedule, withoutA7),
    ]),
    ...(missing.length === 0 ? [] : ['', `**Not confirmed**: ${missing.join(', ')} did not fall.`]),
    '',
    `**Repaired by** ${change}: ${outcome}.`,
    '',
    ...command(finding.draft, finding.children, finding.options, withoutA7),
  ];
}

function steps(schedule: readonly string[], staysOpen: boolean): readonly string[] {
  const lines = schedule.map((step, index) => `${String(index + 1).padStart(2)}  ${step}`);
  return ['```text', ...lines, ...(staysOpen ? ['    for ever: no party decides'] : []), '```'];
}

type Schedule = FindingResult['schedules'][number];

/** Groups properties that are violated by the same schedule. */
function alike(schedules: readonly Schedule[]): readonly (readonly [Schedule, ...Schedule[]])[] {
  const groups = new Map<string, readonly [Schedule, ...Schedule[]]>();
  for (const each of schedules) {
    const key = each.schedule.join('\n');
    const known = groups.get(key);
    groups.set(key, known === undefined ? [each] : [...known, each]);
  }
  return [...groups.values()];
}

const wrong = (bounds: Bounds): string =>
  bounds
    .filter(({ value }) => value !== 'atomic')
    .map(({ name, value }) => (value === 'yes' ? name : `${name} ${value}`))
    .join(', ') || 'nothing but the order of things';

function command(draft: string, children: number, options: readonly string[], withoutA7: boolean): readonly string[] {
  const liveness = withoutA7 ? ['--liveness --without A7'] : [];
  return [
    '```sh',
    [`finality verify --draft ${draft} --children ${children}`, ...options, ...liveness].join(' '),
    '```',
  ];
}

/** No schedule shows this defect, because a search lets every party reach the log in the end. */
const REPAIR_OF_A6 = 'A6_scope=per_party';

function allRepairs(findings: readonly FindingResult[]): readonly string[] {
  const switches = findings.flatMap(({ repair }) => repair.change).filter((each) => each.includes('='));
  const draft = ['published', ...new Set(switches), REPAIR_OF_A6].join('+');
  return [
    '## All repairs together',
    '',
    'Closure needs one more repair (AMB-19). As printed, A6 lets one child lose the log for ever, and that child stays in HOLD. So A6 must hold for',
    `each party: \`${REPAIR_OF_A6}\`. With that and the repairs above, this command proves closure (T2) for any number of children:`,
    '',
    '```sh',
    `finality prove --draft ${draft}`,
    '```',
  ];
}

function together({ readings, searches, states, within, found }: NeighboursResult): readonly string[] {
  return [
    '## Two readings together',
    '',
    `The readings that \`published\` prints and a machine obeys (${readings.map((each) => `\`${each}\``).join(', ')}) alone and in pairs,`,
    `at two children, each with: ${within.map(wrong).join('; or ')}. ${grouped(searches)} searches, ${grouped(states)} states, the shortest schedules first.`,
    'What falls with two of them, and within the same bounds with neither alone, has no row in the registry:',
    ...(found.length === 0 ? ['', 'nothing.'] : []),
    ...found.flatMap(({ readings: pair, draft, options, property, schedule }) => [
      '',
      `### ${property}: ${pair.map((each) => `\`${each}\``).join(' and ')}`,
      '',
      ...steps(schedule, false),
      '',
      ...command(draft, 2, options, false),
    ]),
  ];
}
