/**
 * JavaScript drops an argument that a function does not take. The functions that authors call refuse it, unless the model is the same
 * without it: a number, a string that names nothing in the charts, or data that no code reads. Files with those
 * have always been judged rightly, so they only get a warning.
 */
import { isObject } from '../input.ts';
import { isInStep } from './ambient.ts';
import { isMachine, partsOf } from './written-parts.ts';

interface Remark {
  readonly text: string;
  /** The fields of data that goes nowhere. */
  readonly fields: readonly string[];
  /** The strings that go nowhere. */
  readonly strings?: readonly string[];
}

type AnyFunction = (...given: never[]) => unknown;

/** A file may import another copy of this package than the command, so the symbol is a registered one. */
const REMARK = Symbol.for('composite-finality/remark');

const POSITION = /:(\d+):\d+\)?$/;

/** The line of each caller of this running function, the nearest first. A built-in function has none. */
function linesOfCallers(called: AnyFunction): readonly (string | undefined)[] {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, called);
  const [, ...frames] = (trace.stack ?? '').split('\n');
  return frames.map((frame) => POSITION.exec(frame)?.[1]);
}

/** ` in line 12`: where the running call of this function stands. */
export function placeOfCall(called: AnyFunction): string {
  const line = linesOfCallers(called).find((each) => each !== undefined);
  return line === undefined ? '' : ` in line ${line}`;
}

/** The remark stays with the value, for `remarksIn`. What a step makes is in no definition, so it is refused there. */
export function withRemark<Value>(
  value: Value,
  text: string,
  fields: readonly string[] = [],
  strings: readonly string[] = [],
): Value {
  if (isInStep()) throw new TypeError(text);
  return Object.defineProperty(value, REMARK, {
    value: { text, fields, strings } satisfies Remark,
    configurable: true,
  });
}

/** The arguments after the first `count`. The index and the list that `names.map(send)` adds are not the author's. */
export function surplusOf(given: readonly unknown[], count: number): readonly unknown[] {
  const [item, index, list] = given;
  const isCallback = typeof index === 'number' && Array.isArray(list) && list[index] === item;
  return isCallback ? [] : given.slice(count).filter((each) => each !== undefined && each !== null);
}

const isString = (value: unknown): value is string => typeof value === 'string';
const isData = (value: unknown): boolean =>
  isString(value) || typeof value === 'number' || (isObject(value) && !('type' in value));

function checking<Make extends AnyFunction>(name: string, make: Make, isHarmless: (value: unknown) => boolean): Make {
  const checked = (...given: never[]): unknown => {
    const surplus = surplusOf(given, make.length);
    if (surplus.length === 0) return make(...given);
    const takes = `takes ${make.length} argument${make.length === 1 ? '' : 's'}, and is given ${given.length}`;
    /** As `Array.from(tags, some)` adds one. In `some('ready', 2)` the author means something by the number. */
    const isIndex = given.length === 2 && typeof given[1] === 'number' && linesOfCallers(checked)[0] === undefined;
    if (!isIndex && !surplus.every(isHarmless))
      throw new TypeError(`${name}() ${takes}, so the rest would have no effect`);
    const fields = surplus.filter(isObject).flatMap(Object.keys);
    return withRemark(
      make(...given),
      `${name}()${placeOfCall(checked)} ${takes}, so the rest has no effect`,
      fields,
      surplus.filter(isString),
    );
  };
  return checked as Make;
}

/** The same function, which refuses any further argument that the author has written. */
export const withoutSurplus = <Make extends AnyFunction>(name: string, make: Make): Make =>
  checking(name, make, () => false);

/** For a function that makes an action. */
export const checkedAction = <Make extends AnyFunction>(name: string, make: Make): Make => checking(name, make, isData);

/** For a function that makes a condition on a tag. */
export const checkedCondition = <Make extends AnyFunction>(name: string, make: Make): Make =>
  checking(name, make, isString);

/** The tags, events and timers of a state. */
function namesOf(part: unknown): readonly unknown[] {
  if (!isObject(part)) return [];
  return [part.tags, Object.keys(Object(part.on)).map((event) => event.replace(/^TIMER\./, ''))].flat();
}

const OWN_FIELD = /\b(?:context|input)\??\.[\w$]+/g;

/** The names that a function may read of an event. One that takes the event may do so in any way, and any other one as a member. */
function namesReadBy(part: unknown): readonly string[] {
  const code = typeof part === 'function' ? String(part).replace(OWN_FIELD, '') : '';
  return code.match(/\bevent\b/.test(code) ? /[\w$]+/g : /(?<=\.)[\w$]+/g) ?? [];
}

/** Only machines get events. Those of a protocol are plain charts. */
function namesReadIn(parts: ReadonlySet<unknown>): readonly string[] {
  const machines = [...parts].filter(isMachine);
  return [...(machines.length > 0 ? partsOf(machines) : parts)].flatMap(namesReadBy);
}

/** `refusal`: a machine reads data that never arrives, or a name is dropped, so another model than the author's would be judged. */
export function remarksIn(written: unknown): { readonly warnings: readonly string[]; readonly refusal?: string } {
  const parts = partsOf(written);
  const remarks = [...parts].flatMap((part): Remark | [] => Object(part)[REMARK] ?? []);
  const warnings = [...new Set(remarks.map(({ text }) => text))];
  const words = new Set(remarks.length === 0 ? [] : namesReadIn(parts));
  for (const { text, fields, strings = [] } of remarks) {
    const name = strings.find((string) => [...parts].some((part) => namesOf(part).includes(string)));
    if (name !== undefined) return { warnings, refusal: `${text}, although a chart has "${name}"` };
    const read = fields.find((field) => words.has(field));
    if (read !== undefined) return { warnings, refusal: `${text}, although a machine reads "${read}"` };
  }
  return { warnings };
}
