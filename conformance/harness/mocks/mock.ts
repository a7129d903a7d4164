/** The model of a provider: what a request does to the ledger, and its true answer. Keys and the wire are not its concern. */

import type { Quirk } from '../../harness/search/faults.ts';
import { fieldOf, isObject } from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import { isFirst, isInverse, routeOf, type Service } from '../effects-file/spec.ts';
import type { CallEvent, Change, Failure } from '../events/events.ts';
import { isOtherCurrency } from '../events/money.ts';
import { type Dialect, described, statusOf, valuesOf } from './dialect.ts';
import { pageEndOf } from './expiry.ts';
import { amountFrom, isLive, type Ledger, leftOf, sameIn, sameOf, type Thing } from './ledger.ts';
import type { Call, Reply } from './request.ts';

export interface Carried extends Pick<CallEvent, 'failure' | 'caveat'> {
  readonly reply: Reply;
  readonly changes: readonly Change[];
  readonly thing?: Thing | undefined;
  /** Decides what the request has left open. */
  readonly decide?: () => readonly Change[];
}

/** What a fault makes the provider decide. */
export type Twist = Quirk | 'refused' | undefined;

export class Mock {
  private readonly ledger: Ledger;
  private readonly dialect: Dialect;
  private readonly service: Service;

  constructor(service: Service, ledger: Ledger, dialect: Dialect) {
    this.service = service;
    this.ledger = ledger;
    this.dialect = dialect;
  }

  carryOut(call: Call, twist?: Twist): Carried {
    const { ledger, dialect } = this;
    const { verb, status, unchecked } = call.route;
    if (verb === 'list') {
      const reply = dialect.list(call, ledger);
      return { reply: { ...reply, status: status ?? reply.status }, changes: [] };
    }
    if (twist === 'refused') return this.decline(call);
    const obstacle = this.obstacleTo(call);
    if (obstacle?.failure === 'not_found' && isInverse(verb) && call.effect.fenced === true)
      return this.ok(call, Object.assign(this.made(call), { state: 'gone' }));
    if (obstacle !== undefined) return this.told(call, obstacle);
    if (isFirst(verb)) return this.begin(call, twist);
    const thing = dialect.target(call, ledger);
    if (verb === 'undo' && unchecked === true) return this.credit(call, thing);
    if (thing === undefined) return this.fails('not_found', call);
    if (dialect.progress?.(call, thing, twist) === false) return this.ok(call, thing);
    if (verb === 'read') return this.ok(call, call.route.updates === true ? this.update(call, thing) : thing);
    if (twist === 'hold-expired') {
      thing.detail = 'expired';
      const changes = ledger.move(thing, 'gone');
      return this.told(call, { ...this.fails('wrong_state', call, thing), changes });
    }
    if (verb !== 'commit') return this.reverse(call, thing, twist);
    const keepsRest = dialect.keepsRest?.(call) === true;
    return this.advance(call, thing, twist, () => ledger.capture(thing, call, dialect.money(call).amount, keepsRest));
  }

  /** The answer to a write that the state of the ledger keeps from doing anything; undefined if nothing does. */
  obstacleTo(call: Call): Carried | undefined {
    const { verb, unchecked } = call.route;
    if (verb === 'read' || (verb === 'undo' && unchecked === true)) return undefined;
    if (isFirst(verb)) return this.obstacleToBeginning(call);
    const thing = this.dialect.target(call, this.ledger);
    if (thing === undefined) return this.fails('not_found', call);
    if (thing.detail === 'pending' || this.dialect.forbids?.(call, thing))
      return this.fails('wrong_state', call, thing);
    if (!appliesTo(call, this.dialect.isReleasedByUndo?.(call, thing)).includes(thing.state)) {
      const isDone = thing.state === (verb === 'commit' ? 'stands' : 'gone') && !(verb === 'abort' && thing.hasStood);
      return isDone ? this.repeated(call, thing) : this.fails('wrong_state', call, thing);
    }
    const money = this.dialect.money(call);
    const isTooMuch = (money.amount ?? 0) > (leftOf(thing) ?? Number.POSITIVE_INFINITY);
    return isTooMuch || isOtherCurrency(money, thing.money) ? this.fails('wrong_amount', call, thing) : undefined;
  }

