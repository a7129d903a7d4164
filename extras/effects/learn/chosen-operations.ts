/** Chooses the few operations of an OpenAPI document that a first draft sends. */
import { has, type Operation, parentOf } from './operations.ts';
import { ABORTS, COMMITS, HOLDS, MAKES, UNDOES } from './words.ts';

const MAX_ACTIONS = 6;

/**
 * `writes` are the candidates, and `makerOf` returns the operation that makes the thing on which another one acts.
 * A hold is of no use without its commit and its abort, so these are chosen or left out together.
 */
export function chosenOperations(
  writes: readonly Operation[],
  makerOf: (later: Operation) => Operation | undefined,
): readonly Operation[] {
  const ranked = rankedByWords(writes);
  const ends = ranked.filter((each) => has(COMMITS)(each) || has(ABORTS)(each) || each.method === 'DELETE');
  const makersOfEnds = new Map(ends.map((each) => [each, makerOf(each)]));
  const endsOf = (maker: Operation): readonly Operation[] =>
    ends.filter((each) => each !== maker && makersOfEnds.get(each) === maker);
  const groups = ranked.map((each) => [each, ...endsOf(each)].slice(0, MAX_ACTIONS));
  const firstHold = groups.find(([, ...itsEnds]) => itsEnds.some(has(COMMITS)));
  const chosen = new Set<Operation>(firstHold);
  for (const group of groups) {
    const [first] = group;
    const maker = first && makersOfEnds.get(first);
    const belongsToOtherGroup = maker !== undefined && maker !== first && ranked.includes(maker);
    const fits = new Set([...chosen, ...group]).size <= MAX_ACTIONS;
    if (fits && !belongsToOtherGroup) for (const each of group) chosen.add(each);
  }
  return ranked.length <= MAX_ACTIONS ? ranked : ranked.filter((each) => chosen.has(each));
}

/** The operations whose words promise an effect, the most telling first. If there is none, all of them. */
function rankedByWords(writes: readonly Operation[]): readonly Operation[] {
  const telling = [MAKES, HOLDS, COMMITS, UNDOES, ABORTS, /^orders?$/].flatMap((words) => writes.filter(has(words)));
  const posts = [...new Set(telling)].filter(({ method, choice }) => method === 'POST' || choice !== undefined);
  const deletes = writes.filter(
    ({ method, path }) => method === 'DELETE' && posts.some((each) => each.path === parentOf(path)),
  );
  return posts.length > 0 ? [...new Set([...posts, ...deletes])] : writes;
}
