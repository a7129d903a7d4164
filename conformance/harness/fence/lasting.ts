/**
 * The fence that lasts until this process ends. A function and its module cannot be discarded as a process can, and may act on a time that they have seen long
 * after their case: a logger rolls its files when the clock jumps back. So once a fence was raised around JavaScript in this process, the lasting fence takes
 * over the jobs of each case that has ended, and the workers that a `setup` function has left running. For hooks that are a function, it also takes over:
 *
 * - the timers that were running before the function's first case, such as those that its module has started at its import;
 * - the calls that `javascript/stopped-calls.ts` recognises, whoever makes them.
 *
 * No report is left to show what this fence does, and it may hit the user's other tests. So it says each thing on stderr.
 */
import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { folderUntilExit } from '../../io/launch/janitor.ts';
import { realProcess } from '../../io/real-process.ts';
import { isOwnTimer } from '../../io/timers.ts';
import { behindFence, enterUnlessFenced, FenceGuard, lasting, outsideFence } from './javascript/guard.ts';
import type { FenceJournal } from './journal.ts';
import { newJournal } from './new-journal.ts';

const WHY =
  'Hooks in this process have seen a clock that was far ahead, so their code stays fenced, and so does a worker that `database.setup` has left running. Give their suite a test file of its own, or test them as a module.';

/** The source texts of the functions that have been behind a raised fence. */
export const functionsWithFuture: Set<string> = new Set();
/** For each function, the async id that Node had reached at its first case. Older timers have lower ids. */
const idsAtFirstCase = new Map<string, number>();
let latestIdAtFirstCase = 0;

/** Nothing shows which functions share a module, as `createHooks` and a wrapper of it do. So what one has seen counts for all. */
export const hasSeenFuture = (source: string | undefined): boolean =>
  source !== undefined && functionsWithFuture.size > 0;

const warnings = new Set<string>();

/** Says each thing once, and the reason only the first time. */
export function warnOfLastingFence(text: string): void {
  if (warnings.has(text)) return;
  warnings.add(text);
  realProcess.stderr.write(`composite-finality: ${text}.${warnings.size === 1 ? ` ${WHY}` : ''}\n`);
}

function openLastingGuard(findSupervisor: FenceGuard['findSupervisor']): FenceGuard {
  const sayNews = (): void => {
    for (const what of journal.all('ignored')) warnOfLastingFence(`the changes to ${what} were ignored`);
    for (const what of journal.all('refused')) warnOfLastingFence(`a call was kept from ${what}`);
  };
  /** A child process appends to the journal by itself, so the last look comes before the folder is removed. */
  realProcess.once('exit', () => outsideFence(sayNews));
  const journal = newJournal(folderUntilExit('finality-fence-'));
  journal.add('stays', 'raised');
  journal.onNewLine = sayNews;
  const guard = new FenceGuard(journal, { findSupervisor, isOfFunction: true });
  guard.open();
  return guard;
}

/** Call this when a fence around JavaScript is raised. `source` is the text of the function, if the hooks are one. */
export function rememberFuture({ findSupervisor }: FenceGuard, source: string | undefined): void {
  lasting.guard ??= outsideFence(() => openLastingGuard(findSupervisor));
  if (source !== undefined) functionsWithFuture.add(source);
}

/** What each `setup` function that has returned may have left running. */
const leftoversOfSetups: { areFenced: boolean }[] = [];

export const hasRunSetupFunction = (): boolean => leftoversOfSetups.length > 0;

/**
 * Runs the user's function that makes the tables of a store. That function is not fenced. But it may leave a worker running, such as that of a queue, whose
 * jobs become due when the store's clock moves.
 */
export async function runSetupFunction(setup: () => unknown): Promise<void> {
  const leftovers = { areFenced: false };
  try {
    await behindFence({ find: () => (leftovers.areFenced ? lasting.guard : undefined) }, setup);
  } finally {
    leftoversOfSetups.push(leftovers);
  }
}

/** Call this when any fence is raised. */
export function fenceLeftoversOfSetups(findSupervisor: FenceGuard['findSupervisor']): void {
  lasting.guard ??= outsideFence(() => openLastingGuard(findSupervisor));
  for (const leftovers of leftoversOfSetups) leftovers.areFenced = true;
}

/** A job from an earlier case may work for this one, as a pool does. So the lasting fence gets the folders and servers of each fence. */
export function shareWithLastingFence(journal: FenceJournal): void {
  for (const kind of ['own', 'server'] as const)
    for (const value of journal.all(kind)) lasting.guard?.journal.add(kind, value);
}

/** Node calls this before each callback, with the async id of the callback's timer, socket or request. */
function fenceIfOlderTimer(id: number): void {
  if (id >= latestIdAtFirstCase) return;
  const resource = executionAsyncResource();
  if (resource.constructor?.name !== 'Timeout' || isOwnTimer(resource)) return;
  const isOlderThan = (source: string): boolean => id < (idsAtFirstCase.get(source) ?? 0);
  enterUnlessFenced(() => (functionsWithFuture.values().some(isOlderThan) ? lasting.guard : undefined));
}

/** Call this before a function's first case. The timers that run by then, and all that they start, are fenced once the function has seen the future. */
export function watchOlderTimers(source: string): void {
  if (idsAtFirstCase.has(source)) return;
  if (idsAtFirstCase.size === 0) createHook({ before: fenceIfOlderTimer, trackPromises: false }).enable();
  latestIdAtFirstCase = new AsyncResource('first case').asyncId();
  idsAtFirstCase.set(source, latestIdAtFirstCase);
}
