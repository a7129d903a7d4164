/**
 * Installs the fence in JavaScript, once for each process, by wrapping Node's functions for files, sockets, signals, SQLite, child processes, threads and addons.
 * `Fence.inside` and the preloaded script call this. The wrappers stay, but stop only the code that runs behind a `Guard`.
 */
import { syncBuiltinESMExports } from 'node:module';
import { summarizeThrown } from '../../../io/thrown.ts';
import { fenceAddons, watchLoadedAddons } from './addons.ts';
import { describeUnwrappedBackup } from './backups.ts';
import { fenceChildren } from './children.ts';
import { fenceFiles } from './files.ts';
import type { InterceptedCall } from './guard.ts';
import { fenceSignals } from './signals.ts';
import { fenceSockets } from './sockets.ts';
import { fenceSqlite } from './sqlite.ts';
import { fenceThreads } from './threads.ts';

export interface Installation {
  /** Returns the path of the script that fences a further process or thread of Node. */
  readonly findScript: () => string;
  /** No code of the user has run yet, and all of it will be behind the fence. */
  readonly isWholeProcess: boolean;
  readonly onCallOfAddon?: ((call: InterceptedCall) => void) | undefined;
}

let installed: { readonly whyNot: string | undefined } | undefined;

function install({ findScript, isWholeProcess, onCallOfAddon }: Installation): string | undefined {
  try {
    fenceFiles();
    fenceSockets();
    fenceSignals();
    fenceSqlite();
    fenceChildren(findScript, isWholeProcess);
    fenceThreads(findScript, isWholeProcess);
    fenceAddons(onCallOfAddon);
    return isWholeProcess ? undefined : describeUnwrappedBackup();
  } catch (error) {
    return `this runtime, whose native modules cannot be wrapped (${summarizeThrown(error).message})`;
  } finally {
    syncBuiltinESMExports();
  }
}

/** Call this for each new guard. Returns what stays unfenced, if the fence cannot be installed wholly. */
export function fenceThisProcess(installation: Installation): string | undefined {
  installed ??= { whyNot: install(installation) };
  watchLoadedAddons();
  return installed.whyNot;
}
