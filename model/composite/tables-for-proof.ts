/**
 * Makes tables of a draft that otherwise runs on the generic engine, so that the prover can take the draft. The tables allow more than
 * the charts do: a message to `child`, and a reply to a child, reach every child, the sender included. So they serve for proofs, and
 * never for a counterexample.
 *
 * Whatever the tables could not express is refused with `ProofRefused`.
 */
import { NameRefused } from '../machine/chart-names.ts';
import { chartStatesOf } from '../machine/chart-states.ts';
import { type CompleteTable, eventOfRow } from '../machine/complete-table.ts';
import { HiddenStateRefused, MachineRefused } from '../machine/machine-refused.ts';
import type { Outlines } from '../machine/outline.ts';
import type { EventObject, RoleMachine } from '../machine/setup.ts';
import { BACK_TO_SENDER, type CompositeMessage, type Output } from '../outputs.ts';
import { Chart } from '../system/chart.ts';
import { ProofRefused } from './called-roles.ts';
import { withDishonestCoordinator } from './dishonest.ts';
import type { Draft, DraftFileChanges } from './draft.ts';
import { compileCharts } from './edited-tables.ts';
import { type GenericPart, LOG_CLIENT } from './generic-part.ts';
import { MACHINE_BUILDERS, type MachineKind } from './machines.ts';
import { hasPlaceholderSender, PLACEHOLDER_SENDERS, readsSender } from './unnamed-senders.ts';

export const refuseReadOfSender = (party: string, { type }: EventObject): never => {
  throw new ProofRefused(
    `a ${party} that reads or keeps the sender of ${type}, since the parties of a proof have no names`,
  );
};

/** The role in an address: `acceptor` for `acceptor 2`. */
export const roleOfPartyAddress = (address: string): string => address.replace(/ \d+$/, '');

/** A role that never sends has no effect on any other party, so a proof leaves it out, whatever else the role does. */
export const isRoleThatNeverSends = ({ roles }: GenericPart, role: string): boolean =>
  role !== LOG_CLIENT && roles[role] !== undefined && !new Chart(roles[role].machine).maySend;

/** Adds the field `from` to a message. Its value is a placeholder such as `any child`, since a proof has no names. */
const withUnnamedSender = (message: CompositeMessage, sender: MachineKind): CompositeMessage =>
  ({
    ...message,
    from: sender === 'head' ? PLACEHOLDER_SENDERS.head : PLACEHOLDER_SENDERS.child,
  }) as unknown as CompositeMessage;

/** Returns the event that the children get for this message, or undefined if the message goes to an added role. */
function eventAtChildren(
  open: GenericPart,
  sender: MachineKind,
  to: string,
  message: CompositeMessage,
): EventObject | undefined {
  if (to === 'child' || to === BACK_TO_SENDER) return withUnnamedSender(message, sender);
  const role = roleOfPartyAddress(to);
  if (role !== LOG_CLIENT && Object.hasOwn(open.roles, role)) return undefined;
  throw new ProofRefused(`a message from the ${sender} to "${to}", but only those to all children and to roles`);
}

/** Names the sender in each message, resolves each reply, and shows the monitors that a child has taken a message. */
function withUnnamedSenders(open: GenericPart, kind: MachineKind, table: CompleteTable): CompleteTable {
  const outputsOf = (event: EventObject & { readonly from?: unknown }, output: Output): readonly Output[] => {
    if (output.type !== 'send' || output.to === undefined) return [output];
    if (output.to === BACK_TO_SENDER && event.from !== PLACEHOLDER_SENDERS.child)
      throw new ProofRefused(`a reply of the ${kind} to ${event.type}, which no child has sent`);
    const to = output.to === BACK_TO_SENDER ? 'child' : output.to;
    return isRoleThatNeverSends(open, roleOfPartyAddress(to))
      ? []
      : [{ type: 'send', to, message: withUnnamedSender(output.message, kind) }];
  };
  const rows = table.rows.map(([row, next, outputs]): CompleteTable['rows'][number] => {
    const event = table.alphabet[eventOfRow(table, row)] as EventObject;
    // `moved` is the trace line which says that a party has taken an event.
    const taken: Output = { type: 'observe', observation: { type: 'moved', event: event.type, state: '', tags: [] } };
    return [
      row,
      next,
      [...(hasPlaceholderSender(event) ? [taken] : []), ...outputs.flatMap((each) => outputsOf(event, each))],
    ];
  });
  return { ...table, rows };
}

