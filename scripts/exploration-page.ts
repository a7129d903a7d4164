/**
 * Renders `docs/generated/exploration.md`: for each mutation, the length of the shortest violating schedule that the model checker finds. It runs no search.
 * The numbers come from the *registry* of mutations, whose `EXPECTED_VERDICTS` predict them, unless explored-differences.ts lists another one, and a test
 * checks them. In a row, `by` is the violated property, `under` the switches that the mutation needs, and `registryReplay` the registry's own schedule.
 * `npm run generate -- pages` writes the page.
 *
 * `bounds` are the faults that a search allows, and `falls` has the violated properties with their numbers of steps. `UNSAFE_READINGS` are the readings of an
 * ambiguous clause that violate a property, and `ACCEPTED_DIFFERENCES` the predicted violations that never happen here.
 */

import type { Mutation } from '../model/composite/mutation.ts';
import { MUTATIONS } from '../model/composite/mutations.ts';
import { ACCEPTED_DIFFERENCES, EXPECTED_VERDICTS } from '../model/registry/index.ts';
import { PROPERTIES } from '../properties/registry.ts';
import { UNSAFE_READINGS } from '../runs/authors/findings/unsafe-readings.ts';
import { FAULT_FREE, namedBounds } from '../sims/systems/composite/model-checked/bounds.ts';
import { EXPLORED_MUTANTS, type ExploredMutant } from '../sims/systems/composite/model-checked/mutants.ts';
import { isStepProperty } from '../sims/systems/composite/model-checked/observer.ts';
import { EXPLORED_DIFFERENCES, SHORTER_IN_SIMULATOR } from './explored-differences.ts';

const BY_STEP: readonly string[] = PROPERTIES.filter(isStepProperty).map(({ id }) => id);

export function explorationPage(): string {
  const longer = EXPLORED_DIFFERENCES.filter(({ registryReplay: played }) => played !== undefined).length;
  return `${[
    '# Every schedule: how short a violation can be',
    '',
    'Written by `npm run generate -- pages`; `test/sims/systems/composite/model-checked/mutants.slow.test.ts` explores every row and compares.',
    '',
    `${EXPLORED_MUTANTS.length} mutations of the composite draft, each explored to the end over every schedule of two children (three for M-58, one optional`,
    'more for M-51), with only the faults in the row. The number is the length of the shortest schedule, in registry',
    "steps; the registry's number is in brackets, if it gives one. *open*: some fair path never closes (Theorem 2).",
    'With the rule in place, the same bounds violate nothing. *never*: [mutations.md](mutations.md) says why.',
    '',
    '| id | rule changed | what may go wrong | violated property and steps |',
    '| --- | --- | --- | --- |',
    ...EXPLORED_MUTANTS.map(row),
    '',
    'Not here: M-15 and M-16 need a clock, M-52 a coordinator at the end of a run; documents, digests and handles are judged without a',
    'schedule ([mutations.md](mutations.md)).',
    '',
    "## Differences from the registry's numbers",
    '',
    `Of ${longer} that are longer here, the registry's own schedule is played on our machines: they refuse it at the given step, or accept it`,
    'and the property does not fail yet. A decision that was sent counts as a step only if its child receives it, or if it ends the schedule.',
    '',
    ...EXPLORED_DIFFERENCES.map(difference),
    '',
    '## What other readings cost',
    '',
    'Each draft differs from the reference in one switch, and some also have a rogue coordinator. `finality verify --draft NAME` with the',
    'bounds of the row prints the schedule. In the draft of the last column, none of these properties fails in any schedule within the same bounds.',
    '(`test/runs/authors/findings/unsafe-readings.full.test.ts` explores both.) AMB-07 is about closure: `finality verify --children 2 --without A7` shows the loop that never closes.',
    'AMB-10, 11, 12, 26 and 27 concern documents, receipts or time.',
    '',
    '| ambiguity | draft | what may go wrong | violated property and steps | registry | repaired by |',
    '| --- | --- | --- | --- | --- | --- |',
    ...UNSAFE_READINGS.map(defectRow),
    '',
    ...UNSAFE_READINGS.flatMap(({ ambiguity, draft, difference: why }) =>
      why === undefined ? [] : [`- **${ambiguity}**, \`${draft}\`: ${why}.`],
    ),
    '',
    '## Against the simulator',
    '',
    'Where both engines judge a mutation, they find the same violations. The schedules in [mutations.md](mutations.md) are never',
    `shorter, except where the simulator has a fault or shape that the row above leaves out: ${hasMore()}.`,
  ].join('\n')}\n`;
}

function row(mutant: ExploredMutant): string {
  const { id, bounds, under } = mutant;
  const title = (MUTATIONS as readonly Mutation[]).find((each) => each.id === id)?.title ?? '';
  const wrong = namedBounds({ ...FAULT_FREE, ...bounds })
    .filter(({ name }) => name !== 'log access')
    .map(({ name, value }) => `${name} ${value}`);
  const all = violatedProperties(mutant);
  const allowed = [...wrong, ...(under === undefined ? [] : [under.slice(1)])];
  return `| ${[id, title.replaceAll('|', '\\|'), allowed.join(', ') || 'nothing', all.join(', ')].join(' | ')} |`;
}

function violatedProperties({ id, liveness }: ExploredMutant): readonly string[] {
  const falls = (EXPECTED_VERDICTS.find((each) => each.id === id)?.caughtBy ?? [])
    .filter(({ by }) => BY_STEP.includes(by))
    .map(({ by, steps }) => {
      const theirs = steps === null ? '' : ` (${steps})`;
      if (ACCEPTED_DIFFERENCES.some((each) => each.id === id && each.by === by)) return `${by} never${theirs}`;
      const ours = EXPLORED_DIFFERENCES.find((each) => each.id === id && each.by === by)?.steps ?? steps;
      return `${by}${ours === null ? '' : ` ${ours}`}${theirs}`;
    });
  return [...falls, ...(liveness === true ? ['T2 *open*'] : [])];
}

const hasMore = () => SHORTER_IN_SIMULATOR.map(({ id, by, what }) => `${id}, ${by} (${what})`).join('; ');

function defectRow({ ambiguity, draft, bounds, falls, registry, repaired }: (typeof UNSAFE_READINGS)[number]): string {
  const wrong = namedBounds({ ...FAULT_FREE, ...bounds })
    .filter(({ value }) => value !== 'atomic')
    .map(({ name, value }) => `${name} ${value}`);
  const shortest = Object.entries(falls).map(([id, steps]) => `${id} ${steps}`);
  const cells = [
    ambiguity,
    `\`${draft}\``,
    wrong.join(', ') || 'nothing',
    shortest.join(', '),
    registry,
    `\`${repaired}\``,
  ];
  return `| ${cells.join(' | ')} |`;
}

function difference({
  id,
  by,
  steps,
  clause,
  reason,
  registryReplay: played,
}: (typeof EXPLORED_DIFFERENCES)[number]): string {
  const theirs = EXPECTED_VERDICTS.find((each) => each.id === id)?.caughtBy.find((each) => each.by === by)?.steps;
  const refused =
    played === undefined
      ? ''
      : played.refusedAt === null
        ? ' Its schedule is possible here.'
        : ` Its schedule is refused at step ${played.refusedAt}.`;
  return `- **${id}, ${by}** ${steps} (${theirs}), ${clause}: ${reason}.${refused}`;
}
