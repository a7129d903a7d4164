/**
 * Records the coordinator's calls for one composite, with the responses that it got. network.ts writes this history, and wrong-steps.ts and overdue.ts read it
 * to choose the reason code of a failure.
 */
import { type REASONS, type Reason, type ReasonCode, reason } from '../../../../properties/results/reasons/index.ts';
import type { CallName } from './contract.ts';

export interface CallResponse {
  /** `foreign` is a sink's receipt about something else, and `garbled` a log's response that is no value. */
  readonly kind: 'result' | 'retired' | 'error' | 'foreign' | 'garbled';
  /** For a result this is its decision, value or `current`; for an error its code; for a foreign receipt the field that differs. */
  readonly word: string;
  readonly at: number;
  /** How many calls the coordinator had made when this response came. */
  readonly callsMadeBefore: number;
}

export interface RecordedCall {
  readonly method: CallName;
  readonly child: string | undefined;
  readonly attempt: number;
  /** How many kills, and how many jumps of the clock by a minute or more (`steps`), came before the call. */
  readonly kills: number;
  readonly steps: number;
  readonly at: number;
  /** The trace indexes of the call, its fault and its response. */
  readonly events: number[];
  response?: CallResponse;
  /** The request never arrived. */
  isLost?: boolean;
}

export class CallHistory {
  readonly calls: RecordedCall[] = [];
  /** Each kill has its trace index, and the state of the composite's receipt before it. */
  readonly kills: { readonly seq: number; readonly state: string | undefined }[] = [];
  steps = 0;
  /** Which came last, if the coordinator was restarted or the composite was submitted again. */
  lastDisruption: 'restart' | 'repeat' | undefined;

  callsTo(method: CallName, child?: string): readonly RecordedCall[] {
    return this.calls.filter((each) => each.method === method && each.child === child);
  }

  get toLog(): readonly RecordedCall[] {
    return this.calls.filter(({ method }) => method.startsWith('log.'));
  }

  /** The first call whose response gave the coordinator the log's decision. */
  get decision(): RecordedCall | undefined {
    return this.toLog.find((each) => hasReturned(each, 'COMMIT', 'ABORT'));
  }

  get callsSinceRestart(): readonly RecordedCall[] {
    return this.calls.filter((each) => !this.isBeforeKill(each));
  }

  /** The calls after a restart, but for reads of a decision that it knew before. Those only check that the log has lost nothing. */
  get workAfterRestart(): readonly RecordedCall[] {
    const { decision } = this;
    const isCheck = ({ method, kills }: RecordedCall) =>
      method === 'log.read' && decision !== undefined && decision.kills < kills;
    return this.calls.filter((each) => each.kills > 0 && !isCheck(each));
  }

  isBeforeKill({ kills }: RecordedCall): boolean {
    return kills < this.kills.length;
  }

  /** Describes the response to a call, to follow "it got" in a report. */
  describeResponseTo(call: RecordedCall | undefined): string {
    if (call?.response === undefined)
      return call && this.isBeforeKill(call) ? 'no answer before the kill' : 'no answer';
    const { kind, word } = call.response;
    if (kind === 'error') return `error ${word}`;
    if (kind === 'foreign') return `a receipt with another ${word}`;
    return kind === 'retired' ? `RETIRED with ${word}` : word;
  }

  /** Builds a reason that points the report at these calls, and at the last two kills. */
  reason<Code extends ReasonCode>(
    code: Code,
    facts: Readonly<Record<(typeof REASONS)[Code][number], string | number>>,
    ...calls: readonly (RecordedCall | undefined)[]
  ): Reason {
    const events = [...calls.flatMap((call) => call?.events ?? []), ...this.kills.slice(-2).map(({ seq }) => seq)];
    return reason(
      code,
      facts,
      events.filter((seq) => seq >= 0),
    );
  }
}

/** Whether the call has returned a result, and that is one of `words`. */
export const hasReturned = (call: RecordedCall | undefined, ...words: readonly string[]): boolean =>
  (call?.response?.kind === 'result' || call?.response?.kind === 'retired') && words.includes(call.response.word);

export const methodAndChildOf = ({ method, child }: Pick<RecordedCall, 'method' | 'child'>): string =>
  child === undefined ? method : `${method} for ${child}`;
