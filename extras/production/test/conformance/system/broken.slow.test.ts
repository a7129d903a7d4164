/** A broken process of a system gets a sentence that names it. */
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { commandOfPackageProgram } from '../../../../../conformance/harness/process/targets/own-program.ts';
import { doctor } from '../../../../../runs/library/doctor.ts';
import { folder } from '../../../../../test/bin/folder.ts';
import { fullTest, sample } from '../../../../../test/level.ts';
import { type Changed, faulty, played, systemWith } from './faulty-systems.ts';
import { leftRunning } from './systems.ts';

const here = folder();
afterAll(() => here.remove());
afterEach(() => expect(leftRunning()).toEqual([]));

const PROBE = commandOfPackageProgram('examples/demo/probe.mts', 'demo-probe', []);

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

test('no process inherits a variable that the file does not name', async () => {
  vi.stubEnv('OF_PRODUCTION', '5');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { result } = await played({ hotel: `sh -c 'exit 1$OF_PRODUCTION' {port}` });
  expect(result.cases[0]?.verdict).toMatchObject({ why: expect.stringContaining('hotel exited with code 1 ') });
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
