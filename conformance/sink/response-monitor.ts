/**
 * Judges every answer of a sink at the moment in which its line arrives, whatever case or schedule asked for it:
 * against the log, the provider and the sink's own promises as they are then. The rules are in `response-rules.ts`.
 */

import type { Observation } from '../../model/observation.ts';
import { reason } from '../../properties/results/reasons/index.ts';
import type { IssuedChild } from '../harness/played/issuer.ts';
import type { SinkMethod, SinkParams, SinkResult } from '../kit/contract/sink-methods.ts';
import {
  type ChildResponse,
  type Finding,
  findingsIn,
  type Names,
  reportsEffect,
  withoutEffect,
} from './response-rules.ts';
import { PossibleStates } from './schedules/possible-states.ts';

/** What the monitor looks at when an answer arrives. */
export interface Moment {
  readonly sinkId: string;
  /** What the sink's own clock shows; null if the harness does not drive it. */
  readonly sinkTime: number | null;
  readonly trace: readonly Observation[];
  /** No other call is open, and the sink acts only when it is asked: what it says is then up to date. */
  readonly isAtRest: boolean;
  /** Digests of the effects that the provider has for a child; null if they can be seen only later. */
  effects(compositeId: string, childId: string): readonly string[] | null;
  childOf(compositeId: string, childId: string): IssuedChild | undefined;
  isRefusedForGood(child: IssuedChild): boolean;
}

interface Call {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handle?: unknown;
}

/** An answer that told of an effect before anything could be seen of it. */
interface Claim {
  readonly compositeId: string;
  readonly childId: string;
  readonly method: SinkMethod;
}

const keyOf = ({ compositeId, childId }: Pick<Call, 'compositeId' | 'childId'>): string => `${compositeId}\n${childId}`;

export class ResponseMonitor {
  private readonly report: (finding: Finding) => void;
  private readonly reported = new Set<string>();
  private readonly possible = new PossibleStates();
  /** By child: the handle that it has promised with last. */
  private readonly promised = new Map<string, Names>();
  private claims: Claim[] = [];
  /** By child: what the sink's clock showed when it first heard of it. No receipt about the child is older. */
  private readonly firstHeardAt = new Map<string, number>();

  constructor(report: (finding: Finding) => void) {
    this.report = report;
  }

  heard<M extends SinkMethod>(method: M, params: SinkParams<M>, result: SinkResult<M>, moment: Moment): void {
    switch (method) {
      case 'sink.stage':
        this.hearsOf(params as Call, moment);
        return;
      case 'sink.prepare':
      case 'sink.commit':
      case 'sink.abort': {
        this.hearsOf(params as Call, moment);
        const { decision: state, reasonCode, receipt } = result as SinkResult<'sink.commit'>;
        this.judge(method, params as Call, { state, reasonCode, receipt }, moment);
        if (method === 'sink.prepare' && state === 'PREPARED')
          this.promised.set(keyOf(params as Call), namesIn(params as Call, moment.sinkId));
        return;
      }
      case 'sink.status': {
        const { state, reasonCode } = result as SinkResult<'sink.status'>;
        const about = params as SinkParams<'sink.status'>;
        this.judge(method, { ...about, compositeDigest: '' }, { state, reasonCode, receipt: undefined }, moment);
        return;
      }
      case 'sink.effects':
        for (const effect of (result as SinkResult<'sink.effects'>).effects) this.listed(effect, moment);
        return;
      default:
        return;
    }
  }

  /** What took effect by now can be seen: `due` are the claims that were pending before that look began. */
  seen(moment: Moment, due: readonly Claim[]): void {
    for (const claim of due)
      if (moment.effects(claim.compositeId, claim.childId)?.length === 0)
        this.reportOnce([withoutEffect(claim.method)]);
    this.claims = this.claims.filter((claim) => !due.includes(claim));
  }

  /** Answers that tell of effects which could not be seen yet. */
  get pending(): readonly Claim[] {
    return [...this.claims];
  }

