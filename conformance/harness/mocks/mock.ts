/** The model of a provider: what a request does to the ledger, and its true answer. Keys and the wire are not its concern. */

import type { Quirk } from '../../harness/search/faults.ts';
import { fieldOf, isObject } from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import { isCreating, isReverting, routeOf, type Service } from '../effects-file/spec.ts';
import type { CallEvent, Change, Failure } from '../events/events.ts';
import { isOtherCurrency } from '../events/money.ts';
import { type Dialect, replyFromTemplate, statusOf, valuesOf } from './dialect.ts';
import { pageEndOf } from './expiry.ts';
import { amountFrom, isLive, type Ledger, leftOf, type Resource, sameIn, sameOf } from './ledger.ts';
import type { Call, Reply } from './request.ts';

export interface CallResult extends Pick<CallEvent, 'failure' | 'caveat'> {
  readonly reply: Reply;
  readonly changes: readonly Change[];
  readonly resource?: Resource | undefined;
  /** Decides what the request has left open. */
  readonly decide?: () => readonly Change[];
}

/** What a fault makes the provider decide. */
export type MockFault = Quirk | 'refused' | undefined;

export class Mock {
  private readonly ledger: Ledger;
  private readonly dialect: Dialect;
  private readonly service: Service;

  constructor(service: Service, ledger: Ledger, dialect: Dialect) {
    this.service = service;
    this.ledger = ledger;
    this.dialect = dialect;
  }

  handle(call: Call, fault?: MockFault): CallResult {
    const { ledger, dialect } = this;
    const { verb, status, unchecked } = call.route;
    if (verb === 'list') {
      const reply = dialect.list(call, ledger);
      return { reply: { ...reply, status: status ?? reply.status }, changes: [] };
    }
    if (fault === 'refused') return this.decline(call);
    const obstacle = this.obstacleTo(call);
    if (obstacle?.failure === 'not_found' && isReverting(verb) && call.effect.fenced === true)
      return this.ok(call, Object.assign(this.made(call), { state: 'reverted' }));
    if (obstacle !== undefined) return this.told(call, obstacle);
    if (isCreating(verb)) return this.begin(call, fault);
    const resource = dialect.target(call, ledger);
    if (verb === 'undo' && unchecked === true) return this.credit(call, resource);
    if (resource === undefined) return this.fails('not_found', call);
    if (dialect.advanceTask?.(call, resource, fault) === false) return this.ok(call, resource);
    if (verb === 'read') return this.ok(call, call.route.updates === true ? this.update(call, resource) : resource);
    if (fault === 'hold-expired') {
      resource.substate = 'expired';
      const changes = ledger.move(resource, 'reverted');
      return this.told(call, { ...this.fails('wrong_state', call, resource), changes });
    }
    if (verb !== 'commit') return this.reverse(call, resource, fault);
    const keepsRest = dialect.keepsRest?.(call) === true;
    return this.advance(call, resource, fault, () =>
      ledger.capture(resource, call, dialect.money(call).amount, keepsRest),
    );
  }

  /** The answer to a write that the state of the ledger keeps from doing anything; undefined if nothing does. */
  obstacleTo(call: Call): CallResult | undefined {
    const { verb, unchecked } = call.route;
    if (verb === 'read' || (verb === 'undo' && unchecked === true)) return undefined;
    if (isCreating(verb)) return this.obstacleToBeginning(call);
    const resource = this.dialect.target(call, this.ledger);
    if (resource === undefined) return this.fails('not_found', call);
    if (resource.substate === 'pending' || this.dialect.forbids?.(call, resource))
      return this.fails('wrong_state', call, resource);
    if (!appliesTo(call, this.dialect.isReleasedByUndo?.(call, resource)).includes(resource.state)) {
      const isDone =
        resource.state === (verb === 'commit' ? 'applied' : 'reverted') && !(verb === 'abort' && resource.wasApplied);
      return isDone ? this.repeated(call, resource) : this.fails('wrong_state', call, resource);
    }
    const money = this.dialect.money(call);
    const isTooMuch = (money.amount ?? 0) > (leftOf(resource) ?? Number.POSITIVE_INFINITY);
    return isTooMuch || isOtherCurrency(money, resource.money) ? this.fails('wrong_amount', call, resource) : undefined;
  }

