/**
 * Kills replicas of the hooks or of their service for the attempts that need a single process, and starts them again afterwards. `jobs.recountProcesses()` must
 * follow each such change, and `driver.prepare()` starts any hooks that were killed.
 */
import type { HooksTrial } from '../trial/trial.ts';

/** Starts each replica of the hooks and of their service that does not run. */
export async function startAllReplicas({ driver, jobs }: HooksTrial): Promise<void> {
  await driver.fixture.serviceControl.startAllReplicas();
  await driver.prepare();
  jobs.recountProcesses();
}

/** Leaves only the first replica of the service, if the others may be killed. Jobs then run only once, and no skip waits for a second process. */
export async function leaveOneReplica({ driver, jobs, mayKillService }: HooksTrial): Promise<void> {
  const { fixture } = driver;
  if (!mayKillService || fixture.serviceControl.runningReplicas <= 1) return;
  await fixture.clock?.untilJobsEnd();
  await fixture.serviceControl.killFurtherReplicas();
  driver.noteLostConnection();
  jobs.recountProcesses();
}

/** Runs the work with only the first replica of the hooks, since the jobs of another would finish an order whose job is paused. */
export async function withOneReplicaOfHooks(trial: HooksTrial, work: () => Promise<unknown>): Promise<void> {
  const { driver, jobs } = trial;
  const { fixture } = driver;
  if (fixture.replicas.ofHooks === 1) return void (await work());
  await fixture.withCallsRoutedTo('first', async () => {
    await fixture.clock?.untilJobsEnd();
    await fixture.killFurtherHooks();
    driver.noteLostConnection();
    jobs.recountProcesses();
    await work();
  });
  await driver.prepare();
  jobs.recountProcesses();
}

/**
 * Sends the calls of an attempt to the last replica, which the attempt is to kill. The first replica stays, since the ledger has its URL. That replica alone
 * must give definite responses. The balances are compared only when the killed replica is back, since its start may rightly finish what it has left undone.
 */
export function atReplicaToBeKilled<Result>(trial: HooksTrial, attempt: () => Promise<Result>): Promise<Result> {
  return trial.money.comparingAfterwards(async () => {
    const result = await trial.driver.fixture.withCallsRoutedTo('last', attempt);
    await startAllReplicas(trial);
    return result;
  });
}
