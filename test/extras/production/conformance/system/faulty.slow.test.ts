/** Each check of a system notices a running process that breaks it, and a broken process gets a sentence. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test } from 'vitest';
import { ownProgram } from '../../../../../conformance/harness/process/targets/own-program.ts';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { doctor } from '../../../../../runs/library/doctor.ts';
import { folder as commandFolder } from '../../../../bin/folder.ts';
import { fullTest, sample } from '../../../../level.ts';
import { leftRunning } from './systems.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-system-'));
afterAll(() => rmSync(folder, { recursive: true }));
const here = commandFolder();
afterAll(() => here.remove());
afterEach(() => expect(leftRunning()).toEqual([]));

const program = ownProgram('test/extras/production/conformance/system/faulty.ts', 'faulty-member', []);
const PROBE = ownProgram('examples/demo/probe.mts', 'demo-probe', []);
const faulty = (name: string) => `${program} ${name} {port}`;

interface Changed {
  readonly coordinator?: string;
  readonly log?: string;
  readonly hotel?: string;
  readonly probe?: string;
}

function systemWith({ coordinator, log, hotel, probe }: Changed): string {
  const right = { run: 'builtin:demo-hotel --port {port} --data {data}', probe: 'builtin:demo-probe {data}/ledger' };
  const act = { room: '{id}', nights: 2 };
  const file = {
    format: 'composite-finality/system',
    version: 1,
    coordinator: { run: coordinator ?? 'builtin:coordinator --port {port} --log {log.url} --sink hotel={world.url}' },
    log: { run: log ?? 'builtin:log-server --port {port} --store sqlite:{data}/log.db' },
    sinks: {
      inn: { ...right, act },
      hotel: { run: hotel ?? right.run, probe: probe ?? right.probe, act, altered: { nights: 20 } },
    },
    limits: { ttlMs: 1_500, closeMs: 300 },
  };
  const path = join(folder, 'faulty.system.json');
  writeFileSync(path, JSON.stringify(file));
  return path;
}

const played = (changed: Changed, id = 'act-closes', signal?: AbortSignal) =>
  runConformance('system', systemWith(changed), { cases: [id], ...(signal && { signal }) });

function scheduleFile(scenario: object, steps: readonly object[]): string {
  const path = join(folder, 'schedule.json');
  const about = { format: 'composite-finality/system-schedule', version: 2, target: 'faulty', breaks: ['CEF-COO-02'] };
  writeFileSync(path, JSON.stringify({ ...about, scenario, steps }));
  return path;
}

const WRONG: readonly (readonly [
  name: string,
  as: keyof Changed,
  id: string,
  clause: string,
  reason: string | null,
])[] = [
  ['postsAtPrepare', 'hotel', 'act-closes', 'CEF-THM-I1', null],
  ['postsTwice', 'hotel', 'act-closes', 'CEF-DIG-23', null],
  ['postsAnotherAct', 'hotel', 'act-closes', 'SYSTEM-EFFECT', 'effect-differs'],
  ['overlooksMember', 'hotel', 'act-altered', 'CEF-PRE-03', 'altered-act-promised'],
  ['hasNoTimer', 'hotel', 'coordinator-dies-before-commit', 'CEF-THM-T2', 'never-asks-log'],
  ['refusesAndKeeps', 'hotel', 'act-closes', 'CEF-PRE-05 SYSTEM-PROGRESS', 'stray-reservation'],
  ['forgetfulLog', 'log', 'act-closes', 'CEF-THM-A1', null],
  ['saysNothing', 'coordinator', 'act-altered', 'CEF-COO-10', 'abort-unreported'],
  ['saysAborted', 'coordinator', 'act-closes', 'CEF-COO-02', null],
  ['namesAnotherLog', 'hotel', 'act-closes', 'SYSTEM-LOG', 'names-another-log'],
  ['narrowTimer', 'coordinator', 'promises-of-weeks', 'SYSTEM-PROGRESS', 'far-times'],
  ['poolsCalls', 'coordinator', 'dozens-of-calls-hang', 'SYSTEM-PROGRESS', 'behind-hanging'],
  ['oneCallAtATime', 'hotel', 'dozens-of-calls-hang', 'SYSTEM-PROGRESS', 'behind-hanging'],
  ['readsFirstPage', 'coordinator', 'restart-after-a-crowd', 'CEF-COO-10', 'restart-after-crowd'],
  ['readsLastPage', 'coordinator', 'restart-after-a-crowd', 'CEF-COO-22', 'restart-after-crowd'],
];

test.each(sample(WRONG, 9))('%s as the %s fails %s: %s', async (name, as, id, clauses, why) => {
  const { exitCode, result, text } = await played({ [as]: faulty(name) }, id);
  const { failed = [], reasons = [] } = result.cases[0] ?? {};
  expect([exitCode, failed.map(({ clause }) => clause)], text).toEqual([1, expect.arrayContaining(clauses.split(' '))]);
  if (why !== null)
    expect(reasons.find(({ code }) => code === `system/${why}`)?.facts, text).toSatisfy(
      (facts) => facts !== undefined && (facts.party ?? as) === as,
    );
});

fullTest('a coordinator that takes an unknown error of its write for ABORT is caught', async () => {
  const schedule = scheduleFile({ composites: [{ n: 1 }], isPatient: true }, [
    { at: 'c1 coordinator writes COMMIT#1', fault: 'odd-error' },
  ]);
  const { exitCode, text } = await runConformance('system', systemWith({ coordinator: faulty('oddErrorIsAbort') }), {
    schedule,
  });
  expect([exitCode, text]).toEqual([1, expect.stringContaining('CEF-COO-02')]);
});

fullTest('a schedule that alters the act of an unknown sink is no pass', async () => {
  const schedule = scheduleFile({ composites: [{ n: 1, altered: 'hotle' }] }, []);
  const { exitCode, text } = await runConformance('system', systemWith({}), { schedule });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([
    3,
    expect.stringContaining('the nearest known name is "hotel"'),
  ]);
});

const ON_A_BUSY_PORT =
  'net.createServer().listen(0, "127.0.0.1", function () { net.createServer().listen(this.address().port, "127.0.0.1") })';
const BROKEN: readonly (readonly [says: RegExp, changed: Changed])[] = [
  [/hotel exited with code 127 before it listened; its output has: .*not found/, { hotel: 'no-such-sink {port}' }],
  [/log fails at initialize: HTTP 200 with "<h1>Hello<\/h1>", which is no JSON-RPC/, { log: faulty('website') }],
  [/hotel cannot be part of a system: it claims virtualClock/, { hotel: faulty('hasVirtualClock') }],
  [/hotel: the probe went away/, { probe: 'false' }],
  [/hotel exited with code 7/, { hotel: faulty('exitsAtPrepare') }],
  [/hotel exited with code 1 .*output has: Error: listen EADDRINUSE/, { hotel: `node -e '${ON_A_BUSY_PORT}' {port}` }],
  [/hotel has not answered sink\.prepare/, { hotel: faulty('hangsAtPrepare') }],
  [
    /hotel: the probe lists the child "Hotel", which is no sink: the nearest known name is "hotel"/,
    { probe: `builtin:demo-probe {data}/ledger | sed -u 's/"childId":"hotel"/"childId":"Hotel"/'` },
  ],
];

test.each(sample(BROKEN, 7))('a broken process exits 3: %s', async (says, changed) => {
  const { exitCode, result } = await played(changed);
  expect([exitCode, result.cases[0]?.verdict]).toMatchObject([3, { why: expect.stringMatching(says) }]);
});

const CULPRITS: readonly (readonly [step: string, changed: Changed])[] = [
  ['run of hotel', { hotel: faulty('exitsAtPrepare') }],
  ['start of hotel', { hotel: "sh -c 'sleep 2; exit 9' {port}" }],
  ['initialize of log', { log: faulty('website') }],
  ['sink.prepare of hotel', { hotel: faulty('hangsAtPrepare') }],
  ['probe of hotel', { probe: 'false' }],
  ['probe of hotel', { probe: `sh -c 'sed -u 1q | "$@"' sh ${PROBE} {data}/ledger` }],
];

test.each(sample(CULPRITS, 3))(
  'a checkup names the process that fails, not the last one asked: %s',
  async (step, changed) => {
    const { result, text } = await doctor('system', systemWith(changed));
    expect(
      result.steps.filter(({ ok }) => !ok),
      text,
    ).toMatchObject([{ step }]);
    expect(text).not.toContain('stdout');
  },
);

fullTest('a checkup gives a probe the time of a start', () => {
  const probe = `sh -c 'sleep 6; exec "$@"' sh ${PROBE} {data}/ledger`;
  const { code, out } = here.finality(['doctor', 'system', systemWith({ probe })]);
  expect(code, out).toBe(0);
});

test("a password in the file's commands reaches no output", async () => {
  const { exitCode, ...outcome } = await played({
    hotel: `sh -c 'echo "fatal: $2 is wrong"' {port} --password hunter2hunter`,
  });
  expect([exitCode, outcome.text]).toEqual([3, expect.stringContaining('fatal: *** is wrong')]);
  expect(JSON.stringify(outcome)).not.toContain('hunter2');
});

test('a run that is interrupted while its processes start leaves none', async () => {
  const { ok } = await played({ hotel: 'sleep 600 # {port}' }, 'act-closes', AbortSignal.timeout(500));
  expect(ok).toBe(false);
});