  fails(kind: Failure, call: Call, resource?: Resource, written?: WrittenReply | number): CallResult {
    const usual = this.dialect.failure(kind, call, resource);
    return { reply: this.written(written, usual, call, resource), changes: [], failure: kind, resource };
  }

  success(call: Call, resource: Resource, isReplay = false): Reply {
    const status = this.dialect.successStatus?.(call, isReplay) ?? call.route.status ?? 200;
    const gist = resource.task && { gist: `"${resource.task.state}"` };
    return this.written(
      call.route.reply,
      { status, json: this.dialect.object(call, resource), ...gist },
      call,
      resource,
    );
  }

  /** A provider that answers a failure like a success tells of it by a webhook. */
  private told(call: Call, result: CallResult): CallResult {
    const { failure, reply, resource } = result;
    if (failure === undefined || reply.status > 299 || resource === undefined || isCreating(call.route.verb))
      return result;
    if (reply.gist !== undefined) return result;
    this.ledger.emit({ kind: 'rejected', resource, call });
    return { ...result, caveat: 'undecided' };
  }

  private obstacleToBeginning(call: Call): CallResult | undefined {
    const { ledger, dialect } = this;
    const { effect, route, fields } = call;
    const known = this.known(call);
    if (known !== undefined && dialect.forbids?.(call, known)) return this.fails('wrong_state', call, known);
    if (known !== undefined && (isLive(known) || known.substate === 'pending')) return this.repeated(call, known);
    if (call.id !== undefined && !dialect.acceptsRepeats && known?.state !== 'created')
      return this.fails(known === undefined ? 'not_found' : 'wrong_state', call, known);
    const isAlike = (resource: Resource) =>
      effect.same === undefined
        ? resource.subject === '' || resource.subject === (ledger.subjectOf(call) ?? resource.subject)
        : sameIn(call, resource) === sameOf(call);
    const isFence = (resource: Resource) =>
      resource.state === 'reverted' && (known ? resource === known : call.id === undefined && isAlike(resource));
    if (effect.fenced === true && ledger.of(call).some(isFence)) return this.fails('wrong_state', call);
    const isTwin = (resource: Resource) =>
      (isLive(resource) || resource.substate === 'pending') && sameIn(call, resource) === sameOf(call);
    const twin = effect.unique === true ? ledger.of(call).find(isTwin) : undefined;
    if (twin !== undefined) return this.fails('already_exists', call, twin, route.repeat);
    if (effect.balance === undefined) return undefined;
    const [balance, { expected }] = [ledger.balance(effect, fields), effect.balance];
    if (expected !== undefined && amountFrom(fieldOf(fields, expected)) !== balance)
      return this.fails('wrong_balance', call);
    return (dialect.money(call).amount ?? 0) > balance ? this.fails('wrong_amount', call) : undefined;
  }

  /** What a first request names, if it names anything. */
  private known(call: Call): Resource | undefined {
    return call.id === undefined ? undefined : this.dialect.target(call, this.ledger);
  }

  private made(call: Call): Resource {
    const { ledger, dialect } = this;
    const newId = () => (dialect.formatId ?? String)(ledger.newId(dialect.idPrefix(call)));
    return this.update(call, this.known(call) ?? ledger.add(call, call.id ?? newId()));
  }

  private update(call: Call, resource: Resource): Resource {
    const { amount = resource.money.amount, currency = resource.money.currency } = this.dialect.money(call);
    const merged = Object.entries(call.fields).map(([name, value]) => {
      const old = resource.fields[name];
      return [name, isObject(old) && isObject(value) && !Array.isArray(value) ? { ...old, ...value } : value];
    });
    resource.fields = { ...resource.fields, ...Object.fromEntries(merged) };
    if (!isLive(resource)) resource.money = { amount, currency };
    return resource;
  }

  private begin(call: Call, fault: MockFault): CallResult {
    const resource = this.made(call);
    this.dialect.advanceTask?.(call, resource, fault);
    const move = () =>
      this.ledger.move(resource, this.dialect.initialState(call, resource.fields), resource.money.amount);
    if (fault !== 'needs-action' && !this.dialect.awaitsCustomer(call))
      return this.advance(call, resource, fault, move);
    resource.substate = fault === 'needs-action' ? 'action' : 'customer';
    resource.pageEnd = pageEndOf(this.service, resource);
    const open: CallResult = { ...this.ok(call, resource), caveat: 'undecided' };
    if (fault === 'needs-action') return open;
    return {
      ...open,
      decide: () => (resource.substate === 'customer' ? this.advance(call, resource, undefined, move).changes : []),
    };
  }

