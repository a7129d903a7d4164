/** Answers the calls of log and provider. A case may script another answer with a rule. */

import type { Decision } from '../../../model/names.ts';
import { ERROR_CODES, type RpcError } from '../../kit/contract/errors.ts';
import {
  HARNESS_METHODS,
  type HarnessMethod,
  type HarnessParams,
  isHarnessMethod,
} from '../../kit/contract/harness-methods.ts';
import { readMessage } from '../../kit/contract/read-as.ts';
import type { Served } from '../process/wire/peer.ts';
import { DecisionLog, type Register } from './decision-log.ts';
import type { IssuedChild } from './issuer.ts';
import { Provider } from './provider.ts';
import type { ScriptedFault } from './script.ts';

/** What the service tells the trial. */
export interface TraceListener {
  now(): number;
  /** Undefined if no composite of the trial has such a child or handle. */
  childOf(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined;
  /** Children of this composite that may be asking for. */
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
  /** It happened, and the implementation was not told. */
  unconfirmed(child: IssuedChild): void;
  /** A reservation that stood has ended without a post. */
  dropped(child: IssuedChild, handleId: string): void;
  posted(child: IssuedChild, effectId: string, actDigest: string): void;
  /** The implementation is told that its post will never be accepted. */
  refusedForGood(compositeId: string, childId: string): void;
  alerted(compositeId: string | undefined, reasonCode: string): void;
  /** Something that the contract has no place for. */
  reportAnomaly(what: string): void;
  killTarget(): void;
}

export type LogAnswer = 'value' | 'won' | 'refused' | 'refused_no_value' | 'unknown';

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

/** What an implementation may write to the log; `why` names its role. */
export interface Rights {
  readonly writes: readonly Decision[];
  readonly why: string;
}

export class Service {
  readonly log = new DecisionLog();
  readonly provider = new Provider();
  readonly faults: ScriptedFault[] = [];
  /** How many calls did not get a plain answer. */
  faultyCalls = 0;
  /** Told of each call, with the rule that is scripted for it. Returns the rule to follow. */
  chooseFault: (
    method: HarnessMethod,
    params: object,
    scripted: ScriptedFault | undefined,
  ) => ScriptedFault | undefined = (_, __, fault) => fault;
  private readonly listener: TraceListener;
  private readonly rights: Rights;

  constructor(listener: TraceListener, rights: Rights) {
    this.listener = listener;
    this.rights = rights;
  }

  serve(method: string, given: unknown): Served | Promise<Served> {
    if (!isHarnessMethod(method)) {
      this.listener.reportAnomaly(`a call of "${method}", which the contract does not have`);
      return { kind: 'error', error: { code: ERROR_CODES.methodNotFound, message: `no method "${method}"` } };
    }
    const read = readMessage<object>(HARNESS_METHODS[method].params, given);
    if (!read.success) {
      const [issue] = read.error.issues;
      const why = `${issue?.path.join('/') ?? ''}: ${issue?.message ?? 'not as the contract says'}`;
      this.listener.reportAnomaly(`a call of ${method} whose params are wrong at ${why}`);
      return { kind: 'error', error: { code: ERROR_CODES.invalidParams, message: why } };
    }
    const params: object = read.data;
    const composite = this.compositeOf(method, params);
    const fault = this.chooseFault(
      method,
      params,
      this.faults.find((each) => each.tryHit(method, composite)),
    );
    if (fault !== undefined && fault.behaviour.kind !== 'plain') this.faultyCalls++;
    if (fault?.behaviour.kind === 'held back' || fault?.behaviour.kind === 'lost late')
      return fault.heldBack().then(() => this.behave(method, params, fault));
    const served = this.behave(method, params, fault);
    return fault?.behaviour.kind === 'reply held back' ? fault.heldBack().then(() => served) : served;
  }

  private compositeOf(method: HarnessMethod, params: object): string | undefined {
    const { compositeId, handleId, reservationId, idempotencyKey } = params as Readonly<
      Record<string, string | undefined>
    >;
    if (compositeId !== undefined || method === 'alert') return compositeId;
    if (method === 'world.lookup') return this.provider.compositeOf(idempotencyKey);
    const handle = handleId ?? this.provider.reservations.get(reservationId ?? '')?.handleId;
    return handle === undefined ? undefined : this.listener.childOf('', undefined, handle)?.compositeId;
  }

