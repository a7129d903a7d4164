/** The statements of a service that the suite starts are pause points, unless the service cannot have a relay to its store. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { type ConformanceOptions, type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, PROGRAMS, testFile } from '../run.ts';

const INSIDE = `${PROGRAMS}/../one-verdict/wallet/books/inside.mjs`;
const { connect } = await import(INSIDE);
const createHooks: CreateHooks = (setting) => connect(setting).hooks;
const ledger: Ledger = {
  open: (setting) => connect(setting).open(setting.account, setting.funds),
  balance: (setting) => connect(setting).balance(setting.account),
};

let directUrl = '';
const database = {
  kind: 'postgres',
  setup: ({ databaseUrl }: { databaseUrl: string }) => (directUrl = databaseUrl),
} as const;

const tested = (traits: string, ids: string[], options: ConformanceOptions = {}) =>
  runConformance('hooks', createHooks, {
    ledger,
    database,
    provider: { run: `TRAITS='${traits}' node '${PROGRAMS}/wallet-service.mjs'` },
    cases: ids.map((id) => `hooks-${id}`),
    verbose: true,
    ...options,
  });

const verdictsOf = ({ result }: Awaited<ReturnType<typeof tested>>) =>
  result.cases.map(({ verdict }) => verdict.verdict);

test('a capture in two commits fails, and the report names the statement', KNOWN, async () => {
  const run = await tested('two commits', ['post-statements']);
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
  expect(flat(run)).toMatch(/is stopped before "UPDATE accounts [^"]*" inside the service/);
});

test.each([
  ['takes an error for a refusal', 'post hooks/unclear-as-refusal'],
  ['shares a variable between routes', 'post hooks/'],
])('a service that %s fails at the attempts within one replica', KNOWN, async (trait, blame) => {
  const run = await tested(trait, ['post-statements']);
  expect(blamedIn(run.result), run.text).toEqual([expect.stringContaining(blame)]);
});

test('a service that never connects again fails, and the report points at the service', async () => {
  const run = await tested('never reconnects', ['lookup-statements']);
  expect(run.exitCode, run.text).toBe(1);
  expect(flat(run)).toContain('Check that the service connects again');
});

test('a right service passes while minutes pass at its statements', async () => {
  const run = await tested('', ['slow-call']);
  expect([verdictsOf(run), run.text.includes('minutes')], run.text).toEqual([['passed'], false]);
});

function testedFile(traits: string, id: string, options: ConformanceOptions = {}) {
  const ask = (route: string, body: string) => ({ run: `curl -sf {wallet.url}/${route} -d '${body}'` });
  return testFile(
    {
      version: 3,
      services: {
        hooks: { run: 'stdio:node over-stdio.mjs ./wallet-service-hooks.mjs', env: { WALLET_URL: '{wallet.url}' } },
        wallet: {
          run: 'node wallet-service.mjs',
          port: 'env:PORT',
          env: { DATABASE_URL: '{db.url}', TRAITS: traits },
        },
        db: { kind: 'postgres' },
      },
      ledger: {
        open: ask('open', '{"account": "{account}", "funds": {funds}}'),
        balance: ask('balance', '{"account": "{account}"}'),
      },
    },
    { cases: [`hooks-${id}`], ...options },
  );
}

test('the same holds for the service and the store of an effects file', KNOWN, async () => {
  const run = await testedFile('two commits', 'post-statements');
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
});

test('a service that starts only on empty tables passes, and the gap is named', async () => {
  const run = await testedFile('migrates once', 'last-funds', { acceptWarnings: ['needs-one-replica'] });
  expect([run.exitCode, ...verdictsOf(run)], run.text).toEqual([0, 'passed']);
  expect(run.result.unseen.join()).toContain('does not work after a restart');
});

test('a service that dies of a cut connection is started again, and passes', async () => {
  const run = await tested('dies of a cut', ['post-statements', 'lookup-statements']);
  expect(verdictsOf(run), run.text).toEqual(['passed', 'passed']);
  expect(run.result.unseen.join()).not.toContain('the inside of your service');
});

test('the statement of a job meets no fault', async () => {
  const run = await tested('job', ['lookup-statements']);
  expect(verdictsOf(run), run.text).toEqual(['passed']);
});

test.each([
  ['atomic', []],
  ['retry-twice', ['post hooks/wrong-balance']],
])('the writes of a service to Redis meet faults too, in the design %s', async (design, blamed) => {
  const provider = {
    run: `WALLET_BOOKS=redis WALLET_DESIGN=${design} node '${PROGRAMS}/../one-verdict/wallet/whole-server.mjs'`,
  };
  const run = await tested('', ['post-statements'], { provider, database: { kind: 'redis' } });
  expect([blamedIn(run.result), verdictsOf(run)], run.text).toEqual([
    blamed,
    [blamed.length === 0 ? 'passed' : 'failed'],
  ]);
});

test.each([
  ['insists on TLS', 'does not work after a restart', []],
  ['books in memory', 'does not work after a restart', ['needs-one-replica']],
  ['has its own URL', 'sends nothing through the relay', []],
])('a service with the trait "%s" gets the direct URL, and the gap is named', async (trait, why, acceptWarnings) => {
  if (directUrl === '') await tested('', ['plain']);
  /** A variable whose whole value is the direct URL would be led through the relay. */
  vi.stubEnv('OWN_URL_OF_BOOKS', `${directUrl} `);
  onTestFinished(() => void vi.unstubAllEnvs());
  const run = await tested(trait, ['last-funds', 'post-statements', 'lookup-statements'], { acceptWarnings });
  expect([run.exitCode, ...verdictsOf(run)], run.text).toEqual([0, 'passed', 'not applicable', 'not applicable']);
  expect(run.result.unseen.filter((line) => /inside of your|in the database/.test(line))).toEqual([
    expect.stringContaining(why),
  ]);
});

