/** The launcher with real programs: in Go, linked statically and dynamically, and in C, linked statically. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { tracerOf } from '../../../../conformance/harness/clock/threads.ts';
import { DAY, MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { readProcFile, signalIgnoringErrors, withDescendants } from '../../../../conformance/io/launch/tree.ts';
import { folder } from '../../../bin/folder.ts';

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const TIMERS = at('programs/timers.go');
const WAITS = at('../../../../extras/effects/test/clock/programs/waits.c');
const SLOWLY = { timeout: 60_000 };

const { path, remove } = folder();
let followers: Followers;

beforeAll(() => {
  const build = (program: string, words: string[], env = {}) =>
    execFileSync(program, words, { cwd: path, env: { ...process.env, ...env } });
  build('go', ['build', '-o', 'static', TIMERS], { CGO_ENABLED: '0' });
  build('go', ['build', '-o', 'dynamic', '-ldflags=-s -w', TIMERS], { CGO_ENABLED: '1', CC: 'cc' });
  build('cc', ['-o', 'waits', WAITS, '-static', '-pthread']);
  build('cc', ['-o', 'no-ptrace', at('programs/no-ptrace.c')]);
  chmodSync(path, 0o755);
}, 300_000);
afterAll(remove);
beforeEach(() => {
  followers = new Followers(new SharedClock(path));
  followers.clock.advance(DAY);
});
afterEach(() => followers.close());

const options = () => ({ cwd: path, env: { ...process.env, ...followers.clock.environment } });
const shell = (command: string): string => String(execFileSync('sh', ['-c', command], options())).trim();
const isAlive = (pid: number): boolean => /\) [^Z]/.test(readProcFile(`${pid}/stat`));

function started(command: string, more = {}) {
  const child = spawn('sh', ['-c', command], { ...options(), detached: true, ...more });
  const pid = Number(child.pid);
  let output = '';
  child.stdout.on('data', (bytes) => (output += bytes));
  onTestFinished(() => signalIgnoringErrors(-pid, 'SIGKILL'));
  const printed = (text: string) => vi.waitFor(() => expect(output).toContain(text), SLOWLY);
  /** Resolves with the id of the program itself. */
  const ready = () => printed('ready').then(() => Number(/ready (\d+)/.exec(output)?.[1]));
  return { child, pid, exited: once(child, 'exit'), printed, ready, output: () => output };
}

async function pass(ms: number): Promise<void> {
  await followers.rest(() => false);
  followers.clock.advance(ms);
  await followers.rest(() => false);
}

async function expectToFireAfterAWeek(program: ReturnType<typeof started>): Promise<void> {
  await program.ready();
  await pass(7 * DAY - 2 * MINUTE);
  expect(program.output()).not.toContain('fired');
  await pass(3 * MINUTE);
  await program.printed('fired');
  expect(followers.whyNot).toBeUndefined();
}

describe.each(['static', 'dynamic'])('a %s program in Go', (binary) => {
  it.each(['Sleep', 'After', 'Ticker', 'AfterFunc', 'WithTimeout', 'SetDeadline', 'sweep'])(
    'ends %s after a jump, and not early',
    (way) => expectToFireAfterAWeek(started(`exec ./${binary} ${way}`)),
  );

  it('reads the same time from the runtime, from the kernel and from a new file', () => {
    const hoursAhead = (seconds: string) => Math.round((1000 * Number(seconds) - Date.now()) / (60 * MINUTE));
    expect(shell(`./${binary} times`).split(' ').map(hoursAhead)).toEqual([24, 24, 24, 24]);
  });
});

