/** Identifies one run of a test runner, whose suites leave one record each, perhaps from several processes. */
import { startTickOf } from '../../conformance/harness/clock/threads.ts';
import { realProcess } from '../../conformance/io/real-process.ts';

/** Names the runner's main process. The workers of vitest, Jest and Mocha have a channel to that process, and `node --test` gives its children a variable. */
export function idOfTestRun(): string {
  const isWorker = realProcess.channel !== undefined || realProcess.env.NODE_TEST_CONTEXT !== undefined;
  const pid = isWorker ? realProcess.ppid : realProcess.pid;
  /** Each new container gives out the same ids again. */
  return `${pid} ${startTickOf(pid)}`;
}