  private hearsOf(call: Pick<Call, 'compositeId' | 'childId'>, { sinkTime }: Moment): void {
    if (sinkTime !== null && !this.firstHeardAt.has(keyOf(call))) this.firstHeardAt.set(keyOf(call), sinkTime);
  }

  private judge(method: SinkMethod, call: Call, said: ChildResponse, moment: Moment): void {
    const { compositeId, childId } = call;
    const child = moment.childOf(compositeId, childId);
    const promise = this.promised.get(keyOf(call));
    /** A promise that is made now is about the handle of the call, whatever was promised before. */
    const earlierPromise = method === 'sink.prepare' && said.state === 'PREPARED' ? undefined : promise;
    /** A message with another handle, or for another list of children, may be refused without a change of the child's state. */
    const tellsState = method === 'sink.status' || hasHandleOfChild(call, child, promise);
    const effects = moment.effects(compositeId, childId);
    const isJudged = method !== 'sink.prepare' && moment.isAtRest && tellsState && child !== undefined;
    if (effects === null && reportsEffect(said)) this.claims.push({ compositeId, childId, method });
    this.reportOnce(
      findingsIn(method, said, {
        hasEffect: effects === null ? null : effects.length > 0,
        possible: isJudged ? this.possible.of(moment.trace, call, moment.isRefusedForGood(child)) : null,
        about: aboutOf(call, said, earlierPromise, moment.sinkId),
        made: moment.sinkTime === null ? null : { from: this.firstHeardAt.get(keyOf(call)) ?? 0, to: moment.sinkTime },
      }),
    );
  }

  /** CEF-COO-12: an intent is not an effect. */
  private listed(
    { compositeId, childId, actDigest }: SinkResult<'sink.effects'>['effects'][number],
    moment: Moment,
  ): void {
    /** A sink that outlives a trial remembers those before it. */
    if (moment.childOf(compositeId, childId) === undefined) return;
    const effects = moment.effects(compositeId, childId);
    if (effects === null || effects.includes(actDigest)) return;
    this.reportOnce([
      {
        clause: 'CEF-COO-12',
        saw: `sink.effects lists an effect of ${childId} that the provider does not have`,
        reason: reason('sink/intent-listed', {}),
      },
    ]);
  }

  reportOnce(findings: readonly Finding[]): void {
    for (const finding of findings) {
      const { size } = this.reported;
      if (this.reported.add(`${finding.clause} ${finding.saw}`).size > size) this.report(finding);
    }
  }
}

/** Whether the call has the handle with which the child has promised or, before a promise, the one that was issued for it. */
function hasHandleOfChild(call: Call, child: IssuedChild | undefined, promise: Names | undefined): boolean {
  const handleId = idIn(call.handle);
  if (promise === undefined) return handleId === child?.handle.handleId;
  return handleId === promise.handleId && call.compositeDigest === promise.compositeDigest;
}

/**
 * What the receipt may be about: the promise, or the call if nothing was promised. A refusal may name the handle that
 * was refused, whatever that binds, with the digest of what is staged instead.
 */
function aboutOf(
  call: Call,
  { state, receipt }: ChildResponse,
  promise: Names | undefined,
  sinkId: string,
): readonly Names[] {
  const standing = promise === undefined ? [] : [promise];
  if (state !== 'REJECTED' || receipt === undefined) return promise === undefined ? [namesIn(call, sinkId)] : standing;
  const { compositeId, childId } = Object(call.handle) as Partial<Names>;
  const { compositeDigest, actDigest } = receipt;
  const refused = { sinkId, compositeDigest, actDigest, handleId: idIn(call.handle) };
  return [
    ...standing,
    { ...refused, compositeId: call.compositeId, childId: call.childId },
    { ...refused, compositeId: String(compositeId), childId: String(childId) },
  ];
}

const idIn = (handle: unknown): string => String((Object(handle) as Partial<Names>).handleId);

function namesIn({ compositeId, compositeDigest, childId, handle }: Call, sinkId: string): Names {
  const { actDigest } = Object(handle) as Partial<Names>;
  return { sinkId, compositeId, compositeDigest, childId, handleId: idIn(handle), actDigest: String(actDigest) };
}
