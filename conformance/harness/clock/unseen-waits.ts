/**
 * Finds a thread that waits with a timeout of which the clock's library knows nothing, and which therefore runs in real time. /proc/PID/task/TID/syscall shows
 * the number and the arguments of the system call that a thread is in. `SYSTEM_CALLS` says where each call has its timeout.
 */
import { readdirSync, readlinkSync } from 'node:fs';
import { readProcFile, undefinedIfThrows } from '../../io/launch/tree.ts';
import type { ThreadId } from './waker.ts';

/** Where a system call has its timeout: always, as a pointer or a number of ms at this index, or in its socket. */
type Timeout = 'always' | { readonly pointer: number } | { readonly ms: number } | 'read' | 'write';

/** Each row has the call's name, its numbers on x86-64 and on arm64, and the place of its timeout. */
const SYSTEM_CALLS: readonly (readonly [string, number, number | undefined, Timeout])[] = [
  ['nanosleep', 35, 101, 'always'],
  ['clock_nanosleep', 230, 115, 'always'],
  ['poll', 7, undefined, { ms: 2 }],
  ['ppoll', 271, 73, { pointer: 2 }],
  ['select', 23, undefined, { pointer: 4 }],
  ['pselect6', 270, 72, { pointer: 4 }],
  ['epoll_wait', 232, undefined, { ms: 3 }],
  ['epoll_pwait', 281, 22, { ms: 3 }],
  ['epoll_pwait2', 441, 441, { pointer: 3 }],
  ['futex', 202, 98, { pointer: 3 }],
  ['futex_waitv', 449, 449, { pointer: 3 }],
  ['rt_sigtimedwait', 128, 137, { pointer: 2 }],
  ['semtimedop', 220, 192, { pointer: 3 }],
  ['mq_timedsend', 242, 182, { pointer: 4 }],
  ['mq_timedreceive', 243, 183, { pointer: 4 }],
  ['io_getevents', 208, 4, { pointer: 4 }],
  ['io_pgetevents', 333, 292, { pointer: 4 }],
  ['io_uring_enter', 426, 426, 'always'],
  ['read', 0, 63, 'read'],
  ['readv', 19, 65, 'read'],
  ['recvfrom', 45, 207, 'read'],
  ['recvmsg', 47, 212, 'read'],
  ['recvmmsg', 299, 243, 'read'],
  ['splice', 275, 76, 'read'],
  ['write', 1, 64, 'write'],
  ['writev', 20, 66, 'write'],
  ['sendto', 44, 206, 'write'],
  ['sendmsg', 46, 211, 'write'],
  ['sendmmsg', 307, 269, 'write'],
  ['sendfile', 40, 71, 'write'],
  ['connect', 42, 203, 'write'],
];

function systemCallOf(number: string): (typeof SYSTEM_CALLS)[number] | undefined {
  return SYSTEM_CALLS.find(([, onX64, onArm64]) => number === String(process.arch === 'arm64' ? onArm64 : onX64));
}

const FUTEX_PRIVATE_FLAG = 0x80;

/** A thread is *parked* if only another one of its process can wake it, as in an idle pool. `systemCall` is as /proc shows it. */
export function isParkedIn(systemCall: string): boolean {
  const [number = '', , operation, , timeout] = systemCall.split(' ');
  return timeout === '0x0' && (Number(operation) & FUTEX_PRIVATE_FLAG) !== 0 && systemCallOf(number)?.[0] === 'futex';
}

/**
 * The name of the timed system call in which the thread sleeps; undefined if it is in none. `socketTimeouts` has an entry such as
 * `read socket:[123]` for each timeout of a socket.
 */
export function timedCallOf({ pid, tid }: ThreadId, socketTimeouts: ReadonlySet<string>): string | undefined {
  const [number = '', ...words] = readProcFile(`${pid}/task/${tid}/syscall`).trim().split(' ');
  const [name, , , timeout] = systemCallOf(number) ?? [];
  if (timeout === undefined || timeout === 'always') return name;
  const argument = (index: number) => BigInt(words[index] ?? 0);
  if (typeof timeout === 'string') {
    const file = undefinedIfThrows(() => readlinkSync(`/proc/${pid}/fd/${argument(0)}`));
    return socketTimeouts.has(`${timeout} ${file}`) ? name : undefined;
  }
  const isTimed =
    'pointer' in timeout ? argument(timeout.pointer) !== 0n : BigInt.asIntN(32, argument(timeout.ms)) > 0n;
  return isTimed ? name : undefined;
}

/** The descriptors of the process that are armed timers. A wait for such a timer has no timeout of its own. */
export function armedTimersOf(pid: number): readonly string[] {
  return (undefinedIfThrows(() => readdirSync(`/proc/${pid}/fd`)) ?? [])
    .filter(
      (descriptor) => undefinedIfThrows(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) === 'anon_inode:[timerfd]',
    )
    .filter((descriptor) => /^it_value: \((?!0, 0\))/m.test(readProcFile(`${pid}/fdinfo/${descriptor}`)));
}
