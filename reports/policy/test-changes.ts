/**
 * Compares two tests by their normal forms. Every difference counts, unless a row here knows it to be stronger. A stricter condition
 * cannot be told from a laxer one, so both count. So does a higher count of parties, because a majority that is wrong for two may be
 * right for three.
 */
import { IN_DEPTH, ITS_SCRIPT, OR_ITS_SOURCE, pathsLike, type TestForm } from '../../properties/results/test-form.ts';

type Value = TestForm[string] | undefined;

const isMore = (was: Value, is: Value): boolean => Number(is ?? 0) >= Number(was ?? 0);
const isLess = (was: Value, is: Value): boolean => isMore(is, was);

const STRONGER: readonly (readonly [paths: RegExp, isStronger: (was: Value, is: Value) => boolean])[] = [
  [pathsLike('faults', 'network.(loses|repeats|redelivers|reorders|extraCapacity)', 'losesMessages'), isMore],
  [pathsLike('network.timely', 'effects.*.optional'), isLess],
  [pathsLike('(effects|actions).*.idempotent'), (was, is) => was === false || is === true],
  [pathsLike('effects.*.harmlessHold'), (was, is) => was === true || is === false],
  [pathsLike('actions.*.leaves'), (was) => was === undefined],
  [pathsLike(`within(${IN_DEPTH}|${OR_ITS_SOURCE})?`), (_, is) => is === undefined],
  /** A policy of 0.4.0 has only the first digest of a condition. */
  [new RegExp(`(${IN_DEPTH}|${OR_ITS_SOURCE})(\\.|$)`), (was) => was === undefined],
  /** A policy of 0.8.0 has no digest of a script that a ledger names. The command that names a script is compared by itself. */
  [new RegExp(`${ITS_SCRIPT}$`), (was) => was === undefined],
];

/** A whole new one of these only adds a check or a fault. A new action, role or party may also hide what another one does. */
const MAY_BE_ADDED = pathsLike(
  '(always|books|invariants|properties|observers|mishaps).*',
  'services.*.has.*',
  'roles.*.faults.*',
);

/** The paths of the differences that may make the test weaker. */
function doubtfulPaths(asked: TestForm, done: TestForm): readonly string[] {
  const parts = new Set(Object.keys(asked).map((path) => MAY_BE_ADDED.exec(path)?.[0]));
  return Object.keys({ ...asked, ...done }).filter((path) => {
    const [was, is] = [asked[path], done[path]];
    const part = MAY_BE_ADDED.exec(path)?.[0];
    if (was === is || (part !== undefined && !parts.has(part))) return false;
    return !STRONGER.some(([paths, isStronger]) => paths.test(path) && isStronger(was, is));
  });
}

function phraseOf(path: string, was: Value, is: Value): string {
  if (is === undefined) return `${path} is gone`;
  if (was === undefined) return `${path}${typeof is === 'string' ? '' : `: ${is}`} is new`;
  return typeof is === 'string' || typeof was === 'string' ? `${path} has changed` : `${path} is ${is} (was ${was})`;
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
