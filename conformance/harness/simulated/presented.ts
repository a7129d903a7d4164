/** What the coordinator presents instead of what is right. */
export interface Presented {
  readonly compositeId?: string;
  readonly compositeDigest?: string;
  readonly childId?: string;
  readonly handle?: unknown;
  readonly hint?: unknown;
  readonly ttlMs?: number;
  readonly evidence?: object;
}