it.each([
  ['a shell that stays', 'true; ./static Sleep; true'],
  ['a search of the PATH with a cleared environment', 'env -i PATH=/bin:. static Sleep'],
  ['Python', `python3 -c 'import subprocess; subprocess.run(["./static", "Sleep"])'`],
  ['posix_spawn', `python3 -c 'import os; os.posix_spawn("./static", ["static", "Sleep"], os.environ); os.wait()'`],
  ['Node', `node -e 'child_process.spawn("./dynamic", ["Sleep"], { stdio: "inherit" })'`],
  ['Go and a shell', `./static run sh -c './dynamic Sleep; true'`],
  ['a parent that has ended', './static leave ./static Sleep'],
])('moves the clock of a program behind %s', (_, command) => expectToFireAfterAWeek(started(command)));

it('needs no privileges', () => {
  const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
  return expectToFireAfterAWeek(started('exec ./static Sleep', user));
});

it('moves the clock behind `go run`, and leaves the real time to the cache of Go', async () => {
  followers.clock.advance(30 * DAY);
  const cache = join(path, 'cache');
  writeFileSync(
    join(path, 'small.go'),
    'package main\nimport "time"\nfunc main() { println("ready"); time.Sleep(168 * time.Hour); println("fired") }',
  );
  const program = started(`GOCACHE=${cache} go run small.go 2>&1`);
  await vi.waitFor(() => expect(program.output()).toContain('ready'), { timeout: 280_000 });
  await expectToFireAfterAWeek(program);
  await program.exited;
  const trimmedAt = 1000 * Number(readFileSync(join(cache, 'trim.txt'), 'utf8'));
  expect(Math.abs(trimmedAt - Date.now())).toBeLessThan(DAY / 2);
}, 300_000);

it('leaves the other programs of a command to the library, also below a program in Go', async () => {
  const script = `import os, signal; signal.signal(14, lambda *_: print("fired")); signal.alarm(604800); print("ready"); signal.pause()`;
  await expectToFireAfterAWeek(started(`./static run python3 -uc '${script}'`));
  const seconds = Number(shell('./dynamic run date +%s'));
  expect(Math.round((1000 * seconds - Date.now()) / DAY)).toBe(8);
  expect(shell('./static exit 0; grep TracerPid /proc/self/status')).toBe('TracerPid:\t0');
});

describe('a static program in C', () => {
  const UNMOVED: Record<string, string> = {
    timerfd: 'a timerfd',
    setitimer: 'a timer of setitimer',
    alarm: 'an alarm',
    timer_settime: 'a timer of timer_create',
    recv: "a socket's timeout",
  };
  const MOVED = [
    ...['sleep', 'clock_nanosleep', 'poll', 'ppoll', 'select', 'epoll_wait', 'futex', 'sigtimedwait', 'semtimedop'],
    ...['pthread_cond_timedwait', 'pthread_cond_clockwait', 'sem_timedwait', 'mq_timedreceive', 'processor_timer'],
  ];

  it.each(MOVED)('ends %s in time, also if it was stopped meanwhile', async (way) => {
    const { child, pid, exited } = started(`exec ./waits ${way}`);
    await vi.waitFor(
      () => expect(withDescendants(pid).some((each) => followers.clock.sleepOf(each))).toBe(true),
      SLOWLY,
    );
    await pass(10 * MINUTE);
    /** Linux ends these three with EINTR after a stop. */
    if (!['epoll_wait', 'sigtimedwait', 'semtimedop'].includes(way)) {
      signalIgnoringErrors(-pid, 'SIGSTOP');
      await pass(MINUTE);
      signalIgnoringErrors(-pid, 'SIGCONT');
    }
    await pass(2 * MINUTE);
    expect(child.exitCode).toBeNull();
    await pass(4 * MINUTE);
    expect([await exited, followers.whyNot]).toEqual([[0, null], undefined]);
  });

  it.each(Object.entries(UNMOVED))('is reported if it waits by %s', async (way, timer) => {
    started(`exec ./waits ${way}`);
    await vi.waitFor(
      () => expect(followers.whyNot).toContain(`waits does not follow the clock: it uses ${timer},`),
      SLOWLY,
    );
  });
});

