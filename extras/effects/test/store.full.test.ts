/** A store on PostgreSQL: reuse and pruning lose none of its faults, and its worker is under test. */
import { describe, expect, it } from 'vitest';
import { sizeOf } from '../../../test/search.ts';
import { bothWays } from './reuse.ts';
import { failedIn, fileOf, only, reasonIn, tester } from './tested.ts';

const files = tester();
const STORE = { ...fileOf('store'), limits: { settleMs: 20, slowMs: 50 } };

it.each(['checksThenTakes', 'noLock'])(
  'the last seat is put back for each schedule, so a reused process shows %s',
  async (MUTANT) => {
    const { fresh, reused } = await bothWays(files, { ...STORE, env: { MUTANT }, ...only('rival') }, { jobs: 2 });
    expect(fresh.seen.exitCode).toBe(1);
    expect(reused.seen).toEqual(fresh.seen);
    expect(reused.starts).toBeLessThan(fresh.starts / 2);
  },
);

it('the right store holds', async () => {
  const faults = sizeOf({ sample: only('rival'), whole: {} });
  const { exitCode, text } = await files.tested({ ...STORE, ...faults });
  expect(exitCode, text).toBe(0);
});

it('pruning leaves out faults, and no finding', async () => {
  const file = { ...STORE, env: { MUTANT: 'checksThenTakes', STATEMENTS: '24' }, ...only('rival') };
  const [pruned, all] = [(await files.tested(file)).result, (await files.tested(file, { all: true })).result];
  expect([failedIn(pruned), failedIn(all)]).toEqual([['EFFECT-OVERSOLD.pay'], ['EFFECT-OVERSOLD.pay']]);
  const { planned = 0, possible } = pruned.search?.levels[1] ?? {};
  expect(all.search?.levels[1]).toMatchObject({ planned: possible });
  /** For each of five concurrent requests: eight reads of the settings, and five rounds of the loop. */
  expect(planned).toBe(Number(possible) - 5 * (8 + 5));
});

describe('a worker that sends the receipt after the answer', () => {
  const withWorker = (MUTANT: string, repairMs: number) => ({
    ...STORE,
    env: { MUTANT },
    worker: 'node store.mjs work',
    effects: { ...STORE.effects, mail: { at: 'bank', do: 'POST /mails' } },
    actions: { pay: { call: 'POST /{order}/pay', makes: ['charge', 'mail'] } },
    limits: { settleMs: 300, repairMs },
    ...only('kill-before', 'error-before'),
  });

  it('may take its time to try again', async () => {
    const { exitCode, text, result } = await files.tested(withWorker('', 60_000));
    expect([exitCode, result.search?.levels[1]?.ran], text).toEqual([0, 8]);
  });

  it('is killed too', async () => {
    const { result, text } = await files.tested({ ...withWorker('marksFirst', 3_000), ...only('kill-before') });
    expect(failedIn(result), text).toEqual(['SAGA-SUCCESS.mail']);
    expect(reasonIn(result, 'SAGA-SUCCESS.mail'), text).toBe('job/not-redelivered');
  });

  it('that ends by itself is no pass', async () => {
    const { exitCode, text } = await files.tested({ ...withWorker('', 1_000), worker: 'echo no queue >&2; exit 1' });
    expect([exitCode, text]).toEqual([3, expect.stringMatching(/worker did not start: it exited with 1.* no queue/)]);
  });
});

it.each([
  ['', []],
  ['marksFirst', ['SAGA-SUCCESS.mail']],
])('a job that is an action is killed at its calls, and meets the others: "%s" breaks %j', async (MUTANT, broken) => {
  const { result, exitCode, text } = await files.tested({
    ...STORE,
    env: { MUTANT },
    effects: { ...STORE.effects, mail: { at: 'bank', do: 'POST /mails' } },
    actions: { pay: STORE.actions?.pay, mail: { run: 'node store.mjs once', after: 'pay' } },
    ...only('kill-before', 'overlap', 'rival'),
  });
  expect([failedIn(result), exitCode], text).toEqual([broken, broken.length]);
});
