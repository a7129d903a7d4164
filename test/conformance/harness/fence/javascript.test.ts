/** The fence around a function, without a suite or a clock. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { connect, createServer } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { MessageChannel, Worker } from 'node:worker_threads';
import * as fc from 'fast-check';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { Fence, MAX_UNFENCED_LEAD_MS } from '../../../../conformance/harness/fence/fence.ts';
import { writableFilesOutside } from '../../../../conformance/harness/fence/javascript/addons.ts';
import { currentGuard } from '../../../../conformance/harness/fence/javascript/guard.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { closeHarnessFile, openHarnessFile } from '../../../../conformance/io/harness-files.ts';
import { supervisorProgram } from '../../../../conformance/io/power/supervisor-program.ts';
import { folder } from '../../../bin/folder.ts';
import { runsOf } from '../../../level.ts';
import { seedOr } from '../../../search.ts';
import { aJob, JOBS, type Job, outside, program } from './outside.ts';

/** In a clone, esbuild bundles the script for a new thread, and would leave an older thread of its own. */
vi.stubEnv('ESBUILD_WORKER_THREADS', '0');

const { prepareJobs } = await import(program('jobs.mjs'));
const { planOf, state, port, pid, folder: elsewhere } = await outside();
const ofTest = folder();
afterAll(ofTest.remove);

function raisedFence(): Fence {
  const fence = new Fence({ folder: ofTest.path });
  onTestFinished(() => fence.close());
  fence.allowsLead(MAX_UNFENCED_LEAD_MS + 1);
  return fence;
}

/** Returns the state of the outside before the jobs, and their fence. */
async function runJobs(jobs: readonly Job[], leadMs: number) {
  const plan = planOf(jobs);
  const [before, fence] = [state(), new Fence({ folder: ofTest.path })];
  const prepared = await fence.inside(() => prepareJobs(plan, ofTest.path));
  expect(fence.allowsLead(leadMs), fence.whyNot).toBe(true);
  await fence.inside(prepared.run);
  prepared.close();
  fence.close();
  return { before, fence };
}

/** Only the supervisor can fence a shell that runs already, and a machine without a C compiler has no supervisor. */
const canFenceShell = 'path' in supervisorProgram();
const aFenceableJob = aJob.filter(([job]) => canFenceShell || job !== 'child-held');

test('the clock may lead beside a running shell only if the supervisor fences that shell', async () => {
  const fence = new Fence({ folder: ofTest.path });
  const prepared = await fence.inside(() => prepareJobs(planOf([['child-held', 'a.log', 'sync']]), ofTest.path));
  const mayLead = fence.allowsLead(MAX_UNFENCED_LEAD_MS + 1);
  prepared.close();
  fence.close();
  expect(mayLead, fence.whyNot).toBe(canFenceShell);
});

test('nothing outside changes, and the fence says that it has kept something from the program', () =>
  fc.assert(
    fc.asyncProperty(fc.array(aFenceableJob, { minLength: 1, maxLength: 6 }), async (jobs) => {
      const { before, fence } = await runJobs(jobs, MAX_UNFENCED_LEAD_MS + 1);
      expect(state()).toEqual(before);
      expect(fence.interference.refused ?? fence.interference.ignored[0]).toBeDefined();
    }),
    { seed: seedOr(1), numRuns: runsOf(100) },
  ));

test.each(JOBS)('up to ten minutes, the job %s changes the outside', async (job) => {
  const { before } = await runJobs([[job, 'a.log', 'callback']], MAX_UNFENCED_LEAD_MS);
  await waitUntil(async () => JSON.stringify(state()) !== JSON.stringify(before), 30_000);
  expect(state()).not.toEqual(before);
});

test('an ignored change succeeds, and other code of the process is not fenced', async () => {
  planOf([]);
  const [fence, log] = [raisedFence(), join(elsewhere, 'a.log')];
  await fence.inside(async () => {
    await fs.promises.writeFile(`${log}.new`, 'new');
    await fs.promises.rename(`${log}.new`, log);
    expect(() => fs.unlinkSync(`${log}.missing`)).toThrow('ENOENT');
  });
  fs.appendFileSync(log, '!');
  expect([fs.readFileSync(log, 'utf8'), fence.interference.ignored, fence.interference.refused]).toEqual([
    'the data of a.log!',
    [`${fs.realpathSync(log)}.new`, fs.realpathSync(log)],
    undefined,
  ]);
});

test('a new temporary folder, and a server in this process, belong to the test', async () => {
  const server = createServer((_, response) => response.end('paid')).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  const fence = raisedFence();
  const seen = await fence.inside(async () => {
    await using made = await fs.promises.mkdtempDisposable(join(tmpdir(), 'fenced-'));
    fs.writeFileSync(join(made.path, 'file'), 'kept');
    const session = connect(`http://127.0.0.1:${Object(server.address()).port}`);
    return [
      fs.readFileSync(join(made.path, 'file'), 'utf8'),
      await text(session.request()).finally(() => session.close()),
    ];
  });
  expect([seen, fence.interference.ignored, fence.interference.refused]).toEqual([['kept', 'paid'], [], undefined]);
});

test('a link in the test leads no removal outside, also with a slash at its end', () => {
  planOf([]);
  const [before, link] = [state(), join(ofTest.path, 'logs')];
  fs.symlinkSync(join(elsewhere, 'old'), link);
  raisedFence().inside(() => fs.rmSync(`${link}/`, { recursive: true, force: true }));
  expect(state()).toEqual(before);
});

