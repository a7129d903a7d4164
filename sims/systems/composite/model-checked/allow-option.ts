/**
 * This file parses and prints the value of `finality verify --allow`, which lists the faults that may happen in a search.
 * An item is a fault's name, perhaps with a value: `child-crash=2` is a budget, and `replica` turns a switch on.
 */
import { type Parsed, parsed, refused } from '../../../../model/input.ts';
import { FAULTS, MODEL_CHECKED_FAULTS } from '../../../composite/faults.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

/**
 * One fault that the model checker knows. `name` is its name in `--allow`, `bound.limits` is the field of the bounds that limits it, and
 * `bound.usual` is its default value there.
 */
type Fault = (typeof MODEL_CHECKED_FAULTS)[number];

export const MAX_FAULT_BUDGET = 15;
const NOTHING = 'none';
/** These values of `reply-loss` say which replies of the decision log may be lost: none, those to writes, or all. */
const REPLIES: Readonly<Record<string, CompositeBounds['lostReplies']>> = {
  none: 'none',
  writes: 'of writes',
  all: 'all',
};

/** In a list, this word stands for the faults that `finality verify` allows by default. */
const USUAL = 'usual';
const USUAL_FAULTS = MODEL_CHECKED_FAULTS.flatMap(({ name, bound: { usual } }) =>
  usual === undefined ? [] : [`${name}=${usual}`],
).join();

/** Parses a list such as `stop=1,replica`. The result has only the named faults, and all others do not happen. */
export function parseAllowOption(text: string): Parsed<Partial<CompositeBounds>> {
  const items = text === NOTHING ? [] : text.split(',').map((item) => item.trim());
  const usual = items.includes(USUAL) ? parseAllowOption(USUAL_FAULTS) : parsed({});
  if (!usual.ok) return usual;
  let bounds: Partial<CompositeBounds> = {};
  for (const item of items.filter((each) => each !== USUAL)) {
    const [name = '', value, ...more] = item.split('=');
    const fault = MODEL_CHECKED_FAULTS.find((each) => each.name === name);
    if (fault === undefined) return refused('', notExplored(name), `use ${namesOf()}, ${USUAL} or ${NOTHING}`);
    if (fault.bound.limits in bounds) return refused('', `${name} is named twice`, 'leave one of them out');
    const bound = more.length > 0 ? undefined : parseFaultBound(fault, value);
    if (bound === undefined) return refused('', `${item} is not possible`, `use ${allowItemSyntax(fault)}`);
    bounds = { ...bounds, ...bound };
  }
  return parsed({ ...usual.value, ...bounds });
}

function notExplored(name: string): string {
  const fault = FAULTS.find((each) => each.name === name);
  return fault !== undefined && 'notExplored' in fault
    ? `"${name}" is only for finality sim: in an exploration, ${fault.notExplored}`
    : `there is no "${name}"`;
}

/** Parses what follows the `=` of one fault. Without a value, a budget is 1, a switch is on, and all replies may be lost. */
export function parseFaultBound({ bound }: Fault, value: string | undefined): Partial<CompositeBounds> | undefined {
  switch (bound.kind) {
    case 'number':
      return /^\d{1,2}$/.test(value ?? '1') && Number(value ?? 1) <= MAX_FAULT_BUDGET
        ? { [bound.limits]: Number(value ?? 1) }
        : undefined;
    case 'switch':
      return /^[01]$/.test(value ?? '1') ? { [bound.limits]: value !== '0' } : undefined;
    case 'replies': {
      const lostReplies = REPLIES[value ?? 'all'];
      // The same fault also loses a part of a reply: the log refuses a write, and omits the decision that it holds.
      return lostReplies === undefined ? undefined : { lostReplies, refusedWithoutValue: lostReplies !== 'none' };
    }
    default:
      throw new RangeError(`no such kind: ${bound.kind satisfies never}`);
  }
}

/** Returns the options with which `finality verify` uses these bounds. */
export function verifyOptionsForBounds(bounds: Partial<CompositeBounds>): string[] {
  const { composites = 1, logAccess = 'atomic' } = bounds;
  return [
    `--allow ${allowOptionValue(bounds)}`,
    ...(composites === 1 ? [] : [`--composites ${composites}`]),
    ...(logAccess === 'atomic' ? [] : [`--log-access ${logAccess}`]),
  ];
}

/** Prints bounds as a list that `parseAllowOption` parses. */
export function allowOptionValue(bounds: Partial<CompositeBounds>): string {
  const items = MODEL_CHECKED_FAULTS.flatMap(({ name, bound: { limits } }) => {
    const value = bounds[limits];
    if (value === undefined || value === FAULT_FREE[limits]) return [];
    return [value === true || value === 1 ? name : `${name}=${String(value).replace('of ', '')}`];
  });
  return items.join() || NOTHING;
}

/** Returns the names of the faults that these bounds allow at least once. */
export const allowedFaultNames = (bounds: CompositeBounds): readonly string[] =>
  MODEL_CHECKED_FAULTS.filter(({ bound: { limits } }) => bounds[limits] !== FAULT_FREE[limits]).map(({ name }) => name);

const namesOf = (): string => MODEL_CHECKED_FAULTS.map(({ name }) => name).join(', ');

/** Returns the syntax of one fault's item, for an error message or a help text. */
export function allowItemSyntax({ name, bound: { kind } }: Fault): string {
  switch (kind) {
    case 'number':
      return `${name}=N, with N from 0 to ${MAX_FAULT_BUDGET}`;
    case 'switch':
      return `${name}, or ${name}=0`;
    case 'replies':
      return Object.keys(REPLIES)
        .map((each) => `${name}=${each}`)
        .join(', ');
    default:
      throw new RangeError(`no such kind: ${kind satisfies never}`);
  }
}

/** Returns the table of all faults for the help text. */
export function allowOptionHelpLines(): readonly string[] {
  const width = Math.max(...MODEL_CHECKED_FAULTS.map(({ name }) => name.length));
  const rows = MODEL_CHECKED_FAULTS.map(({ name, about, bound: { kind, note } }) => {
    const form = { number: '=N', switch: '', replies: '=…' }[kind];
    return `  ${`${name}${form}`.padEnd(width + 2)}  ${about}${note === undefined ? '' : ` ${note}`}`;
  });
  return [...rows, `  ${USUAL.padEnd(width + 2)}  ${USUAL_FAULTS}`];
}