  private advance(call: Call, resource: Resource, fault: MockFault, move: () => readonly Change[]): CallResult {
    const isPending = fault === 'pending' || fault === 'pending-fails';
    resource.substate = isPending ? 'pending' : undefined;
    if (!isPending) return this.ok(call, resource, move());
    const decide = () => {
      resource.substate = undefined;
      return fault === 'pending' ? move() : this.turnDown(resource);
    };
    return { ...this.ok(call, resource), caveat: 'undecided', decide };
  }

  private turnDown(resource: Resource): readonly Change[] {
    resource.substate = 'failed';
    this.ledger.emit({ kind: 'failed', resource });
    return [];
  }

  private decline(call: Call): CallResult {
    const isFirstKept = isCreating(call.route.verb) && this.dialect.keepsDeclined;
    const resource = isFirstKept
      ? this.made(call)
      : this.dialect.keepsDeclined
        ? this.dialect.target(call, this.ledger)
        : undefined;
    if (isFirstKept && resource !== undefined) this.turnDown(resource);
    return this.fails('declined', call, resource, call.effect.refusal);
  }

  private reverse(call: Call, resource: Resource, fault: MockFault): CallResult {
    const { ledger } = this;
    const refund = ledger.acceptRefund(resource, this.refundId(resource), call, this.dialect.money(call));
    resource.substate = fault === 'refund-fails' ? 'pending' : undefined;
    if (fault !== 'refund-fails') return this.ok(call, resource, ledger.payOut(resource, refund));
    const decide = () => {
      refund.state = 'failed';
      resource.substate = undefined;
      ledger.emit({ kind: 'undo-failed', resource, call });
      return [];
    };
    return { ...this.ok(call, resource), caveat: 'undecided', decide };
  }

  /** An undo that checks nothing. */
  private credit(call: Call, resource: Resource | undefined): CallResult {
    const { ledger } = this;
    const changes =
      resource === undefined
        ? ledger.phantom(call)
        : ledger.payOut(
            resource,
            ledger.acceptRefund(resource, this.refundId(resource), call, this.dialect.money(call)),
          );
    const id = ledger.newId('undo');
    const usual = { status: call.route.status ?? 200, json: { ...call.fields, id, status: 'done' } };
    const values = valuesOf({ id, subject: resource?.subject ?? '', fields: call.fields }, 'done');
    return { reply: replyFromTemplate(call.route.reply, usual, values), changes, resource };
  }

  private refundId({ id, refunds }: Resource): string {
    return (this.dialect.formatId ?? String)(`re_${id.replace(/^[a-z]+_/, '')}_${refunds.length + 1}`);
  }

  private repeated(call: Call, resource: Resource): CallResult {
    const { repeat } = call.route;
    const isAccepted = repeat?.status === undefined ? this.dialect.acceptsRepeats : repeat.status < 300;
    if (!isAccepted) return this.fails('wrong_state', call, resource, repeat);
    const result = this.ok(call, resource);
    return { ...result, reply: this.written(repeat, result.reply, call, resource) };
  }

  private ok(call: Call, resource: Resource, changes: readonly Change[] = []): CallResult {
    return { reply: this.success(call, resource), changes, resource };
  }

  /** A refusal is about no resource, and may still have an id. */
  private written(written: WrittenReply | number | undefined, usual: Reply, call: Call, resource?: Resource): Reply {
    if (written === undefined) return usual;
    if (resource !== undefined)
      return replyFromTemplate(written, usual, valuesOf(resource, statusOf(call, resource), call));
    const about = {
      id: this.ledger.newId('declined'),
      subject: this.ledger.subjectOf(call) ?? '',
      fields: call.fields,
    };
    return replyFromTemplate(written, usual, valuesOf(about, call.effect.states?.failed ?? 'failed'));
  }
}

/** An undo also releases a hold if the effect has no abort. */
function appliesTo({ route, effect }: Call, isReleased = false): readonly Resource['state'][] {
  if (route.verb === 'commit') return ['held'];
  if (route.verb === 'abort') return ['held', 'created'];
  return isReleased || routeOf(effect, 'abort') === undefined ? ['applied', 'held'] : ['applied'];
}
