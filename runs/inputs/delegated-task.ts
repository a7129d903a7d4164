/**
 * Reads the document of a delegated task, and builds the system that runs it under a draft of the delegation gate. `value` and `definition` are a document and
 * a draft that the caller has given in place of files.
 */
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import { readTaskDocument } from '../../model/delegation/task-document.ts';
import { type Delegation, delegationOf } from '../../sims/systems/delegation/delegation.ts';
import { DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { readFrom } from './documents.ts';
import { familyDraftFrom } from './drafts/family-draft.ts';

export const delegationFrom = (file: string, value?: object): Delegation =>
  delegationOf(readFrom(file, readTaskDocument, value));

/** The machines of a draft file are made for `tasks` at once, and for any other task when that is run. */
export function delegationSystemFrom(
  draft: string,
  tasks: readonly Delegation[],
  definition?: object,
): DelegationSystem {
  const readFor = (all: readonly Delegation[]) => familyDraftFrom(GATE_FAMILY, draft, all, definition);
  return new DelegationSystem(readFor(tasks), (task) => readFor([task]));
}
