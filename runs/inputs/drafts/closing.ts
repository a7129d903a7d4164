/** Closes the machines of a draft or protocol definition to tables, which are data and can be sent to other threads. */
import { type DraftDefinition, draftOf, readDefinition } from '../../../model/composite/draft-definition.ts';
import { BUILT, MACHINES, type MachineKind } from '../../../model/composite/machines.ts';
import { type InputProblem, pointerOf } from '../../../model/input.ts';
import type { ClosedMachine } from '../../../model/machine/closed-machine.ts';
import { OMIT } from '../../../model/machine/omissions.ts';
import { eventKey, type RoleMachine } from '../../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../../model/machine/table.ts';
import { observationSchema } from '../../../model/observation.ts';
import { type ClosedProtocol, closedProtocol } from '../../../model/protocol/closed-protocol.ts';
import { EACH_PIECE, type Incomplete, withoutEachPiece } from '../../../model/protocol/pieces.ts';
import { CompiledDraft, ROLE_OF } from '../../../sims/systems/composite/compiled-draft.ts';

export interface DraftText {
  readonly path: string;
  readonly text: string;
  /** What is said of the draft beside its file. */
  readonly more: readonly string[];
}

/** What is data in a definition, and its machines as tables; a protocol of one's own; or what is wrong. */
export type DraftAnswer =
  | { readonly protocol: ClosedProtocol; readonly incomplete?: readonly Incomplete[] }
  | {
      readonly definition: Omit<DraftDefinition, 'machines'>;
      readonly machines: { readonly [Kind in MachineKind]?: ClosedMachine };
    }
  | { readonly problems: readonly InputProblem[] };

const MOST_STATES = 1024;
const MOST_EVENTS = 256;

interface Context extends Omit<DraftText, 'text'> {
  /** Told where the work is, so that a definition that loops can be located. */
  readonly say: (line: string) => void;
}

/** Throws what the definition's own code throws, and `MachineRefused`. */
export function closedDefinition(value: unknown, context: Context): DraftAnswer {
  const { path, more, say } = context;
  if (isProtocol(value)) return protocolOf(value, context);
  const read = readDefinition(value);
  if (!read.ok) return read;
  const { machines: changes = {}, ...definition } = read.value;
  const without = draftOf(definition, {}, path, more);
  if (!without.ok) return without;
  const machines: { [Kind in MachineKind]?: ClosedMachine } = {};
  for (const kind of MACHINES) {
    const change = changes[kind];
    if (change === undefined) continue;
    say(`@making the machine "${kind}"`);
    const given = BUILT[kind](without.value.rules);
    const made = roleOf(change(given, without.value.rules), given, kind);
    if ('problems' in made) return made;
    machines[kind] = closed(made, kind, say);
  }
  const draft = draftOf(definition, machines, path, more);
  if (!draft.ok) return draft;
  say('@looking at what its machines say');
  const compiled = new CompiledDraft(draft.value, []);
  for (const kind of MACHINES) if (machines[kind] !== undefined) listen(compiled, kind);
  return { definition, machines };
}

/** A protocol that lacks one of its charts is told so, and is not read as a draft. */
export const isProtocol = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && ('participant' in value || 'coordinator' in value);

function protocolOf(definition: unknown, { more, say }: Context): DraftAnswer {
  say('@making the charts of the protocol');
  const omitted = more.find((each) => each.startsWith(OMIT))?.slice(OMIT.length);
  const isEachAsked = omitted === EACH_PIECE;
  const closed = closedProtocol(definition, isEachAsked ? undefined : omitted);
  if (!closed.ok) return closed;
  const protocol = closed.value;
  return isEachAsked ? { protocol, incomplete: withoutEachPiece(definition, protocol) } : { protocol };
}

const refusal = (kind: MachineKind, reason: string, remedy: string) => ({
  problems: [{ pointer: pointerOf(['machines', kind]), reason, remedy }],
});

/** What a file made of a machine, as a role: with everything that the engines say to it in its alphabet. */
function roleOf(
  made: unknown,
  given: RoleMachine,
  kind: MachineKind,
): RoleMachine | { readonly problems: readonly InputProblem[] } {
  const role = (isMachine(made) ? { ...given, machine: made } : made) as RoleMachine | undefined;
  if (!isMachine(role?.machine))
    return refusal(kind, 'no machine comes back', 'return what createMachine() or provide() gives');
  const { machine, alphabet } = role;
  if (!Array.isArray(alphabet) || alphabet.length > MOST_EVENTS)
    return refusal(kind, `its alphabet is no list of at most ${MOST_EVENTS} events`, 'return { ...given, machine }');
  const heard = new Set(alphabet.map(eventKey));
  const missing = given.alphabet.map(eventKey).find((event) => !heard.has(event));
  if (missing !== undefined)
    return refusal(kind, `its alphabet lacks ${missing}`, 'add to the given alphabet and take nothing away');
  const strange = unknownNames(machine, given.machine);
  if (strange !== undefined)
    return refusal(kind, `provide() names ${strange}, which the chart does not have`, 'see the names in the chart');
  return { role: given.role, machine, alphabet };
}

const isMachine = (value: unknown): value is RoleMachine['machine'] =>
  typeof value === 'object' && value !== null && 'implementations' in value && 'config' in value;

/** `provide()` takes any name; a name that the chart does not use would silently change nothing. */
function unknownNames(machine: RoleMachine['machine'], given: RoleMachine['machine']): string | undefined {
  if (machine.config !== given.config) return undefined;
  for (const part of ['guards', 'actions'] as const) {
    const found = Object.keys(machine.implementations[part]).find((name) => !(name in given.implementations[part]));
    if (found !== undefined) return `${part.slice(0, -1)} "${found}"`;
  }
  return undefined;
}

function closed(role: RoleMachine, kind: MachineKind, say: Context['say']): ClosedMachine {
  const table = new MachineTable(role, { states: MOST_STATES });
  for (let state = 0; state < table.keys.length; state++) {
    say(`@machine "${kind}" in ${table.keys[state]}`);
    for (const [event, { type }] of table.events.entries()) {
      say(`+${type}`);
      table.row(state, event);
    }
  }
  return table.closed();
}

/** Every output must be one that the engines and the judges understand. */
function listen(compiled: CompiledDraft, kind: MachineKind): void {
  const table = compiled[kind];
  for (const [row, outputs] of table.outputs.entries()) {
    const place = `machine "${kind}" in ${table.keys[Math.floor(row / table.events.length)]} on ${eventKey(table.events[row % table.events.length] ?? { type: '' })}`;
    try {
      compiled.operationsOf(kind, row);
    } catch (error) {
      throw new MachineRefused(`${place}: ${error instanceof Error ? error.message : String(error)}`);
    }
    for (const output of outputs) {
      if (output.type !== 'observe') continue;
      const role = ROLE_OF[kind];
      const seen = observationSchema.safeParse({
        seq: 0,
        at: 0,
        composite: 'C',
        party: role,
        role,
        ...output.observation,
      });
      if (!seen.success) throw new MachineRefused(`${place}: no observation is ${JSON.stringify(output.observation)}`);
    }
  }
}
