/** The things that exist at the services in one run: payments, seats, refunds. */
import { asText, fieldOf, leavesOf } from '../file/values.ts';
import type { Change, State } from '../verdict/events.ts';
import type { Call } from './request.ts';

export interface Thing {
  readonly effect: string;
  readonly id: string;
  readonly subject: string;
  /** Of the requests that made it. */
  fields: Readonly<Record<string, unknown>>;
  /** `draft`: it has an id and no effect yet. */
  state: State | 'draft';
  hasStood: boolean;
  /** The answers to its undos. */
  readonly refunds: { readonly id: string; readonly amount: number }[];
}

export class Ledger {
  private readonly things: Thing[] = [];
  private ids = 0;
  private readonly nonce: string;
  /** What a request is for; undefined if it does not say. */
  readonly subjectOf: (call: Call) => string | undefined;

  constructor(nonce: string, subjectOf: (call: Call) => string | undefined) {
    this.nonce = nonce;
    this.subjectOf = subjectOf;
  }

  /** New in every run, because a program's own database may outlive the run. */
  newId(prefix: string): string {
    return `${prefix}_${this.nonce}_${++this.ids}`;
  }

  of({ effect }: Call): readonly Thing[] {
    return this.things.filter((thing) => thing.effect === effect.name);
  }

  add(call: Call, id: string): Thing {
    const { effect, fields } = call;
    const subject = this.subjectOf(call) ?? '';
    const thing: Thing = { effect: effect.name, id, subject, fields, state: 'draft', hasStood: false, refunds: [] };
    this.things.push(thing);
    return thing;
  }

  move(thing: Thing, to: Thing['state']): readonly Change[] {
    const isEffect = to !== 'draft' && !(to === 'gone' && thing.state === 'draft');
    thing.state = to;
    thing.hasStood ||= to === 'stands';
    return isEffect ? [{ effect: thing.effect, subject: thing.subject, id: thing.id, to }] : [];
  }

  /** An undo that the service carries out although there is nothing to undo. */
  phantom(call: Call): readonly Change[] {
    return [{ effect: call.effect.name, subject: this.subjectOf(call) ?? '', id: this.newId('nothing'), to: 'gone' }];
  }

  /** The thing that a request is about: by the id in its path or in any field, else the latest of its order. */
  target(call: Call): Thing | undefined {
    const all = this.of(call);
    if (call.id !== undefined) return all.find(({ id }) => id === call.id);
    const values = leavesOf(call.fields).map(([, value]) => String(value));
    const named = all.find(({ id }) => values.includes(id));
    if (named !== undefined) return named;
    const same = sameOf(call);
    const fitting = all.filter((thing) =>
      call.effect.same === undefined
        ? true
        : (same === undefined ? values : [same]).includes(sameIn(call, thing) ?? ''),
    );
    return fitting.findLast(({ state }) => state !== 'gone') ?? fitting.at(-1);
  }

  /** The things whose fields agree with all fields of the request that they have too. */
  matching(call: Call): readonly Thing[] {
    const same = sameOf(call);
    return this.of(call).filter(
      (thing) =>
        (same === undefined || sameIn(call, thing) === same) &&
        leavesOf(call.fields).every(
          ([name, value]) => (asText(fieldOf(thing.fields, name)) ?? String(value)) === String(value),
        ),
    );
  }
}

/** A query may have the field `metadata.order` as `order`. */
export function sameOf({ effect: { same }, fields }: Call): string | undefined {
  return same === undefined ? undefined : asText(fieldOf(fields, same) ?? fieldOf(fields, same.replace(/.*\./, '')));
}

export const sameIn = (call: Call, { fields }: Thing): string | undefined => sameOf({ ...call, fields });
