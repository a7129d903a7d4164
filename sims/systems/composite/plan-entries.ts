/**
 * This file lists the entries that a fault plan for a composite may have. For each field, it says which values are
 * allowed, and from which of them a random plan is drawn. docs/generated/plan-entries.md says what each entry does.
 */
import { type Act, actWithPreparingCopies, groupOf, withChildren } from '../../composite/act.ts';
import { SECOND_COORDINATOR_NAME } from '../../composite/engine-observation-ids.ts';
import { type EntryKind, integersFromOneTo, oneOf, ordinalField, wholeNumber } from '../../simulator/plan-language.ts';

export const LOG_CALL_FAULT_NAMES = [
  'log reply lost',
  'log request lost',
  'log refuses without value',
  'log replica answers',
] as const;
/**
 * These faults meet a prepare. The `store` has the used handles of a sink. The last three present something that does
 * not match the child's handle: another effect, another list of children, or the coordinator's handle.
 */
export const PREPARE_FAULT_NAMES = [
  'prepare refused',
  'store down',
  'provider posts at once',
  'other effect presented',
  'other list presented',
  'composite handle presented',
] as const;
/** In an `early abort`, a child writes ABORT before its timer fires. The last two faults are attacks. */
const AT_CHILD = ['child handle revoked', 'early abort', 'effect changed', 'undo with a used handle'] as const;
/** An operator that `decides` commits if enough children have promised, and aborts otherwise. */
const BY_OPERATOR = ['operator aborts', 'operator decides'] as const;
const AT_LOG = ['log restarts', 'log collects old decisions'] as const;
/** A saved choice sequence names a rogue coordinator's act by its index in these two lists. */
export const ROGUE_MESSAGES = ['rogue sends prepare', 'rogue sends COMMIT', 'rogue sends ABORT'] as const;
export const ROGUE_ACTS = [
  'rogue writes COMMIT',
  'rogue writes ABORT',
  'rogue reports EFFECTUATED',
  'rogue reports ABORTED',
  'rogue reports COMPENSATING',
] as const;
/**
 * The deadline of a `patient` coordinator comes long after the children's timers. With `split` access, the request,
 * the effect and the reply of a call to the log are three steps.
 */
const SWITCHES = [
  'patient coordinator',
  'no restart of the coordinator',
  'split log access',
  'optional last child',
] as const;
const SECOND_COMPOSITES = ['second composite', 'second composite with the same id'] as const;

type Of<Names extends readonly string[]> = Names[number];
type Link = `${string} -> ${string}`;

/** A counted fault hits the `nth` message, call or timer of its kind, or comes after a party's step. */
export type CountedFault = Readonly<
  | { fault: 'crash'; party: string; afterStep: number; forMs: number }
  | { fault: 'message lost'; link: Link; nth: number }
  | { fault: 'message delayed' | 'message duplicated'; link: Link; nth: number; delayMs: number }
  | { fault: 'partition'; link: Link; nth: number; forMs: number }
  | { fault: 'log request delayed' | 'log reply delayed'; party: string; nth: number; delayMs: number }
  | { fault: 'log unreachable' | 'log down'; party: string; nth: number; forMs: number }
  | { fault: Of<typeof LOG_CALL_FAULT_NAMES> | 'log gone'; party: string; nth: number }
  | { fault: 'clock skew'; party: string; timer: string; nth: number; factor: 0.1 | 0.5 | 2 }
  | { fault: Of<typeof PREPARE_FAULT_NAMES> | 'post refused'; child: string; nth: number }
>;

/** A timed fault comes from outside at `atMs`, whatever the parties are doing. */
export type TimedFault = Readonly<
  | {
      fault: Of<typeof AT_CHILD | typeof BY_OPERATOR | typeof ROGUE_MESSAGES> | 'legal stop';
      child: string;
      atMs: number;
    }
  | { fault: Of<typeof AT_LOG | typeof ROGUE_ACTS> | 'composite handle revoked'; atMs: number }
>;

export type CompositeSetting = Readonly<
  | { with: Of<typeof SWITCHES> }
  | { with: Of<typeof SECOND_COMPOSITES> | 'second coordinator'; atMs: number }
  | { with: 'children'; count: number }
>;

export type CompositePlanEntry = CountedFault | TimedFault | CompositeSetting;

/**
 * Random plans draw from these times, which are in thousandths of the smallest TTL. A message takes 1, so the short
 * times fall between the steps of a run without faults.
 */
const DELAYS = [2, 4, 10, 50, 200, 450, 900, 980, 1000, 1020, 1100, 1300, 1600];
const MOMENTS = [1, 2, 3, 4, 5, 6, 10, 50, 200, 450, 1000, 1100];
const OUTAGES = [20, 60, 150, 700, 1100, 1500, 3000];
const MOST_ADDED_CHILDREN = 8;
/** No duration in a plan exceeds this multiple of the longest TTL. */
const MOST_TTLS = 4;

const ttlsOf = (act: Act): readonly number[] => act.children.map(({ ttlMs }) => ttlMs);
export const shortestTtl = (act: Act): number => Math.min(...ttlsOf(act));
export const longestDuration = (act: Act): number => MOST_TTLS * Math.max(...ttlsOf(act));

