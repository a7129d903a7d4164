/** The JSON-RPC errors between the harness and a target. An error is *definite* if the call had no effect, and *indefinite* if it may have had one. */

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

/** The error object of JSON-RPC. */
export interface RpcError {
  readonly code: number;
  readonly message: string;
  readonly data?: { readonly kind?: 'definite' | 'indefinite'; readonly reasonCode?: string };
}

/** True if the error guarantees that the call had no effect. An error that says nothing about that may have had one. */
export function isDefinite({ code, data }: RpcError): boolean {
  if (data?.kind !== undefined) return data.kind === 'definite';
  // The codes -32600 to -32602 are those of an invalid request, an unknown method and invalid params.
  return code === ERROR_CODES.definite || code === ERROR_CODES.parseError || (code <= -32600 && code >= -32602);
}

/** An error response as an exception. A target throws it to respond with an error, and the harness throws it when a call of the target fails. */
export class Refusal extends Error {
  readonly error: RpcError;
  readonly code: number;
  readonly data: RpcError['data'];

  /** A `Refusal` has no stack trace: it is a normal response, and making the trace would take most of the time of a call. */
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
