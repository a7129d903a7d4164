/**
 * Finds and kills all that a command has started. Its processes carry a tag, which is a random and huge limit on their
 * resident memory. Linux does not enforce that limit, and a daemon inherits it although it leaves its group and clears its
 * environment. If a hard limit (`ulimit -m`) forbids the tag, a variable holds it, which a daemon may clear. On other systems no
 * process is found, and only the group can be killed.
 */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** A tag is the value of that limit, in KiB. */
export type ProcessTag = number;

/** The most rounds of killing. A process may start another while it is being killed, and one that never stops doing so is given up on. */
const MAX_ROUNDS = 20;
/** Up to this many process numbers are tried one by one, which is faster than listing all processes. */
const FEW_PIDS = 64;

export const newProcessTag = (): ProcessTag => 2 ** 40 + randomInt(2 ** 40);

/** What a shell runs first, so that it and its descendants carry the tag. */
export const shellPrefixSettingTag = (tag: ProcessTag): string =>
  process.platform === 'linux' ? `ulimit -S -m ${tag} 2>/dev/null || export FINALITY_TAG=${tag}; ` : '';

/** The running processes from `firstPid` on that have a wanted tag, and their children, whose limits `su` may have reset. */
export function findTaggedProcesses(isWanted: (tag: ProcessTag) => boolean, firstPid = 1): readonly number[] {
  const tagged = pidsStartedSince(firstPid).filter((pid) => isWanted(tagOf(pid)));
  return [...new Set(tagged.flatMap(withDescendants))].filter(isRunning);
}

/** False for a zombie, and for a process that is gone. */
export const isRunning = (pid: number): boolean => /\) [^Z] [^)]*$/.test(readProcFile(`${pid}/stat`));

/** Returns the process and its descendants, as far as they run. */
export const runningTreeOf = (pid: number): readonly number[] => withDescendants(pid).filter(isRunning);

/** Sends SIGKILL to `foundFirst`, and then to what `find` returns, until it returns nothing new. */
export function killUntilNoneFound(find: () => readonly number[], foundFirst = find()): void {
  const killed = new Set([process.pid]);
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const found = (round === 0 ? foundFirst : find()).filter((pid) => !killed.has(pid));
    if (found.length === 0) break;
    for (const pid of found) {
      killed.add(pid);
      signalIgnoringErrors(pid, 'SIGKILL');
    }
  }
  killed.delete(process.pid);
  if (killed.size > 0) removeSharedMemoryOf(killed);
}

/** A killed PostgreSQL leaves its segment of System V's shared memory, of which a machine has only a few thousand. A row has its id second, and its creator fifth. */
function removeSharedMemoryOf(creators: ReadonlySet<number>): void {
  const rows = readProcFile('sysvipc/shm')
    .split('\n')
    .map((row) => row.trim().split(/ +/));
  for (const [, id = '', , , creator] of rows) if (creators.has(Number(creator))) spawnSync('ipcrm', ['-m', id]);
}

/** Sends a signal, and ignores any error. A negative `pid` names a process group. */
export const signalIgnoringErrors = (pid: number, name: NodeJS.Signals): void =>
  void undefinedIfThrows(() => process.kill(pid, name));

/** The numbers of the processes that were started since `first`. They are given out in order, until they wrap around. */
export function pidsStartedSince(first: number): readonly number[] {
  /** The fifth field is the pid that was given out last. If that is below `first`, the numbers have wrapped around. */
  const latest = Number(readProcFile('loadavg').split(' ')[4]);
  if (latest >= first && latest - first < FEW_PIDS)
    return Array.from({ length: latest - first + 1 }, (_, index) => first + index).filter((pid) =>
      existsSync(`/proc/${pid}`),
    );
  return (undefinedIfThrows(() => readdirSync('/proc')) ?? [])
    .map(Number)
    .filter((pid) => pid >= first || (latest < first && pid <= latest));
}

function tagOf(pid: number): ProcessTag {
  const [, soft, hard] = /^Max resident set +(\d+) +(\w+)/m.exec(readProcFile(`${pid}/limits`)) ?? [];
  const hasHardLimit = hard !== undefined && hard !== 'unlimited';
  const inVariable = hasHardLimit ? /(?:^|\0)FINALITY_TAG=(\d+)/.exec(readProcFile(`${pid}/environ`))?.[1] : undefined;
  return inVariable === undefined ? Number(soft) / 1024 : Number(inVariable);
}

/** Whether a thread of the process or of a descendant runs, or waits only for a processor or a disk. */
export const isProcessTreeBusy = (pid: number): boolean => withDescendants(pid).some(hasBusyThread);

const threadsOf = (pid: number): readonly string[] => undefinedIfThrows(() => readdirSync(`/proc/${pid}/task`)) ?? [];

const hasBusyThread = (pid: number): boolean =>
  threadsOf(pid).some((thread) => /\) [RD] /.test(readProcFile(`${pid}/task/${thread}/stat`)));

export function withDescendants(pid: number): readonly number[] {
  const threads = threadsOf(pid);
  const children = threads.flatMap((thread) => readProcFile(`${pid}/task/${thread}/children`).match(/\d+/g) ?? []);
  return [pid, ...children.map(Number).flatMap(withDescendants)];
}

/** After the name of the program, a process's `stat` has its state, its parent and its group. */
const groupOf = (pid: number): number => Number(readProcFile(`${pid}/stat`).split(') ').at(-1)?.split(' ')[2]);

/** The group 0 is that of this process. */
export function membersOfGroup(group: number): readonly number[] {
  const wanted = group || groupOf(process.pid);
  return pidsStartedSince(1).filter((pid) => groupOf(pid) === wanted);
}

/** Node reads UTF-8 in one native call, which takes a third less time than any other encoding. */
export const readProcFile = (path: string): string =>
  undefinedIfThrows(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';

/** Calls the function, and returns undefined after any error. The usual causes are that the file or the process is gone, or belongs to another user. */
export function undefinedIfThrows<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
