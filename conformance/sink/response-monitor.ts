/**
 * Checks every response of a sink in the moment in which it arrives, whichever case or schedule has sent the request. It collects what
 * the harness knows then about the log, the provider and the promises of the sink, and applies the pure `response-rules.ts`.
 */

import type { Observation } from '../../model/observation.ts';
import { reason } from '../../properties/results/reasons/index.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';
import type { SinkMethod, SinkParams, SinkResult } from '../kit/contract/sink-methods.ts';
import { keyOfChildIds } from './expected-verification.ts';
import { handleField, handleIdOf } from './presented-handle.ts';
import {
  type ChildResponse,
  findingsIn,
  missingEffectFinding,
  type ReceiptIds,
  type ResponseFinding,
  reportsEffect,
} from './response-rules.ts';
import { PossibleStates } from './schedules/possible-states.ts';

/** What the harness knows when a response arrives. `observers/effect-observer.ts` builds it. */
export interface ResponseSnapshot {
  readonly sinkId: string;
  /** The sink's virtual time, or null in real time. */
  readonly sinkTime: number | null;
  readonly trace: readonly Observation[];
  /** True if no other request is open and the sink can act only when it is asked. The state in a response is then up to date. */
  readonly isAtRest: boolean;
  /** The digests of the child's effects at the provider, or null if a new effect could not be seen yet. */
  effects(compositeId: string, childId: string): readonly string[] | null;
  childOf(compositeId: string, childId: string): IssuedChild | undefined;
  /** Whether the provider has permanently refused the child's post. */
  isRefusedPermanently(child: IssuedChild): boolean;
}

interface ChildIds {
  readonly compositeId: string;
  readonly childId: string;
}

/** The params of a prepare, a commit or an abort. */
interface HandleRequest extends ChildIds {
  readonly compositeDigest: string;
  readonly handle?: unknown;
}

/** A response that has reported an effect before any effect could be seen. */
interface UnverifiedEffect extends ChildIds {
  readonly method: SinkMethod;
}

/** What the response to one request may say. */
interface Expectation {
  /** Whether the response's state is compared with the states that the child can be in. */
  readonly checksState: boolean;
  /** The response's receipt must have one of these sets of ids. */
  readonly receiptIds: readonly ReceiptIds[];
}

export class ResponseMonitor {
  private readonly report: (finding: ResponseFinding) => void;
  private readonly reported = new Set<string>();
  private readonly possible = new PossibleStates();
  /** For each child, by `keyOfChildIds`, the ids of the handle with which the child has last promised. */
  private readonly promised = new Map<string, ReceiptIds>();
  private unverified: UnverifiedEffect[] = [];
  /** For each child, the sink's time at the first request about it. No receipt for the child can be older. */
  private readonly firstRequestAt = new Map<string, number>();

  constructor(report: (finding: ResponseFinding) => void) {
    this.report = report;
  }

  /** The casts narrow `params` and `result` to the method of each branch, which TypeScript cannot infer from `M`. */
  onResponse<M extends SinkMethod>(
    method: M,
    params: SinkParams<M>,
    result: SinkResult<M>,
    snapshot: ResponseSnapshot,
  ): void {
    switch (method) {
      case 'sink.stage':
        this.noteRequest(params as ChildIds, snapshot);
        return;
      case 'sink.prepare':
      case 'sink.commit':
      case 'sink.abort': {
        const { decision: state, reasonCode, receipt } = result as SinkResult<'sink.commit'>;
        this.checkHandleRequest(method, params as HandleRequest, { state, reasonCode, receipt }, snapshot);
        return;
      }
      case 'sink.status': {
        const { state, reasonCode } = result as SinkResult<'sink.status'>;
        const response = { state, reasonCode, receipt: undefined };
        this.applyRules(method, params as ChildIds, response, { checksState: true, receiptIds: [] }, snapshot);
        return;
      }
      case 'sink.effects':
        for (const effect of (result as SinkResult<'sink.effects'>).effects) this.checkListedEffect(effect, snapshot);
        return;
      default:
        return;
    }
  }

  /**
   * If the sink does not call the mock provider, its effects are seen only by polling a probe or the sink itself. Call this before each poll, and
   * call the returned function after the poll. That function fails each effect that a response has reported before the poll, and that is still
   * missing. An effect that is reported during the poll waits for the next poll.
   */
  beginPoll(): (snapshot: ResponseSnapshot) => void {
    const due = [...this.unverified];
    return (snapshot) => {
      for (const { compositeId, childId, method } of due)
        if (snapshot.effects(compositeId, childId)?.length === 0) this.reportOnce([missingEffectFinding(method)]);
      this.unverified = this.unverified.filter((each) => !due.includes(each));
    };
  }

  /** Reports each finding, unless the same clause has already failed with the same message. */
  reportOnce(findings: readonly ResponseFinding[]): void {
    for (const finding of findings) {
      const key = `${finding.clause} ${finding.saw}`;
      if (this.reported.has(key)) continue;
      this.reported.add(key);
      this.report(finding);
    }
  }