const preparingIn = (act: Act): Act['children'] => act.children.filter((child) => groupOf(child) === 'preparing');
const namesOf = (children: Act['children']): readonly string[] => children.map(({ child }) => child);

/** Returns the act with `count` required children that prepare: the first ones of the document, and then copies of its first. */
export function withPreparing(act: Act, count: number): Act {
  const declared = preparingIn(act).length;
  if (count <= declared) return withChildren(act, (index) => index < count || index >= declared);
  const copies = actWithPreparingCopies(act, count).children.slice(declared, count);
  return { ...act, children: act.children.toSpliced(declared, 0, ...copies) };
}

/** `timers` are the names of all timers of the draft. The acts of a rogue coordinator, which follows no rule, are drawn only if `hasRogue`. */
export function compositeEntryKinds(act: Act, timers: readonly string[], hasRogue: boolean): readonly EntryKind[] {
  const declared = preparingIn(act).length;
  const largest = withPreparing(act, declared + MOST_ADDED_CHILDREN);
  const [children, allChildren] = [namesOf(act.children), namesOf(largest.children)];
  const linksOf = (coordinator: string, names: readonly string[]): readonly Link[] =>
    names.flatMap((name): readonly Link[] => [`${coordinator} -> ${name}`, `${name} -> ${coordinator}`]);
  const inMs = (thousandths: number): number => Math.max(1, Math.round((thousandths * shortestTtl(act)) / 1000));
  const duration = (drawn: readonly number[]) => wholeNumber(1, longestDuration(act), drawn.map(inMs));

  // `oneOf` takes the allowed values, and then the drawn ones. A value that is listed twice is drawn twice as often.
  const child = oneOf(allChildren, children);
  const preparingChild = oneOf(namesOf(preparingIn(largest)), namesOf(preparingIn(act)));
  const party = oneOf(
    ['coordinator', ...allChildren, SECOND_COORDINATOR_NAME],
    ['coordinator', 'coordinator', ...children],
  );
  const allLinks = [...linksOf('coordinator', allChildren), ...linksOf(SECOND_COORDINATOR_NAME, allChildren)];
  const link = oneOf(allLinks, linksOf('coordinator', children));
  const timer = oneOf(timers, ['reservation', 'reservation', 'deadline', ...timers]);
  const [delayMs, atMs, forMs] = [duration(DELAYS), duration(MOMENTS), duration(OUTAGES)];

  type Fields = EntryKind['fields'];
  /** A random plan has at most `mostDrawn` such entries. A field `ordinalField(n)` is drawn from 1 to n. */
  const faults = (
    mostDrawn: number,
    names: readonly (CountedFault | TimedFault)['fault'][],
    fields: Fields,
  ): EntryKind => ({ key: 'fault', names, fields, mostDrawn });
  const setting = (names: readonly CompositeSetting['with'][], fields: Fields = {}): EntryKind => ({
    key: 'with',
    names,
    fields,
    mostDrawn: 1,
  });
  return [
    faults(8, ['crash'], { party, afterStep: ordinalField(7), forMs }),
    faults(6, ['message lost'], { link, nth: ordinalField(3) }),
    faults(8, ['message delayed'], { link, nth: ordinalField(3), delayMs }),
    faults(4, ['message duplicated'], { link, nth: ordinalField(3), delayMs }),
    faults(3, ['partition'], { link, nth: ordinalField(3), forMs }),
    faults(10, ['log request delayed'], { party, nth: ordinalField(3), delayMs }),
    faults(6, ['log reply delayed'], { party, nth: ordinalField(3), delayMs }),
    faults(4, ['log unreachable', 'log down'], { party, nth: ordinalField(3), forMs }),
    faults(12, LOG_CALL_FAULT_NAMES, { party, nth: ordinalField(3) }),
    faults(1, ['log gone'], { party, nth: ordinalField(6) }),
    faults(6, ['clock skew'], { party, timer, nth: ordinalField(1), factor: oneOf([0.1, 0.5, 2]) }),
    faults(2, PREPARE_FAULT_NAMES, { child, nth: ordinalField(2) }),
    faults(4, ['post refused'], { child, nth: ordinalField(2) }),
    faults(3, AT_CHILD, { child, atMs }),
    faults(3, ['legal stop'], { child: preparingChild, atMs }),
    faults(2, BY_OPERATOR, { child: preparingChild, atMs }),
    faults(1, ['composite handle revoked'], { atMs }),
    faults(2, AT_LOG, { atMs }),
    faults(hasRogue ? 3 : 0, ROGUE_MESSAGES, { child, atMs }),
    faults(hasRogue ? 3 : 0, ROGUE_ACTS, { atMs }),
    ...SWITCHES.map((name) => setting([name])),
    setting(SECOND_COMPOSITES, { atMs }),
    setting(['second coordinator'], { atMs }),
    setting(['children'], { count: wholeNumber(1, declared + MOST_ADDED_CHILDREN, integersFromOneTo(declared + 2)) }),
  ];
}
