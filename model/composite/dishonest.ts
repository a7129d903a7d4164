/**
 * Makes the coordinator of a draft a liar, in order to check the source's claim that atomicity does not depend on an
 * honest coordinator (Theorem 1). A lie is a handler for an event `ROGUE.*`, on which the coordinator writes to the log
 * or sends a message, whatever its state is.
 *
 * The built-in head and leg get their lies from the rule `coordinator: 'rogue'`. A head or leg that a draft file has
 * edited gets them here, after the edit, so the file cannot opt out of them. Such a machine exists as a table
 * (`written.machines`), as a chart (`open.charts`), or as both.
 */
import { type CompleteTable, eventOfRow, stateOfRow } from '../machine/complete-table.ts';
import { redraw } from '../machine/redraw.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { BACK_TO_SENDER, type Output } from '../outputs.ts';
import type { Draft, Lie } from './draft.ts';
import { outputsIn } from './generic-part.ts';
import { MACHINE_BUILDERS } from './machines.ts';

/** What the coordinator does on an event, in any state and without leaving it. */
interface Handler {
  readonly event: EventObject;
  readonly outputs: readonly Output[];
}

export function withDishonestCoordinator(honest: Draft): Draft {
  const { written, open } = honest;
  const rules = { ...honest.rules, coordinator: 'rogue' } as const;
  const machines = { ...written?.machines };
  const charts = { ...open?.charts };
  const lies: Lie[] = [];
  for (const at of ['head', 'leg'] as const) {
    const [table, chart] = [machines[at], charts[at]];
    const outputs = table?.rows.flatMap(([, , ofRow]) => ofRow) ?? (chart && outputsIn(chart.machine));
    if (outputs === undefined) continue;
    const builtInLiar = MACHINE_BUILDERS[at](rules);
    const added = addedLies(at, outputs, outputsIn(builtInLiar.machine));
    const handlers = [...builtInLies(builtInLiar), ...added];
    if (table !== undefined) machines[at] = tableWith(table, handlers);
    if (chart !== undefined) charts[at] = chartWith(chart, handlers);
    lies.push(...added.map(({ name, event }) => ({ name, at, event })));
  }
  return {
    ...honest,
    rules,
    switches: { ...honest.switches, coordinator: 'rogue' },
    lies,
    ...(written && { written: { ...written, machines } }),
    ...(open && { open: { ...open, charts } }),
  };
}

/**
 * Reads the lies of a built-in machine from its initial state. A false receipt is left out, since it reaches no child.
 */
function builtInLies(rogue: RoleMachine): readonly Handler[] {
  const table = new MachineTable(rogue);
  return rogue.alphabet
    .filter(({ type }) => type.startsWith('ROGUE.') && type !== 'ROGUE.receipt')
    .map((event) => ({ event, outputs: table.outputs[table.row(table.initial, table.event(event))] ?? [] }));
}

/**
 * Makes a lie for each message that the draft file adds to this machine, since a liar may send that message at any
 * time. A liar cannot forge the log's signed response (`evidence`), and cannot reply (`to: SENDER`) without a message
 * to reply to.
 */
function addedLies(at: Lie['at'], outputs: readonly Output[], builtIn: readonly Output[]): readonly (Handler & Lie)[] {
  const known = new Set(builtIn.flatMap((output) => (output.type === 'send' ? eventKey(output.message) : [])));
  const lies = new Map<string, Output>();
  for (const output of outputs) {
    if (output.type !== 'send' || output.to === BACK_TO_SENDER) continue;
    const { message, to } = output;
    const hasEvidence = 'evidence' in message && message.evidence === true;
    if (!hasEvidence && !known.has(eventKey(message)))
      lies.set(`${eventKey(message)}${to === undefined ? '' : ` to ${to}`}`, output);
  }
  return [...lies].map(([text, output], index) => ({
    name: `a rogue coordinator sends ${text}`,
    at,
    event: { type: `ROGUE.send_${index}` },
    outputs: [
      // `stepped` is the trace line that describes a step in free text.
      { type: 'observe', observation: { type: 'stepped', step: 'fault', text: `lies, and sends ${text}` } },
      output,
    ],
  }));
}

function alphabetWith(alphabet: readonly EventObject[], handlers: readonly Handler[]): readonly EventObject[] {
  const isNew = (event: EventObject): boolean => !alphabet.some(({ type }) => type === event.type);
  return [...alphabet, ...handlers.map(({ event }) => event).filter(isNew)];
}

/** The table with these handlers in every state. New events widen the alphabet, so all rows get new numbers. */
function tableWith(table: CompleteTable, handlers: readonly Handler[]): CompleteTable {
  const alphabet = alphabetWith(table.alphabet, handlers);
  const rows = new Map<number, CompleteTable['rows'][number]>();
  const setRow = (state: number, event: number, next: number, outputs: readonly Output[]): void => {
    const row = state * alphabet.length + event;
    rows.set(row, [row, next, outputs]);
  };
  for (const [row, next, outputs] of table.rows) setRow(stateOfRow(table, row), eventOfRow(table, row), next, outputs);
  for (const { event, outputs } of handlers) {
    const eventNumber = alphabet.findIndex(({ type }) => type === event.type);
    for (const state of table.states.keys()) setRow(state, eventNumber, state, outputs);
  }
  return { ...table, alphabet, rows: [...rows.values()] };
}

/** The chart with these handlers at its root, where they apply in every state. */
function chartWith(role: RoleMachine, handlers: readonly Handler[]): RoleMachine {
  const machine = redraw(role.machine, (_, chart) => {
    for (const { event, outputs } of handlers)
      chart.on[event.type] = { actions: outputs.map(({ type, ...params }) => ({ type, params })) as never };
  });
  return { ...role, machine, alphabet: alphabetWith(role.alphabet, handlers) };
}
