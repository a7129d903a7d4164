/**
 * The harness's side of the fence, which keeps a program from changing files or reaching servers outside the test while its clock is far ahead. The *lead* is
 * how far the clock is ahead of real time. A clock asks `allowsLead` before it moves, and gives `variables` to each process that is on it. The rules are
 * enforced elsewhere, by the supervisor (a C program) or by `javascript/`. This class tells them through the journal file what the test owns.
 */
import { lookup } from 'node:dns/promises';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { excerpt } from '../../../model/excerpt.ts';
import { type Address, remoteHostOf } from '../../io/address.ts';
import { type CommandFence, OPEN_FENCES } from '../../io/launch/supervision.ts';
import { readProcFile, undefinedIfThrows } from '../../io/launch/tree.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import type { Followers } from '../clock/followers.ts';
import { MINUTE } from '../effects-file/lengths.ts';
import { scriptOfPackage } from '../process/targets/own-program.ts';
import { describeUnfencedAddon } from './javascript/addons.ts';
import { behindFence, FenceGuard } from './javascript/guard.ts';
import { fenceThisProcess } from './javascript/index.ts';
import { FenceJournal } from './journal.ts';
import { commandOfUnfencedChild, commandWithoutNode, hasRunNode, noteStart, withPreload } from './node-starts.ts';
import { belongsToTest, realPathOf } from './own-files.ts';
import { SYSTEM_SERVERS, serverEntry } from './own-servers.ts';

/** Up to this lead, a clock only shortens a timeout or a retry, and needs no fence. */
export const MAX_UNFENCED_LEAD_MS: number = 10 * MINUTE;

/** These tools ask their registry and keep a cache, before they start the program. npm has its command in its name. */
const PACKAGE_MANAGER = /^(npm|npx|pnpm|yarn|pip3?|uvx?|poetry|cargo|composer)( |$)/;
/** A row of /proc/PID/maps for a file that is mapped writable and shared. */
const SHARED_MAPPING = /^\S+ .w.s \S+ \S+ [1-9]\d* +(\/.*)$/gm;

export interface FenceSetting {
  /** The folder of the test. The fence makes a subfolder there for its journal. */
  readonly folder: string;
  /** The processes on the library's clock. If that clock cannot be used, they get the preloaded script. */
  readonly followers?: Followers | undefined;
  /** The user has set `longSkips`, so the fence is never raised. */
  readonly isLifted?: boolean | undefined;
}

let preload: string | undefined;

function preloadScript(): string {
  preload ??= scriptOfPackage('conformance/harness/clock/node/preload.ts', 'node-preload');
  return preload;
}

function pathOfSupervisor(): string | undefined {
  const supervisor = supervisorProgram();
  return 'path' in supervisor ? supervisor.path : undefined;
}

/** `Process` finds this object in `OPEN_FENCES` by its folder, and uses the members of `CommandFence` when it starts a command. */
export class Fence implements CommandFence {
  readonly journal: FenceJournal;
  readonly supervisor: CommandFence['supervisor'];
  private readonly setting: FenceSetting;
  /** Why the supervisor does not run the programs. They must then be Node programs, which fence themselves. */
  private readonly whyNoSupervisor: string | undefined;
  /** Fences the user's functions in this process, once one has run. */
  private guard: FenceGuard | undefined;
  private whyNoGuard: string | undefined;
  private isRaised = false;
  /** The first way past the fence that `inspect` has found. Once it is set, the clock must not move any further. */
  private found: string | undefined;

  constructor(setting: FenceSetting) {
    const { isLifted } = setting;
    this.setting = setting;
    const { clockPath } = this;
    const folder = realPathOf(mkdtempSync(join(setting.folder, 'fence-')), true);
    const journal = new FenceJournal(folder);
    this.journal = journal;
    journal.add('harness', String(process.pid));
    for (const own of [setting.folder, '/proc', ...(clockPath === undefined ? [] : [dirname(clockPath)])])
      journal.add('own', realPathOf(own, true));
    for (const each of [tmpdir(), '/tmp', '/var/tmp', '/dev/shm']) journal.add('temporary', realPathOf(each, true));
    for (const server of SYSTEM_SERVERS) journal.add('server', server);
    const supervisor = clockPath === undefined || isLifted ? undefined : supervisorProgram();
    if (supervisor && 'path' in supervisor) this.supervisor = { path: supervisor.path, options: ['--fence', folder] };
    else this.whyNoSupervisor = supervisor?.whyNot;
    OPEN_FENCES.set(folder, this);
  }

  /** Each `Process` that has these variables runs behind the fence. */
  get variables(): Readonly<Record<string, string>> {
    return { FINALITY_FENCE: this.journal.folder };
  }

  /** Whether a program that has not started yet is sure to be fenced. */
  get fencesAnyProgram(): boolean {
    return this.whyNoSupervisor === undefined;
  }

  /** Says what could get past the fence, as the last `inspect` has found. The words can follow "since" in a report. */
  get whyNot(): string | undefined {
    return this.found && `nothing keeps a clean-up job from deleting data outside the test by ${this.found}`;
  }