  private behave(method: HarnessMethod, params: object, fault: ScriptedFault | undefined): Served {
    const behaviour = fault?.behaviour;
    const log = method === 'log.read' || method === 'log.cas';
    if (log) this.invoked(method, params as HarnessParams<'log.cas'>);
    if (method === 'world.post') this.provider.noteKey(params as HarnessParams<'world.post'>);
    const unknown = (error: RpcError): Served => {
      if (log) this.answered(method, params as HarnessParams<'log.cas'>, 'unknown');
      return { kind: 'error', error };
    };
    switch (behaviour?.kind) {
      case 'unreachable':
        return unknown(definite(log ? 'LOG_UNREACHABLE' : 'UNREACHABLE', 'unreachable'));
      case 'request lost':
      case 'lost late':
        return unknown(NO_REPLY);
      case 'error':
        if (behaviour.happens) {
          this.apply(method, params);
          if (!log) this.unconfirmed(params);
        }
        return unknown(behaviour.error);
      case 'arrives late':
        void fault?.heldBack().then(() => this.apply(method, params));
        return unknown(NO_REPLY);
      case 'reply lost':
        this.apply(method, params);
        if (!log) this.unconfirmed(params);
        return unknown(NO_REPLY);
      case 'refused without value':
        this.answered(method, params as HarnessParams<'log.cas'>, 'refused_no_value');
        return { kind: 'error', error: WITHOUT_VALUE };
      case 'refused':
        return this.refuse(method, params, behaviour.final);
      case 'says':
        return this.says(method, params, behaviour.result);
      case 'crash':
        return this.crash(method, params, behaviour.at);
      case 'plain':
      case 'held back':
      case 'reply held back':
      case undefined:
        return this.reply(method, params, this.apply(method, params));
    }
  }

  private unconfirmed(params: object): void {
    const { handleId } = params as { readonly handleId?: string };
    const child = handleId === undefined ? undefined : this.listener.childOf('', undefined, handleId);
    if (child !== undefined) this.listener.unconfirmed(child);
  }

  private crash(method: HarnessMethod, params: object, at: 'call' | 'effect' | 'reply'): Served {
    if (at === 'reply') {
      const reply = this.reply(method, params, this.apply(method, params));
      if (reply.kind === 'result') return { ...reply, after: () => this.listener.killTarget() };
      this.listener.killTarget();
      return reply;
    }
    if (at === 'effect') this.apply(method, params);
    this.listener.killTarget();
    return { kind: 'silence' };
  }

  private reply(method: HarnessMethod, params: object, applied: Applied): Served {
    if (applied.kind === 'result' && applied.log !== undefined)
      this.answered(method, params as HarnessParams<'log.cas'>, applied.log.outcome, applied.log.value);
    return applied;
  }

  /** The log answers with another value than it holds: a retired decision, another register, or an unknown word. */
  private says(method: HarnessMethod, params: object, result: object): Served {
    const { value, retiredValue, registerId, outcome: said } = result as Readonly<Record<string, unknown>>;
    const { compositeId, compositeDigest } = params as HarnessParams<'log.read'>;
    const own = this.log.register(compositeId, compositeDigest).id;
    const decision = value === 'RETIRED' ? retiredValue : value;
    const trusted =
      (registerId ?? own) === own &&
      (method === 'log.read' || said === 'won' || said === 'refused') &&
      (decision === 'COMMIT' || decision === 'ABORT' || decision === 'EMPTY');
    const outcome = !trusted ? 'unknown' : method === 'log.read' ? 'value' : 'refused';
    this.answered(method, params as HarnessParams<'log.cas'>, outcome, trusted ? (decision as Decision) : undefined);
    return { kind: 'result', result: { registerId: own, ...result } };
  }

  private refuse(method: HarnessMethod, params: object, final: boolean): Served {
    if (method === 'world.post' && final) {
      const { idempotencyKey, act, ...about } = params as HarnessParams<'world.post'>;
      this.provider.refuseForGood(idempotencyKey, act, about);
      this.listener.refusedForGood(about.compositeId, about.childId);
    }
    return { kind: 'result', result: { accepted: false, final } };
  }

