/** A run ends when the program is quiet, and nothing that it has broken is shown as passed. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { causeOf } from './sentences.ts';
import { CHARGE, failedIn, fileOf, flat, only, reasonIn, script, tester } from './tested.ts';

const { tested, written, folder } = tester();

const SHOP = fileOf('shop');
const shop = (MUTANT: string, faults: readonly FaultName[], changes: Partial<OlderFile> = {}) =>
  tested({ ...SHOP, env: { MUTANT }, limits: { settleMs: 50 }, ...only(...faults), ...changes });

const verdictsIn = ({ cases }: ConformanceResult) =>
  Object.fromEntries(cases.map(({ id, verdict }) => [id, verdict.verdict]));

describe('a second charge after the answer', () => {
  it('of a server is found, and a retry under the same key is none', async () => {
    const limits = { settleMs: 1_000 };
    const { result, text } = await shop('laterNewKey', ['error-after'], { limits });
    expect(failedIn(result)).toEqual(['SAGA-DOUBLE.charge']);
    expect(text).toMatch(causeOf('twice/new-key', { when: 'later, in the background, POST /charges was sent again' }));
    expect((await shop('laterSameKey', ['error-after'], { limits })).exitCode).toBe(0);
  });

  const again = `sleep 0.2; ${CHARGE.replace(': k', ': other')}`;

  it('by a process that the program has left running is found', async () => {
    const { result } = await tested(script('', { run: `${CHARGE} || { (${again}) & }`, limits: { settleMs: 1_000 } }));
    expect(failedIn(result)).toEqual(['SAGA-DOUBLE.charge']);
  });

  /** On a busy machine, such a process is slow to report to the clock. One that comes from the bare system call never does. */
  it.runIf(process.arch === 'x64')('by a process that the clock has not heard of yet is found', async () => {
    const FORK = 57;
    const inChild = `select(undef, undef, undef, 0.2); exec q(${CHARGE.replace(': k', ': other')})`;
    const run = `${CHARGE} || exec perl -e 'exit if syscall(${FORK}); ${inChild}'`;
    expect(failedIn((await tested(script('', { run }))).result)).toEqual(['SAGA-DOUBLE.charge']);
  });

  it('by a worker is found, also if the program has only handed it the job', async () => {
    const worker = `until [ -e {dir}/job ]; do sleep 0.05; done; ${CHARGE} || { ${again}; }; sleep infinity`;
    const { result } = await tested(script('', { run: 'touch {dir}/job', worker, limits: { settleMs: 1_000 } }));
    expect(failedIn(result)).toEqual(['SAGA-DOUBLE.charge']);
  });
});

it('a worker that polls for ever is quiet, and its polls reach no limit', async () => {
  const { exitCode, text } = await tested(
    script('', {
      run: `${CHARGE} || exit 75; touch {dir}/done`,
      worker:
        'until [ -e {dir}/done ]; do sleep 0.05; done; sleep 0.2; while :; do curl -s $BANK_URL/jobs; sleep 0.05; done',
      services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key', routes: { 'GET /jobs': [] } } },
      limits: { calls: 8 },
    }),
  );
  expect(exitCode, text).toBe(0);
});

describe('a hang under a fault', () => {
  const limits = { runMs: 1_500 };
  const faults = only('reply-cut', 'reply-lost');

  it('is a failure with steps and a replay, and leaves the other rules judged', async () => {
    const file = script('', { run: `${CHARGE} && exit; [ $? = 18 ] && sleep infinity; exit 75`, limits, ...faults });
    const { result, text, schedules, exitCode } = await tested(file);
    expect([exitCode, reasonIn(result, 'EFFECT-ENDS')]).toEqual([1, 'ends/hang-at-call']);
    expect(verdictsIn(result)).toMatchObject({ 'EFFECT-ENDS': 'failed', 'SAGA-DOUBLE.charge': 'passed' });
    expect(text).toMatch(/FAIL {2}the program hangs.*TAKES EFFECT; the reply was cut.*Replay/s);
    const schedule = written(schedules[0]?.schedule ?? {}, 'hang.json');
    expect((await tested(script('', { limits, ...faults }), { schedule })).text).toContain('FIXED');
  });

  it('that does not happen again is named, and may be due to a busy machine', async () => {
    const run = `${CHARGE} && exit; mkdir ${join(folder, 'once')} && sleep infinity; exit 75`;
    const { exitCode, text } = await tested(script('', { run, limits }));
    expect([exitCode, flat(text)]).toEqual([
      0,
      expect.stringMatching(/Not tested.*once, and not again.*the program hangs/),
    ]);
  });

  it('is none while the outage that the program waits out still lasts', async () => {
    const run = `until ${CHARGE}; do sleep 0.1; done`;
    const file = script('', { run, limits: { ...limits, outageMs: 2_000, outageTries: 100 }, ...only('down') });
    expect((await tested(file)).exitCode).toBe(0);
  });

  it('of a server is a failure too', async () => {
    const { result } = await shop('keepsLock', ['error-before'], { limits: { runMs: 3_000, settleMs: 50 } });
    expect([failedIn(result), reasonIn(result, 'EFFECT-ENDS')]).toEqual([['EFFECT-ENDS'], 'ends/hang-after-error']);
  });
});

