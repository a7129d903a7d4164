/** The suite for hooks as a vendor runs it: the starters, the files that describe a service, and the gate. */
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { IS_SEARCH } from '../../search.ts';
import { harmOf, pattern } from '../../sentences.ts';
import { OnProvider } from './designs.ts';
import type { Design } from './mutants.ts';
import { testDesign } from './run.ts';
import { shareOf } from './shares.ts';

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

function vendor() {
  const own = folder();
  onTestFinished(own.remove);
  const run = (...words: string[]) => {
    const { code, out, err } = own.finality(words);
    return { code, text: `${out}${err}` };
  };
  const file = (members: object): string =>
    `hooks:${own.written('pay.json', JSON.stringify({ format: 'composite-finality/effects', version: 1, ...members }))}`;
  return { ...own, run, file };
}

/** In `.ci/full` the starter in Python gets the default run, and these share the cases among them. */
const SHARING = ['go', 'java', 'typescript'];

test.each(['python', ...SHARING])('the starter in %s is green by the commands that init prints', (language) => {
  const { run, path } = vendor();
  const [first = '', ...next] = run('init', 'hooks', language).text.trim().split('\n');
  expect(readFileSync(`${path}/${first.split(' ')[0]}`, 'utf8')).toContain('FINALITY_HOOKS_SECRET');
  for (const command of next.filter((line) => !line.includes('finality'))) execSync(command, { cwd: path });
  /** The folder has no packages of its own. */
  const target = /hooks:.*/.exec(next.at(-1) ?? '')?.[0].replaceAll('"', '') ?? '';
  expect(run('doctor', target)).toMatchObject({ code: 0 });
  const isWhole = IS_SEARCH || !SHARING.includes(language);
  const share = isWhole ? [] : ['--case', ...shareOf(SHARING.indexOf(language), SHARING.length)];
  expect(run('test', 'sink', target, ...share)).toMatchObject({
    code: 0,
    text: expect.stringContaining(isWhole ? 'held: 31 passed, 10 skipped (41)' : 'held: '),
  });
});

test('the Stripe preset is green through its file alone', () => {
  const { code, text } = vendor().run('test', 'sink', `hooks:${at('../../../examples/vendor/stripe.effects.json')}`);
  expect([code, text]).toEqual([0, expect.stringMatching(/Profile +strict.*held: 29 passed, 12 skipped/s)]);
});

test('doctor prints the binding, and no sample', () => {
  const { code, text } = vendor().run('doctor', `hooks:${at('../../../examples/vendor/stripe.effects.json')}`);
  expect([code, text.replace(/\s+/g, ' ')]).toEqual([
    0,
    expect.stringMatching(/amount = act.amount, .*confirm = constant true, metadata.order = order/),
  ]);
  expect(text).not.toContain('pm_card_visa');
});

/** For the small programs below, which neither sync their files nor have accounts. */
const WITHOUT_SYNCS_OR_FUNDS = ['--no-power-loss', '--accept-warnings', 'books-not-seen'];

