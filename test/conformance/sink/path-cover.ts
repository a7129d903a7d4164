/**
 * Paths through the child machine of the reference for `conformance/sink/cases/child-paths.ts`: simple paths, as `@xstate/test` finds
 * them, each with one event more, and of these as few as take every transition that can be brought about from outside.
 */
import { getSimplePaths } from '@xstate/test';
import type { AnyMachineSnapshot, EventObject } from 'xstate';
import { PATH_EVENTS, type PathEvent, stepsOf } from '../../../conformance/sink/cases/path-steps.ts';
import { parseDraft } from '../../../model/composite/draft.ts';
import { childMachine } from '../../../model/composite/variants/child.ts';
import { stateKey } from '../../../model/machine/chart-states.ts';
import { eventKey } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';

export interface WalkedPath {
  readonly events: readonly PathEvent[];
  /** Places in the lists below. */
  readonly states: readonly number[];
  readonly transitions: readonly number[];
}

export interface PathCover {
  readonly paths: readonly WalkedPath[];
  /** Names of all that can be reached with these events. */
  readonly states: readonly string[];
  readonly transitions: readonly string[];
  /** What no register could answer, or nobody can do from outside. */
  readonly left: readonly string[];
}

/** The word for it, where it can be brought about: a good handle, a message without evidence. */
function wordOf(event: EventObject): PathEvent | undefined {
  const { type, verification, act, presented, retry, evidence, value } = event as EventObject &
    Readonly<Record<string, unknown>>;
  if (retry === true || evidence === true) return undefined;
  if (type === 'PREPARE')
    return verification === 'ok' && act === 'accepted' && presented === 'bound' ? 'PREPARE' : undefined;
  const word = type === 'DECISION' ? `DECISION.${String(value)}` : type;
  return PATH_EVENTS.find((each) => each === word);
}

export function pathCover(): PathCover {
  const draft = parseDraft('reference');
  if (!draft.ok) throw new Error('there is no reference');
  const source = childMachine(draft.value.rules);
  const table = new MachineTable(source);
  table.computeAllRows();
  const events = source.alphabet.filter((event) => wordOf(event) !== undefined);
  const options = {
    events: [...events],
    serializeState: (state: unknown) => stateKey(state as AnyMachineSnapshot),
    serializeEvent: (event: unknown) => eventKey(event as EventObject),
  };
  const simple = getSimplePaths(source.machine, options as never).map(({ steps }) =>
    steps.map(({ event }) => event as EventObject).filter(({ type }) => type !== 'xstate.init'),
  );
  const after = (path: readonly EventObject[]) =>
    path.reduce((state, event) => table.next[table.row(state, table.event(event))] ?? -1, table.initial);
  const taken = (path: readonly EventObject[]) => {
    let state = table.initial;
    return path.map((event) => {
      const row = table.row(state, table.event(event));
      const edge = table.ignored[row] === 1 ? undefined : `${state} ${wordOf(event)}`;
      state = table.next[row] ?? -1;
      return edge;
    });
  };
  const all = new Set<string>();
  const states = new Set<number>();
  for (const path of simple) {
    const state = after(path);
    states.add(state);
    for (const event of events)
      if (table.ignored[table.row(state, table.event(event))] === 0) all.add(`${state} ${wordOf(event)}`);
  }
  const isCalling = (state: number) =>
    events.some((event) => event.type === 'READ.EMPTY' && table.ignored[table.row(state, table.event(event))] === 0);
  const isCasing = (state: number) =>
    events.some((event) => event.type === 'CAS.won' && table.ignored[table.row(state, table.event(event))] === 0);
  const crash = events.filter(({ type }) => type === 'CRASH' || type === 'RESTART');
  /** While it waits for the log nothing else can be brought about but its death. */
  const isPossible = (path: readonly EventObject[]) =>
    path.every(({ type }, index) => {
      const before = after(path.slice(0, index));
      const answers = type.startsWith('READ.') || type.startsWith('CAS.') || type === 'CRASH';
      return answers || !(isCalling(before) || isCasing(before));
    });
  const candidates = simple
    .flatMap((path) => [path, [...path, ...crash], ...events.map((event) => [...path, event])])
    .filter((path) => taken(path).every((edge, index) => edge !== undefined || path[index]?.type === 'RESTART'))
    .filter((path) => !isCalling(after(path)) && !isCasing(after(path)) && isPossible(path))
    .map((path) => ({
      words: path.map((event) => wordOf(event) as PathEvent),
      edges: taken(path).filter((edge) => edge !== undefined),
      ends: path,
    }))
    .filter(({ words }) => words.length > 0 && words.at(-1) !== 'CRASH' && stepsOf(words) !== undefined);
  const left = new Set(all);
  const chosen: (typeof candidates)[number][] = [];
  for (;;) {
    const gain = ({ edges }: { readonly edges: readonly string[] }) =>
      new Set(edges.filter((edge) => left.has(edge))).size;
    const best = candidates.reduce((one, other) =>
      gain(other) > gain(one) || (gain(other) === gain(one) && other.words.length < one.words.length) ? other : one,
    );
    if (gain(best) === 0) break;
    for (const edge of best.edges) left.delete(edge);
    chosen.push(best);
  }
  const stateList = [...states].sort((a, b) => a - b);
  const edgeList = [...all];
  const nameOf = (state: number) => nameOfState(table.keys[state] ?? '');
  const named = (edge: string) => `${nameOf(Number(edge.split(' ')[0]))} on ${edge.split(' ')[1]}`;
  return {
    paths: chosen.map(({ words, edges, ends }) => ({
      events: words,
      states: distinct([table.initial, ...ends.map((_, index) => after(ends.slice(0, index + 1)))]).map((state) =>
        stateList.indexOf(state),
      ),
      transitions: distinct(edges).map((edge) => edgeList.indexOf(edge)),
    })),
    states: stateList.map(nameOf),
    transitions: edgeList.map(named),
    left: [...left].map(named),
  };
}