describe('after "recover"', () => {
  const buy = { ...SHOP.effects.buy, idempotent: false };
  const repaired = { recover: 'curl -sf -X POST localhost:{port}/repair', effects: { ...SHOP.effects, buy } };

  it('which finds a killed server running again, a right shop agrees with its bank', async () => {
    const { exitCode, text } = await shop('', ['kill-after', 'reply-lost'], repaired);
    expect(exitCode, text).toBe(0);
  });

  it('a charge that the shop does not list is a failure, although the client got no clear answer', async () => {
    const { result, text } = await shop('noIntent', ['reply-lost'], repaired);
    expect([failedIn(result), reasonIn(result, 'SAGA-LEAK.charge')]).toEqual([
      ['SAGA-LEAK.charge'],
      'left/after-recover',
    ]);
    expect(text).toContain('program lists no buy');
  });
});

it('a rule that a failing schedule breaks too is left out, and so is the depth of that schedule', async () => {
  const { result } = await tested(
    { ...fileOf('checkout'), env: { MUTANT: 'chargesWithoutSeat' }, ...only('refused') },
    { depth: 2 },
  );
  expect(verdictsIn(result)).toMatchObject({
    'SAGA-SUCCESS.seat': 'failed',
    'EFFECT-ALL-OR-NONE': 'not applicable',
    'no-faults': 'passed',
    'single-faults': 'not applicable',
    pairs: 'not applicable',
  });
  expect(result.clauses.find(({ clause }) => clause === 'EFFECT-ALL-OR-NONE')?.verdict).toMatchObject({
    why: expect.stringContaining('the failure of SAGA-SUCCESS.seat'),
  });
});

describe('advice says what was seen', () => {
  it('of a server without any check: the plain repeat, not a race or a forgotten key', async () => {
    const { result } = await shop('noCheck', ['overlap', 'repeat', 'restart']);
    expect(reasonIn(result, 'SAGA-DOUBLE.charge')).toBe('twice/repeated');
    expect(result.cases.flatMap(({ finding }) => finding?.others ?? [])).toEqual([]);
  });

  it('of a payment that only lacks its order: to finish the order', async () => {
    const { result } = await shop('impatient', []);
    expect(reasonIn(result, 'SAGA-LEAK.charge')).toBe('seen/sequence');
    expect(result.cases.map(({ hint }) => hint).join()).not.toContain('undo');
  });

  it('of a double without a fault: nothing about retries', async () => {
    const { result } = await tested(script(CHARGE.replace(': k', ': other')));
    expect(reasonIn(result, 'SAGA-DOUBLE.charge')).toBe('twice/no-fault');
  });

  it('and the steps show the text of an untrue success', async () => {
    expect(flat((await shop('alwaysOk', ['refused'])).text)).toContain('"state":"declined"');
  });

  it('and the stderr of a program that throws', async () => {
    expect(flat((await shop('needsConfig', [])).text)).toContain('has on stderr: TypeError: SHOP_NAME is not set');
    const { text } = await tested(script('', { run: `${CHARGE} || { echo "IOError: reset" >&2; exit 1; }` }));
    expect(text).toContain('which means "failed"; stderr: IOError: reset');
  });
});
