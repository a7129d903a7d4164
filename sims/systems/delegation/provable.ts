/**
 * This file describes the delegation gate to the prover, which shows its rules of release for any number of crashes and retries. The prover
 * was made for a coordinator with children, and its *view* is one child together with the shared state. The delegator
 * is modelled as the only child, so here a view is a whole state.
 */
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import type { ViewSummarizer } from '../../prover/attempt.ts';
import { crossCheckOf } from '../../prover/cross-check.ts';
import type { ProverInput } from '../../prover/provable.ts';
import { childStatePaths } from '../../prover/views/view-words.ts';
import type { Delegation } from './delegation.ts';
import { DELEGATION_BOUNDS } from './model-checked/bounds.ts';
import { searchableTask, TASK_SAFETY_PROPERTIES } from './model-checked/verification.ts';
import { DELEGATION_SCENARIOS } from './scenario.ts';
import { DelegationSystem } from './system.ts';

/** Only these properties, which say when the budget may be released, are proved. */
const RELEASE = TASK_SAFETY_PROPERTIES.filter(({ id }) => ['GATE-RELEASE', 'GATE-TIMEOUT', 'GATE-LEAK'].includes(id));

/** The report lists the states that the obligation can have for each state of the budget. Both are parallel regions of the delegator's machine. */
const summarize: ViewSummarizer = (states, view) => {
  const paths = childStatePaths(states, view).map((path) => path.split('.'));
  const stateOf = (region: string): string => paths.find(([name]) => name === region)?.at(-1) ?? 'absent';
  return [`budget ${stateOf('budget')}, the obligation`, stateOf('obligation')];
};

export function provableGate(draft: DelegationDraft, tasks: readonly Delegation[]): ProverInput {
  const searches = tasks.map((task) => ({
    name: `all faults of the task ${task.taskId}`,
    searched: searchableTask(draft, task, DELEGATION_BOUNDS),
  }));
  const simulated = new DelegationSystem(draft);
  const system = { ...simulated, ...draft };
  const plans = tasks.map((act) => ({ act, scenarios: DELEGATION_SCENARIOS }));
  return {
    system,
    subject: 'a delegated task with any number of crashes and retries',
    assumptions: [
      'The delegator and the organization follow their machines, and crash only between two steps.',
      'A timer may fire at any moment. A message may be late, repeated or lost. Forged evidence has a flaw that can be seen.',
    ],
    // Each task is one problem, in which only monitors are proved. With one child, there are no conditions on all children.
    settings: searches.map(({ name, searched: { assembly } }) => ({
      name,
      problems: [{ assembly, conditions: [], hasOneChild: true, monitors: RELEASE, claims: [] }],
    })),
    // Every draft of the gate claims all properties, and adds none of its own. `unchecked` lists the mistakes in a draft file that keep a handler
    // from being checked.
    unclaimed: () => null,
    own: [],
    unchecked: draft.written?.unchecked,
    summarize,
    searches: searches.map((search) => [search]),
    crossCheck: crossCheckOf(simulated, plans),
  };
}
