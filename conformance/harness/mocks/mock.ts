/**
 * The model of a provider: what a request does to the ledger, and the true response to that request. Idempotency keys are the job of
 * `backend.ts`, and the rules for which state allows which request are in `obstacles.ts`.
 *
 * A response shows the resource as it is at the moment at which `ok` or `fails` is called. So each method first changes the
 * resource, and builds the response last.
 */

import type { ProviderFault } from '../../harness/search/faults.ts';
import { isObject } from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import { isCreating, isReverting, type Service } from '../effects-file/spec.ts';
import type { CallEvent, EffectChange, ProviderFailure } from '../events/events.ts';
import { type Dialect, placeholderValuesOf, replyFromTemplate, statusTextOf } from './dialect.ts';
import { pageExpiryOf } from './expiry.ts';
import type { Ledger } from './ledger.ts';
import { namedResource, type Obstacle, obstacleTo } from './obstacles.ts';
import type { MockCall, MockReply } from './request.ts';
import { isHeldOrApplied, type Refund, type Resource } from './resource.ts';

export interface CallResult extends Pick<CallEvent, 'failure' | 'caveat'> {
  readonly reply: MockReply;
  /** The effects that the request has had so far. */
  readonly changes: readonly EffectChange[];
  readonly resource?: Resource | undefined;
  /** Present if the outcome is still pending. `lasting-faults.ts` or `pages.ts` calls it later, and it returns the effects that happen then. */
  readonly decide?: () => readonly EffectChange[];
}

/** An injected fault that changes what the provider decides. `refused` declines the request, and `provider-faults.ts` describes the others. */
export type MockFault = ProviderFault | 'refused' | undefined;

/** Moves a resource into the state that a request asks for. */
type Move = () => readonly EffectChange[];

/** A response as the effects file describes it. A bare number is an HTTP status. */
type Template = WrittenReply | number | undefined;

export class Mock {
  private readonly ledger: Ledger;
  private readonly dialect: Dialect;
  private readonly service: Service;

  constructor(service: Service, ledger: Ledger, dialect: Dialect) {
    this.service = service;
    this.ledger = ledger;
    this.dialect = dialect;
  }

  handle(call: MockCall, fault?: MockFault): CallResult {
    const { verb, unchecked } = call.route;
    if (verb === 'list') return this.list(call);
    if (fault === 'refused') return this.decline(call);
    const obstacle = obstacleTo(call, this.ledger, this.dialect);
    if (obstacle !== undefined) return this.respondToObstacle(call, obstacle);
    if (isCreating(verb)) return this.create(call, fault);

    const resource = this.dialect.target(call, this.ledger);
    if (verb === 'undo' && unchecked === true) return this.undoUnchecked(call, resource);
    if (resource === undefined) return this.fails('not_found', call);
    // Only an agent has tasks. It may respond "canceled", and yet leave the resource as it is.
    const mayChangeResource = this.dialect.advanceTask?.(call, resource, fault) ?? true;
    if (!mayChangeResource) return this.ok(call, resource);
    if (verb === 'read') return this.read(call, resource);
    if (fault === 'hold-expired') return this.expireHold(call, resource);
    return verb === 'commit' ? this.commit(call, resource, fault) : this.revert(call, resource, fault);
  }

  /** Builds the result of a failure. It changes nothing in the ledger. */
  fails(kind: ProviderFailure, call: MockCall, resource?: Resource, template?: Template): CallResult {
    const defaultReply = this.dialect.failure(kind, call, resource);
    return { reply: this.render(template, defaultReply, call, resource), changes: [], failure: kind, resource };
  }

  /** Builds the response of a success. */
  success(call: MockCall, resource: Resource, isReplay = false): MockReply {
    const status = this.dialect.successStatus?.(call, isReplay) ?? call.route.status ?? 200;
    const summary = resource.task && { summaryForReport: `"${resource.task.state}"` };
    const defaultReply = { status, json: this.dialect.object(call, resource), ...summary };
    return this.render(call.route.reply, defaultReply, call, resource);
  }

  // The methods that carry out the verbs:

  private list(call: MockCall): CallResult {
    const reply = this.dialect.list(call, this.ledger);
    return { reply: { ...reply, status: call.route.status ?? reply.status }, changes: [] };
  }

  /** A route with `updates` also changes fields, as Stripe's `POST /v1/payment_intents/:id` does. It never changes the state. */
  private read(call: MockCall, resource: Resource): CallResult {
    if (call.route.updates === true) this.mergeFields(call, resource);
    return this.ok(call, resource);
  }

