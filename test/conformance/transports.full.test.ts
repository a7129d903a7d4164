/** One sink behind three transports gives the same verdicts, case by case. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
/** host.mjs loads the sink from the built command. */
import '../command.ts';
import { httpTarget } from '../../conformance/harness/process/targets/http.ts';
import { inProcessTarget } from '../../conformance/harness/process/targets/in-process.ts';
import { stdioTarget } from '../../conformance/harness/process/targets/stdio.ts';
import type { Target } from '../../conformance/harness/process/targets/target.ts';
import { runSuite } from '../../conformance/harness/runner/suite.ts';
import { referenceSink, type SinkMutant } from '../../conformance/sink/builtin.ts';
import { CASES } from '../../conformance/sink/cases/index.ts';
import { SINK } from '../../conformance/sink/role.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { sizeOf } from '../search.ts';

const host = fileURLToPath(new URL('host.mjs', import.meta.url));
let scratch = '';
beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), 'finality-transports-'));
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const run = (target: Target, only: readonly string[] | undefined): Promise<ConformanceResult> =>
  runSuite(SINK, {
    target,
    version: 'test',
    responseTimeoutMs: 20_000,
    jobs: 2,
    level: 'MUST',
    ...(only === undefined ? {} : { only }),
    dataDir: () => mkdtempSync(join(scratch, 'data-')),
  });

const verdicts = ({ cases }: ConformanceResult) =>
  cases.map(({ id, verdict, failed, violated }) => ({
    id,
    verdict: verdict.verdict,
    failed: [...new Set(failed.map(({ clause }) => clause))].sort(),
    violated: violated.map(({ property }) => property).sort(),
  }));

test('a sink behind stdio keeps what the cases about lines look at', async () => {
  const lines = CASES.filter(({ id }) => id.startsWith('lines-'));
  const { cases } = await run(
    stdioTarget(`${process.execPath} ${host} stdio`),
    lines.map(({ id }) => id),
  );
  expect(cases.map(({ id, kept }) => [id, kept])).toEqual(
    lines.map(({ id, clauses }) => [id, expect.arrayContaining([...clauses])]),
  );
});

test('a sink that writes what it did and what it owes one after the other is killed between the two', async () => {
  const { cases } = await run(stdioTarget(`${process.execPath} ${host} torn`), ['crash-anywhere-in-a-release']);
  expect(cases.map(({ failed }) => failed[0]?.clause)).toEqual(['CEF-TIM-03']);
});

test('a sink whose kill command takes its time hears nothing more from the log and the provider', async () => {
  const port = await freePort();
  const pid = join(scratch, `pid-${port}`);
  const start = `echo $$ > ${pid}; exec ${process.execPath} ${host} resolute ${port}`;
  const kill = `sleep 0.5; kill -9 $(cat ${pid})`;
  const { cases } = await run(httpTarget(`http://127.0.0.1:${port}/`, { start, kill }), [
    'provider-does-not-answer-to-reserve',
    'crash-in-prepare-at-world-reserve-call',
    'crash-in-prepare-at-log-read-reply',
  ]);
  expect(cases.map(({ failed, verdict }) => ({ failed, ...verdict }))).toEqual(
    cases.map(() => ({ failed: [], verdict: 'passed' })),
  );
});

describe('the same sink', () => {
  test.each([
    ['that is right', [], undefined] as const,
    [
      'that takes a lost CAS for COMMIT',
      ['takesALostCasForCommit'],
      ['cas-lost-to-abort', 'cas-lost-to-commit', 'cas-request-lost'],
    ] as const,
    [
      'that records after the effect',
      ['recordsAfterTheEffect'],
      ['crash-at-world-post-effect', 'commit-posts-once'],
    ] as const,
  ])(
    '%s behind stdio and http is judged as in process',
    async (_, mutants: readonly SinkMutant[], only: readonly string[] | undefined) => {
      /** Every start costs a quarter of a second over stdio, and half a second over http: some of the cases will do. */
      /** What happens to lines happens to none but those of stdio. */
      const strict = CASES.filter(({ id, profile }) => profile === undefined && !id.startsWith('lines-'));
      const most =
        only ?? strict.filter((_, index) => index % sizeOf({ sample: 27, whole: 9 }) === 0).map(({ id }) => id);
      const inProcess = verdicts(await run(inProcessTarget('in process', referenceSink(...mutants)), most));
      const stdio = await run(stdioTarget(`${process.execPath} ${host} stdio ${mutants.join('+')}`), most);
      expect(verdicts(stdio)).toEqual(inProcess);
      const some =
        only ?? strict.filter((_, index) => index % sizeOf({ sample: 54, whole: 18 }) === 0).map(({ id }) => id);
      const port = await freePort();
      const pid = join(scratch, `pid-${port}`);
      const start = `echo $$ > ${pid}; exec ${process.execPath} ${host} http ${port} ${mutants.join('+')}`;
      const http = await run(httpTarget(`http://127.0.0.1:${port}/`, { start, kill: `kill -9 $(cat ${pid})` }), some);
      expect(verdicts(http)).toEqual(inProcess.filter(({ id }) => some.includes(id)));
      expect([...http.oddities, ...stdio.oddities]).toEqual([]);
    },
  );
});
