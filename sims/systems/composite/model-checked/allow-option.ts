/** `finality verify --allow`: reads and writes the mishaps that may happen in an exploration. */
import { type Parsed, parsed, refused } from '../../../../model/input.ts';
import { FAULTS, MODEL_CHECKED_FAULTS } from '../../../composite/faults.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

type Row = (typeof MODEL_CHECKED_FAULTS)[number];

export const MOST_ALLOWED = 15;
const NOTHING = 'none';
const REPLIES: Readonly<Record<string, CompositeBounds['lostReplies']>> = {
  none: 'none',
  writes: 'of writes',
  all: 'all',
};

/** Stands in a list for what `finality verify` allows without `--allow`. */
const USUAL = 'usual';
const USUALLY = MODEL_CHECKED_FAULTS.flatMap(({ name, bound: { usual } }) =>
  usual === undefined ? [] : [`${name}=${usual}`],
).join();

/** `stop=1,replica`: what is not named does not happen. */
export function allowedFrom(text: string): Parsed<Partial<CompositeBounds>> {
  const items = text === NOTHING ? [] : text.split(',').map((item) => item.trim());
  const usual = items.includes(USUAL) ? allowedFrom(USUALLY) : parsed({});
  if (!usual.ok) return usual;
  let bounds: Partial<CompositeBounds> = {};
  for (const item of items.filter((each) => each !== USUAL)) {
    const [name = '', value, ...more] = item.split('=');
    const row = MODEL_CHECKED_FAULTS.find((each) => each.name === name);
    if (row === undefined) return refused('', notExplored(name), `use ${namesOf()}, ${USUAL} or ${NOTHING}`);
    if (row.bound.limits in bounds) return refused('', `${name} is named twice`, 'leave one of them out');
    const bound = more.length > 0 ? undefined : boundFrom(row, value);
    if (bound === undefined) return refused('', `${item} is not possible`, `use ${formOf(row)}`);
    bounds = { ...bounds, ...bound };
  }
  return parsed({ ...usual.value, ...bounds });
}

function notExplored(name: string): string {
  const row = FAULTS.find((each) => each.name === name);
  return row !== undefined && 'notExplored' in row
    ? `"${name}" is only for finality sim: in an exploration, ${row.notExplored}`
    : `there is no "${name}"`;
}

/** Without a value: once, or all. */
export function boundFrom({ bound }: Row, value: string | undefined): Partial<CompositeBounds> | undefined {
  switch (bound.kind) {
    case 'number':
      return /^\d{1,2}$/.test(value ?? '1') && Number(value ?? 1) <= MOST_ALLOWED
        ? { [bound.limits]: Number(value ?? 1) }
        : undefined;
    case 'switch':
      return /^[01]$/.test(value ?? '1') ? { [bound.limits]: value !== '0' } : undefined;
    case 'replies': {
      const lostReplies = REPLIES[value ?? 'all'];
      return lostReplies === undefined ? undefined : { lostReplies, refusedWithoutValue: lostReplies !== 'none' };
    }
    default:
      throw new RangeError(`no such kind: ${bound.kind satisfies never}`);
  }
}

/** The options of `finality verify` for these bounds. */
export function boundOptions(bounds: Partial<CompositeBounds>): string[] {
  const { composites = 1, logAccess = 'atomic' } = bounds;
  return [
    `--allow ${allowedText(bounds)}`,
    ...(composites === 1 ? [] : [`--composites ${composites}`]),
    ...(logAccess === 'atomic' ? [] : [`--log-access ${logAccess}`]),
  ];
}

/** The inverse of `allowedFrom`. */
export function allowedText(bounds: Partial<CompositeBounds>): string {
  const items = MODEL_CHECKED_FAULTS.flatMap(({ name, bound: { limits } }) => {
    const value = bounds[limits];
    if (value === undefined || value === FAULT_FREE[limits]) return [];
    return [value === true || value === 1 ? name : `${name}=${String(value).replace('of ', '')}`];
  });
  return items.join() || NOTHING;
}

/** The faults that these bounds allow at least once. */
export const allowedNames = (bounds: CompositeBounds): readonly string[] =>
  MODEL_CHECKED_FAULTS.filter(({ bound: { limits } }) => bounds[limits] !== FAULT_FREE[limits]).map(({ name }) => name);

const namesOf = (): string => MODEL_CHECKED_FAULTS.map(({ name }) => name).join(', ');

export function formOf({ name, bound: { kind } }: Row): string {
  switch (kind) {
    case 'number':
      return `${name}=N, with N from 0 to ${MOST_ALLOWED}`;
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

/** The table for a help text. */
export function allowanceLines(): readonly string[] {
  const width = Math.max(...MODEL_CHECKED_FAULTS.map(({ name }) => name.length));
  const rows = MODEL_CHECKED_FAULTS.map(({ name, about, bound: { kind, note } }) => {
    const form = { number: '=N', switch: '', replies: '=…' }[kind];
    return `  ${`${name}${form}`.padEnd(width + 2)}  ${about}${note === undefined ? '' : ` ${note}`}`;
  });
  return [...rows, `  ${USUAL.padEnd(width + 2)}  ${USUALLY}`];
}
