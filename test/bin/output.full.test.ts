/** What the command prints can be trusted: a CI runner obeys none of it, its commands repeat the failure, and its advice comes in time. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { storedFiles } from '../released/stored.ts';
import { example, folder } from './folder.ts';

const { finality, written, remove, path } = folder();
afterAll(remove);

const PAY = {
  format: 'composite-finality/effects',
  version: 2,
  run: 'curl -so /dev/null -d "" $BANK_URL/login; cat said.txt >&2; exit 1',
  services: { bank: { env: 'BANK_URL', routes: { 'POST /login': {} } } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
};

describe('under GitHub', () => {
  /** As the runner finds them. */
  const commandsIn = (log: string) => log.split(/[\r\n]/).filter((line) => /^\s*::.*::|##\[/.test(line));
  written('said.txt', `${'::warning::theirs '.repeat(12)}##[warning]theirs`);
  const file = written('pay.effects.json', JSON.stringify(PAY));

  test.each([
    ['github', /^::error /],
    ['none', /^$/],
  ])("with --ci %s, a program's text is no command of the runner", (ci, own) => {
    vi.stubEnv('GITHUB_ACTIONS', 'true');
    vi.stubEnv('GITHUB_STEP_SUMMARY', '');
    const { out, err } = finality(['--ci', ci, 'test', 'effects', file, '--depth', '1', '--yes-sandbox']);
    vi.unstubAllEnvs();
    expect(out).toContain('::warning::theirs');
    expect(commandsIn(out)).toEqual([]);
    expect(commandsIn(err)[0] ?? '').toMatch(own);
    expect(commandsIn(err).filter((line) => !line.startsWith('::error '))).toEqual([]);
    expect(err).toContain('a gate will count this run only with --sources');
  });
});

test('what a program has sent as a credential, or has in a connection string, is in no report', () => {
  const script = `A=madeUpInQuery2 B=madeUpInHeader3 C=madeUpInForm4
    curl -so /dev/null "$BANK_URL/login?api_key=$A" -H "Ocp-Apim-Subscription-Key: $B" -d "client_secret=$C"
    echo "cannot go on with $A $B $C $DSN" >&2; exit 1`;
  written('pay.sh', script);
  written('secrets.json', JSON.stringify({ ...PAY, run: 'sh pay.sh', env: { DSN: 'Uid=shop;Pwd=madeUpInDsn1;' } }));
  const line = 'test effects secrets.json --depth 1 --yes-sandbox --html page.html --events record';
  const { out, err } = finality(line.split(' '));
  expect(out.replace(/\s+/g, ' ')).toContain('cannot go on with *** *** *** Uid=shop;Pwd=***;');
  const files = ['page.html', 'record'].map((name) => readFileSync(join(path, name), 'utf8'));
  expect([out, err, ...files].join()).not.toContain('madeUpIn');
});

/** The command of the first failure in the report of the last run. */
function replayOf(args: readonly string[]): string {
  expect(finality([...args, '--events', 'last.events.ndjson']).code).toBe(1);
  const { checks } = JSON.parse(finality(['report', 'last.events.ndjson', '--format', 'json']).out);
  return checks.flatMap(({ shows }: { shows: readonly object[] }) => shows)[0].replay;
}

describe('the command that repeats a failure has the flags that it depends on', () => {
  test('of check', () => {
    written('run.ndjson', storedFiles('9ba26207').get('failures/T1-0ae89355eb.trace.ndjson') ?? '');
    const flags = '--trust relay --draft reference --require T1,RCPT --rogue-coordinator';
    expect(replayOf(['check', 'run.ndjson', ...flags.split(' ')]).replaceAll("'", '')).toBe(
      `finality check run.ndjson ${flags}`,
    );
  });

  test('of lint', () => {
    expect(replayOf(['lint', example('mail'), '--draft', 'published'])).toMatch(/ --draft published$/);
  });

  test('of compare, whose saved failure has the draft and the bounds', () => {
    const line = 'compare reference reference+M-17 --children 1 --max-states 2000 --workers 1';
    const [, ...words] = replayOf(line.split(' ')).split(' ');
    expect([words[0], finality(words)]).toMatchObject(['replay', { code: 1, out: expect.stringContaining('T1') }]);
  });

  test('of test', () => {
    const line =
      'test sink builtin:reference+releasesByTimer --level should --call-timeout 9000 --case timer-log-empty';
    expect(replayOf(line.split(' ')).replaceAll("'", '')).toBe(`finality ${line}`);
  });
});

test('an effects file that is given to lint gets one line with the right command', () => {
  const { format, ...rest } = PAY;
  for (const file of [PAY, { ...rest, format }]) {
    written('payout.json', JSON.stringify(file));
    const { code, err } = finality(['lint', 'payout.json']);
    expect([code, err.replace(/\s+/g, ' ')]).toEqual([
      65,
      'payout.json: It is an effects file: this is no composite document. Give it to finality test effects. ',
    ]);
  }
});

describe('doctor', () => {
  const pay = {
    prepare: { call: 'POST /payments', body: { order: '{order}' } },
    commit: 'POST /payments/:id/capture',
    abort: 'POST /payments/:id/void',
    list: { call: 'GET /payments?order={order}', state: '/status', held: ['held'], stands: ['paid'], gone: ['void'] },
  };
  const hooks = { format: PAY.format, version: 1, serve: { run: 'false', port: 'env:PORT' }, effects: { pay } };

  test.each(['my hooks.json', 'hooks.jsonc', 'HOOKS.JSON'])('reads the hooks in %s', (name) => {
    written(name, JSON.stringify(hooks));
    expect(finality(['doctor', `hooks:${name}`]).out).toContain('binding of prepare');
  });

  test('runs a command that ends in the name of a document, and calls no unknown answer ok', () => {
    const server = `require('http').createServer((_, r) => r.writeHead(400).end('no amount')).listen(process.env.PORT, '127.0.0.1')`;
    written('hooks.cjs', server);
    const { code, out } = finality(['doctor', 'hooks:node hooks.cjs hooks.jsonc']);
    expect([code, out.match(/^ *ok .*unknown.*/m)]).toEqual([3, null]);
    expect(out).toMatch(/BAD .*returned "unknown" \(HTTP 400: no amount\)/);
  });
});
