/**
 * `tsx scripts/checks/search.ts SECONDS SEED LANE…` does the work of `.ci/search`: it runs the randomized tests with one seed after another until the
 * time is over, saves each failure as a file, and prints a table. A *search* is one run of vitest with one seed, and a *round* has every search once. A
 * *lane* is a group of test files in `.ci/lanes.json`.
 * The exit code is 0 if some test has passed and none has failed, 130 after an interrupt without a failure, and otherwise 1.
 */
import { RECORDED, saveCase } from './found-cases.ts';
import { runSearch, type SearchOutcome } from './run-search.ts';
import { roundOf, type SeededSearch } from './searches.ts';
import { print, tableLines } from './table.ts';

const SEARCHES_AT_ONCE = 2;
/** No search gets more of the time than this, so that a long one leaves room for others. */
const LONGEST_SHARE = 1 / 3;
/** Vitest needs some seconds to start, so a search that begins later would show nothing. */
const SHORTEST_MS = 15_000;
const SHOWN_ERROR_CHARACTERS = 3_000;

const [seconds, firstSeed, ...lanes] = process.argv.slice(2);
const budgetMs = Number(seconds) * 1000;
const deadline = Date.now() + budgetMs;

const interrupt = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => interrupt.abort());

/** When every search has had its turn, they all begin again with the next seed. */
function* searchesInOrder(): Generator<SeededSearch> {
  for (let seed = Number(firstSeed); ; seed++) {
    const round = roundOf(lanes, seed);
    if (round.length === 0) return;
    yield* round;
  }
}

const waiting = searchesInOrder();
const done: (SeededSearch & SearchOutcome)[] = [];
const savedPaths: string[] = [];

async function run(search: SeededSearch): Promise<void> {
  const began = Date.now();
  const limitMs = Math.min(deadline - began, Math.max(SHORTEST_MS, Math.round(budgetMs * LONGEST_SHARE)));
  const stop = new AbortController();
  const end = (): void => stop.abort();
  const timer = setTimeout(end, limitMs);
  interrupt.signal.addEventListener('abort', end);
  const outcome = await runSearch(search, stop.signal);
  interrupt.signal.removeEventListener('abort', end);
  clearTimeout(timer);

  done.push({ ...search, ...outcome });
  const ending = `${outcome.isStopped ? 'stopped' : 'ended'} after ${Math.round((Date.now() - began) / 1000)} s`;
  print(`${search.name}, seed ${search.seed}: ${outcome.passed} passed, ${outcome.failed.length} failed, ${ending}`);
  for (const failure of outcome.failed) {
    savedPaths.push(saveCase(failure, search.seed));
    const errors = failure.errors.map((error) => error.slice(0, SHOWN_ERROR_CHARACTERS));
    print(`${failure.state.toUpperCase()} ${failure.file}: ${failure.test ?? 'outside its tests'}`, ...errors);
  }
}

/** A race in real time must not share the cores with another search. */
const needsIdleMachine = ({ files }: SeededSearch): boolean => files.some((path) => path.endsWith('.realtime.test.ts'));
const hasTimeLeft = (): boolean => deadline - Date.now() >= SHORTEST_MS && !interrupt.signal.aborted;

const running = new Set<Promise<void>>();
for (const search of waiting) {
  const mostOthers = needsIdleMachine(search) ? 0 : SEARCHES_AT_ONCE - 1;
  while (running.size > mostOthers) await Promise.race(running);
  if (!hasTimeLeft()) break;
  const started: Promise<void> = run(search).finally(() => running.delete(started));
  running.add(started);
  if (needsIdleMachine(search)) await started;
}
await Promise.all(running);

const passedIn = (outcomes: readonly SearchOutcome[]): number => outcomes.reduce((sum, { passed }) => sum + passed, 0);

function rowOf(lane: string): readonly (string | number)[] {
  const own = done.filter((search) => search.lane === lane);
  const stopped = own.filter(({ isStopped }) => isStopped).length;
  const notBegun = roundOf([lane], 0).filter(({ name }) => own.every((search) => search.name !== name)).length;
  return [lane, own.length - stopped, stopped, notBegun, passedIn(own), own.flatMap(({ failed }) => failed).length];
}

print(
  '',
  ...tableLines([['lane', 'searches ended', 'stopped', 'not begun', 'passed', 'failures'], ...lanes.map(rowOf)]),
);
if (savedPaths.length > 0)
  print(
    '\nThese cases were saved. `npx tsx scripts/checks/replay-found.ts CASE` runs one again.',
    `Commit each with its repair, under ${RECORDED}/, where .ci/full replays it.`,
    ...savedPaths,
  );
if (passedIn(done) + savedPaths.length === 0) print('No test has ended. Give the search more minutes.');
print(`SEED=${firstSeed}`, `${passedIn(done)} passed, ${savedPaths.length} failed`);
const isInterruptedOnly = interrupt.signal.aborted && savedPaths.length === 0;
if (isInterruptedOnly) process.exitCode = 130;
else process.exitCode = passedIn(done) > 0 && savedPaths.length === 0 ? 0 : 1;
