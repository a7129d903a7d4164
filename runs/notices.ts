/**
 * Publishes notes and warnings that change no result. The library never prints, so it sends them to a diagnostics channel, and the command line prints them.
 */
import { channel } from 'node:diagnostics_channel';

export const NOTICES = channel('composite-finality:notice');

let isMuted = false;

export function notice(text: string): void {
  if (!isMuted) NOTICES.publish(text);
}

/** Mutes the notices of synchronous work that would only repeat earlier ones, such as reading a file again. */
export function withoutNotices<Result>(work: () => Result): Result {
  const wasMuted = isMuted;
  isMuted = true;
  try {
    return work();
  } finally {
    isMuted = wasMuted;
  }
}
