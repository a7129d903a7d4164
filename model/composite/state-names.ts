/**
 * The names of the states that each machine has in every draft, nested as in its chart. They serve only as types: when
 * a draft file edits a chart with `redraw(({ PREPARED }) => …)`, the editor completes these names and the compiler
 * rejects others. The charts say what each state means, and a test compares this list with them.
 */
import type { MachineKind } from './machines.ts';

export const STATE_NAMES = {
  head: {
    IDLE: {},
    COLLECTING: {},
    CHECKING: {},
    COMMITTING: {},
    ABORTING: {},
    IN_DOUBT: { about_COMMIT: {}, about_ABORT: {}, reading_about_COMMIT: {}, reading_about_ABORT: {} },
    COMMITTED: { receipt: {}, driving: {}, awaiting_optional: {} },
    EFFECTUATED: {},
    STALLED: {},
    GIVEN_UP: {},
    SPLIT: {},
    CONTAINED: {},
    UNKNOWN: {},
    DECLARING: {},
    ABORTED: { receipt: {}, driving: {} },
    ABORTED_CLOSED: {},
    DOWN: {},
    RECOVERING: { reading: {}, waiting: {} },
  },
  leg: {
    IDLE: {},
    ASKED: {},
    VOTED: {},
    // There is one state for each code with which a child can vote no.
    REFUSED: { 'EF-023': {}, 'EF-040': {}, 'EF-041': {}, 'EF-081': {}, LATE_PREPARE: {}, ACT_REFUSED: {} },
    COMMITTING: {},
    GIVEN_UP: {},
    EFFECTUATED: {},
    CANNOT: {},
    POSTING_LAST: {},
    COMPENSATING: { first: {}, second: {} },
    COMPENSATED: {},
    COMPENSATION_FAILED: {},
    ABORTING: {},
    ENDED: {},
    POSTED_AGAINST_ABORT: {},
    ATTEMPTING: {},
    OPTIONAL_EFFECTUATED: {},
    OPTIONAL_REJECTED: {},
  },
  child: {
    NEVER_PREPARED: {},
    PREPARING: {},
    RESERVING: {},
    ASKING_FOR_TOMBSTONE: {},
    // In `reading` the child waits for a read of the log, and in `casing` for its compare-and-swap (CAS).
    PREPARED: { waiting: {}, reading: {}, casing: {}, HOLD: { waiting: {}, reading: {}, casing: {} } },
    POST_DUE: {},
    RELEASE_DUE: {},
    POSTING: { sending: {}, recording: {}, interrupted: {} },
    EFFECTUATED: {},
    RELEASED: {},
    REJECTED: { refusing: {}, writing: {}, settled: {} },
    CANNOT_POST: { stopped: {}, reading: {} },
  },
  log: { EMPTY: {}, COMMIT: {}, ABORT: {} },
  operator: { IDLE: {}, WRITING: {} },
} as const satisfies Readonly<Record<MachineKind, object>>;
