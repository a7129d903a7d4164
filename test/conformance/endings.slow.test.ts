/** Everything that a run started ends with it, whatever the sink does and however the run ends. Real processes, servers and signals. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CaseResult } from '../../properties/results/result.ts';
import { COMMAND } from '../command.ts';
import { fullRows, fullTest, sample } from '../level.ts';

const host = fileURLToPath(new URL('host.mjs', import.meta.url));
/** In the environment of everything that the command starts. */
const MARK = `ENDINGS_${process.pid}`;
let cwd = '';
let temporary = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-endings-'));
  temporary = join(cwd, 'temporary');
  mkdirSync(temporary);
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

function start(...args: readonly string[]): { readonly child: ChildProcess; readonly ended: Promise<Ended> } {
  const env = { ...process.env, TMPDIR: temporary, [MARK]: 'yes' };
  const child = spawn(process.execPath, [...COMMAND, 'test', 'sink', ...args], { cwd, env });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    stderr += text;
  });
  const ended = once(child, 'close').then(([code]) => ({ code: code as number | null, stdout, stderr }));
  return { child, ended };
}

const casesOf = ({ stdout }: Ended): readonly CaseResult[] => (JSON.parse(stdout) as { cases: CaseResult[] }).cases;

function leftBehind(): readonly string[] {
  const processes = readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/environ`, 'latin1').includes(`${MARK}=yes`);
    } catch {
      return false;
    }
  });
  return [...processes, ...readdirSync(temporary)];
}

/** A sink in a file of its own, loaded into the process of the harness; `body` stands where it is created. */
function moduleSink(name: string, body: string): string {
  const file = join(cwd, `${name}.mjs`);
  const built = join(COMMAND[0], '..', '..', 'conformance');
  writeFileSync(
    file,
    `import { createServer } from 'node:http';
import { referenceSink } from ${JSON.stringify(join(built, 'builtin.js'))};
export const createSink = (host) => { ${body}; return referenceSink()(host); };
`,
  );
  return `module:${file}`;
}

describe('a run against a server that', () => {
  const answers: readonly (readonly [string, RequestListener, string])[] = [
    ['never answers', () => {}, 'no answer to initialize in 5000 ms'],
    [
      'answers without end',
      (_, response) => {
        const more = () => {
          while (response.write('x'.repeat(65_536)));
          response.once('drain', more);
        };
        more();
      },
      'HTTP 200 with more than 1048576 bytes',
    ],
    [
      'begins an answer and never ends it',
      (_, response) => void response.write(' '),
      'HTTP 200 began, and after 1 bytes its body has no end',
    ],
    [
      'redirects',
      (_, response) => void response.writeHead(307, { location: '/other' }).end(),
      'HTTP 307, a redirect to /other; redirects are not followed',
    ],
    [
      'fails with a page',
      (_, response) => void response.writeHead(500).end('<html>Error</html>'),
      'HTTP 500, and a body that is no message: <html>Error</html>',
    ],
    ['answers with nothing', (_, response) => void response.writeHead(204).end(), 'HTTP 204, and no body'],
    ['cuts the connection', (request) => void request.socket.destroy(), 'does not answer'],
  ];
  let server: Server;
  let url = '';
  beforeAll(async () => {
    server = createServer((request, response) => {
      request.resume().on('end', () => answers[Number(request.url?.slice(1))]?.[1](request, response));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });

  const rows = answers.map(([name, , why], index) => [name, why, index] as const);
  test.each(sample(rows, 3))('%s ends in time and says: %s', async (_, why, index) => {
    const { ended } = start(
      ...[`${url}/${index}`, '--yes-sandbox', '--case', 'commit-posts-once', '--call-timeout', '5000', '--json'],
    );
    const end = await ended;
    expect(end.code, end.stderr).toBe(3);
    expect(JSON.stringify(casesOf(end)[0]?.verdict)).toContain(why);
    expect(leftBehind()).toEqual([]);
  });
});

describe('a sink in the process of the harness that', () => {
  test('leaves a timer and a server running does not keep the command alive', async () => {
    const body = 'setInterval(() => {}, 1000); createServer().listen(0)';
    const { code, stderr } = await start(moduleSink('busy', body), '--case', 'commit-posts-once').ended;
    expect(code, stderr).toBe(0);
  });

  test('throws in a timer could not run, and is no violation', async () => {
    const body = 'setTimeout(() => { throw new Error("out of order"); })';
    const target = moduleSink('throwing', `${body}; host.call = () => new Promise(() => {})`);
    const end = await start(target, '--case', 'commit-posts-once', '--json').ended;
    expect(end.code, end.stderr).toBe(3);
    expect(JSON.stringify(casesOf(end)[0]?.verdict)).toContain('it threw outside of a call');
    expect(leftBehind()).toEqual([]);
  });
});

describe('an interrupted run', () => {
  const target = `stdio:${process.execPath} ${host} stdio`;

  test.each(['SIGINT', ...fullRows(['SIGTERM'] as const)] as const)(
    'ends on %s with what was done so far, and leaves no process and no folder',
    async (signal) => {
      const { child, ended } = start(target, '--json', '--events', `${signal}.ndjson`);
      while (keptIn(`${signal}.ndjson`) < 3) await new Promise((resolve) => setTimeout(resolve, 50));
      child.kill(signal);
      const end = await ended;
      expect(end.code, end.stderr).toBe(130);
      const verdicts = casesOf(end).map(({ verdict }) => verdict);
      expect(verdicts.filter(({ verdict }) => verdict === 'passed').length).toBeGreaterThan(1);
      const others = verdicts.filter(({ verdict }) => verdict === 'could not run');
      expect(others).toEqual(
        others.map(() => ({ verdict: 'could not run', fault: 'limit', why: 'the run was interrupted' })),
      );
      expect(leftBehind()).toEqual([]);
    },
  );

  test('ends at once on a second Ctrl-C, and leaves nothing either', async () => {
    /** The listener keeps the run from ending in good order before a signal counts as a second press. */
    const slowly = `if (!process.slow) process.on('SIGINT', (process.slow = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200)))`;
    const { child, ended } = start(moduleSink('slow', slowly), '--events', 'second.ndjson');
    while (keptIn('second.ndjson') < 1) await new Promise((resolve) => setTimeout(resolve, 50));
    /** Two signals that arrive together count as one. */
    const pressing = setInterval(() => child.kill('SIGINT'), 1);
    const { code, stdout } = await ended.finally(() => clearInterval(pressing));
    expect([code, stdout.includes('inconclusive'), leftBehind()]).toEqual([130, false, []]);
  });

  test('keeps its report if one Ctrl-C comes twice, as under `timeout`', async () => {
    const again = `if (!process.again) process.once('SIGINT', (process.again = () => process.emit('SIGINT', 'SIGINT')))`;
    const { child, ended } = start(moduleSink('again', again), '--events', 'twice.ndjson');
    while (keptIn('twice.ndjson') < 1) await new Promise((resolve) => setTimeout(resolve, 50));
    child.kill('SIGINT');
    expect([(await ended).stdout, leftBehind()]).toEqual([expect.stringMatching(/^inconclusive/m), []]);
  });

  test('keeps its report if SIGTERM comes again, as from `timeout`', async () => {
    const { child, ended } = start(target, '--events', 'repeated.ndjson');
    while (keptIn('repeated.ndjson') < 1) await new Promise((resolve) => setTimeout(resolve, 50));
    const repeating = setInterval(() => child.kill('SIGTERM'), 1);
    const { stdout } = await ended.finally(() => clearInterval(repeating));
    expect([stdout, leftBehind()]).toEqual([expect.stringMatching(/^inconclusive/m), []]);
  });
});

fullTest('the finished record of hooks has the attempts of a case', async () => {
  const hooks = fileURLToPath(new URL('../../starters/hooks/hooks.ts', import.meta.url));
  const words = ['--case', 'hooks-lookup-meets-faults', '--json', '--events', 'attempts.ndjson'];
  const [{ attempts } = {}] = casesOf(await start(`hooks:${process.execPath} ${hooks}`, ...words).ended);
  expect(attempts).toBeGreaterThan(0);
  const record = readFileSync(join(cwd, 'attempts.ndjson'), 'utf8');
  expect(record).toMatch(new RegExp(`"hooks-lookup-meets-faults".*"attempts":${attempts}\\b[^]*"event":"finished"`));
});

describe('a sink that fails', () => {
  const target = 'builtin:reference+releasesByTimer';

  test('ends with --fail-fast at its first failure, and --only-failed repeats what did not hold', async () => {
    const cases = ['commit-posts-once', 'timer-log-empty', 'hold-then-empty'];
    const first = await start(target, '--case', ...cases, '--fail-fast', '--jobs', '1', '--json', '--junit', 'fast.xml')
      .ended;
    expect(first.code, first.stderr).toBe(1);
    expect(casesOf(first).map(({ verdict }) => verdict.verdict)).toEqual(['passed', 'failed', 'could not run']);
    expect(readFileSync(join(cwd, 'fast.xml'), 'utf8')).toMatch(/name="commit-posts-once" time="\d+\.\d{3}"/);
    const again = await start(target, '--only-failed', '--json').ended;
    expect(casesOf(again).map(({ id }) => id)).toEqual(['timer-log-empty', 'hold-then-empty']);
  });

  fullTest('has failed also if --timeout ends the run while another case hangs, and nothing of it stays', async () => {
    const hangs = `stdio:[ -e begun ] && exec sleep 1000; touch begun; exec ${process.execPath} ${host} stdio releasesByTimer`;
    const cases = ['timer-log-empty', 'cas-lost-to-abort'];
    const end = await start(hangs, '--case', ...cases, '--jobs', '1', '--timeout', '12', '--json').ended;
    expect(end.code, end.stderr).toBe(1);
    expect(casesOf(end).map(({ verdict }) => verdict.verdict)).toEqual(['failed', 'could not run']);
    expect(leftBehind()).toEqual([]);
  });

  test('shows its messages with --verbose', async () => {
    const { stderr } = await start(target, '--case', 'timer-log-empty', '--verbose').ended;
    expect(stderr).toContain('"method":"sink.prepare"');
  });
});

/** Cases that the record of a run has so far. */
function keptIn(file: string): number {
  try {
    return readFileSync(join(cwd, file), 'utf8').split('"event":"unit"').length - 1;
  } catch {
    return 0;
  }
}
