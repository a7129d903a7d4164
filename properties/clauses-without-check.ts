/**
 * This file lists the clauses that no property, lint rule or test vector checks, each with the reason. So a reader of the coverage of
 * clauses can tell a deliberate gap from a forgotten one. The reasons cite mutations (M-nn), ambiguities (AMB-nn), and correct schedules
 * that no property may flag (N-nn). `finality explain ID` prints each of these. In the reasons, "the draft" is the Internet-Draft, and a *rogue*
 * coordinator is one that lies.
 */
import type { ClauseId } from '../model/registry/clauses.ts';

/** The first part of a clause's id names its document: the Internet-Draft on composites, or the text on the delegation gate or on sagas. */
export type DocumentPrefix = 'CEF' | 'GATE' | 'SAGA';

export interface WithoutCheck {
  /**
   * The kind says why the clause needs no check:
   *
   * - `definition`: the clause gives a name or a scope, and cannot be violated.
   * - `permission`: the clause allows every behaviour.
   * - `reader`: input that violates the clause is refused when it is read.
   * - `environment`: the simulator and the model checker assume or produce what the clause says.
   * - `wire`: only the messages of a real implementation could show a violation.
   * - `code`: the document's printed code repeats or varies what is checked under another id.
   * - `testing`: the clause obliges those who test, and this tool does what it asks.
   * - `shown`: the clause obliges those who show a saga to people or agents, and `finality saga` does what it asks.
   */
  readonly kind: 'definition' | 'permission' | 'reader' | 'environment' | 'wire' | 'code' | 'testing' | 'shown';
  readonly why: string;
}

export const CLAUSES_WITHOUT_CHECK: Partial<Readonly<Record<ClauseId, WithoutCheck>>> = {
  'CEF-DIG-03': { kind: 'reader', why: 'a document with another class or coordinator type is refused by its schema' },
  'CEF-DIG-20': { kind: 'wire', why: 'which party holds EH_C is a matter of authentication between real parties' },
  'CEF-PRE-15': {
    kind: 'wire',
    why: 'only a coordinator under test could ask late; a child refuses it, as it reads the log first (CEF-THM-I3)',
  },
  'CEF-PRE-17': { kind: 'definition', why: 'hops outside the list of children are not part of the composite' },
  'CEF-LOG-14': { kind: 'permission', why: 'early_abort=expired_only turns it on; N-01 must pass under the reference' },
  'CEF-LOG-16': { kind: 'definition', why: 'scope: the draft defines no consensus protocol' },
  'CEF-CMP-16': { kind: 'definition', why: 'scope: legal netting of a posted payment' },
  'CEF-PRF-11': { kind: 'definition', why: 'which carriers are acceptable; what they carry is judged like any other' },
  'CEF-PRF-13': { kind: 'definition', why: 'what other tools lack' },
  'CEF-PRF-16': {
    kind: 'environment',
    why: 'messages are lost, repeated, reordered: the faults delay, loss and duplication',
  },
  'CEF-COD-07': { kind: 'reader', why: 'unknown classes, types and codes are read and kept, never refused' },
  'CEF-COD-08': { kind: 'wire', why: 'only where an HTTP binding exists' },
  'CEF-THM-09': { kind: 'definition', why: 'names of sets that the properties use' },
  'CEF-THM-11': {
    kind: 'definition',
    why: 'overlaps COMPENSATING (AMB-08); derived in model/composite/derived-state.ts, its receipts by RCPT',
  },
  'CEF-THM-13': {
    kind: 'definition',
    why: 'the graph of the derived states; each state that is reported is judged by RCPT',
  },
  'CEF-SEC-01': { kind: 'environment', why: 'drafts with coordinator=rogue and the scenario rogue' },
  'CEF-SEC-04': { kind: 'environment', why: 'coordinator-gone and rogue runs: only closure may suffer, T1 holds' },
  'CEF-SEC-05': { kind: 'environment', why: 'M-41, M-42, M-43 and M-44 are caught' },
  'CEF-SEC-06': { kind: 'environment', why: 'scenario cut-off: without A6 closure is not claimed, safety is (N-05)' },
  'CEF-SEC-07': { kind: 'environment', why: 'the fault impatience: early ABORTs break no safety property (N-01)' },
  'CEF-SEC-10': { kind: 'definition', why: 'a note on what a composite document reveals' },
  'CEF-SEC-13': { kind: 'definition', why: 'why properties look at several children at once' },
  'GATE-01': { kind: 'definition', why: 'scope: the delegations that the gate is for' },
  'GATE-04': { kind: 'definition', why: 'names the two acknowledgements; what each may do is judged under other ids' },
  'GATE-09': { kind: 'wire', why: 'the layout of a record is visible only at a real delegator' },
  'GATE-10': { kind: 'definition', why: 'scope: tasks with effects that no transaction takes back' },
  'GATE-11': { kind: 'definition', why: 'scope: delegations without a shared coordinator' },
  'GATE-13': { kind: 'definition', why: 'scope: delegators with a duty to make sure of the reversal' },
  'GATE-34': { kind: 'code', why: 'the rule of GATE-16' },
  'GATE-39': { kind: 'code', why: 'a reading of when the hold ends (AMB-G01)' },
  'SAGA-04': { kind: 'wire', why: 'no agent takes part in the model; only an engine could let one decide' },
  'SAGA-11': { kind: 'permission', why: 'a workflow may send a failure to a person at once' },
  'SAGA-28': {
    kind: 'shown',
    why: '`finality saga --json` is that view: steps, where each fact comes from, and what may be done',
  },
  'SAGA-58': { kind: 'shown', why: '`finality saga` is that screen, in a terminal and as a page' },
  'SAGA-59': { kind: 'permission', why: 'what a reviewer may do' },
  'SAGA-62': { kind: 'wire', why: 'the words of a message to people are visible only at a real operator' },
  'SAGA-70': { kind: 'shown', why: '`finality saga` counts all of it over the sagas of a journal' },
  'SAGA-72': { kind: 'wire', why: 'no machine of the model reads a trace; an engine might' },
  'SAGA-73': { kind: 'testing', why: '`verify` restarts the orchestrator at every step, `test saga` kills a real one' },
  'SAGA-74': {
    kind: 'testing',
    why: 'every schedule has late, repeated and lost messages, status queries among them; targets change under the fault `changes`, and holds expire only under the fault `lapses`',
  },
  'SAGA-75': { kind: 'testing', why: 'SAGA-INVARIANT, JRN and SAGA-DOUBLE judge every run' },
  'SAGA-76': { kind: 'testing', why: 'providers are simulated, and faults come from a seed' },
};