test('a program that is not installed is missing as ever', async () => {
  const fence = raisedFence();
  await expect(fence.inside(() => promisify(execFile)('no-such-tool'))).rejects.toMatchObject({ code: 'ENOENT' });
  expect(fence.interference.refused).toBeUndefined();
});

test('a new thread is still the main module, and gets work through a port', async () => {
  const code = `require('node:worker_threads').workerData.once('message', function (n) { this.postMessage([n, require.main === module]); });`;
  const [file, fence, { port1, port2 }] = [ofTest.written('thread.cjs', code), raisedFence(), new MessageChannel()];
  const response = await fence.inside(() => {
    new Worker(file, { workerData: port2, transferList: [port2], execArgv: [] });
    port1.postMessage(7);
    return once(port1, 'message');
  });
  expect([response, fence.interference.refused]).toEqual([[[7, true]], undefined]);
});

test('a job that outlives its case and the folder of its fence changes nothing, and says so', async () => {
  planOf([]);
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => printed.mockRestore());
  const [before, fence, log] = [state(), raisedFence(), join(elsewhere, 'a.log')];
  const job = fence.inside(async () => {
    await Promise.resolve();
    await fs.promises.writeFile(`${log}.new`, 'new', { flag: 'wx' });
    await fs.promises.appendFile(log, 'late');
    await fs.promises.unlink(log);
  });
  fence.close();
  fs.rmSync(fence.journal.folder, { recursive: true });
  await job;
  expect(state()).toEqual(before);
  expect(String(printed.mock.calls)).toContain(`the changes to ${fs.realpathSync(log)} were ignored`);
});

test('the signal 0, and a signal within the test, pass', async () => {
  const [fence, child] = [raisedFence(), spawn('/bin/sh', ['-c', 'read -r _'], { detached: true })];
  await once(child, 'spawn');
  fence.inside(() => process.kill(pid, 0));
  fence.journal.add('started', `${child.pid}\tsh`);
  fence.inside(() => process.kill(-Number(child.pid), 'SIGTERM'));
  expect([await once(child, 'exit'), fence.interference.ignored]).toEqual([[null, 'SIGTERM'], []]);
});

test.each([
  ['a log that is only written', (log: string) => fs.appendFileSync(log, 'line'), false],
  [
    'a file that is read afterwards',
    (log: string) => [fs.appendFileSync(log, 'line'), fs.readFileSync(log, 'utf8')],
    true,
  ],
  ['a file that is read as a stream', (log: string) => [fs.writeFileSync(log, 'new'), fs.openSync(log, 'r')], true],
  ['a new file', (log: string) => fs.writeFileSync(`${log}.new`, ''), true],
  ['a removal', (log: string) => fs.unlinkSync(log), true],
])('whether the program could notice %s', (_, change, isNoticeable) => {
  planOf([]);
  const fence = raisedFence();
  fence.inside(() => change(join(elsewhere, 'a.log')));
  const { ignored, noticeable } = fence.interference;
  expect([ignored.length, noticeable !== undefined]).toEqual([1, isNoticeable]);
});

test('what a program has made in a temporary folder is discarded with a raised fence', () => {
  const fence = raisedFence();
  const made = fence.inside(() => fs.mkdtempSync(join(tmpdir(), 'outbox-')));
  fence.close();
  expect([fs.existsSync(made), fs.existsSync(ofTest.path)]).toEqual([false, true]);
});

test('a server that the user has named can be reached', async () => {
  const [plan, fence] = [planOf([['connect', 'a.log', 'sync']]), raisedFence()];
  await fence.admit({ host: 'localhost', port });
  await fence.inside(async () => (await prepareJobs(plan, ofTest.path)).run());
  await waitUntil(async () => state().heard !== '', 30_000);
  expect([state().heard, fence.interference.refused]).toEqual(['delete', undefined]);
});

test('a file outside is found under the descriptor that a file of the test has had', () => {
  const [elsewhere, fence] = [folder(), raisedFence()];
  onTestFinished(elsewhere.remove);
  const isListed = () =>
    fence
      .inside(() => writableFilesOutside(currentGuard() ?? expect.unreachable()))
      .some(({ name }) => name.endsWith('/books'));
  const own = fs.openSync(join(ofTest.path, 'books'), 'w+');
  expect(isListed()).toBe(false);
  fs.closeSync(own);
  const foreign = fs.openSync(join(elsewhere.path, 'books'), 'w+');
  onTestFinished(() => fs.closeSync(foreign));
  expect(isListed()).toBe(true);
});

test('a file that the harness keeps open for an earlier run is not taken for the database of an addon', () => {
  const earlierRun = folder();
  const descriptor = openHarnessFile(join(earlierRun.path, 'time'));
  onTestFinished(earlierRun.remove);
  const writableFiles = () => raisedFence().inside(() => writableFilesOutside(currentGuard() ?? expect.unreachable()));
  const isListed = () => writableFiles().some(({ name }) => name.endsWith('/time'));
  expect(isListed()).toBe(false);
  closeHarnessFile(descriptor);
  const ofAddon = fs.openSync(join(earlierRun.path, 'time'), 'w+');
  onTestFinished(() => fs.closeSync(ofAddon));
  expect(isListed()).toBe(true);
});
