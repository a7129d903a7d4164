/**
 * Overrides for the fields of a request to a sink. With these, a case lets the simulated coordinator present something wrong, such as another child's handle. A
 * field that is absent keeps its right value. `hint` is the coordinator's untrusted copy of the act, and `evidence` a decision that the log has signed.
 */
export interface Presented {
  readonly compositeId?: string;
  readonly compositeDigest?: string;
  readonly childId?: string;
  readonly handle?: unknown;
  readonly hint?: unknown;
  readonly ttlMs?: number;
  readonly evidence?: object;
}