  private create(call: MockCall, fault: MockFault): CallResult {
    const { ledger, dialect } = this;
    const resource = this.findOrAdd(call);
    dialect.advanceTask?.(call, resource, fault);
    const move = () => ledger.move(resource, dialect.initialState(call, resource.fields), resource.money.amount);
    // The substate `customer` waits for a payment on the provider's page, and `action` for a customer who never acts.
    const customerNeverActs = fault === 'needs-action';
    if (!customerNeverActs && !dialect.awaitsCustomer(call)) return this.moveNowOrLater(call, resource, fault, move);

    resource.substate = customerNeverActs ? 'action' : 'customer';
    resource.pageExpiresAt = pageExpiryOf(this.service, resource);
    const waiting: CallResult = { ...this.ok(call, resource), caveat: 'undecided' };
    if (customerNeverActs) return waiting;
    // By the time that the customer comes, the page may have been canceled or may have expired.
    const pay = () =>
      resource.substate === 'customer' ? this.moveNowOrLater(call, resource, undefined, move).changes : [];
    return { ...waiting, decide: pay };
  }

  private commit(call: MockCall, resource: Resource, fault: MockFault): CallResult {
    const keepsRest = this.dialect.keepsUncapturedOnHold?.(call) === true;
    const capture = () => this.ledger.capture(resource, call, this.dialect.money(call).amount, keepsRest);
    return this.moveNowOrLater(call, resource, fault, capture);
  }

  /** Handles an abort or an undo. */
  private revert(call: MockCall, resource: Resource, fault: MockFault): CallResult {
    const refund = this.acceptRefund(call, resource);
    if (fault !== 'refund-fails') {
      resource.substate = undefined;
      const changes = this.ledger.completeRefund(resource, refund);
      return this.ok(call, resource, changes);
    }
    resource.substate = 'pending';
    const failRefund = () => {
      refund.state = 'failed';
      resource.substate = undefined;
      this.ledger.emit({ kind: 'undo-failed', resource, call });
      return [];
    };
    return { ...this.ok(call, resource), caveat: 'undecided', decide: failRefund };
  }

  /** An undo with `unchecked` in the effects file pays out every time, like a credit note, even if there is nothing to undo. */
  private undoUnchecked(call: MockCall, resource: Resource | undefined): CallResult {
    const { ledger } = this;
    const changes =
      resource === undefined
        ? ledger.undoWithoutResource(call)
        : ledger.completeRefund(resource, this.acceptRefund(call, resource));
    const id = ledger.newId('undo');
    const defaultReply = { status: call.route.status ?? 200, json: { ...call.fields, id, status: 'done' } };
    const values = placeholderValuesOf({ id, subject: resource?.subject ?? '', fields: call.fields }, 'done');
    return { reply: replyFromTemplate(call.route.reply, defaultReply, values), changes, resource };
  }

  // Requests that do not get what they ask for:

  private respondToObstacle(call: MockCall, obstacle: Obstacle): CallResult {
    const { kind, resource } = obstacle;
    // With `fenced` in the effects file, the provider accepts an abort or undo that arrives before its creating request.
    const hasOvertakenCreation = kind === 'not_found' && isReverting(call.route.verb);
    if (hasOvertakenCreation && call.effect.fenced === true) return this.leaveTombstone(call);
    const result =
      obstacle.kind === 'repeat'
        ? this.respondToRepeat(call, obstacle.resource)
        : this.fails(obstacle.kind, call, resource, obstacle.template);
    return this.emitIfFailureIsHidden(call, result);
  }

  /** Adds a reverted resource, which fences off a creating request that arrives late. That is no effect, so it bypasses `ledger.move`. */
  private leaveTombstone(call: MockCall): CallResult {
    const tombstone = this.findOrAdd(call);
    tombstone.state = 'reverted';
    return this.ok(call, tombstone);
  }

  /** The status under the route's `repeat` decides whether a repeat succeeds. Without one, the dialect decides. */
  private respondToRepeat(call: MockCall, resource: Resource): CallResult {
    const { repeat } = call.route;
    const isAccepted = repeat?.status === undefined ? this.dialect.acceptsRepeats : repeat.status < 300;
    if (!isAccepted) return this.fails('wrong_state', call, resource, repeat);
    const result = this.ok(call, resource);
    return { ...result, reply: this.render(repeat, result.reply, call, resource) };
  }