const distinct = <T>(all: readonly T[]): readonly T[] => [...new Set(all)];

/** `PREPARED.HOLD.waiting`, and whether its timer has fired. */
function nameOfState(key: string): string {
  const [value, { expired }] = JSON.parse(key) as [unknown, { readonly expired: boolean }];
  const dotted = (part: unknown): string =>
    typeof part === 'string'
      ? part
      : Object.entries(Object(part))
          .map(([name, inner]) => `${name}.${dotted(inner)}`)
          .join();
  return `${dotted(value)}${expired ? ' (expired)' : ''}`;
}

export function childPathsFile(): string {
  const { paths, states, transitions, left } = pathCover();
  const list = (texts: readonly string[]) => texts.map((text) => `  '${text}',`);
  return [
    '/**',
    ' * Written by `npm run generate -- child-paths` from the child machine of the reference: do not edit.',
    ' *',
    ' * The *child machine* (`model/composite/child.ts`) is the state machine of a correct sink. These few paths together take every',
    ' * transition of it that the harness can cause. `paths.ts` makes a case of each path, and reports what the cases have covered.',
    ' */',
    "import type { PathEvent } from './path-steps.ts';",
    '',
    '/**',
    ' * The states of the machine that the harness can bring about. They are finer than those that a sink reports:',
    ' * - `reading` and `casing` wait for a read of the log and for a compare-and-swap. `waiting` has no call under way.',
    ' * - `(expired)` says that the reservation timer has fired.',
    ' * - `ASKING_FOR_TOMBSTONE` was told a decision before any prepare. It reads the log, to use up the handle if that is true.',
    ' * - `REJECTED.settled` is a refusal that leaves nothing more to do.',
    ' */',
    'export const MACHINE_STATES: readonly string[] = [',
    ...list(states),
    '];',
    '',
    'export const MACHINE_TRANSITIONS: readonly string[] = [',
    ...list(transitions),
    '];',
    '',
    '/** The transitions that no path takes, because they happen while a call of the log is under way. */',
    'export const NOT_WALKED: readonly string[] = [',
    ...list(left),
    '];',
    '',
    '/** `states` and `transitions` are indices into `MACHINE_STATES` and `MACHINE_TRANSITIONS`. */',
    'export interface ChildPath {',
    '  readonly events: readonly PathEvent[];',
    '  readonly states: readonly number[];',
    '  readonly transitions: readonly number[];',
    '}',
    '',
    '// biome-ignore format: a path a line',
    'export const CHILD_PATHS: readonly ChildPath[] = [',
    ...paths.map(
      (path) =>
        `  { events: [${path.events.map((event) => `'${event}'`).join(', ')}], states: [${path.states.join(', ')}], transitions: [${path.transitions.join(', ')}] },`,
    ),
    '];',
    '',
  ].join('\n');
}
