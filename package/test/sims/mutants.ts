/** Every mutation of the machines of composites, tasks and sagas, each with a small setting that suits it. */

import { usualSagaSettings } from '../../../extras/sagas/library/settings.ts';
import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import { parsedValueOrThrow } from '../../../model/input.ts';
import type { NamedSetting } from '../../../runs/authors/search/setting.ts';
import { COMPOSITE_MUTANTS, type Mutant, TASK_MUTANTS } from '../../../test/sims/mutants.ts';

export type { Mutant };

const SAGA_MUTANTS: readonly Mutant[] = SAGA_FAMILY.mutations.map(({ id }) => {
  const draft = parsedValueOrThrow(SAGA_FAMILY.parse(`saga-reference+${id}`));
  return { draft, original: SAGA_FAMILY.withoutMutation(draft), setting: usualSagaSettings()[0] as NamedSetting };
});

export const ALL_MUTANTS: readonly Mutant[] = [...COMPOSITE_MUTANTS, ...TASK_MUTANTS, ...SAGA_MUTANTS];
