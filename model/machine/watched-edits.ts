/**
 * Finds the misspelt name in an author's edit of a chart. JavaScript silently deletes a field that is not there, and
 * its TypeError for `PREPARED.states.waitng.on` does not say which state is missing. So the author's function is run
 * once more, on proxies that record what it reads and deletes.
 */
import type { AnyStateMachine } from 'xstate';
import { nearestNameAdvice } from '../nearest-name.ts';
import { NameRefused } from './chart-names.ts';
import { type ChartStateConfig, copyOf, statesWithPathsIn } from './redraw.ts';

/**
 * Runs the author's function again. `copy` takes the place of `structuredClone` and of the copy that `redraw` makes.
 */
export type RerunOfEdit = (copy: <T>(value: T) => T) => unknown;

/** A field that the function has read or deleted, and that the object does not have. */
interface Miss {
  readonly name: string;
  /** The names that were there instead. */
  readonly known: readonly string[];
}

class Watch {
  /** The latest read, if it has found nothing. If the function throws next, this is the probable cause. */
  lastRead: Miss | undefined;
  /** The deletions of fields that were not there. */
  readonly missed: Miss[] = [];
  /** The names of the fields that were there and were deleted. */
  readonly deleted = new Set<string>();
  /** Each object has one proxy, which also stands for itself. So an edit that compares objects goes as it does without a watch. */
  private readonly proxies = new WeakMap<object, object>();

  /** Wraps the value, and all that is read from it, in proxies that record reads and deletions. */
  over<T>(value: T): T {
    if (typeof value !== 'object' || value === null) return value;
    if (this.proxies.has(value)) return this.proxies.get(value) as T;
    const proxy = new Proxy(value, {
      get: (target, name) => {
        const found: unknown = Reflect.get(target, name);
        if (typeof name === 'string')
          this.lastRead = found === undefined ? { name, known: Object.keys(target) } : undefined;
        return this.over(found);
      },
      deleteProperty: (target, name) => {
        if (name in target) this.deleted.add(String(name));
        else this.missed.push({ name: String(name), known: Object.keys(target) });
        return Reflect.deleteProperty(target, name);
      },
    });
    this.proxies.set(value, proxy).set(proxy, proxy);
    return proxy;
  }
}

/** Draft files copy a chart with the global `structuredClone`, which is therefore replaced while `edit` runs. */
function watched(edit: RerunOfEdit): Watch {
  const watch = new Watch();
  const copy = <T>(value: T): T => watch.over(copyOf(value));
  const { structuredClone } = globalThis;
  globalThis.structuredClone = copy;
  try {
    edit(copy);
    watch.lastRead = undefined;
  } catch {
    /** The run on real copies reports what is thrown. */
  } finally {
    globalThis.structuredClone = structuredClone;
  }
  return watch;
}

/**
 * Takes the error that an edit has thrown. If a wrong name has caused it, this returns a `NameRefused` with advice, and
 * otherwise the error itself.
 */
export function withMisspeltNameExplained(error: unknown, edit: RerunOfEdit, builtIn: AnyStateMachine): unknown {
  if (!(error instanceof Error)) return error;
  const target = /Child state (?:node )?'#?([^']+)' does not exist/.exec(error.message)?.[1];
  if (target !== undefined) {
    const states = [...statesWithPathsIn(builtIn.config as ChartStateConfig)].flatMap(([, path]) => path.slice(-1));
    const remedy = `${nearestNameAdvice(target, states)}; a state that is no sibling is named from the root, as "#${builtIn.id}.STATE"`;
    return new NameRefused(target, error.message.replaceAll('\n', ' '), remedy);
  }
  const [, field, onlyTarget] = /Cannot create property '([^']+)' on string '([^']*)'/.exec(error.message) ?? [];
  if (field !== undefined)
    return new NameRefused(
      field,
      `"${onlyTarget}" is only a name, so it has no field "${field}"`,
      `assign the whole handler, as in state.on.EVENT = { target: '${onlyTarget}', actions: […] }, or edit branchesOf(state, 'EVENT')`,
    );
  const miss = error instanceof TypeError && /undefined/.test(error.message) ? watched(edit).lastRead : undefined;
  if (miss === undefined) return error;
  return new NameRefused(miss.name, `the chart has no "${miss.name}" there`, nearestNameAdvice(miss.name, miss.known));
}

/**
 * Throws if the edit deletes a name that the chart lacks. Returns a warning for each name that the chart has, but not
 * where the edit deletes it. `events` are the types in the machine's alphabet.
 */
export function warningsOfMissedDeletions(
  edit: RerunOfEdit,
  builtIn: AnyStateMachine,
  events: readonly string[],
): readonly string[] {
  const { missed, deleted } = watched(edit);
  const inChart = [...statesWithPathsIn(builtIn.config as ChartStateConfig)].flatMap(([state, path]) => [
    ...Object.keys(state),
    ...path,
  ]);
  // A loop may delete one name from every state. So a miss counts only if the name was deleted nowhere.
  const neverDeleted = new Map(missed.filter(({ name }) => !deleted.has(name)).map((miss) => [miss.name, miss]));
  return [...neverDeleted.values()].map(({ name, known }) => {
    if (!inChart.includes(name) && !events.includes(name))
      throw new NameRefused(
        name,
        `"${name}" is deleted, but the chart has no such name`,
        nearestNameAdvice(name, known),
      );
    return `"${name}" is deleted where the chart does not have it; ${nearestNameAdvice(name, known)}`;
  });
}
