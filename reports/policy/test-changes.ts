/**
 * Finds the edits of a test that may have made it weaker. A test is compared by its normal form, which maps each path
 * in the test's file to a number, a boolean or a digest:
 *
 *     { 'effects.charge.optional': false, 'faults.crash': 2, 'invariants.balanced': '3f9a…' }
 *
 * Every difference is doubtful, unless this file knows that it makes the test stronger. A stricter condition cannot be
 * told from a laxer one, so both are doubtful. So is a higher number of parties, because a majority that is wrong for
 * two may be right for three.
 */
import { IN_DEPTH, OR_ITS_SOURCE, pathsLike, type TestForm } from '../../properties/results/test-form.ts';
import { DIGESTS_OLD_POLICIES_LACK } from './migration.ts';

/** The value at a path is undefined if the test lacks the path. */
type Value = TestForm[string] | undefined;
type Edit = (before: Value, after: Value) => boolean;

/** A missing value and `false` count as 0, and `true` counts as 1. */
const isRaised: Edit = (before, after) => Number(after ?? 0) >= Number(before ?? 0);
const isLowered: Edit = (before, after) => isRaised(after, before);
const isSwitchedOn: Edit = (before, after) => before === false || after === true;
const isSwitchedOff: Edit = (before, after) => before === true || after === false;
const isAdded: Edit = (before) => before === undefined;
const isRemoved: Edit = (_, after) => after === undefined;

/** A condition in a user's model is a function. The form has a digest of it, and one of the code that it depends on. */
const DIGEST_OF_DEPENDENCIES = `(${IN_DEPTH}|${OR_ITS_SOURCE})`;

const HARMLESS_EDITS: readonly (readonly [paths: RegExp, isHarmless: Edit])[] = [
  /** More faults, and a less reliable network, allow more schedules. */
  [pathsLike('faults', 'network.(loses|repeats|redelivers|reorders|extraCapacity)', 'losesMessages'), isRaised],
  /** In a timely network no timer fires before a message arrives. An optional effect may be missing. */
  [pathsLike('network.timely', 'effects.*.optional'), isLowered],
  /** What is declared idempotent must withstand a repeat. */
  [pathsLike('(effects|actions).*.idempotent'), isSwitchedOn],
  /** A hold that is declared harmless may be left over. */
  [pathsLike('effects.*.harmlessHold'), isSwitchedOff],
  /** `leaves` lists the effects that an action must not change. */
  [pathsLike('actions.*.leaves'), isAdded],
  /** The plan of a run has both fields, and the gate checks them there. */
  [pathsLike('failOnWarnings', 'acceptWarnings'), () => true],
  /** `within` is a condition that keeps states out of the search. */
  [pathsLike(`within${DIGEST_OF_DEPENDENCIES}?`), isRemoved],
  [DIGESTS_OLD_POLICIES_LACK, isAdded],
];

/**
 * A wholly new item of these sections only adds a check, or a fault (`mishaps` in a user's model, and `faults` of a role). A new action, role or party
 * is doubtful, because it may hide what another one does.
 */
const ADDABLE_ITEM = pathsLike(
  '(always|books|invariants|properties|observers|mishaps).*',
  'services.*.has.*',
  'roles.*.faults.*',
);

/** The paths at which the run's test (`done`) differs from the policy's (`asked`) in a way that may be weaker. */
function doubtfulPaths(asked: TestForm, done: TestForm): readonly string[] {
  const itemOf = (path: string): string | undefined => ADDABLE_ITEM.exec(path)?.[0];
  const oldItems = new Set(Object.keys(asked).map(itemOf));
  return Object.keys({ ...asked, ...done }).filter((path) => {
    const [before, after] = [asked[path], done[path]];
    const item = itemOf(path);
    const isInNewItem = item !== undefined && !oldItems.has(item);
    if (before === after || isInNewItem) return false;
    return !HARMLESS_EDITS.some(([paths, isHarmless]) => paths.test(path) && isHarmless(before, after));
  });
}

/** A string is a digest, so it is not shown. */
function phraseOf(path: string, before: Value, after: Value): string {
  if (after === undefined) return `${path} is gone`;
  if (before === undefined) return `${path}${typeof after === 'string' ? '' : `: ${after}`} is new`;
  const isDigest = typeof after === 'string' || typeof before === 'string';
  return isDigest ? `${path} has changed` : `${path} is ${after} (was ${before})`;
}

/** One phrase for each difference that may make the test weaker. */
export const changesOf = (asked: TestForm, done: TestForm): readonly string[] =>
  doubtfulPaths(asked, done).map((path) => phraseOf(path, asked[path], done[path]));

/**
 * A run must be as strong as one of the policy's tests, and is told how it differs from the nearest. It is called weaker only if
 * undoing its changes is known to make it stronger.
 */
export function objectionsToTest(asked: readonly TestForm[], done: TestForm | undefined): readonly string[] {
  const distance = (form: TestForm): number => doubtfulPaths(form, done ?? {}).length;
  const [nearest] = asked.toSorted((a, b) => distance(a) - distance(b));
  if (nearest === undefined || distance(nearest) === 0) return [];
  const doubtfulIfUndone = new Set(doubtfulPaths(done ?? {}, nearest));
  const isWeaker = doubtfulPaths(nearest, done ?? {}).every((path) => !doubtfulIfUndone.has(path));
  if (done === undefined && !isWeaker)
    return ['its record does not have the test that the policy asks for: run that again'];
  const changes = changesOf(nearest, done ?? {}).join(', ');
  return [
    `${isWeaker ? 'it is weaker' : 'the test has changed'}: ${changes}. If that is meant, write the policy again`,
  ];
}
