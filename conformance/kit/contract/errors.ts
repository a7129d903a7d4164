/** Errors of the adapter contract: what a code means, and whether anything may have happened. */

export const ERROR_CODES = {
  parseError: -32700,
  invalidRequest: -32600,
  methodNotFound: -32601,
  invalidParams: -32602,
  definite: -32010,
  indefinite: -32011,
  /** The harness sends this in place of a response that a fault has dropped. */
  noReply: -32020,
  /** The log has refused a write, and does not say what the register holds. */
  refusedWithoutValue: -32021,
} as const;

/** What went wrong at the other end, as JSON-RPC says it. */
export interface RpcError {
  readonly code: number;
  readonly message: string;
  readonly data?: { readonly kind?: 'definite' | 'indefinite'; readonly reasonCode?: string };
}

/** True if the error guarantees that the call had no effect. An error that says nothing about that may have had one. */
export function isDefinite({ code, data }: RpcError): boolean {
  if (data?.kind !== undefined) return data.kind === 'definite';
  return code === ERROR_CODES.definite || code === ERROR_CODES.parseError || (code <= -32600 && code >= -32602);
}

/**
 * A target throws it to answer with an error. The harness throws it at the target's own calls for the
 * same reason.
 */
export class Refusal extends Error {
  readonly error: RpcError;
  readonly code: number;
  readonly data: RpcError['data'];

  /**
   * It has no stack trace: a refusal is a normal answer, and making the trace would take most of the time of a call.
   */
  constructor(error: RpcError) {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(error.message);
    Error.stackTraceLimit = stackTraceLimit;
    this.error = error;
    this.code = error.code;
    this.data = error.data;
  }
}
