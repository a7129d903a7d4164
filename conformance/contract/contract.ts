/**
 * What is spoken with an implementation, as zod schemas: the methods that it is asked depend on its role, the methods
 * that it may call are in `harness-methods.ts`. Unknown members are ignored on the wire, so all objects are loose.
 */
import type * as z from 'zod';

export const PROTOCOL_VERSION = '0.1';

export interface Method {
  readonly params: z.ZodObject;
  readonly result: z.ZodType<object>;
}

/** What an answer to `initialize` says in every role. */
export interface Introduction {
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
  /** The implementation was killed before it answered. */
  | { readonly kind: 'crashed' };

/** A warning for each declared capability that the role's contract does not have: it is most often misspelt. */
export const unknownCapabilities = (declared: object | null, known: readonly string[]): readonly string[] =>
  Object.keys(declared ?? {})
    .filter((name) => !known.includes(name))
    .map((name) => `a capability "${name}", which the contract does not have`);
