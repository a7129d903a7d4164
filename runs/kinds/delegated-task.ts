/**
 * Tells the commands how to read and simulate a delegated task, which one organization hands to another under a draft of the delegation gate. `drafts` has the
 * example tasks on which mutations run. `kind.ts` explains each field.
 */

import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import { ANY_TASK } from '../../model/delegation/machines.ts';
import { delegationMutation, type Example } from '../../model/delegation/mutations.ts';
import type { System } from '../../sims/system.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS, delegationScenariosNamed } from '../../sims/systems/delegation/scenario.ts';
import { EXIT } from '../exit.ts';
import { orThrow } from '../input-error.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import { documentKindOf } from '../inputs/document-file.ts';
import { kindOfDraft } from '../inputs/drafts/family-draft.ts';
import { taskExample } from '../inputs/examples.ts';
import type { ModelKind } from './kind.ts';

const exampleTask = (name: Example): Delegation => delegationFrom(taskExample(name));

export const TASK_KIND: ModelKind = {
  nameInMessages: 'a delegated task',
  recordedAs: ['delegated task'],
  accepts: (file, draft) => kindOfDraft(draft) === 'delegated task' || documentKindOf(file) === 'task',
  optionsRefusedBySim: ['despiteLint'],
  simulation(file, { draft, faults, inline }) {
    const act = delegationFrom(file, inline?.document);
    const system = delegationSystemFrom(draft, [act], inline?.definition);
    const scenarios = orThrow('', delegationScenariosNamed(faults), EXIT.usage);
    return { kind: 'delegated task', system: system as System, act, scenarios };
  },
  recordedSystem: ({ draft, acts, definition }) =>
    delegationSystemFrom(draft, acts as readonly Delegation[], definition) as System,
  drafts: {
    family: GATE_FAMILY,
    scenarios: DELEGATION_SCENARIOS,
    actNamed: exampleTask,
    actFor({ id }) {
      const task = exampleTask('purchase');
      return { ...task, taskClass: delegationMutation(id)?.taskClass ?? task.taskClass };
    },
    hasComparableLengths: true,
    extension: '.task.json',
    shownAct: () => ANY_TASK,
  },
  searches: async () => (await import('./task-searches.ts')).TASK_SEARCHES,
};
