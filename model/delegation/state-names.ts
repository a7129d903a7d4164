/**
 * The names of the states of the two machines, nested as in their charts. They serve only as types: when a draft file
 * edits a chart, the editor completes these names and the compiler rejects others. A test compares this list with the
 * charts.
 */
export const GATE_STATE_NAMES = {
  /** The delegator's three regions run in parallel. */
  delegator: {
    task: { unsent: {}, working: {}, ended: { completed: {}, failed: {}, canceled: {}, rejected: {} } },
    obligation: {
      none: {},
      open: { revocation_pending_compensation: {}, compensation_unconfirmed: {}, escalated: {} },
      discharged: { by_acknowledgement: {}, by_declaration: {} },
      written_off: {},
    },
    budget: { held: {}, free: {} },
  },
  /**
   * In `unknown` the organization has not heard of the task. Only a bug leads to `stopped`: canceled without a status.
   */
  organization: { unknown: {}, working: {}, stopped: {}, completed: {}, failed: {}, canceled: {}, rejected: {} },
} as const;
