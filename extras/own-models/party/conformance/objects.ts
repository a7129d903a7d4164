/**
 * Lets a test use a party that is an object in this process, in place of a program that speaks JSON-RPC. `adaptedParty` turns each request into a
 * call of the method of that name. The object uses real Sets, Maps and bigints, which are converted from and to their JSON form here.
 *
 * A `Seat` has a party's id, role and input, and the ids of all parties. A `Refusal` becomes a JSON-RPC error.
 */

import {
  type CreateTarget,
  Refusal,
  type TargetHost,
  type TargetObject,
} from '../../../../conformance/harness/process/targets/in-process.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { PartyEvent } from '../../../../model/system/model.ts';
import { fromJsonForm, toJsonForm } from '../json-form.ts';
import type { Seat } from '../model-party.ts';

/** As the result of a request in docs/extras/own-models/party-contract.md. */
export interface PartyReaction {
  readonly sends?: readonly { readonly to: string; readonly event: PartyEvent }[];
  readonly timers?: {
    readonly start?: readonly { readonly id: string; readonly ms: number }[];
    readonly cancel?: readonly string[];
  };
  readonly invokes?: {
    readonly start?: readonly { readonly id: string; readonly name: string; readonly input?: unknown }[];
    readonly cancel?: readonly string[];
  };
  readonly waits?: boolean;
  readonly state?: { readonly value?: unknown; readonly context?: object };
}

type Reacted = PartyReaction | Promise<PartyReaction>;

/** Each method gets the parameters of the request of its name. A party needs only those that its role can get. */
export interface PartyObject {
  start(identity: Seat): Reacted;
  restart?(identity: Seat): Reacted;
  message?(params: { readonly event: PartyEvent & { readonly from: string } }): Reacted;
  event?(params: { readonly event: PartyEvent }): Reacted;
  timer?(params: { readonly id: string }): Reacted;
  promise?(params: {
    readonly id: string;
    readonly outcome: 'done' | 'error';
    readonly output?: unknown;
    readonly error?: unknown;
  }): Reacted;
  /** Called at a crash, and at the end of a test. */
  close?(): void;
}

/** It is called for each start and restart. Only `host.disk` and `host.dataDir` outlive a crash. */
export type CreateParty = (host: TargetHost) => PartyObject | Promise<PartyObject>;

const INTRODUCTION = { protocolVersion: '0.1', party: { name: 'object', version: '0' }, capabilities: {} };

/** Adapts an object with `start`. Any other is taken to have `handle`, and to speak JSON-RPC itself. */
export const adaptedParty =
  (create: CreateTarget): CreateTarget =>
  async (host) => {
    const made = (await create(host)) as TargetObject | PartyObject;
    if (!('start' in made)) return made;
    return { handle: (method, params) => handled(made, method, params), close: () => made.close?.() };
  };

async function handled(party: PartyObject, method: string, params: unknown): Promise<object> {
  if (method === 'initialize') return INTRODUCTION;
  const name = method.replace('party.', '');
  const react: unknown = Reflect.get(party, name);
  if (typeof react !== 'function')
    throw new Refusal({ code: ERROR_CODES.methodNotFound, message: `the object has no method ${name}()` });
  const reaction: PartyReaction | undefined = await react.call(party, fromJsonForm(params));
  /** A field that is undefined becomes null, so that it still counts as reported. */
  const fields = Object.entries(reaction?.state?.context ?? {}).map(([field, value]) => [field, value ?? null]);
  /** Only these two fields are copied, since `state` may be an XState snapshot, whose other fields are no data. */
  const state = { value: reaction?.state?.value, context: Object.fromEntries(fields) };
  const { sends, timers, invokes, waits } = reaction ?? {};
  return toJsonForm({ sends, timers, invokes, waits, state }) as object;
}
