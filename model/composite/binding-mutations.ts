/**
 * The planted bugs of digests, handles and receipts. Each gives one rule of `binding-rules.ts` a wrong value, and is
 * caught by checking documents, without running a machine. M-01, M-05 and M-06 are also in `mutations.ts`, where a
 * simulated child makes the same mistake.
 */

import { type ClauseId, withRegisteredText } from '../registry/index.ts';
import type { BindingRules } from './binding-rules.ts';

export interface BindingMutation {
  readonly id: `M-${string}`;
  readonly title: string;
  readonly clauses: readonly ClauseId[];
  readonly change: Partial<BindingRules>;
}

const RULES: readonly Pick<BindingMutation, 'id' | 'change'>[] = [
  // A handle is bound to the composite's id alone, so it also fits another list of children under that id.
  { id: 'M-01', change: { handleNames: 'id_only' } },
  // The composite's digest does not cover which children are required.
  { id: 'M-02', change: { digestCovers: 'no_required_flag' } },
  // The composite's digest depends on the order in which the document lists the children.
  { id: 'M-03', change: { digestOrder: 'as_presented' } },
  // The fields are hashed without boundaries between them, so two different lists can have one digest.
  { id: 'M-04', change: { canon: 'concatenation' } },
  // A sink takes the coordinator's composite handle as a permission to post.
  { id: 'M-05', change: { authority: 'composite_handle_too' } },
  // A sink verifies the coordinator's description of the act in place of its own pending effect.
  { id: 'M-06', change: { liveAct: 'coordinator_blob' } },
  // The coordinator's word counts as proof that the children have posted.
  { id: 'M-50', change: { settlement: 'coordinator_receipt' } },
  // A receipt that goes to third parties reveals the arguments of the acts.
  { id: 'M-61', change: { receiptCarries: 'raw_arguments' } },
];

/** The mutations, each with the title and the clauses that the registry has under its id. */
export const BINDING_MUTATIONS: readonly BindingMutation[] = RULES.map((row) => withRegisteredText(row));