  fails(kind: Failure, call: Call, thing?: Thing, written?: WrittenReply | number): Carried {
    const usual = this.dialect.failure(kind, call, thing);
    return { reply: this.written(written, usual, call, thing), changes: [], failure: kind, thing };
  }

  success(call: Call, thing: Thing, isReplay = false): Reply {
    const status = this.dialect.successStatus?.(call, isReplay) ?? call.route.status ?? 200;
    const gist = thing.task && { gist: `"${thing.task.state}"` };
    return this.written(call.route.reply, { status, json: this.dialect.object(call, thing), ...gist }, call, thing);
  }

  /** A provider that answers a failure like a success tells of it by a webhook. */
  private told(call: Call, carried: Carried): Carried {
    const { failure, reply, thing } = carried;
    if (failure === undefined || reply.status > 299 || thing === undefined || isFirst(call.route.verb)) return carried;
    if (reply.gist !== undefined) return carried;
    this.ledger.tell({ what: 'rejected', thing, call });
    return { ...carried, caveat: 'undecided' };
  }

  private obstacleToBeginning(call: Call): Carried | undefined {
    const { ledger, dialect } = this;
    const { effect, route, fields } = call;
    const known = this.known(call);
    if (known !== undefined && dialect.forbids?.(call, known)) return this.fails('wrong_state', call, known);
    if (known !== undefined && (isLive(known) || known.detail === 'pending')) return this.repeated(call, known);
    if (call.id !== undefined && !dialect.acceptsRepeats && known?.state !== 'draft')
      return this.fails(known === undefined ? 'not_found' : 'wrong_state', call, known);
    const isAlike = (thing: Thing) =>
      effect.same === undefined
        ? thing.subject === '' || thing.subject === (ledger.subjectOf(call) ?? thing.subject)
        : sameIn(call, thing) === sameOf(call);
    const isFence = (thing: Thing) =>
      thing.state === 'gone' && (known ? thing === known : call.id === undefined && isAlike(thing));
    if (effect.fenced === true && ledger.of(call).some(isFence)) return this.fails('wrong_state', call);
    const isTwin = (thing: Thing) =>
      (isLive(thing) || thing.detail === 'pending') && sameIn(call, thing) === sameOf(call);
    const twin = effect.unique === true ? ledger.of(call).find(isTwin) : undefined;
    if (twin !== undefined) return this.fails('already_exists', call, twin, route.repeat);
    if (effect.balance === undefined) return undefined;
    const [balance, { expected }] = [ledger.balance(effect, fields), effect.balance];
    if (expected !== undefined && amountFrom(fieldOf(fields, expected)) !== balance)
      return this.fails('wrong_balance', call);
    return (dialect.money(call).amount ?? 0) > balance ? this.fails('wrong_amount', call) : undefined;
  }

  /** What a first request names, if it names anything. */
  private known(call: Call): Thing | undefined {
    return call.id === undefined ? undefined : this.dialect.target(call, this.ledger);
  }

  private made(call: Call): Thing {
    const { ledger, dialect } = this;
    const newId = () => (dialect.spelled ?? String)(ledger.newId(dialect.idPrefix(call)));
    return this.update(call, this.known(call) ?? ledger.add(call, call.id ?? newId()));
  }

  private update(call: Call, thing: Thing): Thing {
    const { amount = thing.money.amount, currency = thing.money.currency } = this.dialect.money(call);
    const merged = Object.entries(call.fields).map(([name, value]) => {
      const old = thing.fields[name];
      return [name, isObject(old) && isObject(value) && !Array.isArray(value) ? { ...old, ...value } : value];
    });
    thing.fields = { ...thing.fields, ...Object.fromEntries(merged) };
    if (!isLive(thing)) thing.money = { amount, currency };
    return thing;
  }

  private begin(call: Call, twist: Twist): Carried {
    const thing = this.made(call);
    this.dialect.progress?.(call, thing, twist);
    const move = () => this.ledger.move(thing, this.dialect.begins(call, thing.fields), thing.money.amount);
    if (twist !== 'needs-action' && !this.dialect.awaitsCustomer(call)) return this.advance(call, thing, twist, move);
    thing.detail = twist === 'needs-action' ? 'action' : 'customer';
    thing.pageEnd = pageEndOf(this.service, thing);
    const open: Carried = { ...this.ok(call, thing), caveat: 'undecided' };
    if (twist === 'needs-action') return open;
    return {
      ...open,
      decide: () => (thing.detail === 'customer' ? this.advance(call, thing, undefined, move).changes : []),
    };
  }

