/**
 * The harness's side of the fence, which keeps a program from changing files or reaching servers and processes outside the test once its clock is far ahead. The *lead* is
 * how far the clock is ahead of real time. A clock asks `allowsLead` before it moves, and gives `variables` to each process that is on it. The rules are
 * enforced elsewhere, by the supervisor (a C program) or by `javascript/`. This class tells them through the journal file what the test owns.
 */
import { lookup } from 'node:dns/promises';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { excerpt } from '../../../model/excerpt.ts';
import { type Address, remoteHostOf } from '../../io/address.ts';
import { removeFolder } from '../../io/launch/janitor.ts';
import { type CommandFence, OPEN_FENCES } from '../../io/launch/supervision.ts';
import { readProcFile, undefinedIfThrows } from '../../io/launch/tree.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import type { Followers } from '../clock/followers.ts';
import { MINUTE } from '../effects-file/lengths.ts';
import { scriptOfPackage } from '../process/targets/own-program.ts';
import { type Interference, interferenceIn } from './interference.ts';
import { describeUnfencedAddon } from './javascript/addons.ts';
import { behindFence, FenceGuard, openDescriptors, outsideFence } from './javascript/guard.ts';
import { fenceThisProcess } from './javascript/index.ts';
import type { FenceJournal } from './journal.ts';
import {
  fenceLeftoversOfSetups,
  hasRunSetupFunction,
  hasSeenFuture,
  rememberFuture,
  shareWithLastingFence,
  warnOfLastingFence,
} from './lasting.ts';
import { newJournal } from './new-journal.ts';
import { commandOfUnfencedChild, commandWithoutNode, hasRunNode, noteStart, withPreload } from './node-starts.ts';
import { belongsToTest, isFileAt, realPathOf } from './own-files.ts';
import { serverEntry } from './own-servers.ts';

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
  /** The source text of the hooks, if they are a function. Their module remembers the future from case to case. */
  readonly source?: string | undefined;
  /**
   * For a fence without a clock that may lead, this says what may remember an earlier lead: only the `function`, for which the fence rests until the function
   * has seen such a lead, or also the `programs`.
   */
  readonly withoutClock?: 'function' | 'programs';
  /** The lead only saves time, and the fence would stay for the cases that follow. So it is not raised for a program that has used a server outside the test. */
  readonly sparesUsedServers?: boolean;
}