describe('a service, by its routes', () => {
  const list = {
    call: 'GET /payments/{order}',
    state: '/status',
    held: ['authorized'],
    stands: ['captured'],
    gone: ['voided'],
  };
  const pay = {
    prepare: 'PUT /payments/:id',
    commit: 'POST /payments/:id/capture',
    abort: 'POST /payments/:id/void',
    list,
  };
  const alone = (FAULT: string) => ({
    serve: { run: `node ${at('programs/service.mjs')}`, port: 'env:PORT', env: { BOOKS: '{dir}/books', FAULT } },
    effects: { pay },
  });
  const withBank = (fault: string) => ({
    ...alone(fault),
    services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
    // The service reads no state from a response of its bank, so this bank never answers `pending`.
    without: ['pending', 'pending-fails'],
    effects: { pay, charge: { at: 'bank', do: 'POST /charges' } },
  });

  test.each([
    ['hooks/forgotten', 'restarts', alone('forgets')],
    ['hooks/twice', 'post-meets-faults', withBank('new-key')],
  ])('post fails with %s', (code, id, members) => {
    const { run, file } = vendor();
    expect(run('test', 'sink', file(members), '--case', `hooks-${id}`)).toMatchObject({
      code: 1,
      text: expect.stringMatching(pattern`FAIL  ${harmOf(code, { hook: 'post' })}`),
    });
  });

  test.each([
    ['', 0, '1 passed'],
    ['sample', 1, 'act.payment.to is "sampl7", and the books have "sample"'],
  ])('gets acts that differ from the sample (fault: "%s")', (fault, code, said) => {
    const { run, file } = vendor();
    const prepare = { call: pay.prepare, body: { payment: { order: '{order}', amount: 900, to: 'sample' } } };
    const target = file({ ...alone(fault), effects: { pay: { ...pay, prepare } } });
    expect(run('test', 'sink', target, '--case', 'hooks-acts')).toMatchObject({
      code,
      text: expect.stringContaining(said),
    });
  });

  test('is green with its bank, and the gate then refuses a run without the bank', () => {
    const { run, file } = vendor();
    const sources = ['--sources', at('programs/service.mjs'), '--runs', '8', ...WITHOUT_SYNCS_OR_FUNDS];
    expect(run('test', 'sink', file(withBank('')), ...sources, '--verbose')).toMatchObject({
      code: 0,
      text: expect.stringContaining('Not tested'),
    });
    expect(run('gate', 'latest', '--write-policy', 'policy.json').code).toBe(0);
    expect(run('gate', 'latest', '--policy', 'policy.json').code).toBe(0);
    expect(
      run('test', 'sink', file(alone('')), ...sources, '--accept-warnings', 'clock-not-moved:hooks', '--verbose'),
    ).toMatchObject({
      code: 0,
      text: expect.stringContaining('lost requests and replies at a service or store'),
    });
    expect(run('gate', 'latest', '--policy', 'policy.json')).toMatchObject({
      code: 1,
      text: expect.stringContaining('provider'),
    });
  });

  test('that runs already needs --yes-sandbox', () => {
    const { run, file } = vendor();
    for (const target of ['hooks:http://127.0.0.1:1', file({ serve: { url: 'http://127.0.0.1:1' }, effects: { pay } })])
      expect(run('test', 'sink', target)).toMatchObject({ code: 64, text: expect.stringContaining('--yes-sandbox') });
  });
});

describe('hooks over stdio with books of their own', () => {
  const list = {
    run: 'echo "[$(cat {dir}/books/{order} 2>/dev/null | paste -sd,)]"',
    state: '',
    held: ['held'],
    stands: ['paid'],
    gone: ['void'],
  };
  const members = (FAULT: string) => ({
    run: `stdio:sh ${at('programs/files.sh')}`,
    setup: 'mkdir {dir}/books',
    env: { BOOKS: '{dir}/books', FAULT },
    effects: { pay: { list } },
  });

  test('are green, and the gate does not take them for a whole sink', () => {
    const { run, file, written } = vendor();
    expect(
      run('test', 'sink', file(members('')), '--runs', '4', '--sources', 'pay.json', ...WITHOUT_SYNCS_OR_FUNDS),
    ).toMatchObject({ code: 0 });
    for (const [role, code] of [
      ['hooks', 0],
      ['sink', 2],
    ] as const) {
      const evidence = [
        { name: 'pay', kind: 'conformance', facts: { role }, effort: { acceptedWarnings: ['books-not-seen'] } },
      ];
      const policy = written(
        'policy.json',
        JSON.stringify({ format: 'composite-finality/policy', version: 1, evidence }),
      );
      expect(run('gate', 'latest', '--policy', policy)).toMatchObject({ code });
    }
  });

  test('show a second effect only by their list, and a run without one says so', () => {
    const { run, file } = vendor();
    const only = ['--case', 'hooks-repeats'];
    expect(run('test', 'sink', file(members('twice')), ...only)).toMatchObject({
      code: 1,
      text: expect.stringMatching(harmOf('hooks/twice', { hook: 'post' })),
    });
    const bare = `hooks:stdio:FAULT=twice BOOKS=$FINALITY_DATA_DIR sh ${at('programs/files.sh')}`;
    expect(run('test', 'sink', bare, ...only)).toMatchObject({
      code: 0,
      text: expect.stringMatching(/Not tested +a second effect in the books/),
    });
  });
});

test('hooks over HTTP that are started as stdio are unusable, and break no rule', () => {
  const { code, text } = vendor().run('test', 'sink', `hooks:stdio:python3 ${at('../../../starters/hooks/hooks.py')}`);
  expect([code, text], text).toEqual([3, expect.stringMatching(/leave\s+out\s+"stdio:"/)]);
  expect(text).not.toContain('FAIL');
});

test('hooks that only post have the mitigation profile', async () => {
  const design: Design = (setting) => Object.assign(new OnProvider(setting), { reserve: null, release: null });
  const { exitCode, result, text } = await testDesign(design);
  expect([exitCode, result.profile], text).toEqual([0, 'mitigation']);
});