test.each([
  ['frees payments at its start', ['balance-after-restart']],
  ['insists on TLS', []],
])('with kills, a service with the trait "%s" gets the warnings %j at its first restart', KNOWN, async (trait, ids) => {
  const provider = { run: `TRAITS='${trait}' node '${PROGRAMS}/wallet-service.mjs'`, kills: true };
  const { result, text } = await tested(trait, ['lookup-statements'], { provider });
  const warnings = (result.remarks ?? []).filter(({ kind }) => kind === 'warning');
  expect(
    warnings.map(({ id }) => id),
    text,
  ).toEqual(ids);
});

test(
  'with kills, a wrong balance after the first restart does not keep the statements from being tested',
  KNOWN,
  async () => {
    const provider = { run: `TRAITS='frees payments at its start' node '${PROGRAMS}/wallet-service.mjs'`, kills: true };
    const run = await tested('', ['post-statements'], { provider });
    expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
  },
);

test('a slow service gets the same attempts as a fast one', async () => {
  const attemptsOf = async (trait: string) => {
    const { result, exitCode } = await tested(trait, ['plain', 'lookup-statements']);
    return { exitCode, gaps: result.unseen, attempts: result.cases.map(({ attempts = 0 }) => attempts) };
  };
  const ofFast = await attemptsOf('');
  expect(ofFast).toMatchObject({ exitCode: 0, attempts: [0, expect.toSatisfy((count: number) => count > 0)] });
  expect(await attemptsOf('slow')).toEqual(ofFast);
});

test('a run that its timeout cuts short has no verdict', async () => {
  const run = await tested('slow', ['repeats', 'lookup-statements', 'release-statements'], { timeout: 5 });
  expect(run.exitCode, run.text).toBe(2);
});

test('without its store, a pass says that the inside of the service has met no fault', KNOWN, async () => {
  if (directUrl === '') await tested('', ['plain']);
  const provider = { run: `DATABASE_URL='${directUrl}' node '${PROGRAMS}/wallet-service.mjs'` };
  const { result } = await tested('', ['plain'], { provider, database: undefined });
  expect(result.unseen).toContainEqual(
    expect.stringMatching(/^the inside of your service.*server, give its store as `database`$/),
  );
});
