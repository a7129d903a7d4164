/** The states of the gate's machines, for the types of `redraw`. A test compares them with the charts. */
export const GATE_STATE_NAMES = {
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
  organization: { unknown: {}, working: {}, stopped: {}, completed: {}, failed: {}, canceled: {}, rejected: {} },
} as const;