  /** Looks for what could pass the fence, and returns `whyNot`. Call this while the programs are idle. */
  inspect(): string | undefined {
    if (this.setting.isLifted) return undefined;
    const [reported] = this.journal.all('unfenced');
    this.found ??=
      reported ??
      this.whyNoGuard ??
      this.guard?.run(describeUnfencedAddon) ??
      this.mappedFile ??
      this.otherProgram ??
      this.unfencedChild;
    return this.whyNot;
  }

  /** The changes that were answered as if they had been made. */
  get ignored(): readonly string[] {
    return this.journal.all('ignored');
  }

  /** The first thing for which the program has got an error. It may rightly stop working from then on. */
  get refused(): string | undefined {
    return this.journal.all('refused')[0];
  }

  /** The files and servers outside the test that the program has written or connected to before the fence was raised. */
  get used(): readonly string[] {
    return this.journal.all('used').flatMap((value) => {
      const [processName = '', what = ''] = value.split('\t');
      return PACKAGE_MANAGER.test(processName) ? [] : what;
    });
  }

  /** Lets the program reach a server that the user has named. */
  async admit(address: Address): Promise<void> {
    const host = remoteHostOf(address);
    const found = host === undefined ? [] : await lookup(host, { all: true }).catch(() => []);
    for (const each of [address, ...found.map((one) => ({ ...address, host: one.address }))])
      this.journal.add('server', serverEntry(each));
  }

  /** Lets the program reach every server. Use this only if the program's network has no way out of the test. */
  admitAllPorts(): void {
    this.journal.add('server', '* *');
  }

  /** Raises the fence if this lead needs it. Returns false if the clock must not lead by so much, and `whyNot` then says why. */
  allowsLead(leadMs: number): boolean {
    if (leadMs <= MAX_UNFENCED_LEAD_MS || this.setting.isLifted) return true;
    if (this.isRaised) return this.found === undefined;
    /** The flag file is written first, so that no process can map a file between the inspection and the raising of the fence. */
    writeFileSync(this.journal.raisedFlagPath, '');
    this.isRaised = this.inspect() === undefined;
    if (!this.isRaised) rmSync(this.journal.raisedFlagPath);
    return this.isRaised;
  }

  /** Runs a user's JavaScript in this process, and all that it starts, behind the fence. */
  inside<Result>(work: () => Result): Result {
    if (this.setting.isLifted) return work();
    if (this.guard === undefined) {
      this.whyNoGuard = fenceThisProcess({ findScript: preloadScript, isWholeProcess: false });
      this.guard = new FenceGuard(this.journal, pathOfSupervisor);
    }
    return behindFence(this.guard, work);
  }

  environmentOf(command: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    if (!this.reliesOnNode) return env;
    /** A command that first runs now may turn out to be no Node program, so it keeps the real time. */
    const mayBeUnfenced = this.isRaised && !hasRunNode(this.journal, command);
    return withPreload(mayBeUnfenced ? { ...env, FINALITY_CLOCK: undefined } : env, preloadScript());
  }

  noteStart(pid: number | undefined, command: string): void {
    if (this.reliesOnNode) noteStart(this.journal, pid, command);
  }

  /** The fence stays raised for any daemon that is left, until the test ends that daemon and removes its folder. */
  close(): void {
    OPEN_FENCES.delete(this.journal.folder);
    if (this.isRaised) this.journal.keepRaised();
    this.guard?.close();
  }

  private get reliesOnNode(): boolean {
    return this.whyNoSupervisor !== undefined || this.clockPath === undefined;
  }

  private get clockPath(): string | undefined {
    const clock = this.setting.followers?.clock;
    return clock?.whyNot === undefined ? clock?.path : undefined;
  }

  private get otherProgram(): string | undefined {
    const command = this.whyNoSupervisor && commandWithoutNode(this.journal);
    return command && `"${excerpt(command)}", which only the supervisor could fence (${this.whyNoSupervisor})`;
  }

  private get unfencedChild(): string | undefined {
    const command = commandOfUnfencedChild(this.journal);
    return command && `the child process "${command}"`;
  }

  /**
   * A write to a mapped file is no system call. A file that is younger than the fence has none of the user's data, and a process without
   * the clock, such as the command `go`, keeps the real time.
   */
  private get mappedFile(): string | undefined {
    const { clockPath } = this;
    if (clockPath === undefined) return undefined;
    const birthOf = (path: string): number | undefined => undefinedIfThrows(() => statSync(path).birthtimeMs);
    const isOld = (path: string): boolean => (birthOf(path) ?? Infinity) <= (birthOf(this.journal.folder) ?? 0);
    const path = (this.setting.followers?.programIds ?? [])
      .map((pid) => Buffer.from(readProcFile(`${pid}/maps`), 'latin1').toString())
      .filter((maps) => maps.includes(realPathOf(clockPath, true)))
      .flatMap((maps) => [...maps.matchAll(SHARED_MAPPING)].map(([, mapped = '']) => mapped))
      .find((mapped) => !belongsToTest(this.journal, mapped) && isOld(mapped));
    return path && `the file ${path}, which the program has mapped into its memory`;
  }
}
