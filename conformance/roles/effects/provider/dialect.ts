/** How a service speaks: what its objects and errors look like. The plain dialect is that of a service without a preset. */
import { fieldOf, filled } from '../file/values.ts';
import type { Failure } from '../verdict/events.ts';
import type { Ledger, Thing } from './ledger.ts';
import type { Call, Reply } from './request.ts';

export interface Dialect {
  /** Whether a commit, abort or undo succeeds again once it is done. */
  readonly acceptsRepeats: boolean;
  idPrefix(call: Call): string;
  /** The state that the first request of an effect leads to. */
  begins(call: Call, thing: Thing): Thing['state'];
  /** Whether this undo reverses all that is left. It may record what it reverses. */
  reverses(call: Call, thing: Thing, ledger: Ledger): boolean;
  object(call: Call, thing: Thing): unknown;
  list(call: Call, ledger: Ledger): unknown;
  failure(kind: Failure, call: Call, thing?: Thing): Reply;
}

const STATES = { draft: 'draft', held: 'held', stands: 'done', gone: 'undone' } as const;
const STATUS = { declined: 402, not_found: 404, wrong_state: 409, already_exists: 409, key_reused: 422 } as const;

/** The members that the file adds to every answer about a thing. */
export function answerOf({ effect }: Call, { id, subject, fields }: Thing, status: string): object {
  const values = (name: string) =>
    name.startsWith('request.') ? fieldOf(fields, name.slice('request.'.length)) : fieldOf({ id, status }, name);
  return filled(effect.answer ?? {}, (name) => (name === 'order' ? subject : values(name))) as object;
}

function object(call: Call, thing: Thing): object {
  const status = (thing.state === 'draft' ? undefined : call.effect.states?.[thing.state]) ?? STATES[thing.state];
  return { ...thing.fields, id: thing.id, status, ...answerOf(call, thing, status) };
}

export const PLAIN: Dialect = {
  acceptsRepeats: true,
  idPrefix: ({ effect }) => effect.name,
  begins: ({ route }) => (route.verb === 'prepare' ? 'held' : 'stands'),
  reverses: () => true,
  object,
  list(call, ledger) {
    const items = ledger.matching(call).map((thing) => object(call, thing));
    const path = (call.route.each ?? '/data').split('/').slice(1);
    return path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), items);
  },
  failure: (kind, call, thing) => ({
    status: (kind === 'declined' ? call.effect.refusal : undefined) ?? STATUS[kind],
    json: {
      ...(thing === undefined ? {} : object(call, thing)),
      error: { code: kind, message: kind.replace('_', ' ') },
    },
  }),
};
