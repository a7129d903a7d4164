/** An effects file is edited in place after its policy was written. */

import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { type EffectsOptions, testEffects } from '../../../extras/effects/library/test-effects.ts';
import { changesOf } from '../../../reports/policy/test-changes.ts';
import { fileChangesSince } from '../../../runs/fingerprints/asked-files.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import { folder } from '../../../test/bin/folder.ts';
import { copyRepaired } from '../../../test/examples/repaired.ts';
import { gate } from '../../../test/pipelines/edits.ts';
import { searchRows } from '../../../test/search.ts';

const { path, written, remove } = folder();
afterAll(remove);
afterEach(() => vi.unstubAllEnvs());

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
for (const source of ['../../../test/pipelines/edited', '../../../test/conformance/busy', '../../../examples/effects'])
  cpSync(pathOf(source), path, { recursive: true, filter: (name) => !name.endsWith('node_modules') });
copyRepaired(path);

const textOf = (name: string): string => readFileSync(join(path, name), 'utf8');
const edit = (name: string, from: string | RegExp, to: string) => written(name, textOf(name).replace(from, to));
const tested = (name: string, options: EffectsOptions = {}) =>
  testEffects(join(path, name), { depth: 1, yesSandbox: true, ...options });

test('a till that has lost its key gets a no, whatever its file then excuses', async () => {
  const name = 'till.effects.yaml';
  const [file, right] = [textOf(name), await tested(name)];
  expect(gate(right, right)).toMatch(/^yes/);
  edit('till.py', /headers = .*/, 'headers = {}');
  for (const [place, member, reason] of [
    ['makes: charge', 'idempotent: false', /^no: it is weaker: actions.pay.idempotent: false is new/],
    ['at: bank', 'atLeastOnce: true', /^no: it is weaker: .*doubles of charge/] as const,
  ] as const) {
    written(name, file.replace(place, `$&, ${member}`));
    expect(gate(right, await tested(name))).toMatch(reason);
  }
});

test('the script that reads the books is a part of the test, and the program is not', async () => {
  const effects = { pay: { list: { run: 'sh books.sh {dir}/{order}' } } };
  const file = { format: 'composite-finality/effects', version: 2, run: 'sh pay.sh {dir}/{order}', effects };
  written('pay.effects.json', JSON.stringify(file));
  const run = (pay: string, books: string) => {
    written('pay.sh', pay);
    written('books.sh', `cat "$1" | ${books}`);
    return tested('pay.effects.json', { sources: [join(path, 'pay.sh')] });
  };
  const right = await run('echo paid > "$1"', 'wc -l');
  expect(gate(right, await run('echo done > "$1"', 'wc -l'))).not.toMatch(/weaker|has changed/);
  expect(gate(right, await run('echo paid >> "$1"', 'uniq | wc -l'))).toContain(
    "effects.pay.list.run's script has changed",
  );
});

test('in a system, the code of every service is under test, in whatever folder it runs', async () => {
  for (const service of ['front', 'back']) {
    mkdirSync(join(path, service));
    written(`${service}/main.mjs`, `// ${service}`);
  }
  const run = (back: string) => {
    const services = {
      front: { run: 'node main.mjs {order}', cwd: 'front' },
      back: { run: back, cwd: '{here}/back' },
      bank: { env: 'BANK_URL' },
    };
    const effects = { pay: { at: 'bank', do: 'POST /pay' } };
    written(
      'two.effects.json',
      JSON.stringify({ format: 'composite-finality/effects', version: 3, services, effects }),
    );
    return tested('two.effects.json', { signal: AbortSignal.abort() });
  };
  const before = await run('node main.mjs');
  expect(before.record?.header.build).toBe('files');

  written('back/main.mjs', '// changed');
  expect(before.record && fileChangesSince('before', before.record).changed).toEqual([join(path, 'back/main.mjs')]);
  expect((await run('node main.mjs')).record?.header.test).toEqual(before.record?.header.test);
  expect((await run('npm start')).record?.header.build).toBe('unknown');
});

