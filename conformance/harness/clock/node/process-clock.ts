/**
 * The other side of `followers.ts`: puts this whole Node process on a virtual clock that the harness moves. For each line from the harness, it advances the
 * clock, runs the due timers, and responds with the ms until its next timer.
 */
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { hasPendingNativeIo, letArrivedIoBeRead, preciseTime, within } from '../../../io/clock.ts';
import { runOnClock } from '../../../io/clock-routing.ts';
import { LineReader } from '../../../io/lines.ts';
import { SkippingClock } from '../skipping-clock.ts';

/** The longest wait for the work of the due timers. It is short, since a job may be waiting for another timer. */
const JOBS_MS = 200;

/** Connects to the harness, and follows its clock. `file` holds the harness's port and the *lead*, which is how many ms the clock is ahead of real time. */
export function followClock(file: string): void {
  const [port = 0, firstLeadMs = 0] = readFileSync(file, 'utf8').split(' ').map(Number);
  const clock = new SkippingClock();
  let leadMs = firstLeadMs;
  clock.advance(leadMs);
  clock.takeWholeProcess();

  /** A job's rejection stays unhandled, as in real time. */
  const endOf = (job: unknown): Promise<void> => new Promise((resolve) => void Promise.resolve(job).finally(resolve));
  const moveTo = async (newLeadMs: number): Promise<void> => {
    clock.advance(newLeadMs - leadMs);
    leadMs = newLeadMs;
    const deadline = preciseTime() + JOBS_MS;
    await within(Promise.all([...clock.fireDue()].map(endOf)), JOBS_MS);
    do await letArrivedIoBeRead();
    while (hasPendingNativeIo() && preciseTime() < deadline);
    socket.write(`${clock.nextTimerMs}\n`);
  };

  let moving = Promise.resolve();
  const lines = new LineReader({
    onLine(line) {
      moving = runOnClock(undefined, () => moving.then(() => moveTo(Number(line))));
    },
  });
  const socket = connect({ port, host: '127.0.0.1', noDelay: true });
  socket.on('data', (chunk: Buffer) => lines.write(chunk)).on('error', () => {});
  socket.unref();
}
