/**
 * The types of hooks that are written in JavaScript: what the user's `createHooks` gets, and what it returns. `callHookOfInstance` calls one such hook for
 * the test suite. The `HookResponse` that it returns is the same as that of hooks over HTTP or stdio.
 */
import { summarizeThrown, type Thrown } from '../../io/thrown.ts';
import { isObject } from '../../io/values.ts';
import { adaptVendorHooks, type SinkHooks } from '../sink/hook-names.ts';
import { type AnyAct, type HookCall, type HookName, hookFor } from '../sink/hooks.ts';
import type { HookResponse } from './wire.ts';

export interface HooksSetting {
  /** Only under test: a folder that survives a kill, and is empty at the start of each case. */
  readonly dataDir: string;
  /** Only under test: the URL of the option `provider` through the harness's relay, or else that of the test provider. */
  readonly providerUrl: string;
  /** Only under a test with the option `database`: its URL through the harness's relay. It is the same in all cases. */
  readonly databaseUrl?: string;
  /** The URL for reads. If the test has started PostgreSQL or MySQL, it leads to a read replica, which sometimes lags. Otherwise it is `databaseUrl`. */
  readonly databaseReadUrl?: string;
  /** Only if the option `database` has several stores: the same for each of them, by its name. `databaseUrl` is the first. */
  readonly databaseUrls?: Readonly<Record<string, string>>;
}

/** `close` ends the connections and timers of this instance. A test calls it where it cannot kill a process. */
export type HooksInstance<Act = AnyAct> = SinkHooks<Act> & { close?(): unknown };
export type CreateHooks<Act = AnyAct> = (setting: HooksSetting) => HooksInstance<Act> | Promise<HooksInstance<Act>>;

/** Returns the names of the hooks that the instance has, with `lookup` spelled `lookUp`, as inside the kit. */
export const hookNamesOf = (instance: HooksInstance): readonly string[] =>
  Object.entries(adaptVendorHooks(instance)).flatMap(([name, hook]) => (typeof hook === 'function' ? name : []));

export const unknownResponseOfThrown = (thrown: Thrown): HookResponse => ({
  outcome: 'unknown',
  why: thrown.message,
  thrown,
});

/** Calls a hook, and never throws. An exception becomes `unknown` and keeps its stack for the report. A missing `return` becomes `unknown` too. */
export async function callHookOfInstance(
  instance: HooksInstance,
  hook: HookName,
  call: HookCall,
): Promise<HookResponse> {
  try {
    // `adaptVendorHooks` adapts the user's hooks to the kit's calls. `hookFor` sends a post that has a `parent` to the hook `reverse`.
    const answer = await adaptVendorHooks(instance)[hookFor(hook, call)]?.(call);
    if (typeof answer === 'string') return { outcome: answer };
    const fields: Readonly<Record<string, unknown>> = isObject(answer) ? answer : {};
    const { outcome, reference, why, acceptedAs } = fields;
    if (typeof outcome !== 'string') return { outcome: 'unknown', why: 'it returned no outcome, such as "done"' };
    const presentFields = Object.entries({ reference, why, acceptedAs }).filter(
      ([, value]) => value !== undefined && value !== null,
    );
    return {
      outcome,
      ...Object.fromEntries(presentFields.map(([name, value]) => [name, String(value)])),
    } as HookResponse;
  } catch (error) {
    return unknownResponseOfThrown(summarizeThrown(error));
  }
}