test('in a system, another first service is another test, and fresh processes or an edited service are not', async () => {
  const shop = { run: 'node main.mjs', cwd: 'shop-service', port: 'env:PORT' };
  const admin = { run: 'node admin.mjs', port: 'env:PORT' };
  mkdirSync(join(path, shop.cwd));
  const formOf = async (services: object, code: string) => {
    written('shop-service/main.mjs', code);
    const file = {
      format: 'composite-finality/effects',
      version: 3,
      services,
      actions: { pay: { call: 'POST /pay/{order}' } },
      books: { pay: { run: 'node shop-service/main.mjs books {order}' } },
    };
    written('order.effects.json', JSON.stringify(file));
    return (await tested('order.effects.json', { signal: AbortSignal.abort() })).record?.header.test ?? {};
  };
  const before = await formOf({ shop, admin }, '// before');
  expect(changesOf(before, await formOf({ admin, shop }, '// before'))).toEqual(['the first service has changed']);
  expect(changesOf(before, await formOf({ shop: { ...shop, fresh: true }, admin }, '// after'))).toEqual([]);
});

test('one more migration is a change of the test, and is not called weaker', async () => {
  const file = JSON.parse(textOf('payout.effects.json'));
  const run = (setup: string) => {
    written('migrated.effects.json', JSON.stringify({ ...file, setup }));
    return tested('migrated.effects.json', { only: 'reply-lost' });
  };
  const answer = gate(await run('touch {dir}/sellers'), await run('touch {dir}/sellers && touch {dir}/notes'));
  expect(answer).toContain('the test has changed: setup has changed');
  expect(answer).not.toContain('weaker');
});

test('the script of a probe is a part of the test', async () => {
  const run = (text: string) =>
    runConformance('sink', 'builtin:reference', {
      probe: `sh ${written('probe.sh', text)}`,
      signal: AbortSignal.abort(),
    });
  expect(gate(await run('cat'), await run('uniq'))).toContain("probe's script has changed");
});

test('a wallet that has lost its lock gets a no if its file keeps the actions apart', async () => {
  const name = 'wallet.effects.yaml';
  const right = await tested(name);
  expect(gate(right, right)).toMatch(/^yes/);
  edit('wallet.py', /^LOCK = .*/m, 'LOCK = ""');
  edit(name, '/revoke/{order}"', '$&, after: redeem, atMost: 0');
  expect(gate(right, await tested(name))).toMatch(
    /^no: .*actions.revoke.after is new, actions.revoke.atMost: 0 is new/,
  );
});

test('hooks get a no if their books are read in another way', async () => {
  const run = () => runConformance('sink', `hooks:${join(path, 'files.effects.json')}`, { cases: ['hooks-plain'] });
  const right = await run();
  edit('files.effects.json', '["gone"]', '["gone", "lost"]');
  expect(gate(right, await run())).toMatch(/^no: the test has changed: effects.pay.list.gone has changed/);
});

/** The value with one of its members or items removed or changed, in every way. */
function* singleEdits(value: unknown): Generator<unknown> {
  if (typeof value === 'string') yield `${value}x`;
  else if (typeof value === 'number') yield value + 1;
  else if (Array.isArray(value))
    for (const [index, item] of value.entries()) {
      yield value.toSpliced(index, 1);
      for (const other of singleEdits(item)) yield value.with(index, other);
    }
  else
    for (const [name, member] of Object.entries(Object(value)))
      for (const other of [undefined, ...singleEdits(member)]) yield { ...Object(value), [name]: other };
}

test.each(['payout', ...searchRows(['shop', 'python'])])(
  'the example %s gets a yes, and a no after any edit',
  async (example) => {
    vi.stubEnv('KEYED', '1');
    const name = `${example}.effects.json`;
    const right = await tested(name);
    const file: object = JSON.parse(textOf(name));
    /** Only the header is of the edited file. All else is of the run that passed, so only the edit can cause a no. */
    const answerTo = async (text: string): Promise<string> => {
      written(name, text);
      const { record } = await tested(name, { signal: AbortSignal.abort(), sources: [join(path, name)] });
      return gate(right, { record: record && right.record && { ...right.record, header: record.header } });
    };
    expect(await answerTo(JSON.stringify(Object.fromEntries(Object.entries(file).reverse())))).toMatch(/^yes/);
    const edits = [...singleEdits(file)]
      .map((each) => JSON.stringify(each))
      .filter((text) => readSpec(JSON.parse(text)).ok);
    expect(edits.length).toBeGreaterThan(8);
    for (const text of edits) expect(await answerTo(text), text).toMatch(/^no: (it is weaker|the test has changed)/);
  },
);
