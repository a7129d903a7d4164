/** How a service speaks: what its objects and errors look like. The plain dialect is that of a service without a preset. */

import { asText, fieldOf, filled, filledText, pointedAt, type Values } from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import type { Failure } from '../events/events.ts';
import type { Money } from '../events/money.ts';
import { type Ledger, moneyIn, type Thing } from './ledger.ts';
import type { Call, Reply } from './request.ts';

/** What a sandbox's answer says of a thing. What it does not say is taken from the request. */
export interface Shown extends Money {
  /** The state that the thing is in; for an undo, `gone` if it has succeeded. `draft`: nothing has happened yet. */
  readonly state?: Thing['state'] | undefined;
  /** The ids of what was made for it. */
  readonly aliases?: readonly string[];
}

export interface Dialect {
  /** Whether a commit, abort or undo succeeds again once it is done. */
  readonly acceptsRepeats: boolean;
  /** Whether a first request that is declined leaves an object, which can be read and tried again. */
  readonly keepsDeclined: boolean;
  /** A known key gets its stored answer also with another payload. */
  readonly ignoresPayload?: true;
  /** A known key gets `wrong_state` again, also when the state has changed since. */
  readonly storesErrors?: true;
  /** A known key gets the thing as it is at the repeat, and not as it was. */
  readonly replaysLatest?: true;
  idPrefix(call: Call): string;
  /** An id of the ledger in the provider's own alphabet. */
  spelled?(id: string): string;
  /** What the request asks for that the mock does not model, if anything. */
  lacks?(call: Call): string | undefined;
  /** Moves the task of a thing on. False if the request then does nothing to its effect. */
  progress?(call: Call, thing: Thing, fault: string | undefined): boolean;
  target(call: Call, ledger: Ledger): Thing | undefined;
  money(call: Call): Money;
  /** The state that a first request with these fields leads to. */
  begins(call: Call, fields: Thing['fields']): Thing['state'];
  /** Whether it gets there only when the customer has been on a page of the provider. */
  awaitsCustomer(call: Call): boolean;
  /** Whether the part of a hold that this commit does not take stays on hold. By default it is released. */
  keepsRest?(call: Call): boolean;
  /** Whether an undo releases this hold although its effect has an abort. */
  isReleasedByUndo?(call: Call, thing: Thing): boolean;
  /** Whether it can answer this first request or commit with a refusal; by default it can. */
  mayDecline?(call: Call): boolean;
  /** Whether a rule of its own keeps this write from a thing, which gets `wrong_state`. */
  forbids?(call: Call, thing: Thing): boolean;
  /** The status of a success, where it is not that of the route. */
  successStatus?(call: Call, isReplay: boolean): number | undefined;
  object(call: Call, thing: Thing): unknown;
  list(call: Call, ledger: Ledger): Reply;
  failure(kind: Failure, call: Call, thing?: Thing): Reply;
  shown(call: Call, reply: Reply): Shown;
}

const STATES = { draft: 'draft', held: 'held', stands: 'done', gone: 'undone' } as const;
const DETAILS = { pending: 'pending', action: 'requires_action', failed: 'failed' } as const;
const STATUS: Readonly<Record<Failure, number>> = {
  declined: 402,
  not_found: 404,
  wrong_state: 409,
  already_exists: 409,
  key_reused: 422,
  key_in_use: 409,
  wrong_amount: 422,
  wrong_balance: 412,
  internal: 500,
};

/** The placeholders of an answer. A field that the answered request lacks is from those that made the thing. */
export function valuesOf(
  { id, subject, fields }: Pick<Thing, 'id' | 'subject' | 'fields'>,
  status: string,
  answered?: Call,
): Values {
  const own = { id, status, order: subject };
  const field = (name: string) => fieldOf(answered?.request.fields, name) ?? fieldOf(fields, name);
  return (name) => (name.startsWith('request.') ? field(name.slice('request.'.length)) : fieldOf(own, name));
}

/** The members that the file adds to every answer about a thing. */
export const answerOf = ({ effect }: Call, thing: Thing, status: string): object =>
  filled(effect.answer ?? {}, valuesOf(thing, status)) as object;

export function statusOf({ effect: { states } }: Call, { state, detail }: Thing): string {
  const open = detail === 'customer' ? 'action' : detail;
  if (open !== undefined && open !== 'expired') return states?.[open] ?? DETAILS[open];
  return (state === 'draft' ? undefined : states?.[state]) ?? STATES[state];
}

/** A reply that the file describes. What the description leaves out is as in the `usual` one. */
export function described(written: WrittenReply | number | undefined, usual: Reply, values: Values): Reply {
  if (written === undefined) return usual;
  const {
    status = usual.status,
    json,
    text,
    type,
  } = typeof written === 'number' ? ({ status: written } as WrittenReply) : written;
  const isXml = text?.trimStart().startsWith('<') === true;
  const contentType = type ?? (text === undefined ? 'application/json' : isXml ? 'application/xml' : 'text/plain');
  const headers = { 'content-type': contentType };
  if (text === undefined) return { status, headers, json: json === undefined ? usual.json : filled(json, values) };
  const escaped: Values = (name) => asText(values(name))?.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return { status, headers, json: undefined, text: filledText(text, isXml ? escaped : values) };
}

function object(call: Call, thing: Thing): object {
  const status = statusOf(call, thing);
  return { ...thing.fields, id: thing.id, status, ...answerOf(call, thing, status) };
}

/** Only the words of `states` say something. Once the file says where they are, any other word is no effect. */
function shown({ effect }: Call, { json }: Reply): Shown {
  const { at, ...words } = effect.states ?? {};
  const word = asText(pointedAt(json, at ?? '/status'));
  const meant = Object.entries(words).find(([, each]) => word !== undefined && each === word)?.[0];
  const isOpen = meant !== undefined || (at !== undefined && word !== undefined);
  const state = (['held', 'stands', 'gone'] as const).find((each) => each === meant) ?? (isOpen ? 'draft' : undefined);
  return { ...moneyIn(json, effect), state };
}

export const PLAIN: Dialect = {
  acceptsRepeats: true,
  keepsDeclined: false,
  idPrefix: ({ effect }) => effect.name,
  target: (call, ledger) => ledger.target(call),
  money: ({ fields, effect }) => moneyIn(fields, effect),
  begins: ({ route }) => (route.verb === 'prepare' ? 'held' : 'stands'),
  awaitsCustomer: ({ effect }) => effect.customer === true,
  object,
  list(call, ledger) {
    const items = ledger.matching(call).map((thing) => object(call, thing));
    const path = (call.route.each ?? '/data').split('/').slice(1);
    return { status: 200, json: path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), items) };
  },
  failure: (kind, call, thing) => ({
    status: STATUS[kind],
    json: {
      ...(thing === undefined ? {} : object(call, thing)),
      error: { code: kind, message: kind.replaceAll('_', ' ') },
    },
  }),
  shown,
};