  private invoked(method: HarnessMethod, { compositeId, compositeDigest, value }: HarnessParams<'log.cas'>): void {
    if (method === 'log.read') this.listener.logInvoked(compositeId, compositeDigest, 'read');
    else this.listener.logInvoked(compositeId, compositeDigest, 'cas', value === 'COMMIT' ? 'COMMIT' : 'ABORT');
  }

  private answered(
    method: HarnessMethod,
    { compositeId, compositeDigest }: HarnessParams<'log.cas'>,
    outcome: LogAnswer,
    value?: 'EMPTY' | Decision,
  ): void {
    this.listener.logAnswered(compositeId, compositeDigest, method === 'log.read' ? 'read' : 'cas', outcome, value);
  }

  private apply(method: HarnessMethod, params: object): Applied {
    switch (method) {
      case 'log.read': {
        const { compositeId, compositeDigest } = params as HarnessParams<'log.read'>;
        const register = this.log.register(compositeId, compositeDigest);
        const writer = register.writer === undefined ? {} : { writer: register.writer };
        return {
          kind: 'result',
          result: { value: register.value, registerId: register.id, ...writer },
          log: { outcome: 'value', value: register.value },
        };
      }
      case 'log.cas':
        return this.cas(params as HarnessParams<'log.cas'>);
      case 'world.reserve': {
        const { reservationId, handleId, idempotencyKey } = params as HarnessParams<'world.reserve'>;
        const child = this.listener.childOf('', undefined, handleId);
        if (child === undefined)
          this.listener.reportAnomaly(`world.reserve for a handle "${handleId}" that was never presented`);
        const accepted = this.provider.reserve(reservationId, handleId, this.listener.now(), idempotencyKey);
        if (accepted && child !== undefined) this.listener.reserved(child, handleId);
        return { kind: 'result', result: { accepted: true } };
      }
      case 'world.release': {
        const ended = this.provider.release((params as HarnessParams<'world.release'>).reservationId);
        const child = ended === undefined ? undefined : this.listener.childOf('', undefined, ended.handleId);
        /** What an earlier attempt had reserved may end while a later one stands. */
        const isLast = ended !== undefined && this.provider.openFor(ended.handleId).length === 0;
        if (child !== undefined && isLast) this.listener.dropped(child, ended.handleId);
        return { kind: 'result', result: { accepted: true } };
      }
      case 'world.post': {
        const { compositeId, childId, handleId, act, idempotencyKey } = params as HarnessParams<'world.post'>;
        const posted = this.provider.post({
          compositeId,
          childId,
          handleId,
          act,
          idempotencyKey,
          at: this.listener.now(),
        });
        if (posted.kind === 'key taken')
          return { kind: 'error', error: definite('IDEMPOTENCY_KEY_REUSED', 'the key was used with another payload') };
        const effect = this.provider.effects.at(-1);
        const child = this.listener.childOf(compositeId, childId);
        if (posted.kind === 'new' && effect !== undefined) {
          if (child === undefined)
            this.listener.reportAnomaly(
              `world.post for "${childId}" of "${compositeId}", which the harness did not issue`,
            );
          else this.listener.posted(child, effect.effectId, effect.actDigest);
        }
        if (posted.answer.final === true) this.listener.refusedForGood(compositeId, childId);
        return { kind: 'result', result: posted.answer };
      }
      case 'world.lookup': {
        const { idempotencyKey, providerReference } = params as HarnessParams<'world.lookup'>;
        const found = this.provider.lookup(idempotencyKey, providerReference);
        return {
          kind: 'result',
          result: found === undefined ? { found: false } : { found: true, providerReference: found },
        };
      }
      case 'alert': {
        const { compositeId, reasonCode } = params as HarnessParams<'alert'>;
        this.listener.alerted(compositeId, reasonCode ?? '');
        return { kind: 'result', result: {} };
      }
    }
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
    const held = register.value as Decision;
    return { kind: 'result', result: { outcome, value: held, registerId: register.id }, log: { outcome, value: held } };
  }

  /** The coordinator's own write. */
  decide(register: Register, value: Decision): 'won' | 'refused' {
    return this.log.cas(register, value, 'coordinator');
  }
}