  private advance(call: Call, thing: Thing, twist: Twist, move: () => readonly Change[]): Carried {
    const isPending = twist === 'pending' || twist === 'pending-fails';
    thing.detail = isPending ? 'pending' : undefined;
    if (!isPending) return this.ok(call, thing, move());
    const decide = () => {
      thing.detail = undefined;
      return twist === 'pending' ? move() : this.turnDown(thing);
    };
    return { ...this.ok(call, thing), caveat: 'undecided', decide };
  }

  private turnDown(thing: Thing): readonly Change[] {
    thing.detail = 'failed';
    this.ledger.tell({ what: 'failed', thing });
    return [];
  }

  private decline(call: Call): Carried {
    const isFirstKept = isFirst(call.route.verb) && this.dialect.keepsDeclined;
    const thing = isFirstKept
      ? this.made(call)
      : this.dialect.keepsDeclined
        ? this.dialect.target(call, this.ledger)
        : undefined;
    if (isFirstKept && thing !== undefined) this.turnDown(thing);
    return this.fails('declined', call, thing, call.effect.refusal);
  }

  private reverse(call: Call, thing: Thing, twist: Twist): Carried {
    const { ledger } = this;
    const refund = ledger.accept(thing, this.refundId(thing), call, this.dialect.money(call));
    thing.detail = twist === 'refund-fails' ? 'pending' : undefined;
    if (twist !== 'refund-fails') return this.ok(call, thing, ledger.payOut(thing, refund));
    const decide = () => {
      refund.state = 'failed';
      thing.detail = undefined;
      ledger.tell({ what: 'undo-failed', thing, call });
      return [];
    };
    return { ...this.ok(call, thing), caveat: 'undecided', decide };
  }

  /** An undo that checks nothing. */
  private credit(call: Call, thing: Thing | undefined): Carried {
    const { ledger } = this;
    const changes =
      thing === undefined
        ? ledger.phantom(call)
        : ledger.payOut(thing, ledger.accept(thing, this.refundId(thing), call, this.dialect.money(call)));
    const id = ledger.newId('undo');
    const usual = { status: call.route.status ?? 200, json: { ...call.fields, id, status: 'done' } };
    const values = valuesOf({ id, subject: thing?.subject ?? '', fields: call.fields }, 'done');
    return { reply: described(call.route.reply, usual, values), changes, thing };
  }

  private refundId({ id, refunds }: Thing): string {
    return (this.dialect.spelled ?? String)(`re_${id.replace(/^[a-z]+_/, '')}_${refunds.length + 1}`);
  }

  private repeated(call: Call, thing: Thing): Carried {
    const { repeat } = call.route;
    const isAccepted = repeat?.status === undefined ? this.dialect.acceptsRepeats : repeat.status < 300;
    if (!isAccepted) return this.fails('wrong_state', call, thing, repeat);
    const carried = this.ok(call, thing);
    return { ...carried, reply: this.written(repeat, carried.reply, call, thing) };
  }

  private ok(call: Call, thing: Thing, changes: readonly Change[] = []): Carried {
    return { reply: this.success(call, thing), changes, thing };
  }

  /** A refusal is about no thing, and may still have an id. */
  private written(written: WrittenReply | number | undefined, usual: Reply, call: Call, thing?: Thing): Reply {
    if (written === undefined) return usual;
    if (thing !== undefined) return described(written, usual, valuesOf(thing, statusOf(call, thing), call));
    const about = {
      id: this.ledger.newId('declined'),
      subject: this.ledger.subjectOf(call) ?? '',
      fields: call.fields,
    };
    return described(written, usual, valuesOf(about, call.effect.states?.failed ?? 'failed'));
  }
}

/** An undo also releases a hold if the effect has no abort. */
function appliesTo({ route, effect }: Call, isReleased = false): readonly Thing['state'][] {
  if (route.verb === 'commit') return ['held'];
  if (route.verb === 'abort') return ['held', 'draft'];
  return isReleased || routeOf(effect, 'abort') === undefined ? ['stands', 'held'] : ['stands'];
}