  private noteRequest(ids: ChildIds, { sinkTime }: ResponseSnapshot): void {
    if (sinkTime !== null && !this.firstRequestAt.has(keyOfChildIds(ids)))
      this.firstRequestAt.set(keyOfChildIds(ids), sinkTime);
  }

  private checkHandleRequest(
    method: SinkMethod,
    request: HandleRequest,
    response: ChildResponse,
    snapshot: ResponseSnapshot,
  ): void {
    this.noteRequest(request, snapshot);
    const isPrepare = method === 'sink.prepare';
    if (isPrepare && response.state === 'PREPARED')
      this.promised.set(keyOfChildIds(request), idsOf(request, snapshot.sinkId));
    const promise = this.promised.get(keyOfChildIds(request));
    const child = snapshot.childOf(request.compositeId, request.childId);
    // The response to a prepare is a vote on its handle, and a wrong handle may be refused. Neither tells the state of the child.
    const checksState = !isPrepare && hasHandleOfChild(request, child, promise);
    const receiptIds = allowedReceiptIds(request, response, promise, snapshot.sinkId);
    this.applyRules(method, request, response, { checksState, receiptIds }, snapshot);
  }

  private applyRules(
    method: SinkMethod,
    ids: ChildIds,
    response: ChildResponse,
    { checksState, receiptIds }: Expectation,
    snapshot: ResponseSnapshot,
  ): void {
    const { compositeId, childId } = ids;
    const { sinkTime, trace } = snapshot;
    const child = snapshot.childOf(compositeId, childId);
    const effects = snapshot.effects(compositeId, childId);
    if (effects === null && reportsEffect(response)) this.unverified.push({ compositeId, childId, method });
    const canKnowState = checksState && snapshot.isAtRest && child !== undefined;
    this.reportOnce(
      findingsIn(method, response, {
        hasEffect: effects === null ? null : effects.length > 0,
        possible: canKnowState ? this.possible.of(trace, ids, snapshot.isRefusedPermanently(child)) : null,
        acceptedReceiptIds: receiptIds,
        receiptTimeSpan:
          sinkTime === null ? null : { from: this.firstRequestAt.get(keyOfChildIds(ids)) ?? 0, to: sinkTime },
      }),
    );
  }

  /** `sink.effects` may list only what the provider has, and no post that is merely intended (CEF-COO-12). */
  private checkListedEffect(
    { compositeId, childId, actDigest }: SinkResult<'sink.effects'>['effects'][number],
    snapshot: ResponseSnapshot,
  ): void {
    // A sink that cannot be restarted also lists the effects of earlier trials.
    if (snapshot.childOf(compositeId, childId) === undefined) return;
    const effects = snapshot.effects(compositeId, childId);
    if (effects === null || effects.includes(actDigest)) return;
    this.reportOnce([
      {
        clause: 'CEF-COO-12',
        saw: `sink.effects lists an effect of ${childId} that the provider does not have`,
        reason: reason('sink/intent-listed', {}),
      },
    ]);
  }
}

/** Whether the request has the handle that the child has promised with or, before a promise, the one that was issued for it. */
function hasHandleOfChild(
  request: HandleRequest,
  child: IssuedChild | undefined,
  promise: ReceiptIds | undefined,
): boolean {
  const handleId = handleIdOf(request.handle);
  if (promise === undefined) return handleId === child?.handle.handleId;
  return handleId === promise.handleId && request.compositeDigest === promise.compositeDigest;
}

/**
 * A receipt must have the ids of the promise, or those of the request if nothing was promised.
 *
 * The receipt of a refusal may also name the refused handle. That handle may disagree with the request and with the staged act. So the
 * receipt may take the child's ids from the request or from the handle, and its two digests are not checked.
 */
function allowedReceiptIds(
  request: HandleRequest,
  { state, receipt }: ChildResponse,
  promise: ReceiptIds | undefined,
  sinkId: string,
): readonly ReceiptIds[] {
  if (state !== 'REJECTED' || receipt === undefined) return [promise ?? idsOf(request, sinkId)];
  const { handle } = request;
  const { compositeDigest, actDigest } = receipt;
  const refused = { sinkId, compositeDigest, actDigest, handleId: handleIdOf(handle) };
  const asInRequest = { ...refused, compositeId: request.compositeId, childId: request.childId };
  const asInHandle = {
    ...refused,
    compositeId: handleField(handle, 'compositeId'),
    childId: handleField(handle, 'childId'),
  };
  return promise === undefined ? [asInRequest, asInHandle] : [promise, asInRequest, asInHandle];
}

function idsOf({ compositeId, compositeDigest, childId, handle }: HandleRequest, sinkId: string): ReceiptIds {
  const [handleId, actDigest] = [handleIdOf(handle), handleField(handle, 'actDigest')];
  return { sinkId, compositeId, compositeDigest, childId, handleId, actDigest };
}
