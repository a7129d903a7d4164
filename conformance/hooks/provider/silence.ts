/** A *silence* is a request that gets no reply. It ends when the call ends, or else after eight seconds, and its connection is then cut. */
import type { Socket } from 'node:net';
import { within } from '../../io/clock.ts';
import type { CallRecord } from '../record/facts.ts';

/** A silence lasts so long at most. That is less than the kit's timeout, so a hook without a timeout of its own still ends within its call. */
const SILENT_MS = 8_000;

export interface Silence {
  readonly longestMs: number;
  /** The port at the hooks' end of the connection. */
  readonly clientPort: number | undefined;
  /** True once the client has given up, or the silence has ended. */
  isOver(): boolean;
}

/** Moves the clock of the hooks through a silence. Resolves with true if all of the silence is known to have passed for the hooks. */
export type SilenceSkipper = (silence: Silence) => Promise<boolean>;

/** Resolves at the end of the silence. The wait in real time goes on beside `skip`, since a timeout may not follow the clock. */
export async function keepSilent(called: CallRecord, socket: Socket, skip: SilenceSkipper | undefined): Promise<void> {
  let hasEnded = false;
  const inRealTime = within(called.ended, SILENT_MS).finally(() => {
    hasEnded = true;
  });
  const isOver = (): boolean => hasEnded || socket.destroyed || socket.readableEnded;
  const hasPassed = await skip?.({ longestMs: SILENT_MS, clientPort: socket.remotePort, isOver });
  if (hasPassed !== true) await inRealTime;
}
