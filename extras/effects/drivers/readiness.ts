/**
 * Waits until an instance (one replica of a service) takes requests, and says what is wrong with one that never does. `supervisor.ts` calls it after
 * each start. An instance is ready when its port accepts, and its `ready` request, if the file gives one, succeeds.
 */
import { request } from 'node:http';
import type { Socket } from 'node:net';
import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import type { WaitOptions } from '../clock/wait-progress.ts';
import { listeningPortsOf } from '../sandbox/callers.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Program } from '../sandbox/program.ts';
import type { RunParts } from './run-parts.ts';

/** A program that never becomes idle is polled at this interval. */
const POLL_MS = 100;
const READY_REQUEST_MS = 2_000;

/**
 * Returns false if the program has ended first, or if its time is over. On the virtual clock the sleeps of its start are skipped, for up to
 * `nearHorizonOf(spec)`. The instance is polled before each step of the clock, so no more time passes than it needs.
 */
export async function becomesReady(run: RunParts, instance: Instance, program: Program): Promise<boolean> {
  const { scheduler, spec, signal, deployment } = run;
  /** All instances may be starting at once, on few processors. */
  const giveUpAt = preciseTime() + spec.limits.runMs * Math.max(1, deployment.instances.length / 2);
  let leftMs = scheduler.isVirtual ? nearHorizonOf(spec) : Infinity;
  let isReady = false;
  const poll = async () => {
    isReady ||= await takesRequests(instance);
  };
  const isOver = () => isReady || !program.isRunning;
  return scheduler.withClockHeld(async (waiter) => {
    while (!isOver() && !signal.aborted && leftMs > 0 && preciseTime() < giveUpAt) {
      const wait: WaitOptions = {
        mostMs: leftMs,
        until: run.pause(POLL_MS),
        atRest: poll,
        isOver,
        mayEndWhileBusy: true,
      };
      leftMs -= (await waiter.advance(wait)).passedMs;
      /** `disturbed` restarts the time limit of an open request, so that this wait does not count against it. */
      run.disturbed(0);
      await poll();
    }
    return isReady && program.isRunning;
  });
}

async function takesRequests(instance: Instance): Promise<boolean> {
  const { ready } = instance.service;
  const socket = await instance.connect();
  if (socket === undefined) return false;
  if (ready !== undefined) instance.readyStatus = await statusOf(ready, socket);
  const isReady = ready === undefined || (instance.readyStatus ?? Infinity) < 400;
  socket.destroy();
  return isReady && [...instance.usedPorts].every((port) => listeningPortsOf(instance.pids).includes(port));
}

/** Sends a request such as `GET /health`, and returns its status, or undefined if no response comes. */
function statusOf(call: string, socket: Socket): Promise<number | undefined> {
  const [method, path] = call.split(' ');
  socket.setTimeout(READY_REQUEST_MS, () => socket.destroy());
  return new Promise((resolve) => {
    request({ method, path, createConnection: () => socket }, ({ statusCode }) => resolve(statusCode))
      .on('error', () => resolve(undefined))
      .end();
  });
}

export const lastOutputOf = ({ lastOutput: said }: Program): string =>
  said ? `Its last output: ${said}` : 'It printed nothing';

/** Explains why a program that is still running is not ready. */
export function whyNotReady({ name, host, service, pids, readyStatus }: Instance, program: Program): string {
  const ports = listeningPortsOf(pids);
  const output = lastOutputOf(program);
  const response = readyStatus === undefined ? '' : `, and got the status ${readyStatus}`;
  if (ports.includes(host.port))
    return `${name} did not start: its "ready", ${service.ready}, never succeeded${response}. ${output}`;
  const others = ports.length === 0 ? '' : `, but at ${ports.join(' and ')}: correct its "port"`;
  const port = service.port ?? 'the port that it was given';
  return `${name} did not start: it does not listen at ${port}${others}. ${output}`;
}
