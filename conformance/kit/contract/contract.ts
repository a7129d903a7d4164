/**
 * The types of a contract between the harness and a target. The methods that a target must serve depend on its role; see `sink-methods.ts` for an
 * example. The methods that it may call are in `harness-methods.ts`. Unknown fields are ignored on the wire, so all object schemas are loose.
 */

import * as z from 'zod';

/** The first version of every role's contract. `initialize` always names it, because older targets repeat what they are told. */
export const PROTOCOL_VERSION = '0.1';

/** The fields of `initialize` by which a version is agreed. */
export const VERSION_OFFER = {
  protocolVersion: z.string(),
  protocolVersions: z.array(z.string()).optional().describe('Answer with the one that you follow, as protocolVersion'),
};

export interface Method {
  readonly params: z.ZodObject;
  readonly result: z.ZodType<object>;
}

/** The fields that the response to `initialize` has in every role. */
export interface InitializeResponse {
  readonly protocolVersion: string;
  readonly capabilities: { readonly [name: string]: unknown; readonly callTimeoutMs?: number | undefined };
}

/** The methods of a role, by name. Every role has `initialize`. */
export type Methods = Readonly<Record<string, Method>> & {
  readonly initialize: { readonly params: z.ZodObject; readonly result: z.ZodType<InitializeResponse> };
};
export type ParamsOf<M extends Methods, K extends keyof M> = z.infer<M[K]['params']>;
export type ResultOf<M extends Methods, K extends keyof M> = z.infer<M[K]['result']>;

export interface Contract<M extends Methods = Methods> {
  /** The name of the role in `initialize`. */
  readonly role: string;
  /**
   * The versions of the contract, the oldest first. `initialize` offers them, and the target responds with the one that it was written for. The suite
   * checks every target against the newest version all the same.
   */
  readonly versions: readonly [string, ...string[]];
  /** The methods that the harness calls on the target. */
  readonly methods: M;
}

/** How a call of a target has ended: with a result, with an error, or with a kill. */
export type RpcOutcome<Result> =
  | { readonly kind: 'answered'; readonly result: Result }
  /** The error is `definite` if it guarantees that nothing has happened. */
  | {
      readonly kind: 'error';
      readonly definite: boolean;
      readonly code: number;
      readonly reasonCode: string | undefined;
      readonly message: string;
    }
  /** The target was killed before it answered. */
  | { readonly kind: 'crashed' };
