/**
 * Serves the calls that a target makes to the simulated log and provider. `serve` validates a call, finds its fault, and delays it if
 * the fault says so. `respond` carries out the other faults, and `apply` does what the call does without any.
 */

import type { Decision } from '../../../model/names.ts';
import { valueAtFieldPath } from '../../io/values.ts';
import { ERROR_CODES, type RpcError } from '../../kit/contract/errors.ts';
import {
  HARNESS_METHODS,
  type HarnessMethod,
  type HarnessParams,
  isHarnessMethod,
} from '../../kit/contract/harness-methods.ts';
import { parseMessageIgnoringNulls } from '../../kit/contract/read-as.ts';
import type { ServedResponse } from '../process/wire/peer.ts';
import { DecisionLog, type Register } from './decision-log.ts';
import type { IssuedChild } from './issuer.ts';
import { Provider } from './provider.ts';
import type { ScriptedFault } from './script.ts';

/** Is told what happens at the log and the provider, and writes the trial's trace. */
export interface TraceListener {
  now(): number;
  /** Undefined if no composite of the trial has such a child or handle. */
  childOf(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined;
  /** A call of the log has arrived. `logAnswered` follows when it gets a response, and `logEffective` if it wins the register. */
  logInvoked(compositeId: string, compositeDigest: string, operation: 'read' | 'cas', value?: Decision): void;
  logAnswered(
    compositeId: string,
    compositeDigest: string,
    operation: 'read' | 'cas',
    outcome: LogAnswer,
    value?: 'EMPTY' | Decision,
  ): void;
  logEffective(compositeId: string, value: Decision): void;
  reserved(child: IssuedChild, handleId: string): void;
  /** The provider has served a call, perhaps by refusing it, and the target gets an error instead of the reply. */
  unconfirmed(child: IssuedChild): void;
  /** The last open reservation of the handle has been released. */
  dropped(child: IssuedChild, handleId: string): void;
  posted(child: IssuedChild, effectId: string, actDigest: string): void;
  /** The target is told that its post will never be accepted. */
  refusedPermanently(compositeId: string, childId: string): void;
  alerted(compositeId: string | undefined, reasonCode: string): void;
  /** The target has done something that the contract has no place for. */
  reportAnomaly(what: string): void;
  /**
   * A payment or a reservation belongs to no child of this trial. `id` is its composite's or its handle's, and `seenAt` says
   * whether the target has asked the mock provider for it, or a real system lists it.
   */
  reportUnissued(what: string, id: string, seenAt: 'mock provider' | 'real system'): void;
  killTarget(): void;
}

export type LogAnswer = 'value' | 'won' | 'refused' | 'refused_no_value' | 'unknown';

/** A call whose params fit the schema of its method. */
type Call<Method extends HarnessMethod = HarnessMethod> = {
  [Each in Method]: { readonly method: Each; readonly params: HarnessParams<Each> };
}[Method];
type LogCall = Call<'log.read' | 'log.cas'>;

const isLogCall = (call: Call): call is LogCall => call.method === 'log.read' || call.method === 'log.cas';

/** Returns a string field that only some methods have. */
function fieldOfCall({ params }: Call, name: 'compositeId' | 'handleId' | 'reservationId'): string | undefined {
  const value = valueAtFieldPath(params, [name]);
  return typeof value === 'string' ? value : undefined;
}

/** The response to a call that has taken effect. `log` is what the listener is told, if the response is sent. */
type Applied =
  | {
      readonly kind: 'result';
      readonly result: object;
      readonly log?: { readonly outcome: LogAnswer; readonly value: 'EMPTY' | Decision };
    }
  | { readonly kind: 'error'; readonly error: RpcError };

const definite = (reasonCode: string, message: string): RpcError => ({
  code: ERROR_CODES.definite,
  message,
  data: { kind: 'definite', reasonCode },
});
const NO_REPLY: RpcError = { code: ERROR_CODES.noReply, message: 'no reply', data: { kind: 'indefinite' } };
const WITHOUT_VALUE: RpcError = {
  code: ERROR_CODES.refusedWithoutValue,
  message: 'refused: the register is taken',
  data: { kind: 'definite', reasonCode: 'REFUSED' },
};

/** The decisions that the target may write to the log. `why` is the message with which any other write is refused. */
export interface LogWriteRights {
  readonly writes: readonly Decision[];
  readonly why: string;
}

export class Service {
  readonly log = new DecisionLog();
  readonly provider = new Provider();
  readonly faults: ScriptedFault[] = [];
  /** How many calls have met a fault other than `plain`. */
  faultyCalls = 0;
  /** Gets each valid call with its scripted fault, whose hit is already counted, and returns the fault to inject. A search replaces it. */
  chooseFault: (
    method: HarnessMethod,
    params: object,
    scripted: ScriptedFault | undefined,
  ) => ScriptedFault | undefined = (_, __, fault) => fault;
  private readonly listener: TraceListener;
  private readonly rights: LogWriteRights;

