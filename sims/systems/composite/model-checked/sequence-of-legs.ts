/**
 * The legs carry out an order of their head one after the other. The symmetry reduction sorts the children, so it is sound only if no monitor
 * notices which leg was first. This file decides that for a draft, from the observations that its legs make on each order.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { editedMachines, type MachineKind, machineOf } from '../../../../model/composite/machines.ts';
import { type CompleteTable, eventOfRow, isCompleteTable } from '../../../../model/machine/complete-table.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { ObservationBody } from '../../../../model/observation.ts';

/**
 * An *order* is an event that a head gives to its legs. The built-in legs make only these observations on an order. A monitor reacts to each in the
 * same way, whichever leg is first.
 */
const COMMUTING: readonly ObservationBody['type'][] = ['prepare.sent', 'decision.sent', 'compensation.issued'];

/** On the order RESEND, each built-in leg repeats its last message, so their reports differ. The monitors judge each one alone. */
const REPEATED: readonly ObservationBody['type'][] = ['prepare.sent', 'decision.sent'];

/** Returns the machine's table with every row computed. A row is a tuple of its index, the next state and the outputs. */
function tableOf(draft: Draft, kind: MachineKind): CompleteTable {
  const source = machineOf(draft, kind);
  return isCompleteTable(source) ? source : new MachineTable(source).toCompleteTable();
}

/** Returns all orders that a leg can get: those that the head or the operator can `tell`, and CRASH, which the engine itself sends. */
function ordersOf(draft: Draft): ReadonlySet<string> {
  const outputs = (['head', 'operator'] as const).flatMap((kind) =>
    tableOf(draft, kind).rows.flatMap(([, , ofRow]) => ofRow),
  );
  return new Set(['CRASH', ...outputs.flatMap((output) => (output.type === 'tell' ? [output.order] : []))]);
}

/** Whether two legs may make observations on this order whose sequence a monitor could notice. */
function reportsDiffer(leg: CompleteTable, order: string): boolean {
  const reported = leg.rows
    .filter(([row]) => leg.alphabet[eventOfRow(leg, row)]?.type === order)
    .flatMap(([, , outputs]) => outputs.flatMap((output) => (output.type === 'observe' ? [output.observation] : [])));
  if (order === 'RESEND' && reported.every(({ type }) => REPEATED.includes(type))) return false;
  const kinds = new Set(reported.map((each) => (each.type === 'decision.sent' ? each.value : each.type)));
  return kinds.size > 1 || reported.some(({ type }) => !COMMUTING.includes(type));
}

/** Only a leg that a draft file has edited needs the check. */
export function sequenceOfLegsMatters(draft: Draft): boolean {
  if (!editedMachines(draft).includes('leg')) return false;
  const leg = tableOf(draft, 'leg');
  return [...ordersOf(draft)].some((order) => reportsDiffer(leg, order));
}
