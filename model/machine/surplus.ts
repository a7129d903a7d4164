/**
 * Checks for surplus arguments: those that an author passes to one of our functions, although it does not take them.
 * JavaScript drops them silently, so we might check another model than the author means. There are three outcomes.
 *
 * - `send('A', { type: 'B' })` throws at once, because the author means a second message.
 * - `tell('ASK', { epoch: 1 })` gets a warning, because the model is the same without data that nothing reads. The
 *   warning is attached to the value that the call returns, and `warningsIn` later collects it from the definition.
 * - That same call is refused by `warningsIn` if a machine reads `event.epoch`, because the data does matter then.
 */
import { isObject } from '../input.ts';
import { isComputingStep } from './ambient.ts';
import { isMachine, nestedValuesOf } from './written-parts.ts';

interface Warning {
  readonly text: string;
  /** The keys of the surplus arguments that are objects. */
  readonly fields: readonly string[];
  /** The surplus arguments that are strings. */
  readonly strings?: readonly string[];
}

type AnyFunction = (...args: never[]) => unknown;

/** The key of a value's warning. It is a registered symbol, since a file may import another copy of this package. */
const WARNING = Symbol.for('composite-finality/remark');

/** The `:line:column` at the end of a line of a stack trace. */
const POSITION = /:(\d+):\d+\)?$/;

/** The line number of each caller of this running function, the nearest first. A native function has none. */
function linesOfCallers(called: AnyFunction): readonly (string | undefined)[] {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, called);
  const [, ...frames] = (trace.stack ?? '').split('\n');
  return frames.map((frame) => POSITION.exec(frame)?.[1]);
}

/** Says where this running function was called, as ` in line 12`. */
export function callLineText(called: AnyFunction): string {
  const line = linesOfCallers(called).find((each) => each !== undefined);
  return line === undefined ? '' : ` in line ${line}`;
}

/**
 * Attaches a warning to `value`, for `warningsIn` to find. A value that is made while a machine takes a step never
 * becomes a part of the definition, so its warning would be lost. In that case this throws instead.
 */
export function withWarning<Value>(
  value: Value,
  text: string,
  fields: readonly string[] = [],
  strings: readonly string[] = [],
): Value {
  if (isComputingStep()) throw new TypeError(text);
  return Object.defineProperty(value, WARNING, {
    value: { text, fields, strings } satisfies Warning,
    configurable: true,
  });
}

/** The arguments after the first `takenCount`, without `undefined` and `null`. */
export function surplusArguments(args: readonly unknown[], takenCount: number): readonly unknown[] {
  // `names.map(send)` also passes an index and the list, which the author has not written.
  const [item, index, list] = args;
  const isCallback = typeof index === 'number' && Array.isArray(list) && list[index] === item;
  return isCallback ? [] : args.slice(takenCount).filter((each) => each !== undefined && each !== null);
}

const isString = (value: unknown): value is string => typeof value === 'string';
/** An object with a `type` is a message or an action, and so more than data. */
const isData = (value: unknown): boolean =>
  isString(value) || typeof value === 'number' || (isObject(value) && !('type' in value));

/** Wraps `make`, whose name for the author is `name`. A surplus argument throws, unless it `deservesOnlyWarning`. */
function checkingSurplus<Make extends AnyFunction>(
  name: string,
  make: Make,
  deservesOnlyWarning: (argument: unknown) => boolean,
): Make {
  const checked = (...args: never[]): unknown => {
    const surplus = surplusArguments(args, make.length);
    if (surplus.length === 0) return make(...args);
    const takes = `takes ${make.length} argument${make.length === 1 ? '' : 's'}, and is given ${args.length}`;
    // `Array.from(tags, some)` passes an index, which is harmless. In `some('ready', 2)` the author means something.
    const isCalledByNativeCode = linesOfCallers(checked)[0] === undefined;
    const isIndex = args.length === 2 && typeof args[1] === 'number' && isCalledByNativeCode;
    if (!isIndex && !surplus.every(deservesOnlyWarning))
      throw new TypeError(`${name}() ${takes}, so the rest would have no effect`);
    const fields = surplus.filter(isObject).flatMap(Object.keys);
    return withWarning(
      make(...args),
      `${name}()${callLineText(checked)} ${takes}, so the rest has no effect`,
      fields,
      surplus.filter(isString),
    );
  };
  return checked as Make;
}

/** Wraps a function so that every surplus argument throws. */
export const refusingSurplusArguments = <Make extends AnyFunction>(name: string, make: Make): Make =>
  checkingSurplus(name, make, () => false);

/** Wraps a function such as `send`. Surplus strings, numbers and data get a warning, and anything else throws. */
export const warningOfSurplusData = <Make extends AnyFunction>(name: string, make: Make): Make =>
  checkingSurplus(name, make, isData);

/** Wraps a function such as `some('ready')`. A surplus string gets a warning, and anything else throws. */
export const warningOfSurplusStrings = <Make extends AnyFunction>(name: string, make: Make): Make =>
  checkingSurplus(name, make, isString);

/** The tags, events and timers that `part` names, if it is a state of a chart. */
function namesOfState(part: unknown): readonly unknown[] {
  if (!isObject(part)) return [];
  return [part.tags, Object.keys(Object(part.on)).map((event) => event.replace(/^TIMER\./, ''))].flat();
}

const FIELD_OF_CONTEXT_OR_INPUT = /\b(?:context|input)\??\.[\w$]+/g;
const ANY_WORD = /[\w$]+/g;
const WORD_AFTER_DOT = /(?<=\.)[\w$]+/g;

/**
 * The fields of an event that `part` may read, if it is a function. This is a generous guess from its source. Code that
 * mentions `event` may destructure it, so every word counts. In other code only the `x` of `something.x` counts.
 */
function eventFieldsReadBy(part: unknown): readonly string[] {
  const code = typeof part === 'function' ? String(part).replace(FIELD_OF_CONTEXT_OR_INPUT, '') : '';
  const mentionsEvent = /\bevent\b/.test(code);
  return code.match(mentionsEvent ? ANY_WORD : WORD_AFTER_DOT) ?? [];
}

/**
 * Only machines get events, so only their functions are searched. The definition that `defineProtocol` takes has bare
 * charts in place of machines, and is searched as a whole.
 */
function eventFieldsReadIn(parts: ReadonlySet<unknown>): readonly string[] {
  const machines = [...parts].filter(isMachine);
  return [...(machines.length > 0 ? nestedValuesOf(machines) : parts)].flatMap(eventFieldsReadBy);
}

/**
 * Collects the warnings that are attached to any value in an author's definition. The result has a `refusal` if a
 * surplus argument matters: it is a name that a chart has, or it has a field that a machine reads.
 */
export function warningsIn(definition: unknown): { readonly warnings: readonly string[]; readonly refusal?: string } {
  const parts = nestedValuesOf(definition);
  const attached = [...parts].flatMap((part): Warning | [] => Object(part)[WARNING] ?? []);
  const warnings = [...new Set(attached.map(({ text }) => text))];
  const fieldsRead = new Set(attached.length === 0 ? [] : eventFieldsReadIn(parts));
  for (const { text, fields, strings = [] } of attached) {
    const name = strings.find((string) => [...parts].some((part) => namesOfState(part).includes(string)));
    if (name !== undefined) return { warnings, refusal: `${text}, although a chart has "${name}"` };
    const read = fields.find((field) => fieldsRead.has(field));
    if (read !== undefined) return { warnings, refusal: `${text}, although a machine reads "${read}"` };
  }
  return { warnings };
}