describe('the clock is known not to move', () => {
  it.each([
    ['./static alarm', 'static does not follow the clock: it uses an alarm,'],
    ['./static run env -i date', 'date does not follow the clock: it was started without LD_PRELOAD'],
    ['cp static docker; ./docker exit 0', 'docker does not follow the clock: what it runs in a container keeps'],
    ['cp static own; chmod u+s own; ./own exit 0', 'it is written in Go, and the launcher could not start it'],
  ])('after %s', (command, why) => {
    shell(command);
    expect(followers.whyNot).toContain(why);
  });

  it('where tracing is refused, and the program runs all the same', () => {
    expect(shell('./no-ptrace ./static exit 7; echo $?')).toBe('7');
    expect(followers.whyNot).toBe(
      'static does not follow the clock: it needs to be traced, and this system or a debugger does not allow ptrace (Operation not permitted)',
    );
  });

  it('on another processor', () => {
    const arch = vi.spyOn(process, 'arch', 'get').mockReturnValue('arm64');
    followers.close();
    followers = new Followers(new SharedClock(path));
    arch.mockRestore();
    expect(shell('./static exit 7; echo $?')).toBe('7');
    expect(followers.whyNot).toMatch(
      /it is written in Go, and the launcher .* needs x86-64, and this machine is arm64/,
    );
  });
});

describe('as without the launcher', () => {
  it('the parent sees the exit code, and the signal that has ended the program', async () => {
    expect(await started('exec ./static exit 42').exited).toEqual([42, null]);
    const program = started('exec ./static Sleep');
    await program.ready();
    program.child.kill('SIGTERM');
    expect(await program.exited).toEqual([null, 'SIGTERM']);
  });

  it.each([
    ['process', 1],
    ['group', -1],
  ])('each signal to the %s arrives once', async (_, sign) => {
    const program = started('exec ./static signals');
    await program.ready();
    for (let count = 1; count <= 10; count++) {
      signalIgnoringErrors(sign * program.pid, 'SIGTERM');
      await followers.rest(() => false);
      await program.printed('terminated\n'.repeat(count));
    }
    program.child.kill('SIGUSR1');
    await program.printed('user defined');
    expect(program.output().match(/terminated/g)).toHaveLength(10);
  });

  it.each([
    ['process', 1],
    ['group', -1],
  ])('SIGKILL to the %s leaves no process', async (_, sign) => {
    const program = started('exec ./static Sleep');
    await program.ready();
    const processes = withDescendants(program.pid);
    signalIgnoringErrors(sign * program.pid, 'SIGKILL');
    expect(await program.exited).toEqual([null, 'SIGKILL']);
    await vi.waitFor(() => expect(processes.filter(isAlive)).toEqual([]), SLOWLY);
  });

  it('a daemon outlives the kill of the group, and its tracer ends with it', async () => {
    const program = started('./static leave ./static Sleep; sleep 9999999');
    const daemon = await program.ready();
    const tracer = Number(tracerOf(daemon));
    onTestFinished(() => void (isAlive(daemon) && signalIgnoringErrors(daemon, 'SIGKILL')));
    await followers.rest(() => false);
    signalIgnoringErrors(-program.pid, 'SIGKILL');
    await expectToFireAfterAWeek(program);
    await vi.waitFor(() => expect([daemon, tracer].filter(isAlive)).toEqual([]), SLOWLY);
  });

  it('a stopped program fires no timer until it goes on', async () => {
    const program = started('exec ./static Sleep');
    await program.ready();
    await followers.rest(() => false);
    signalIgnoringErrors(-program.pid, 'SIGSTOP');
    await pass(8 * DAY);
    expect(program.output()).not.toContain('fired');
    signalIgnoringErrors(-program.pid, 'SIGCONT');
    await followers.rest(() => false);
    await program.printed('fired');
    expect(followers.whyNot).toBeUndefined();
  });
});