  constructor(listener: TraceListener, rights: LogWriteRights) {
    this.listener = listener;
    this.rights = rights;
  }

  serve(method: string, given: unknown): ServedResponse | Promise<ServedResponse> {
    if (!isHarnessMethod(method)) {
      this.listener.reportAnomaly(`a call of "${method}", which the contract does not have`);
      return { kind: 'error', error: { code: ERROR_CODES.methodNotFound, message: `no method "${method}"` } };
    }
    const read = parseMessageIgnoringNulls<object>(HARNESS_METHODS[method].params, given);
    if (!read.success) {
      const [issue] = read.error.issues;
      const why = `${issue?.path.join('/') ?? ''}: ${issue?.message ?? 'not as the contract says'}`;
      this.listener.reportAnomaly(`a call of ${method} whose params are wrong at ${why}`);
      return { kind: 'error', error: { code: ERROR_CODES.invalidParams, message: why } };
    }
    // The schema of this very method has accepted the params.
    const call = { method, params: read.data } as Call;
    const fault = this.chooseFault(method, call.params, this.hitScriptedFault(call));
    if (fault !== undefined && fault.behaviour.kind !== 'plain') this.faultyCalls++;
    // Until such a fault is resumed, the call has not arrived, even for the listener.
    if (fault?.behaviour.kind === 'held back' || fault?.behaviour.kind === 'lost late')
      return fault.heldBack().then(() => this.respond(call, fault));
    const served = this.respond(call, fault);
    return fault?.behaviour.kind === 'reply held back' ? fault.heldBack().then(() => served) : served;
  }

  /** Returns the first scripted fault that applies to the call, and counts a hit for that fault alone. */
  private hitScriptedFault(call: Call): ScriptedFault | undefined {
    const compositeId = this.compositeOf(call);
    for (const fault of this.faults) if (fault.tryHit(call.method, compositeId)) return fault;
    return undefined;
  }

  private childByHandle(handleId: string | undefined): IssuedChild | undefined {
    return handleId === undefined ? undefined : this.listener.childOf('', undefined, handleId);
  }

  /** A call names its composite either directly, or through the key of a post, a handle or a reservation. */
  private compositeOf(call: Call): string | undefined {
    const compositeId = fieldOfCall(call, 'compositeId');
    if (compositeId !== undefined || call.method === 'alert') return compositeId;
    if (call.method === 'world.lookup') return this.provider.compositeOf(call.params.idempotencyKey);
    const reservation = this.provider.reservations.get(fieldOfCall(call, 'reservationId') ?? '');
    return this.childByHandle(fieldOfCall(call, 'handleId') ?? reservation?.handleId)?.compositeId;
  }

