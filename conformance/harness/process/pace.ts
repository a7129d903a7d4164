/** How long a trial in real time waits for the target. Reservations are short there, so that the harness can wait for them to expire. */

/** All values are in ms. */
export interface Pace {
  /** The TTL that the harness asks of a reservation, unless the target's shortest TTL is longer. */
  readonly ttlMs: number;
  /** How late a timer of the target may fire. */
  readonly slackMs: number;
  /** A target that has made no call for this long is taken to be done. */
  readonly quietMs: number;
}

export const FIRST_PACE: Pace = { ttlMs: 1_000, slackMs: 1_500, quietMs: 150 };

export const paceOf = (timeoutFactor: number): Pace => ({
  ttlMs: timeoutFactor * FIRST_PACE.ttlMs,
  slackMs: timeoutFactor * FIRST_PACE.slackMs,
  quietMs: timeoutFactor * FIRST_PACE.quietMs,
});

/** The timeout factor of a second trial. A failure in real time counts only if that trial fails too. */
export const RETRY_TIMEOUT_FACTOR = 4;
/** If the harness was stalled for longer, a client may have given up, or a reservation may have expired. */
export const MAX_HARNESS_STALL_MS = FIRST_PACE.ttlMs / 10;
/** In real time, a case does not wait for a reservation whose TTL is longer. */
export const LONGEST_TTL_MS = 10_000;

/** A reservation must outlast this many observations of the real system. */
const OBSERVATIONS_PER_TTL = 10;

/** Slows the pace for a system that shows an effect only after `settleMs`, since each observation must wait that long. */
export const withSettlingTime = ({ ttlMs, slackMs, quietMs }: Pace, settleMs: number): Pace => ({
  ttlMs: ttlMs + OBSERVATIONS_PER_TTL * settleMs,
  slackMs: slackMs + settleMs,
  quietMs,
});
