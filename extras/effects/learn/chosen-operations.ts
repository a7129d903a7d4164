/**
 * Chooses for `openapi.ts` the few operations of an OpenAPI document that a first draft sends. A document may have hundreds, so those are preferred whose names
 * promise an effect, such as `POST /payments`. `hasActionWord(PATTERN)` tests an operation's name against a pattern of `words.ts`.
 */
import { type ApiOperation, hasActionWord, isCommand, parentOf } from './operations.ts';
import { ABORTS, COMMITS, HOLDS, MAKES, UNDOES } from './words.ts';

const MAX_ACTIONS = 6;

/**
 * `writes` are the candidates, and `makerOf` returns the operation that makes the resource on which another one acts. A hold is of no use without its commit
 * and its abort (its *ends*), so these are chosen or left out together.
 */
export function chosenOperations(
  writes: readonly ApiOperation[],
  makerOf: (later: ApiOperation) => ApiOperation | undefined,
): readonly ApiOperation[] {
  const ranked = rankedByWords(writes);
  const ends = ranked.filter(
    (each) => hasActionWord(COMMITS)(each) || hasActionWord(ABORTS)(each) || each.method === 'DELETE',
  );
  const makersOfEnds = new Map(ends.map((each) => [each, makerOf(each)]));
  const endsOf = (maker: ApiOperation): readonly ApiOperation[] =>
    ends.filter((each) => each !== maker && makersOfEnds.get(each) === maker);
  const groups = ranked.map((each) => [each, ...endsOf(each)].slice(0, MAX_ACTIONS));
  const firstHold = groups.find(([, ...itsEnds]) => itsEnds.some(hasActionWord(COMMITS)));
  const chosen = new Set<ApiOperation>(firstHold);
  for (const group of groups) {
    const [first] = group;
    const maker = first && makersOfEnds.get(first);
    const belongsToOtherGroup = maker !== undefined && maker !== first && ranked.includes(maker);
    const fits = new Set([...chosen, ...group]).size <= MAX_ACTIONS;
    if (fits && !belongsToOtherGroup) for (const each of group) chosen.add(each);
  }
  return ranked.length <= MAX_ACTIONS ? ranked : ranked.filter((each) => chosen.has(each));
}

/** Returns the operations whose words promise an effect, the likeliest first. If there is none, it returns all. */
function rankedByWords(writes: readonly ApiOperation[]): readonly ApiOperation[] {
  const promising = [MAKES, HOLDS, COMMITS, UNDOES, ABORTS, /^orders?$/].flatMap((words) =>
    writes.filter(hasActionWord(words)),
  );
  /** `PUT /payments/{id}` creates a payment if no POST does, such as `POST /payments` or `POST /payments/authorize`. */
  const isCreationByPut = ({ method, path }: ApiOperation) =>
    method === 'PUT' &&
    !writes.some((each) => each.method === 'POST' && [each.path, parentOf(each.path)].includes(parentOf(path)));
  const commands = [...new Set(promising)].filter((each) => isCommand(each) || isCreationByPut(each));
  const deletes = writes.filter(
    ({ method, path }) => method === 'DELETE' && commands.some((each) => each.path === parentOf(path)),
  );
  return commands.length > 0 ? [...new Set([...commands, ...deletes])] : writes;
}
