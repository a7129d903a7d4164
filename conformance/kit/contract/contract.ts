/**
 * The shape of a contract between the harness and a target. The methods that a target must serve depend on its role.
 * Those that it may call are in `harness-methods.ts`. Unknown fields are ignored on the wire, so all objects are loose.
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

/** What an answer to `initialize` says in every role. */
export interface Introduction {
  readonly protocolVersion: string;
  readonly capabilities: { readonly [name: string]: unknown; readonly callTimeoutMs?: number | undefined };
}

/** Every role answers `initialize`. */
export type Methods = Readonly<Record<string, Method>> & {
  readonly initialize: { readonly params: z.ZodObject; readonly result: z.ZodType<Introduction> };
};
export type ParamsOf<M extends Methods, K extends keyof M> = z.infer<M[K]['params']>;
export type ResultOf<M extends Methods, K extends keyof M> = z.infer<M[K]['result']>;

export interface Contract<M extends Methods = Methods> {
  /** What `initialize` calls the role. */
  readonly role: string;
  /**
   * Oldest first. `initialize` offers them, and the target answers with the one that it was written for. Whichever that is,
   * the suite judges the target by the newest.
   */
  readonly versions: readonly [string, ...string[]];
  /** What the harness asks. */
  readonly methods: M;
}

/** How a call ended. */
export type Answer<Result> =
  | { readonly kind: 'answered'; readonly result: Result }
  /** `definite`: nothing happened. */
  | {
      readonly kind: 'error';
      readonly definite: boolean;
      readonly code: number;
      readonly reasonCode: string | undefined;
      readonly message: string;
    }
  /** The target was killed before it answered. */
  | { readonly kind: 'crashed' };