/** Throws if the chart reads the sender of a message. It tries each message of `sendTo` in each reachable state. */
function refuseReadsOfSenders(role: RoleMachine): void {
  const chart = chartStatesOf(role);
  const states = new Set([chart.initial]);
  for (const state of states)
    for (const [number, event] of role.alphabet.entries()) {
      if (hasPlaceholderSender(event) && readsSender(state.snapshot, event)) refuseReadOfSender(role.role, event);
      states.add(chart.reaction(state, number)?.target ?? state);
    }
}

export interface TabledDraft {
  readonly draft: Draft;
  readonly outlines: Outlines;
}

function compileForProof(draft: Draft, open: GenericPart, { isOpen: _, ...written }: DraftFileChanges): TabledDraft {
  const { open: __, ...plain } = draft;
  // Any child may get a message, and may react to anything while it waits for a role. So the child always counts as edited.
  const closed = compileCharts(
    { child: MACHINE_BUILDERS.child(draft.rules), ...open.charts },
    {
      rules: draft.rules,
      folds: written.folds ?? [],
      unreachable: written.unreachable,
      readsTag: () => true,
      say: () => {},
      eventAtChildren: (sender, to, message) => eventAtChildren(open, sender, to, message),
      onAlphabetComplete: refuseReadsOfSenders,
    },
  );
  const machines = Object.fromEntries(
    Object.entries(closed.machines).map(([kind, table]) => [
      kind,
      withUnnamedSenders(open, kind as MachineKind, table),
    ]),
  );
  const { starts, unchecked = [], outlines = {} } = closed;
  const honest = {
    ...plain,
    written: { ...written, machines, ...(starts && { starts }), ...(unchecked.length > 0 && { unchecked }) },
  };
  // A chart does not show the messages that its actions compute. The table does, and a liar may send those too.
  return { draft: draft.lies === undefined ? honest : withDishonestCoordinator(honest), outlines };
}

/** The tables have no event for the reply of a role, so a handler of that reply would seem to be misspelt. */
const roleThatSends = ({ roles }: GenericPart, type: string): string | undefined =>
  Object.entries(roles).find(([, { machine }]) =>
    new Chart(machine).sends.some(({ message }) => message === type),
  )?.[0];

const cachedTables = new WeakMap<GenericPart, TabledDraft | MachineRefused>();

/**
 * Returns the draft with tables, or the error that says why its charts cannot be made into tables. A draft that has
 * tables already is returned as it is.
 *
 * One error is thrown and not returned, also on later calls: that a machine keeps a variable outside its context. The
 * test for such a variable repeats steps, and may have run a counter past its limit, so that no later test would find
 * that counter.
 */
export function tablesForProof(draft: Draft): TabledDraft | MachineRefused {
  const { open, written } = draft;
  if (open === undefined || written?.isOpen !== true) return { draft, outlines: {} };
  const tables = cachedTables.getOrInsertComputed(open, () => {
    try {
      return compileForProof(draft, open, written);
    } catch (error) {
      if (error instanceof ProofRefused || error instanceof HiddenStateRefused) return error;
      const sender = error instanceof NameRefused ? roleThatSends(open, error.unknown) : undefined;
      if (sender !== undefined) return new ProofRefused(`a reply of the role ${sender} to a child or the head`);
      if (error instanceof MachineRefused)
        return new ProofRefused(`charts that are no finite tables: ${error.message}`);
      throw error;
    }
  });
  if (tables instanceof HiddenStateRefused) throw tables;
  return tables;
}

/** The draft with tables if it can have some, and otherwise the draft as it is. */
export function withTables(draft: Draft): Draft {
  const tables = tablesForProof(draft);
  return tables instanceof MachineRefused ? draft : tables.draft;
}
