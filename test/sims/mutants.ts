/** Every mutation of the machines of composites and tasks, each with a small setting that suits it. */

import { type Draft, parseDraft, withoutMutation } from '../../model/composite/draft.ts';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { parsedValueOrThrow } from '../../model/input.ts';
import { settingsOfTask } from '../../runs/authors/comparison/task-settings.ts';
import type { NamedSetting } from '../../runs/authors/search/setting.ts';
import { delegationFrom } from '../../runs/inputs/delegated-task.ts';
import { taskExample } from '../../runs/inputs/examples.ts';
import {
  boundsOfMutant,
  EXPLORED_MUTANTS,
  type ExploredMutant,
} from '../../sims/systems/composite/model-checked/mutants.ts';
import { actFor } from './systems/composite/model-checked/explored-mutant.ts';

export interface Mutant {
  readonly draft: Draft | FamilyDraft;
  readonly original: Draft | FamilyDraft;
  readonly setting: NamedSetting;
}

export const COMPOSITE_MUTANTS = MUTATIONS.map(({ id }) => {
  const row: ExploredMutant = EXPLORED_MUTANTS.find((each) => each.id === id) ?? { id, bounds: {} };
  const draft = parsedValueOrThrow(parseDraft(`reference+${id}${row.under ?? ''}`));
  const judgedBy = row.liveness === true ? 'closure' : 'steps';
  const setting = { name: id, judgedBy, act: actFor(row), bounds: boundsOfMutant(row) } as const;
  return { draft, original: withoutMutation(draft), setting };
});

export const TASK_MUTANTS: readonly Mutant[] = GATE_FAMILY.mutations.map(({ id }) => {
  const draft = parsedValueOrThrow(GATE_FAMILY.parse(`gate-reference+${id}`));
  const task = delegationFrom(taskExample(draft.mutation?.example ?? 'purchase'));
  const [setting] = settingsOfTask({ ...task, taskClass: draft.mutation?.taskClass ?? task.taskClass });
  return { draft, original: GATE_FAMILY.withoutMutation(draft), setting: setting as NamedSetting };
});