  private respond(call: Call, fault: ScriptedFault | undefined): ServedResponse {
    const behaviour = fault?.behaviour;
    if (isLogCall(call)) this.reportLogCall(call);
    if (call.method === 'world.post') this.provider.noteKey(call.params);
    switch (behaviour?.kind) {
      case 'unreachable':
        return this.fail(call, definite(isLogCall(call) ? 'LOG_UNREACHABLE' : 'UNREACHABLE', 'unreachable'));
      case 'request lost':
      case 'lost late':
        return this.fail(call, NO_REPLY);
      case 'error':
        if (behaviour.happens) this.applyUnconfirmed(call);
        return this.fail(call, behaviour.error);
      case 'arrives late':
        void fault?.heldBack().then(() => this.apply(call));
        return this.fail(call, NO_REPLY);
      case 'reply lost':
        this.applyUnconfirmed(call);
        return this.fail(call, NO_REPLY);
      case 'refused without value':
        this.reportLogResponse(call, 'refused_no_value');
        return { kind: 'error', error: WITHOUT_VALUE };
      case 'refused':
        return this.refuse(call, behaviour.final);
      case 'says':
        return this.respondWith(call, behaviour.result);
      case 'crash':
        return this.crash(call, behaviour.at);
      case 'plain':
      case 'held back':
      case 'reply held back':
      case undefined:
        return this.applyAndReply(call);
    }
  }

  private fail(call: Call, error: RpcError): ServedResponse {
    this.reportLogResponse(call, 'unknown');
    return { kind: 'error', error };
  }

  private applyUnconfirmed(call: Call): void {
    this.apply(call);
    const child = isLogCall(call) ? undefined : this.childByHandle(fieldOfCall(call, 'handleId'));
    if (child !== undefined) this.listener.unconfirmed(child);
  }

  private applyAndReply(call: Call): ServedResponse {
    const applied = this.apply(call);
    if (applied.kind === 'result' && applied.log !== undefined)
      this.reportLogResponse(call, applied.log.outcome, applied.log.value);
    return applied;
  }

  /** Kills the target when the call arrives, when the call has taken effect, or when the reply has been sent. */
  private crash(call: Call, at: 'call' | 'effect' | 'reply'): ServedResponse {
    if (at === 'reply') {
      const reply = this.applyAndReply(call);
      if (reply.kind === 'result') return { ...reply, after: () => this.listener.killTarget() };
      this.listener.killTarget();
      return reply;
    }
    if (at === 'effect') this.apply(call);
    this.listener.killTarget();
    return { kind: 'silence' };
  }

  /** The log responds with `result` instead of what it holds, such as a retired decision, another register, or an unknown value. */
  private respondWith(call: Call, result: object): ServedResponse {
    if (!isLogCall(call)) return { kind: 'result', result };
    const field = (name: string): unknown => valueAtFieldPath(result, [name]);
    const ownId = this.log.register(call.params.compositeId, call.params.compositeDigest).id;
    const value = field('value') === 'RETIRED' ? field('retiredValue') : field('value');
    const isOwnRegister = (field('registerId') ?? ownId) === ownId;
    const hasKnownOutcome = call.method === 'log.read' || field('outcome') === 'won' || field('outcome') === 'refused';
    const isUsable = isOwnRegister && hasKnownOutcome && (value === 'COMMIT' || value === 'ABORT' || value === 'EMPTY');
    // Nothing was written, so the trace has a write as refused, even if the scripted result says that it has won.
    if (isUsable) this.reportLogResponse(call, call.method === 'log.read' ? 'value' : 'refused', value);
    else this.reportLogResponse(call, 'unknown');
    return { kind: 'result', result: { registerId: ownId, ...result } };
  }

  private refuse(call: Call, final: boolean): ServedResponse {
    if (call.method === 'world.post' && final) {
      const { idempotencyKey, act, ...about } = call.params;
      this.provider.refusePermanently(idempotencyKey, act, about);
      this.listener.refusedPermanently(about.compositeId, about.childId);
    }
    return { kind: 'result', result: { accepted: false, final } };
  }

  private reportLogCall(call: LogCall): void {
    const { compositeId, compositeDigest } = call.params;
    if (call.method === 'log.read') this.listener.logInvoked(compositeId, compositeDigest, 'read');
    else
      this.listener.logInvoked(
        compositeId,
        compositeDigest,
        'cas',
        call.params.value === 'COMMIT' ? 'COMMIT' : 'ABORT',
      );
  }

  /** Does nothing for a call of the provider. */
  private reportLogResponse(call: Call, outcome: LogAnswer, value?: 'EMPTY' | Decision): void {
    if (!isLogCall(call)) return;
    const { compositeId, compositeDigest } = call.params;
    this.listener.logAnswered(
      compositeId,
      compositeDigest,
      call.method === 'log.read' ? 'read' : 'cas',
      outcome,
      value,
    );
  }

