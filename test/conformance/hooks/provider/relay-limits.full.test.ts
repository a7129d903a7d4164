/** Right hooks are never blamed for the relay, and the relay hides no bug. */
import { get } from 'node:http';
import { expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn } from '../run.ts';
import { flat } from './adapter.ts';
import { serviceWith, TOKEN } from './service-with-traits.ts';

for (const trait of ['signed', 'login', 'endless stream', 'quiet stream', 'upload', 'trailer'])
  test(`right hooks with the trait "${trait}" pass`, KNOWN, async () => {
    const hasFaults = trait === 'upload' || trait === 'trailer';
    const run = await (await serviceWith(trait)).test('plain', ...(hasFaults ? ['reserve-meets-faults'] : []));
    expect(run.exitCode, run.text).toBe(0);
    expect(flat(run)).not.toContain('follow a link');
  });

test('a double payment fails although the hooks follow the links of their service', KNOWN, async () => {
  const run = await (await serviceWith('new key')).test('post-meets-faults');
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
});

test(
  'links that lead past the relay are the first gap of a pass after the payees, which advises no option that is set',
  KNOWN,
  async () => {
    const run = await (await serviceWith('fixed links')).test('plain');
    const [ofPayees, first, ...others] = run.result.unseen.filter((line) => !line.startsWith('state outside'));
    expect(ofPayees).toContain('ledger.received');
    expect([run.exitCode, first, others.join()]).toEqual([
      0,
      expect.stringContaining('links to its own address'),
      expect.stringContaining('send every request for their service to `providerUrl`'),
    ]);
    expect(flat(run)).not.toMatch(/option `(provider|ledger)`/);
  },
);

test('a virtual host gets its own Host, which is found out once', KNOWN, async () => {
  const { test, hosts, origin } = await serviceWith('virtual host');
  const run = await test('plain', 'repeats', 'overtaking');
  expect(run.exitCode, run.text).toBe(0);
  const sinceDirectControl = hosts.slice(hosts.indexOf(new URL(origin).host));
  expect(new Set(sinceDirectControl).size).toBe(1);
  expect(flat(run)).not.toContain('call directly');
});

test(
  'a call that fails only through the relay is not judged, and the controls leave no reservation',
  KNOWN,
  async () => {
    const { test, holds } = await serviceWith('signed for its own address');
    const run = await test('plain', 'repeats');
    expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([2, []]);
    expect(flat(run)).toMatch(/works without the relay.*status 401.*leave out `provider`/);
    expect([...holds.values()].map(({ state }) => state)).toEqual(['void', 'void']);
  },
);

test('a call that fails without the relay too is blamed, and the controls release what they have reserved', async () => {
  const { test, holds } = await serviceWith('wrong reply');
  const run = await test('plain');
  expect(blamedIn(run.result), run.text).toEqual(['reserve hooks/throws']);
  /** The first and the last hold are those of the failed attempt, which is repeated to find its lines of code. */
  expect([...holds.values()].map(({ state }) => state)).toEqual(['held', 'void', 'void', 'held']);
});

test('a token in the path of `provider` reaches no output', KNOWN, async () => {
  const run = await (await serviceWith('token')).test('plain');
  expect(blamedIn(run.result), run.text).toEqual(['reserve hooks/throws']);
  expect(JSON.stringify(run)).not.toContain(TOKEN.slice(0, 8));
});

test('a post that takes 202 for done is blamed, and not the lookup that tells the truth', KNOWN, async () => {
  const run = await (await serviceWith('queued')).test('post-meets-faults');
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/done-without-effect']);
});

test('a request beyond the limit of the test provider is refused by name', async () => {
  const run = await runConformance(
    'hooks',
    ({ providerUrl }) => {
      const upload = () => fetch(`${providerUrl}/charges`, { method: 'POST', body: Buffer.alloc(65 * 2 ** 20) });
      return { post: () => upload().then(() => 'done' as const), lookup: () => 'absent' };
    },
    { cases: ['hooks-plain'] },
  );
  expect([run.exitCode, flat(run)]).toEqual([2, expect.stringContaining('more than 64 MiB')]);
});

test.each(['balance', 'last-funds'])('a virtual host is also found out if hooks-%s runs alone', KNOWN, async (id) => {
  const run = await (await serviceWith('virtual host', 'refuses after 401')).test(id);
  expect(run.exitCode, run.text).toBe(0);
});

test('a token in a link that the hooks return as their reference reaches no output', KNOWN, async () => {
  const run = await (await serviceWith('link as reference', 'lookup is always done')).test('plain');
  expect(blamedIn(run.result), run.text).toEqual(['lookUp hooks/done-without-effect']);
  expect(JSON.stringify(run)).not.toContain(TOKEN.slice(0, 8));
});

test('the opening of a WebSocket with a live key as its login is not passed on', KNOWN, async () => {
  const { origin, hosts } = await serviceWith();
  const headers = { connection: 'upgrade', upgrade: 'websocket' };
  const open = (url: string) =>
    new Promise((resolve) => get(url, { auth: 'sk_live_abcdefgh:', headers }, resolve).on('error', resolve));
  const run = await runConformance(
    'hooks',
    ({ providerUrl }) => ({ post: () => open(providerUrl).then(() => 'done' as const), lookup: () => 'absent' }),
    { provider: origin, cases: ['hooks-plain'] },
  );
  expect([run.exitCode, hosts, flat(run)]).toEqual([3, [], expect.stringContaining('a live key')]);
});
