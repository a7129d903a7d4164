/**
 * The fence at `node:worker_threads`. A thread that starts behind the fence loads the script that fences it. Nothing can fence an older
 * thread, so the program must not give it any work.
 */
import { subscribe } from 'node:diagnostics_channel';
import { getCallSites } from 'node:util';
import { MessagePort, Worker } from 'node:worker_threads';
import { fieldsOf } from '../../../io/fields.ts';
import { processReport } from '../../../io/real-process.ts';
import { type FenceGuard, fenceError, type InterceptedCall, wrap } from './guard.ts';

const OLDER_THREAD = 'a worker thread that has started before the case';
/** These send messages only to run a worker, or to load a module. */
const LOADERS = /^node:internal\/(worker|modules\/esm\/hooks)|\/node_modules\/esbuild\//;
/** How many stack frames are searched for a loader: those of the fence, and that of its caller. */
const NEAREST_FRAMES = 10;

/** The guard of the thread whose constructor is running, if that thread will load the script. */
let guardOfNewThread: FenceGuard | undefined;

/** The script removes the variable again, since the thread may share its variables with the process. */
function loadingOf({ journal }: FenceGuard, script: string): string {
  const require = `process.getBuiltinModule('node:module').createRequire(${JSON.stringify(script)})`;
  return `process.env.FINALITY_FENCE_OF_THREAD = ${JSON.stringify(journal.folder)}; ${require}(${JSON.stringify(script)});`;
}

/**
 * Libraries keep the constructor of `Worker` from their import, so the script gets into the first message, by which Node tells a new thread
 * what to run. Returns undefined for a form of that message which is not known.
 */
function withScript(message: Readonly<Record<string, unknown>>, loading: string): object | undefined {
  const { doEval, filename, webWorkerData } = message;
  if (typeof filename !== 'string' || webWorkerData) return undefined;
  if (doEval === 'classic') return { ...message, filename: `${loading} ${filename}` };
  if (doEval !== false) return undefined;
  const file = JSON.stringify(filename);
  const code = `${loading} process.argv.splice(1, 0, ${file}); process.getBuiltinModule('node:module').runMain(${file});`;
  return { ...message, doEval: 'data-url', filename: `data:text/javascript,${encodeURIComponent(code)}` };
}

const isSentByLoader = (): boolean => getCallSites(NEAREST_FRAMES).some(({ scriptName }) => LOADERS.test(scriptName));

function onWorkForOlderThread({ guard, proceed }: InterceptedCall): unknown {
  if (guard.mustRefuseUnfenceable(OLDER_THREAD)) throw fenceError('EPIPE', OLDER_THREAD);
  return proceed();
}

/** A port does not tell where it leads, so any older thread may be at its other end. */
function mayLeadToOlderThread({ threads }: FenceGuard): boolean {
  if (isSentByLoader()) return false;
  return processReport().workers.some(({ header }) => !threads.has(header.threadId));
}

/** `isWholeProcess` says that the process has been behind the fence since before its first thread. */
export function fenceThreads(findScript: () => string, isWholeProcess: boolean): void {
  subscribe('worker_threads', (message) => {
    guardOfNewThread?.threads.add((message as { readonly worker: Worker }).worker.threadId);
    guardOfNewThread = undefined;
  });
  wrap(MessagePort.prototype, 'postMessage', (call) => {
    const { guard, values, proceed } = call;
    const message = fieldsOf(values[0]);
    if (message.type !== 'loadScript' || !('doEval' in message))
      return !isWholeProcess && mayLeadToOlderThread(guard) ? onWorkForOlderThread(call) : proceed();
    const fenced = withScript(message, loadingOf(guard, findScript()));
    const result = proceed(values.with(0, fenced ?? message));
    guardOfNewThread = fenced && guard;
    return result;
  });
  if (isWholeProcess) return;
  wrap(Worker.prototype, 'postMessage', (call) => {
    const { threadId } = call.self as Worker;
    const hasEnded = threadId < 0;
    return hasEnded || call.guard.threads.has(threadId) || isSentByLoader()
      ? call.proceed()
      : onWorkForOlderThread(call);
  });
}
