/**
 * If a provider's sandbox takes the place of the mock, the harness cannot see its state. This file infers from each of the sandbox's
 * responses what has happened, and updates the ledger to match. An id that the ledger knows means that the sandbox has deduplicated.
 */
import { CouldNotRun } from '../../io/could-not-run.ts';
import { asText, valueAtJsonPointer } from '../../io/values.ts';
import { isCreating, isRead, isReverting, routeText, type Service } from '../effects-file/spec.ts';
import type { Money } from '../events/money.ts';
import type { Dialect } from './dialect.ts';
import type { Ledger } from './ledger.ts';
import type { CallResult } from './mock.ts';
import type { MockCall, MockReply } from './request.ts';
import type { Resource, ResourceState } from './resource.ts';

type Inferred = Omit<CallResult, 'reply'>;

/** What a successful response says. */
interface Reading {
  /** The id of the object in the response. After an undo, that may be the refund or the payment. */
  readonly id: string | undefined;
  /** Undefined if the response does not say. `created` means that the request has not taken effect: it is pending, or has failed. */
  readonly state: ResourceState | undefined;
  readonly money: Money;
}

export class SandboxEffects {
  private readonly service: Service;
  private readonly ledger: Ledger;
  private readonly dialect: Dialect;
  /** For each distinct request: the error to report while all its responses were unclear, or `cleared` once one was a success. */
  private readonly unclearRequests = new Map<string, CouldNotRun | 'cleared'>();

  constructor(service: Service, ledger: Ledger, dialect: Dialect) {
    this.service = service;
    this.ledger = ledger;
    this.dialect = dialect;
  }

  /** The error to report if some write has got a 5xx, and no try of the same request has succeeded. */
  get unknownOutcomeError(): CouldNotRun | undefined {
    return [...this.unclearRequests.values()].find((each) => each !== 'cleared');
  }

  /**
   * A 5xx does not say whether a write took effect, so this method throws. If the effect `hasBook`, the program's own records would
   * show a second effect, and it is enough that another try with the same `payload` succeeds.
   */
  requireKnownOutcome({ route }: MockCall, { status }: MockReply, payload: string, hasBook: boolean): void {
    if (status < 300) this.unclearRequests.set(payload, 'cleared');
    if (status < 500 || isRead(route.verb)) return;
    const ifOwn =
      this.service.sandbox === undefined
        ? ''
        : '. To test your own service under faults, describe it in version 3 of the file, as a service with "run" and "port"';
    const message = `the upstream answered ${routeText(route)} with ${status}: its effect is unknown${ifOwn}`;
    const error = new CouldNotRun('target', message);
    if (!hasBook) throw error;
    if (!this.unclearRequests.has(payload)) this.unclearRequests.set(payload, error);
  }

  /** Updates the ledger by the sandbox's response, and returns the effects. */
  record(call: MockCall, reply: MockReply): Inferred {
    const { ledger, dialect } = this;
    const { verb, unchecked } = call.route;
    if (verb === 'list' || reply.status < 200 || reply.status > 299) return { changes: [] };

    const id = idIn(call, reply);
    const observed = dialect.readResponse(call, reply);
    const requested = dialect.money(call);
    const money = { amount: observed.amount ?? requested.amount, currency: observed.currency ?? requested.currency };
    const resource = isCreating(verb) ? this.findOrAdd(call, id) : dialect.target(call, ledger);
    if (resource === undefined) return { changes: unchecked === true ? ledger.undoWithoutResource(call) : [] };

    resource.aliases.push(...(observed.aliases ?? []));
    if (resource.state === 'created') {
      const { amount, currency } = resource.money;
      resource.money = { amount: money.amount ?? amount, currency: money.currency ?? currency };
    }
    const reading = { id, state: observed.state, money };
    return isReverting(verb)
      ? this.recordReversal(call, resource, reading)
      : this.recordProgress(call, resource, reading);
  }

  private recordReversal(call: MockCall, resource: Resource, { id, state, money }: Reading): Inferred {
    const { verb, unchecked } = call.route;
    const cameTooLate = verb === 'abort' && state === 'applied';
    if (state === 'created' || cameTooLate) return { changes: [], resource, caveat: 'undecided' };

    const isKnownId = resource.refunds.some((refund) => refund.id === id);
    const isKnownRefund = isKnownId && id !== resource.id;
    // An `unchecked` undo pays out again although nothing is left, so there only a known id shows a repeat.
    const repeatsFullReversal = resource.state === 'reverted' && (unchecked !== true || isKnownId);
    if (isKnownRefund || repeatsFullReversal) return { resource, changes: [] };
    const refund = this.ledger.acceptRefund(resource, id ?? '', call, money);
    return { resource, changes: this.ledger.completeRefund(resource, refund) };
  }

  /** Records a creating request, a commit or a read. A write whose response names no state is taken to have done what it asks for. */
  private recordProgress(call: MockCall, resource: Resource, { state, money }: Reading): Inferred {
    const isReading = isRead(call.route.verb);
    const to = state ?? (isReading ? undefined : this.requestedState(call, resource));
    if (to === undefined || to === 'created')
      return { changes: [], resource, caveat: isReading ? undefined : 'undecided' };
    // A response that the sandbox has stored under an idempotency key is old, so a resource only moves forward.
    const isForward = resource.state === 'created' || (resource.state === 'held' && to !== 'held');
    return { resource, changes: isForward ? this.ledger.move(resource, to, money.amount) : [] };
  }

  private requestedState(call: MockCall, resource: Resource): ResourceState {
    return call.route.verb === 'commit' ? 'applied' : this.dialect.initialState(call, resource.fields);
  }

  private findOrAdd(call: MockCall, idInResponse: string | undefined): Resource {
    const { ledger } = this;
    const givenId = idInResponse ?? (this.needsSandboxId(call) ? undefined : ledger.newId(call.effect.name));
    const id = call.id ?? givenId;
    if (id !== undefined) return this.dialect.target({ ...call, id }, ledger) ?? ledger.add(call, id);
    const { idPattern, id: pointer = '/id' } = call.route;
    const problem =
      idPattern === undefined ? `has no ${pointer}: set "id", or "idPattern" for text` : 'does not match "idPattern"';
    throw new CouldNotRun('adapter', `the upstream's answer to ${routeText(call.route)} ${problem}`);
  }

  /** Whether the response must have an id. Where none is needed, as for sending a mail, each success is a new effect with a made-up id. */
  private needsSandboxId({ effect, route }: MockCall): boolean {
    const mayDeduplicate = this.service.key !== undefined || effect.unique !== undefined;
    const fileSaysWhereIdIs = route.id !== undefined || route.idPattern !== undefined;
    const mayBeNamedLater = effect.routes.length > 1;
    return mayDeduplicate || fileSaysWhereIdIs || mayBeNamedLater;
  }
}

function idIn({ route }: MockCall, { json, text = '' }: MockReply): string | undefined {
  if (route.idPattern !== undefined) return new RegExp(route.idPattern).exec(text)?.[1];
  return asText(valueAtJsonPointer(json, route.id ?? '/id'));
}
