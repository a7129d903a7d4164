/**
 * Each test changes a program or its file in a way that must not matter, and compares the two searches. So no expected verdict is
 * needed. `.ci/full` tries each kind of change on a program that it once misjudged, and on a sample of the others. `.ci/search` tries all.
 */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { sampleOf, searchRows } from '../../../test/search.ts';
import {
  gatewayAsActions,
  gatewayAsResource,
  seatWithBook,
  seatWithInvariant,
  wallet,
  withPoller,
} from './small-programs.ts';
import { failedIn, fileOf, tester } from './tested.ts';

const { tested } = tester();

interface Program {
  readonly name: string;
  readonly file: OlderFile;
  /** The faults that show its mistake, or would show one. */
  readonly only: string;
}

const mutants = (name: string, faultsByMutant: Readonly<Record<string, string>>, more: object = {}): Program[] =>
  Object.entries(faultsByMutant).map(([MUTANT, only]) => ({
    name: `${name} ${MUTANT}`,
    file: { ...fileOf(name), version: 2, env: { MUTANT }, ...more },
    only,
  }));

const styles = (
  name: string,
  fileFor: (style: string) => OlderFile,
  faultsByStyle: Readonly<Record<string, string>>,
): Program[] =>
  Object.entries(faultsByStyle).map(([style, only]) => ({ name: `${name} ${style}`, file: fileFor(style), only }));

const FAST = { limits: { settleMs: 50 } };
const WITH_DATABASE = styles('wallet', wallet, {
  'two-transactions': 'kill-after',
  'credit-then-mark': 'kill-after',
  'mark-then-credit': 'kill-after',
  'retry-the-commit': 'reply-lost',
  'conflict-is-duplicate': 'serialization-failure',
  'mark-in-transaction': 'kill-after,reply-lost',
});
const WITH_ACTIONS = [
  ...styles('seat with an invariant', seatWithInvariant, { overbooks: 'repeat', checks: 'repeat,followed' }),
  ...styles('seat with a book', seatWithBook, { overbooks: 'repeat', checks: 'repeat,followed' }),
  ...styles('gateway', gatewayAsActions, {
    races: 'rival',
    agrees: 'followed',
    careful: 'followed',
    refunds: 'followed',
  }),
  ...mutants(
    'tickets',
    { cancelsPaid: 'followed', keepsSeat: 'followed', booksEuros: 'repeat', right: 'repeat' },
    FAST,
  ),
];
const OTHERS = [
  ...mutants('checkout', {
    newKey: 'kill-at-exit',
    undoesBlindly: 'refused',
    unknownIsSuccess: 'down',
    unknownIsFailure: 'reply-cut',
    refusesAll: 'refused',
    right: 'refused,reply-lost',
  }),
  ...mutants(
    'payments',
    {
      checkThenAct: 'overlap',
      noProviderKey: 'kill-after',
      voidSaysOk: 'race',
      ignoresPayload: 'other-payload',
      freshId: 'repeat-late',
      right: 'repeat',
    },
    FAST,
  ),
];
const PROGRAMS = [...WITH_ACTIONS, ...OTHERS, ...WITH_DATABASE];

interface Outcome {
  readonly failed: readonly string[];
  readonly exitCode: number;
}

const outcomes = new Map<string, Promise<Outcome>>();

/** An unchanged program is searched only once. */
function outcomeOf(file: OlderFile, only: string): Promise<Outcome> {
  const key = JSON.stringify([file, only]);
  const outcome =
    outcomes.get(key) ??
    tested(file, { only }).then(({ result, exitCode }) => ({ failed: failedIn(result), exitCode }));
  outcomes.set(key, outcome);
  return outcome;
}

/** The first program, and those that are named. `.ci/search` takes all. */
const sampled = (programs: readonly Program[], ...names: readonly string[]): readonly Program[] => [
  ...new Set([...programs.filter(({ name }) => names.includes(name)), ...sampleOf(programs, programs.length)]),
];

async function expectSameVerdict({ file, only }: Program, changed: OlderFile): Promise<void> {
  const before = await outcomeOf(file, only);
  expect([0, 1]).toContain(before.exitCode);
  expect(await outcomeOf(changed, only)).toEqual(before);
}

/** No finding is lost, and a right program stays right. */
async function expectNothingLost({ file, only }: Program, changed: OlderFile): Promise<void> {
  const [before, after] = [await outcomeOf(file, only), await outcomeOf(changed, only)];
  expect([0, 1]).toContain(before.exitCode);
  expect(after).toEqual({ exitCode: before.exitCode, failed: expect.arrayContaining([...before.failed]) });
}

test('there are at least 30 programs', () => {
  expect(new Set(PROGRAMS.map(({ name }) => name)).size).toBeGreaterThanOrEqual(30);
});

describe('the same rules fail in the other form of file', () => {
  const rulesIn = ({ failed }: Outcome) => [...new Set(failed.map((id) => id.split('.')[0]))];

  test.each(['races', 'agrees', 'careful'])('gateway %s', async (style) => {
    const asResource = await outcomeOf(gatewayAsResource(style), 'race,opposite');
    const asActions = await outcomeOf(gatewayAsActions(style), 'rival,followed');
    expect([asActions.exitCode, rulesIn(asActions)]).toEqual([asResource.exitCode, rulesIn(asResource)]);
  });
});

describe('a clock loses no finding', () => {
  test.each(sampled(PROGRAMS, 'seat with an invariant overbooks', 'gateway refunds'))('$name', (program) =>
    expectNothingLost(program, { ...program.file, clock: '10m' }),
  );
});

describe('a harmless poller changes nothing', () => {
  test.each(sampled(WITH_DATABASE, 'wallet two-transactions'))('$name, in a transaction', (program) =>
    expectSameVerdict(program, withPoller(program.file, 'in-transaction')),
  );

  for (const program of searchRows(WITH_DATABASE))
    test(`${program.name}, without one`, () => expectSameVerdict(program, withPoller(program.file, 'autocommit')));
});

describe('a true statement in the file loses no finding', () => {
  test.each(sampled(WITH_ACTIONS, 'seat with a book overbooks'))('$name, with one more invariant', (program) =>
    expectNothingLost(program, { ...program.file, always: { ...program.file.always, nothing: { run: 'true' } } }),
  );
});

describe('a slow start changes nothing', () => {
  const slowed = (file: OlderFile): OlderFile =>
    file.serve === undefined
      ? { ...file, run: `sleep 0.3; ${file.run}` }
      : { ...file, serve: { ...file.serve, run: `sleep 0.3; ${file.serve.run}` } };

  test.each(sampled([...WITH_ACTIONS, ...OTHERS], 'seat with a book overbooks'))('$name', (program) =>
    expectSameVerdict(program, slowed(program.file)),
  );
});

describe('a slow command for a book changes nothing', () => {
  const withBookAfter = (seconds: number, file: OlderFile): OlderFile => {
    const run = `sleep ${seconds}; curl -sf http://127.0.0.1:{port}/holds/{order}`;
    return { ...file, books: { seat: { run, state: '/state', held: ['held'], stands: ['sold'] } } };
  };
  const programs = WITH_ACTIONS.filter(({ name }) => name.startsWith('seat with a book'));

  test.each(sampled(programs, 'seat with a book overbooks'))('$name', (program) =>
    expectSameVerdict({ ...program, file: withBookAfter(0, program.file) }, withBookAfter(0.3, program.file)),
  );
});