/** The open fences around hooks that are a function. */
const fencesOfFunctions = new Set<Fence>();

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
  isRaised = false;
  readonly journal: FenceJournal;
  readonly supervisor: CommandFence['supervisor'];
  private readonly setting: FenceSetting;
  /** Why the supervisor does not run the programs. They must then be Node programs, which fence themselves. */
  private readonly whyNoSupervisor: string | undefined;
  /** Fences the user's functions in this process, once one has run. */
  private guard: FenceGuard | undefined;
  private whyNoGuard: string | undefined;
  private isGuardOpened = false;
  private isClosed = false;
  /** The folders that the test has owned from the start. */
  private readonly givenFolders: readonly string[];
  /** The first way past the fence that `inspect` has found. Once it is set, the clock must not move any further. */
  private found: string | undefined;

  constructor(setting: FenceSetting) {
    const { isLifted, source } = setting;
    this.setting = setting;
    const { clockPath } = this;
    this.journal = newJournal(setting.folder, ...(clockPath === undefined ? [] : [dirname(clockPath)]));
    this.givenFolders = this.journal.all('own');
    const { folder } = this.journal;
    const supervisor = this.mayUseSupervisor && !isLifted ? supervisorProgram() : undefined;
    if (supervisor && 'path' in supervisor) this.supervisor = { path: supervisor.path, options: ['--fence', folder] };
    else this.whyNoSupervisor = supervisor?.whyNot;
    OPEN_FENCES.set(folder, this);
    if (source !== undefined) fencesOfFunctions.add(this);
    if (hasSeenFuture(source)) this.raise();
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
      this.unfencedChild ??
      (this.setting.sparesUsedServers === true ? this.usedServer : undefined);
    return this.whyNot;
  }

  /** What the fence has done so far. */
  get interference(): Interference {
    return interferenceIn(this.journal);
  }

  /** The files and servers outside the test that the program has written or connected to before the fence was raised. */
  get used(): readonly string[] {
    return this.journal.all('used').flatMap((value) => {
      const [processName = '', what = ''] = value.split('\t');
      return PACKAGE_MANAGER.test(processName) ? [] : what;
    });
  }

  /** The first server among those, which the raised fence would refuse. */
  get usedServer(): string | undefined {
    return this.used.find((each) => each.startsWith('the server at '));
  }

  /** Lets the program reach a server that the user has named. */
  async admit(address: Address): Promise<void> {
    const host = remoteHostOf(address);
    const found = host === undefined ? [] : await lookup(host, { all: true }).catch(() => []);
    for (const each of [address, ...found.map((one) => ({ ...address, host: one.address }))])
      this.journal.add('server', serverEntry(each));
    shareWithLastingFence(this.journal);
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
    if (this.inspect() === undefined) this.raise();
    else rmSync(this.journal.raisedFlagPath);
    return this.isRaised;
  }

  /** Raises the fence whatever could pass it. Call this before a program starts that may remember an earlier lead. */
  raise(): void {
    if (this.isRaised || this.setting.isLifted) return;
    this.isRaised = true;
    writeFileSync(this.journal.raisedFlagPath, '');
    this.journal.add('stays', 'raised');
    if (this.guard !== undefined) this.openGuard(this.guard);
    if (!hasRunSetupFunction()) return;
    fenceThisProcess({ findScript: preloadScript, isWholeProcess: false });
    fenceLeftoversOfSetups(pathOfSupervisor);
    shareWithLastingFence(this.journal);
  }

  /** Runs a user's JavaScript in this process, and all that it starts, behind the fence. */
  inside<Result>(work: () => Result): Result {
    const { isLifted, source, withoutClock } = this.setting;
    if (isLifted) return outsideFence(work);
    if (this.guard === undefined) {
      this.guard = new FenceGuard(this.journal, {
        findSupervisor: pathOfSupervisor,
        isOfFunction: source !== undefined,
        hasSeenFuture: () => this.isRaised || hasSeenFuture(source),
      });
      if (withoutClock === undefined || this.isRaised) this.openGuard(this.guard);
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

  /** Call this once the programs have ended. A raised fence stays so for any daemon that is left, and the lasting fence takes over the jobs in this process. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    OPEN_FENCES.delete(this.journal.folder);
    fencesOfFunctions.delete(this);
    this.guard?.close();
    if (!this.isRaised) return;
    if (this.guard !== undefined) shareWithLastingFence(this.journal);
    this.warnOfOpenCopies();
    if (this.setting.source === undefined) this.discardTemporaryFiles();
  }

  /** Makes the guard stop the JavaScript in this process. If the fence is raised, all other cases of functions get behind their fences too. */
  private openGuard(guard: FenceGuard): void {
    const { source } = this.setting;
    if (!this.isGuardOpened && !this.isClosed) {
      this.isGuardOpened = true;
      this.whyNoGuard = fenceThisProcess({ findScript: preloadScript, isWholeProcess: false });
      guard.open();
    }
    if (!this.isRaised) return;
    rememberFuture(guard, source);
    shareWithLastingFence(this.journal);
    if (source !== undefined) for (const other of fencesOfFunctions) other.raise();
  }

  /** A logger that has opened its file behind the fence goes on writing to the private copy, also for the user's other tests. */
  private warnOfOpenCopies(): void {
    const copies = [...(this.guard?.privateCopies ?? [])];
    const open = copies.length === 0 ? [] : openDescriptors();
    for (const [copy, original] of copies)
      if (open.some(({ file }) => isFileAt(file, copy)))
        warnOfLastingFence(`${original} is still open as a private copy, so what this process writes there is lost`);
  }

  /** A later program, which is not fenced, could find work from the future in what this one has made in a temporary folder. */
  private discardTemporaryFiles(): void {
    const { journal, givenFolders } = this;
    for (const path of journal.all('own'))
      if (!givenFolders.includes(path) && journal.has('temporary', dirname(path))) removeFolder(path);
  }

  private get mayUseSupervisor(): boolean {
    return this.clockPath !== undefined || this.setting.withoutClock === 'programs';
  }

  private get reliesOnNode(): boolean {
    return this.whyNoSupervisor !== undefined || !this.mayUseSupervisor;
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
      .map((pid) => readProcFile(`${pid}/maps`))
      .filter((maps) => maps.includes(realPathOf(clockPath, true)))
      .flatMap((maps) => [...maps.matchAll(SHARED_MAPPING)].map(([, mapped = '']) => mapped))
      .find((mapped) => !belongsToTest(this.journal, mapped) && isOld(mapped));
    return path && `the file ${path}, which the program has mapped into its memory`;
  }
}
