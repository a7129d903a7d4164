/**
 * The rules by which digests and signatures bind a handle to its act, and a receipt to its composite. No machine reads
 * them: `digest.ts`, `handle.ts` and `composite-receipt.ts` do. Every wrong value is a mutation in
 * `binding-mutations.ts`.
 */
import { type RuleTable, ruleValuesUnderSwitches, type ValuesOf } from '../rule.ts';

const BINDING_RULES = {
  /** d(C) is the composite's digest: the hash of its join rule and its list of children. */
  digestCovers: {
    values: ['required_flag'],
    wrong: ['no_required_flag'],
    clauses: ['CEF-DIG-06', 'CEF-DIG-09'],
    readBy: 'documents',
    about: 'whether d(C) covers which children are required',
  },
  digestOrder: {
    values: ['by_child_id'],
    wrong: ['as_presented'],
    clauses: ['CEF-DIG-07'],
    readBy: 'documents',
    about: 'whether the children are sorted before hashing, so that their order in the document does not matter',
  },
  /** Canon is the source's name for the function that turns the list of children into the text that is hashed. */
  canon: {
    values: ['json'],
    wrong: ['concatenation'],
    clauses: ['CEF-DIG-08'],
    readBy: 'documents',
    about: 'whether Canon keeps the boundaries between the members of a tuple',
  },
  handleNames: {
    values: ['id_and_digest'],
    wrong: ['id_only'],
    clauses: ['CEF-DIG-14', 'CEF-DIG-16', 'CEF-DIG-17'],
    readBy: 'documents',
    about: 'what names the composite that a child handle belongs to',
  },
  authority: {
    values: ['child_handle'],
    wrong: ['composite_handle_too'],
    clauses: ['CEF-DIG-21', 'CEF-SEC-09'],
    readBy: 'documents',
    about: 'which handles a sink accepts as authority to post',
  },
  /** The live act is what the sink would really carry out. `coordinator_blob` is the coordinator's claim about it. */
  liveAct: {
    values: ['pending_effect'],
    wrong: ['coordinator_blob'],
    clauses: ['CEF-PRE-01'],
    readBy: 'documents',
    about: 'the source from which the sink rebuilds the live act',
  },
  settlement: {
    values: ['child_receipts'],
    wrong: ['coordinator_receipt'],
    clauses: ['CEF-COO-27', 'CEF-SEC-08'],
    readBy: 'documents',
    about: 'what proves that the children settled',
  },
  /** A receipt "leaves the path" when it goes to someone who takes no part in the composite, such as an auditor. */
  receiptCarries: {
    values: ['digests'],
    wrong: ['raw_arguments'],
    clauses: ['CEF-SEC-12'],
    readBy: 'documents',
    about: 'what a composite receipt that leaves the path reveals about the acts',
  },
} as const satisfies RuleTable;

export type BindingRules = ValuesOf<typeof BINDING_RULES>;

export const REFERENCE_BINDING: BindingRules = ruleValuesUnderSwitches(BINDING_RULES, {}, {});