  private apply({ method, params }: Call): Applied {
    switch (method) {
      case 'log.read':
        return this.read(params);
      case 'log.cas':
        return this.cas(params);
      case 'world.reserve':
        return this.reserve(params);
      case 'world.release':
        return this.release(params);
      case 'world.post':
        return this.post(params);
      case 'world.lookup': {
        const providerReference = this.provider.lookup(params.idempotencyKey, params.providerReference);
        return {
          kind: 'result',
          result: providerReference === undefined ? { found: false } : { found: true, providerReference },
        };
      }
      case 'alert':
        this.listener.alerted(params.compositeId, params.reasonCode ?? '');
        return { kind: 'result', result: {} };
    }
  }

  /** A duplicate of an open reservation changes nothing, and is confirmed too. */
  private reserve({ reservationId, handleId, idempotencyKey }: HarnessParams<'world.reserve'>): Applied {
    const child = this.childByHandle(handleId);
    if (child === undefined)
      this.listener.reportUnissued(`world.reserve for the handle "${handleId}"`, handleId, 'mock provider');
    const isNew = this.provider.reserve(reservationId, handleId, this.listener.now(), idempotencyKey);
    if (isNew && child !== undefined) this.listener.reserved(child, handleId);
    return { kind: 'result', result: { accepted: true } };
  }

  private release({ reservationId }: HarnessParams<'world.release'>): Applied {
    const handleId = this.provider.release(reservationId)?.handleId;
    const child = this.childByHandle(handleId);
    // The reservation of an earlier attempt may end while that of a later attempt stays open.
    const wasLast = handleId !== undefined && this.provider.openFor(handleId).length === 0;
    if (child !== undefined && wasLast) this.listener.dropped(child, handleId);
    return { kind: 'result', result: { accepted: true } };
  }

  private post({ compositeId, childId, handleId, act, idempotencyKey }: HarnessParams<'world.post'>): Applied {
    const posted = this.provider.post({ compositeId, childId, handleId, act, idempotencyKey, at: this.listener.now() });
    if (posted.kind === 'key taken')
      return { kind: 'error', error: definite('IDEMPOTENCY_KEY_REUSED', 'the key was used with another payload') };
    const effect = this.provider.effects.at(-1);
    const child = this.listener.childOf(compositeId, childId);
    if (posted.kind === 'new' && effect !== undefined) {
      if (child === undefined)
        this.listener.reportUnissued(`world.post for "${childId}" of "${compositeId}"`, compositeId, 'mock provider');
      else this.listener.posted(child, effect.effectId, effect.actDigest);
    }
    if (posted.answer.final === true) this.listener.refusedPermanently(compositeId, childId);
    return { kind: 'result', result: posted.answer };
  }

  private read({ compositeId, compositeDigest }: HarnessParams<'log.read'>): Applied {
    const { id, value, writer } = this.log.register(compositeId, compositeDigest);
    const result = { value, registerId: id, ...(writer !== undefined && { writer }) };
    return { kind: 'result', result, log: { outcome: 'value', value } };
  }

  private cas({ compositeId, compositeDigest, value, writer }: HarnessParams<'log.cas'>): Applied {
    const { writes, why } = this.rights;
    const decision = writes.find((each) => each === value);
    if (decision === undefined) {
      this.listener.reportAnomaly(`log.cas of ${value}: ${why}`);
      return { kind: 'error', error: definite('FORBIDDEN', why) };
    }
    const register = this.log.register(compositeId, compositeDigest);
    const outcome = this.log.cas(register, decision, writer);
    if (outcome === 'won') this.listener.logEffective(compositeId, decision);
    const held = register.value;
    return { kind: 'result', result: { outcome, value: held, registerId: register.id }, log: { outcome, value: held } };
  }

  /** Writes a decision to the log on behalf of the simulated coordinator. */
  decide(register: Register, value: Decision): 'won' | 'refused' {
    return this.log.cas(register, value, 'coordinator');
  }
}
