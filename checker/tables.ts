// `readTables` turns the parsed JSON of a file of transition tables into typed tables, and throws `DamagedFile` if the file is damaged. The
// format is docs/tables.schema.json. The checker imports no library, so small readers do the validation. Each reader gets a value and
// `where`, which is the value's path in the file for the error message.
import { isDeepStrictEqual } from 'node:util';

/** The file is not a well-formed file of tables. */
export class DamagedFile extends Error {
  constructor(where: string, problem: string) {
    super(`${where} ${problem}. Write the file again with "finality prove --tables FILE".`);
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** This is an event, a message or an observation. */
export type TypedRecord = Fields & { readonly type: string };
export type DecisionValue = 'COMMIT' | 'ABORT';

/** A transition may `send` a message, `call` the log, `arm` a timer, `tell` the legs, `answer` as the log, or `observe` for the monitors. */
export type TableOutput =
  | { readonly type: 'send'; readonly message: TypedRecord }
  | { readonly type: 'call'; readonly request: 'read' | DecisionValue }
  | { readonly type: 'arm'; readonly timer: string; readonly mode: 'start' | 'resume' }
  | { readonly type: 'disarm'; readonly timer: string }
  | { readonly type: 'tell'; readonly order: string }
  | { readonly type: 'answer'; readonly reply: string }
  | { readonly type: 'observe'; readonly observation: TypedRecord }
  | { readonly type: 'unknown'; readonly name: string };

interface Transition {
  /** This is the path of the transition in the file. */
  readonly where: string;
  readonly to: number;
  readonly outputs: readonly TableOutput[];
}

export interface TableState {
  readonly index: number;
  readonly name: string;
  readonly tags: readonly string[];
  /** The keys are the objects in the `events` of the table. */
  readonly on: Map<TypedRecord, Transition>;
}

export interface Table {
  readonly events: readonly TypedRecord[];
  readonly states: readonly TableState[];
}

/**
 * The head may get `event` if the required children that have one of `tags` meet the `quantifier`. The other fields add conditions: some
 * required child has each tag of `needs`, enough of them have a tag of `least`, and each optional child has one of `optionalTags`.
 */
export interface Fold {
  readonly event: TypedRecord;
  readonly tags: readonly string[];
  readonly quantifier:
    | { readonly kind: 'all'; readonly except: number }
    | { readonly kind: 'some' }
    | { readonly kind: 'at_least' | 'fewer_than'; readonly count: number };
  readonly needs: readonly string[];
  readonly least: { readonly tags: readonly string[]; readonly count: number } | undefined;
  readonly optionalTags: readonly string[] | undefined;
}

export type Machine = 'head' | 'leg' | 'child' | 'log' | 'operator';

export interface ParsedTables {
  readonly draft: string;
  readonly features: readonly string[];
  readonly hasStarts: boolean;
  readonly folds: readonly Fold[];
  readonly machines: Readonly<Record<Machine, Table>>;
}

type Reader<T> = (value: unknown, where: string) => T;

function expected(what: string, value: unknown, where: string): never {
  const isScalar = value === null || typeof value !== 'object';
  const found = isScalar ? JSON.stringify(value) : Array.isArray(value) ? 'a list' : 'an object';
  throw new DamagedFile(where, `must be ${what}, but is ${found?.slice(0, 60) ?? 'missing'}`);
}

const text: Reader<string> = (value, where) => (typeof value === 'string' ? value : expected('a string', value, where));
const texts: Reader<string[]> = (value, where) => list(value, where, text);
const typed: Reader<TypedRecord> = (value, where) => {
  const fields = object(value, where);
  // The checker compares these objects both as JSON text and as values, which differ for -0 and for 1e999.
  if (!isDeepStrictEqual(JSON.parse(JSON.stringify(fields)), fields))
    throw new DamagedFile(where, 'has a number that is infinite or a negative zero');
  return { ...fields, type: text(fields.type, `${where}.type`) };
};

function number(value: unknown, where: string): number {
  return typeof value === 'number' && Number.isFinite(value) ? value : expected('a number', value, where);
}

function oneOf<const T>(choices: readonly T[], value: unknown, where: string): T {
  const wanted = choices.map((choice) => JSON.stringify(choice)).join(' or ');
  return choices.find((choice) => choice === value) ?? expected(wanted, value, where);
}

function list<T>(value: unknown, where: string, read: (item: unknown, where: string, index: number) => T): T[] {
  if (!Array.isArray(value)) return expected('a list', value, where);
  return value.map((item, index) => read(item, `${where}[${index}]`, index));
}

function object(value: unknown, where: string, allowedFields?: readonly string[]): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return expected('an object', value, where);
  const unknownField = allowedFields && Object.keys(value).find((field) => !allowedFields.includes(field));
  if (unknownField !== undefined) throw new DamagedFile(where, `has the unknown field "${unknownField}"`);
  return value as Fields;
}

function itemAt<T>(items: readonly T[], index: unknown, where: string): T {
  return items[number(index, where)] ?? expected(`an index below ${items.length}`, index, where);
}

function readOutput(value: unknown, where: string): TableOutput {
  const output = typed(value, where);
  const { type } = output;
  const field = <T>(name: string, read: Reader<T>): T => read(output[name], `${where}.${name}`);
  switch (type) {
    case 'send':
      return { type, message: field('message', typed) };
    case 'call': {
      const access = field('access', object);
      const isRead = oneOf(['read', 'cas'], access.operation, `${where}.access.operation`) === 'read';
      return { type, request: isRead ? 'read' : oneOf(['COMMIT', 'ABORT'], access.value, `${where}.access.value`) };
    }
    case 'arm':
      return { type, timer: field('timer', text), mode: oneOf(['start', 'resume'], output.mode, `${where}.mode`) };
    case 'disarm':
      return { type, timer: field('timer', text) };
    case 'tell':
      return { type, order: field('order', text) };
    case 'answer':
      return { type, reply: field('reply', text) };
    case 'observe':
      return { type, observation: field('observation', typed) };
    default:
      return { type: 'unknown', name: type };
  }
}

function readState(value: unknown, where: string, index: number): TableState {
  const state = object(value, where, ['name', 'tags']);
  return { index, name: text(state.name, `${where}.name`), tags: texts(state.tags, `${where}.tags`), on: new Map() };
}

function readTable(value: unknown, where: string): Table {
  const table = object(value, where, ['source', 'events', 'states', 'transitions']);
  oneOf(['xstate', 'draft file'], table.source, `${where}.source`);
  const events = list(table.events, `${where}.events`, typed);
  const states = list(table.states, `${where}.states`, readState);
  if (states.length === 0) throw new DamagedFile(`${where}.states`, 'has no initial state');
  list(table.transitions, `${where}.transitions`, (item, place) => {
    const transition = object(item, place, ['from', 'event', 'to', 'outputs']);
    const from = itemAt(states, transition.from, `${place}.from`);
    const event = itemAt(events, transition.event, `${place}.event`);
    const to = itemAt(states, transition.to, `${place}.to`).index;
    const earlier = from.on.get(event);
    if (earlier) throw new DamagedFile(place, `is a second transition for the state and event of ${earlier.where}`);
    from.on.set(event, { where: place, to, outputs: list(transition.outputs, `${place}.outputs`, readOutput) });
  });
  return { events, states };
}

function readQuantifier(value: unknown, where: string): Fold['quantifier'] {
  const quantifier = object(value, where, ['kind', 'except', 'count']);
  const kind = oneOf(['all', 'some', 'at_least', 'fewer_than'], quantifier.kind, `${where}.kind`);
  if (kind === 'some') return { kind };
  if (kind === 'all') return { kind, except: number(quantifier.except, `${where}.except`) };
  return { kind, count: number(quantifier.count, `${where}.count`) };
}

function readLeast(value: unknown, where: string): Fold['least'] {
  const least = object(value, where, ['tags', 'count']);
  return { tags: texts(least.tags, `${where}.tags`), count: number(least.count, `${where}.count`) };
}

function readFold(value: unknown, where: string): Fold {
  const fold = object(value, where, ['event', 'over', 'tags', 'quantifier', 'needs', 'least', 'optionalTags']);
  const optional = <T>(name: string, read: Reader<T>): T | undefined =>
    fold[name] === undefined ? undefined : read(fold[name], `${where}.${name}`);
  optional('over', (over, place) => oneOf(['preparing'], over, place));
  return {
    event: typed(fold.event, `${where}.event`),
    tags: texts(fold.tags, `${where}.tags`),
    quantifier: readQuantifier(fold.quantifier, `${where}.quantifier`),
    needs: optional('needs', texts) ?? [],
    least: optional('least', readLeast),
    optionalTags: optional('optionalTags', texts),
  };
}

export function readTables(value: unknown): ParsedTables {
  const file = object(value, 'The file');
  oneOf(['composite-finality/tables'], file.format, 'format');
  oneOf([1], file.version, 'version');
  object(file, 'The file', ['format', 'version', 'draft', 'features', 'starts', 'folds', 'machines']);
  const machines = object(file.machines, 'machines', ['head', 'leg', 'child', 'log', 'operator']);
  const table = (machine: Machine): Table => readTable(machines[machine], `machines.${machine}`);
  return {
    draft: text(file.draft, 'draft'),
    features: texts(file.features, 'features'),
    hasStarts: file.starts !== undefined && Object.keys(object(file.starts, 'starts')).length > 0,
    folds: list(file.folds, 'folds', readFold),
    machines: {
      head: table('head'),
      leg: table('leg'),
      child: table('child'),
      log: table('log'),
      operator: table('operator'),
    },
  };
}
