/**
 * The process that runs a draft file, so that the file cannot harm the command. In, as JSON: its path and text. Out,
 * on a pipe of its own, line by line: `@` where it is, `+` the event that is tried there, and at the end `=` the answer as JSON.
 */
import { readFileSync, writeSync } from 'node:fs';
import { createJiti } from 'jiti';
import * as finality from '../../../index.ts';
import { type DraftDefinition, draftOf, readDefinition } from '../../../model/composite/draft-definition.ts';
import { xstate } from '../../../model/composite/draft-imports.ts';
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

const ANSWER = 3;
const MOST_STATES = 1024;
const MOST_EVENTS = 256;

const ASYNCHRONOUS: DraftAnswer = {
  problems: [
    { pointer: '', reason: 'it exports a promise', remedy: 'export what it resolves to: await works at top level' },
  ],
};
const NOTHING: DraftAnswer = {
  problems: [
    {
      pointer: '',
      reason: 'it has no default export',
      remedy: 'write `export default defineProtocol({ … })`, or `export default defineDraft({ … })`',
    },
  ],
};
const CHANGING: DraftAnswer = {
  problems: [
    {
      pointer: '',
      reason: 'it is another draft each time it is read',
      remedy: 'leave out what depends on chance, on the clock or on the surroundings',
    },
  ],
};

const say = (line: string): void => {
  for (let rest = Buffer.from(`${line}\n`); rest.length > 0; ) rest = rest.subarray(written(rest));
};
/** A pipe that is full takes nothing for the moment. */
function written(bytes: Uint8Array): number {
  try {
    return writeSync(ANSWER, bytes);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 0;
    throw error;
  }
}

const { path, text, more } = JSON.parse(readFileSync(0, 'utf8')) as DraftText;
async function answer(): Promise<DraftAnswer> {
  try {
    say('@running the file');
    const virtualModules = { 'composite-finality': finality, xstate };
    const jiti = createJiti(path, { fsCache: false, virtualModules });
    const exported = (await jiti.evalModule(text, { filename: path, async: true })) as { readonly default?: unknown };
    say('@reading what it exports');
    /** A file without a default export has one here that is made of its other exports. */
    if (!Object.keys(exported).includes('default')) return NOTHING;
    if (exported.default instanceof Promise) return ASYNCHRONOUS;
    if (isProtocol(exported.default)) return protocolOf(exported.default);
    const read = readDefinition(exported.default);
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
      machines[kind] = closed(made, kind);
    }
    const draft = draftOf(definition, machines, path, more);
    if (!draft.ok) return draft;
    say('@looking at what its machines say');
    const compiled = new CompiledDraft(draft.value, []);
    for (const kind of MACHINES) if (machines[kind] !== undefined) listen(compiled, kind);
    return { definition, machines };
  } catch (error) {
    return { problems: [thrown(error)] };
  }
}

/** A protocol that lacks one of its charts is told so, and is not read as a draft. */
const isProtocol = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && ('participant' in value || 'coordinator' in value);

function protocolOf(definition: unknown): DraftAnswer {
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

function closed(role: RoleMachine, kind: MachineKind): ClosedMachine {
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

/** An error with the place in the file where it came from, as far as it says one. */
function thrown(error: unknown): InputProblem {
  if (error instanceof MachineRefused)
    return {
      pointer: '',
      reason: error.message,
      remedy: 'a machine must close to a finite table: see docs/authors.md',
    };
  const message = error instanceof Error ? error.message : String(error);
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const at = stack.indexOf(path) < 0 ? undefined : /^:(\d+):/.exec(stack.slice(stack.indexOf(path) + path.length));
  const pointer = at === undefined || at === null ? '' : `line ${at[1]}`;
  return {
    pointer,
    reason: `the file throws: ${message.split('\n').slice(0, 2).join(' ')}`,
    remedy: 'correct it; nothing was judged',
  };
}

/** The file must give the same draft every time, or results could not be reproduced. */
const first = JSON.stringify(await answer());
/** What it prints it has printed. */
process.stdout.write = () => true;
process.stderr.write = () => true;
const again = JSON.stringify(await answer());
say(`=${first === again ? first : JSON.stringify(CHANGING)}`);
process.exit(0);
