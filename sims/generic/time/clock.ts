/** A clock times a timer, a message on its way, or a deadline. It is one integer, so that lists of clocks are cheap keys. */

const KINDS = ['timer', 'message', 'deadline'] as const;
export type ClockKind = (typeof KINDS)[number];

export type ClockId = number;
export const NO_CLOCK: ClockId = -1;

/** `subject` is the number of the timer or the message in the tables, or the index of the deadline's claim. */
export const clockOf = (kind: ClockKind, subject: number): ClockId => KINDS.length * subject + KINDS.indexOf(kind);

export const kindOf = (clock: ClockId): ClockKind => KINDS[clock % KINDS.length] as ClockKind;

export const subjectOf = (clock: ClockId): number => Math.floor(clock / KINDS.length);
