/**
 * Run this in a PID namespace, with a folder. A process on the clock is killed in its sleep, and a bystander gets its id before the clock jumps. Prints
 * whether the bystander has survived, and whether it is taken for a process of the program.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Followers } from '../../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../../conformance/harness/clock/shared-clock.ts';

const clock = new SharedClock(String(process.argv[2]));
const followers = new Followers(clock);
const child = spawn('sleep', ['900'], { env: { ...process.env, ...clock.environment } });
const pid = Number(child.pid);
while (clock.sleepOf(pid) === undefined) await sleep(10);
followers.add(pid);
child.kill('SIGKILL');
await once(child, 'exit');

/** The start of a process is known to a hundredth of a second. */
await sleep(50);
writeFileSync('/proc/sys/kernel/ns_last_pid', String(pid - 1));
const bystander = spawn('sleep', ['900']);
const ended = once(bystander, 'exit');
clock.advance(1_000_000);
await followers.rest(() => false);
const isFollowed = followers.programIds.includes(pid);
bystander.kill('SIGTERM');
const [, signal] = await ended;
process.stdout.write(
  JSON.stringify({ hasSameId: bystander.pid === pid, hasSurvived: signal === 'SIGTERM', isFollowed }),
);
followers.close();
