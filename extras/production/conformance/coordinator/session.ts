/**
 * A `Session` is the coordinator under test with its virtual time and all composites that it has been given. Starting a process is slow, so several schedules
 * may use one session in turn. It validates each call of the coordinator against the contract, and passes a valid one to the `listener`, which is the running
 * schedule. `incarnations` starts and kills the process, and calls `serve` for each of its calls. The response `silence` means that none is sent.
 */
import { isDeepStrictEqual } from 'node:util';
import { Incarnations } from '../../../../conformance/harness/process/incarnations.ts';
import type { ServedResponse } from '../../../../conformance/harness/process/wire/peer.ts';
import type { TrialOptions } from '../../../../conformance/harness/trial.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { parseMessageIgnoringNulls } from '../../../../conformance/kit/contract/read-as.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import { type CallName, COORDINATOR_CALLS, COORDINATOR_CONTRACT, type CoordinatorMethods } from './contract.ts';
import type { CoordinatorCall, JsonFields, SimulatedComposite } from './simulated-composite.ts';

/** The clock starts far from 0 and from real time, which exposes a coordinator that takes a deadline for a duration, or reads a real clock. */
const EPOCH = 50_000_000_000;
export const NO_RESULT: ServedResponse = { kind: 'result', result: {} };
export const errorOf = (code: number): ServedResponse => ({
  kind: 'error',
  error: { code, message: 'the call has failed' },
});

export interface Listener {
  /** Returns undefined if the call is about an earlier schedule. The session then carries it out without faults. */
  called(call: CoordinatorCall): Promise<ServedResponse> | undefined;
  fail(clause: string, saw: string, why: Reason): void;
  warn(what: string): void;
}

export class Session {
  readonly incarnations: Incarnations<CoordinatorMethods>;
  readonly composites: SimulatedComposite[] = [];
  readonly dataDir: string;
  now: number;
  listener: Listener | undefined;
  private starts = 0;
  private readonly options: TrialOptions;

  constructor(options: TrialOptions, dataDir: string) {
    this.options = options;
    this.dataDir = dataDir;
    this.now = Math.max(EPOCH, options.clockStartMs ?? 0);
    this.incarnations = new Incarnations(
      COORDINATOR_CONTRACT,
      { ...options, dataDir },
      {
        serve: (method, params) => this.serve(method, Object(params)),
        answered: () => {},
        onAnomaly: (what) => this.listener?.warn(what),
      },
    );
  }

  async start(): Promise<void> {
    this.starts++;
    if ((await this.incarnations.start(this.now)) === undefined)
      throw new CouldNotRun('harness', 'it was killed while it started');
  }

  async end(): Promise<void> {
    await this.incarnations.end();
    this.options.target.forget?.(this.dataDir);
  }

  private serve(method: string, params: JsonFields): ServedResponse | Promise<ServedResponse> {
    if (method === 'alert') {
      this.noteAlert(params);
      return NO_RESULT;
    }
    if (method === 'log.settings') return { kind: 'result', result: { settings: [] } };
    const call = this.callOf(method, params);
    if (typeof call !== 'string')
      return this.listener?.called(call) ?? { kind: 'result', result: call.composite.apply(call) };
    /** A server that outlives a trial may still work on the composites of an earlier one. */
    if (call !== UNKNOWN || this.options.target.cannotCrash === null)
      this.listener?.fail(
        'CONTRACT-CALLS',
        `it calls ${method.slice(0, 64)}: ${call}`,
        this.whyWrong(method, params, call),
      );
    return { kind: 'silence' };
  }

  /**
   * An alert counts for the composite that it names, once a compensation of that was refused. An alert without a known digest counts for all composites with
   * the id.
   */
  private noteAlert({ compositeId, compositeDigest, reasonCode }: JsonFields): void {
    const ofId = this.composites.filter(({ given }) => given.compositeId === compositeId);
    const named = ofId.filter(({ given }) => given.compositeDigest === compositeDigest);
    for (const each of (named.length > 0 ? named : ofId).filter(({ seen }) => !seen.alert)) {
      each.seen[each.hasRefusedReversal ? 'alert' : 'earlyAlert'] = true;
      if (each.seen.alert) each.say('coordinator', { type: 'alert', code: String(reasonCode).slice(0, 64) });
    }
  }

  private whyWrong(name: string, { attempt }: JsonFields, what: string): Reason {
    const method = name.slice(0, 64);
    if (name === 'ped.issue' && Number(attempt) > 5)
      return reason('coordinator/attempt-beyond-limit', { attempt: Number(attempt) });
    const isAfterKill = what === UNKNOWN && this.starts > 1;
    return reason(isAfterKill ? 'coordinator/unknown-id-after-restart' : 'coordinator/wrong-call', { method, what });
  }

  /** Returns the parsed call, or a string that says why the contract forbids it. */
  private callOf(name: string, params: JsonFields): CoordinatorCall | string {
    if (!Object.hasOwn(COORDINATOR_CALLS, name)) return 'there is no such method';
    const method = name as CallName;
    const [issue] = parseMessageIgnoringNulls<object>(COORDINATOR_CALLS[method].params, params).error?.issues ?? [];
    if (issue !== undefined) return `${issue.path.join('.')}: ${issue.message}`;
    const isCompensation = method === 'ped.issue' || method === 'sink.compensate';
    if (
      isCompensation &&
      this.incarnations.wasStarted &&
      this.incarnations.introduction.capabilities.compensation !== true
    )
      return 'it has no capability compensation';
    const isNamed = (about: JsonFields) =>
      about.compositeId === params.compositeId && about.compositeDigest === params.compositeDigest;
    const value = params.value === 'ABORT' || method === 'sink.abort' ? 'ABORT' : 'COMMIT';
    /** The id of a C' begins with that of a handle of its composite. */
    const mayBeMeant = ({ given }: SimulatedComposite) =>
      isNamed(given) || (method === 'sink.compensate' && String(params.compositeId).startsWith(given.handle.handleId));
    for (const composite of this.composites.filter(mayBeMeant)) {
      const child = composite.children.find(({ given }) => given.childId === params.childId);
      const attempt =
        method === 'sink.compensate' && child !== undefined
          ? [1, 2, 3, 4, 5].find((each) => isNamed(composite.compensation(child, each)))
          : undefined;
      if (attempt === undefined && !isNamed(composite.given)) continue;
      const call = { method, composite, child, value, attempt: attempt ?? 0 } as const;
      if (method.startsWith('log.')) return { ...call, child: undefined };
      if (method === 'ped.check')
        return isDeepStrictEqual(params.handle, composite.given.handle)
          ? { ...call, child: undefined }
          : 'the handle is not EH_C';
      if (child === undefined) return 'the composite has no such child';
      if (method === 'ped.issue') return { ...call, attempt: Number(params.attempt) };
      if (params.sinkId !== child.given.sinkId) return `${child.name} is at another sink`;
      if (method === 'sink.compensate' && isDeepStrictEqual(params.handle, child.given.handle))
        return { ...call, attempt: 0 };
      const { handle } = attempt === undefined ? child.given : composite.compensation(child, attempt);
      if (!isDeepStrictEqual(params.handle, handle))
        return `the handle is not the one that was given for ${child.name}`;
      if (method !== 'sink.prepare') return call;
      if (params.ttlMs !== child.given.ttlMs) return `ttlMs is not that of ${child.name}`;
      return child.given.prepare || composite.spec.defect !== undefined ? call : `${child.name} cannot prepare`;
    }
    return UNKNOWN;
  }
}

const UNKNOWN = 'it was given no composite with this id and digest';