  /** Some providers keep a declined payment, which the program can read and try again. */
  private decline(call: MockCall): CallResult {
    const { refusal } = call.effect;
    if (!this.dialect.keepsDeclined) return this.fails('declined', call, undefined, refusal);
    if (!isCreating(call.route.verb))
      return this.fails('declined', call, this.dialect.target(call, this.ledger), refusal);
    const resource = this.findOrAdd(call);
    this.markFailed(resource);
    return this.fails('declined', call, resource, refusal);
  }

  private expireHold(call: MockCall, resource: Resource): CallResult {
    resource.substate = 'expired';
    const changes = this.ledger.move(resource, 'reverted');
    return this.emitIfFailureIsHidden(call, { ...this.fails('wrong_state', call, resource), changes });
  }

  /** Adyen responds to a capture that it cannot make with 201 "received". Only a webhook reports such a failure. */
  private emitIfFailureIsHidden(call: MockCall, result: CallResult): CallResult {
    const { failure, reply, resource } = result;
    // A response with a `summaryForReport` names its error in the body, as one of JSON-RPC does under the status 200.
    const looksLikeSuccess = reply.status <= 299 && reply.summaryForReport === undefined;
    const isHidden = failure !== undefined && looksLikeSuccess && !isCreating(call.route.verb);
    if (!isHidden || resource === undefined) return result;
    this.ledger.emit({ kind: 'rejected', resource, call });
    return { ...result, caveat: 'undecided' };
  }

  // Steps that several verbs share:

  /** Moves the resource at once, unless the fault `pending` delays the move, or `pending-fails` replaces it by a later failure. */
  private moveNowOrLater(call: MockCall, resource: Resource, fault: MockFault, move: Move): CallResult {
    if (fault !== 'pending' && fault !== 'pending-fails') {
      resource.substate = undefined;
      const changes = move();
      return this.ok(call, resource, changes);
    }
    resource.substate = 'pending';
    const decide = () => {
      resource.substate = undefined;
      if (fault === 'pending') return move();
      this.markFailed(resource);
      return [];
    };
    return { ...this.ok(call, resource), caveat: 'undecided', decide };
  }

  private markFailed(resource: Resource): void {
    resource.substate = 'failed';
    this.ledger.emit({ kind: 'failed', resource });
  }

  /** Returns the resource that the request names, or else a new one. Either gets the request's fields. */
  private findOrAdd(call: MockCall): Resource {
    const { ledger, dialect } = this;
    const newId = () => this.formatId(ledger.newId(dialect.idPrefix(call)));
    const resource = namedResource(call, ledger, dialect) ?? ledger.add(call, call.id ?? newId());
    this.mergeFields(call, resource);
    return resource;
  }

  /** An object such as `metadata` is merged one level deep. The amount is fixed once the resource is held or applied. */
  private mergeFields(call: MockCall, resource: Resource): void {
    const { amount = resource.money.amount, currency = resource.money.currency } = this.dialect.money(call);
    const merged = Object.entries(call.fields).map(([name, value]) => {
      const old = resource.fields[name];
      return [name, isObject(old) && isObject(value) && !Array.isArray(value) ? { ...old, ...value } : value];
    });
    resource.fields = { ...resource.fields, ...Object.fromEntries(merged) };
    if (!isHeldOrApplied(resource)) resource.money = { amount, currency };
  }

  /** The second refund of `pi_n_1` gets the id `re_n_1_2`. */
  private acceptRefund(call: MockCall, resource: Resource): Refund {
    const id = this.formatId(`re_${resource.id.replace(/^[a-z]+_/, '')}_${resource.refunds.length + 1}`);
    return this.ledger.acceptRefund(resource, id, call, this.dialect.money(call));
  }

  private formatId(id: string): string {
    return this.dialect.formatId?.(id) ?? id;
  }

  private ok(call: MockCall, resource: Resource, changes: readonly EffectChange[] = []): CallResult {
    return { reply: this.success(call, resource), changes, resource };
  }

  /** Fills in the template, if there is one. A refusal that has left no resource gets a fresh id for the placeholder `{id}`. */
  private render(template: Template, defaultReply: MockReply, call: MockCall, resource?: Resource): MockReply {
    if (template === undefined) return defaultReply;
    if (resource !== undefined)
      return replyFromTemplate(
        template,
        defaultReply,
        placeholderValuesOf(resource, statusTextOf(call, resource), call),
      );
    const { ledger } = this;
    const refused = { id: ledger.newId('declined'), subject: ledger.subjectOf(call) ?? '', fields: call.fields };
    return replyFromTemplate(
      template,
      defaultReply,
      placeholderValuesOf(refused, call.effect.states?.failed ?? 'failed'),
    );
  }
}
