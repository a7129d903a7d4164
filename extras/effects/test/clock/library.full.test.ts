/** The C library against real runtimes and servers: what waits for 15 minutes sleeps at minute 10, and has woken at minute 16. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { provideLibrary } from '../../../../conformance/harness/clock/compiled.ts';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { DAY, MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { tester } from '../tested.ts';
import { HERE } from './files.ts';

const { folder } = tester();
const WAITS = join(HERE, 'programs/waits.c');
const clock = new SharedClock(folder);
const options = { cwd: folder, env: { ...process.env, ...clock.environment } };
let followers: Followers;

beforeAll(() => void execFileSync('cc', ['-o', join(folder, 'waits'), WAITS, '-pthread']));
afterAll(() => clock.close());
beforeEach(() => {
  clock.takeNewReports();
  followers = new Followers(clock);
  clock.advance(DAY);
});

const shell = (command: string): string => String(execFileSync('sh', ['-c', command], options)).trim();

function started(command: string) {
  const child = spawn('sh', ['-c', `exec ${command}`], { ...options, stdio: 'ignore' });
  followers.add(child.pid);
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

async function pass(minutes: number): Promise<void> {
  await followers.rest(() => false);
  clock.advance(minutes * MINUTE);
  await followers.rest(() => false);
}

it.each([
  ...[...readFileSync(WAITS, 'utf8').matchAll(/^ +WAY\((\w+)/gm)].map(([, way]) => `./waits ${way}`),
  'sleep 900',
  `sh -c '! timeout 900 sleep 9999'`,
  `node -e 'setTimeout(() => {}, 900e3)'`,
  `node -e 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900e3)'`,
  `python3 -c 'import threading; threading.Timer(900, print).start()'`,
  `python3 -c 'import asyncio; asyncio.run(asyncio.sleep(900))'`,
  'java Sleep.java',
])(
  '%s wakes in time',
  async (command) => {
    writeFileSync(
      join(folder, 'Sleep.java'),
      'class S { public static void main(String[] a) throws Exception { Thread.sleep(900000); } }',
    );
    const child = started(command);
    const exited = once(child, 'exit');
    await pass(10);
    expect(child.exitCode).toBeNull();
    await pass(6);
    expect([await exited, followers.whyNot]).toEqual([[0, null], undefined]);
  },
  60_000,
);

it.each([
  ['fgets', 'read'],
  ['raw', 'ppoll'],
])('knows that ./waits %s does not follow the clock', async (way, call) => {
  started(`./waits ${way}`);
  await pass(16);
  expect(followers.whyNot).toMatch(
    `waits does not follow the clock: it waits with a timeout in the system call ${call},`,
  );
});

it('knows that a timerfd which a raw system call has set does not follow the clock', async () => {
  const setTime = process.arch === 'x64' ? 286 : 86;
  const timer = `c.syscall(${setTime}, timer, 0, (ctypes.c_long * 4)(0, 0, 9000, 0), None)`;
  started(
    `python3 -c 'import ctypes, os; c = ctypes.CDLL(None); timer = c.timerfd_create(1, 0); ${timer}; os.read(timer, 8)'`,
  );
  await pass(16);
  expect(followers.whyNot).toMatch('does not follow the clock: it sets a timerfd');
});

it.each([
  ['an alarm', 'while True: signal.alarm(60); time.sleep(3)'],
  ['a thread', 'while True: dog = threading.Timer(60, os._exit, [1]); dog.start(); time.sleep(3); dog.cancel()'],
])('wakes a sleeper before its watchdog, which is %s, although one jump passes both', async (_, loop) => {
  const child = started(`python3 -c 'import os, signal, threading, time\n${loop}'`);
  for (let jumps = 0; jumps < 20; jumps++) await pass(30);
  expect([child.exitCode, child.signalCode]).toEqual([null, null]);
});

it('sends no signal to the id of a process that was killed in its sleep, since another may have that by now', async () => {
  const child = started('sleep 900');
  await pass(10);
  child.kill('SIGKILL');
  await once(child, 'exit');
  const wake = vi.spyOn(clock.waker, 'wake');
  onTestFinished(() => wake.mockRestore());
  clock.advance(6 * MINUTE);
  await followers.rest(() => false);
  expect(wake.mock.calls.flat(2).map(({ pid }) => pid)).not.toContain(child.pid);
});

it('does not kill a bystander that has got the id of a process which no poll has seen end', () => {
  const namespace = ['--user', '--map-root-user', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const printed = execFileSync('unshare', [
    ...namespace,
    process.execPath,
    join(HERE, 'programs/reused-id.ts'),
    folder,
  ]);
  expect(JSON.parse(String(printed))).toEqual({ hasSameId: true, hasSurvived: true, isFollowed: false });
});

it('sends no signal to another process whose id a program has in its own PID namespace', async () => {
  const bystander = spawn('sleep', ['900'], { stdio: 'ignore' });
  onTestFinished(() => void bystander.kill('SIGKILL'));
  const pid = Number(bystander.pid);
  const withThatId = `echo ${pid - 1} > /proc/sys/kernel/ns_last_pid; sleep 900 & wait`;
  started(`unshare --user --map-root-user --pid --fork --kill-child --mount-proc sh -c '${withThatId}'`);
  await vi.waitFor(() => expect(clock.sleepOf(pid)).toBeDefined(), { timeout: 60_000 });
  await pass(16);
  await pass(16);
  expect([bystander.exitCode, bystander.signalCode]).toEqual([null, null]);
  expect(followers.whyNot).toContain('sleep does not follow the clock');
});

it('follows a process although the path of the clock is not ASCII', async () => {
  const own = new Followers(new SharedClock(mkdtempSync(join(folder, 'josé-'))));
  const child = spawn('sleep', ['900'], { env: { ...process.env, ...own.clock.environment }, stdio: 'ignore' });
  onTestFinished(() => {
    child.kill('SIGKILL');
    own.close();
  });
  await vi.waitFor(() => expect(own.clock.sleepOf(Number(child.pid))).toBeDefined(), { timeout: 60_000 });
  await own.rest(() => false);
  expect(own.nextDeadline).toBeLessThan(Infinity);
  expect(own.whyNot).toBeUndefined();
});

it('once closed, leaves alone the files that have got its descriptors', () => {
  const own = new SharedClock(folder);
  own.close();
  const paths = ['first', 'second'].map((name) => join(folder, name));
  for (const path of paths) writeFileSync(path, 'a line\n');
  const descriptors = paths.map((path) => openSync(path, 'r+'));
  own.advance(DAY);
  expect([own.sleepOf(process.pid), own.takeNewReports()]).toEqual([undefined, []]);
  own.close();
  expect(descriptors.map((descriptor) => readFileSync(descriptor, 'utf8'))).toEqual(['a line\n', 'a line\n']);
  for (const descriptor of descriptors) closeSync(descriptor);
});

it("takes a file that is made just after a jump for new, however far the kernel's stamps are behind", () => {
  const ages: number[] = [];
  for (let round = 0; round < 20; round++) {
    clock.advance(DAY);
    writeFileSync(join(folder, `made-${round}`), '');
    ages.push(Number(shell(`echo $(( $(date +%s) - $(stat -c %Y made-${round}) ))`)));
  }
  expect(ages.filter((seconds) => seconds > 600)).toEqual([]);
});

it('lets a signal interrupt a wait', async () => {
  const child = started(`python3 -c 'import signal, time; signal.signal(10, lambda *_: exit(7)); time.sleep(900)'`);
  await pass(1);
  child.kill('SIGUSR1');
  expect(await once(child, 'exit')).toEqual([7, null]);
});

it.each([
  'echo $((($(date +%s) - $(stat -c %Y lock)) / 600))',
  `node -p 'Math.trunc(Math.abs(Date.now() - fs.statSync("lock").mtimeMs) / 600e3)'`,
  `python3 -c 'import os, time; print(int((time.time() - os.path.getmtime("lock")) / 600))'`,
])('lets a file age with the clock: %s', async (age) => {
  expect(shell(`sleep 0.1; touch lock; sleep 0.1; ${age}`)).toBe('0');
  await pass(31);
  expect(shell(age)).toBe('3');
});

it.each([
  ['postgres', 'select pg_sleep(900)', 'select extract(epoch from now()) as now'],
  ['mysql', 'select sleep(900)', 'select unix_timestamp() as now'],
] as const)(
  'moves the time of %s, and sets it back',
  async (kind, sleep, now) => {
    const server = new DatabaseServer({ kind }, folder, clock.environment);
    onTestFinished(() => server.close());
    const link = await server.engine.connect(await server.account(), undefined);
    const minutesAhead = async () => (1000 * Number((await link.rows(now))[0]?.now) - Date.now()) / MINUTE;
    for (const before of [() => clock.advance(2 * DAY), () => clock.reset()]) {
      before();
      const slept = link.rows(sleep);
      await pass(10);
      expect(await Promise.race([slept, 'asleep'])).toBe('asleep');
      await pass(6);
      await slept;
      expect(await minutesAhead()).toBeCloseTo(clock.offset / MINUTE, 0);
    }
    expect(followers.whyNot).toBeUndefined();
  },
  90_000,
);

it('lets a key of Redis expire', async () => {
  started('redis-server --port 0 --unixsocket redis.sock');
  await pass(0);
  shell('redis-cli -s redis.sock set lock 1 ex 900');
  await pass(10);
  expect(shell('redis-cli -s redis.sock exists lock')).toBe('1');
  await pass(6);
  expect(shell('redis-cli -s redis.sock exists lock')).toBe('0');
});

it('knows afterwards that a short program with a cleared environment has ignored the clock', () => {
  shell('env -i date');
  expect(followers.whyNot).toBe('date does not follow the clock: it was started without LD_PRELOAD or FINALITY_CLOCK');
});

it('replaces no wait and no reading of the time that its header does not name', () => {
  const header = readFileSync(join(HERE, '../../../../conformance/harness/clock/library/clock.h'), 'utf8');
  const symbols = shell(`nm --dynamic --defined-only --format=just-symbols ${clock.environment.LD_PRELOAD}`);
  const isOtherForm = (name: string) => /^_|64$/.test(name);
  const isOnlyWatched = (name: string) =>
    /exec|spawn|^socket$|setsockopt|signal|broadcast|timer_(create|delete)/.test(name);
  const functions = symbols.split('\n').filter((name) => !isOtherForm(name) && !isOnlyWatched(name));
  expect(functions).toContain('thrd_sleep');
  expect(functions.filter((name) => !header.includes(`\`${name}\``))).toEqual([]);
});

it('is compiled anew if its copy in the cache is empty', () => {
  vi.stubEnv('XDG_CACHE_HOME', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const cache = join(folder, 'composite-finality');
  provideLibrary(join(folder, 'first.so'));
  for (const name of readdirSync(cache)) writeFileSync(join(cache, name), '');
  provideLibrary(join(folder, 'second.so'));
  expect(readFileSync(join(folder, 'second.so'), 'latin1').slice(1, 4)).toBe('ELF');
});

it('a parent that looks after its child every second does not take a jump for its silence', async () => {
  const master = started(`python3 -B ${join(HERE, 'programs/master.py')}`);
  await pass(5);
  await pass(5);
  expect(master.exitCode).toBeNull();
});

it('a wait in the epoll of Python that was woken early still gets its next event', async () => {
  const pipe = join(folder, 'event');
  shell(`mkfifo ${pipe}`);
  const wait = `import os, select; e = select.epoll(); e.register(os.open("${pipe}", os.O_RDWR), select.EPOLLIN | select.EPOLLONESHOT); assert e.poll(900)`;
  const child = started(`python3 -c '${wait}'`);
  await pass(5);
  const { pid = 0 } = child;
  await clock.waker.wake([{ pid, tid: pid }]);
  await followers.rest(() => false);
  writeFileSync(pipe, 'x');
  await vi.waitFor(() => expect(child.exitCode).toBe(0), 20_000);
});
