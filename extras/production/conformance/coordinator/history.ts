/** What the coordinator has asked about one composite, and what it has heard. Reasons are read from this. */
import { type REASONS, type Reason, type ReasonCode, reason } from '../../../../properties/results/reasons/index.ts';
import type { CallName } from './contract.ts';

export interface Heard {
  /** `foreign`: a sink's receipt is about something else. `garbled`: the log said a word that is no value. */
  readonly kind: 'result' | 'retired' | 'error' | 'foreign' | 'garbled';
  /** The decision, the value or `current` of a result; the code of an error; the member that is foreign. */
  readonly word: string;
  readonly at: number;
  /** How many calls had been made by then. */
  readonly after: number;
}

export interface Exchange {
  readonly method: CallName;
  readonly child: string | undefined;
  readonly attempt: number;
  /** How many kills, and how many steps of a minute or more, came before it. */
  readonly kills: number;
  readonly steps: number;
  readonly at: number;
  /** `seq` of the observations of the call, its fault and its answer. */
  readonly events: number[];
  heard?: Heard;
  /** The request never arrived. */
  isLost?: boolean;
}

export class History {
  readonly calls: Exchange[] = [];
  /** Each with `seq` of its observation, and the state of the receipt before it. */
  readonly kills: { readonly seq: number; readonly state: string | undefined }[] = [];
  steps = 0;
  /** Which came last, if the coordinator was started again or given the composite again. */
  upset: 'restart' | 'repeat' | undefined;

  to(method: CallName, child?: string): readonly Exchange[] {
    return this.calls.filter((each) => each.method === method && each.child === child);
  }

  get toLog(): readonly Exchange[] {
    return this.calls.filter(({ method }) => method.startsWith('log.'));
  }

  /** The first answer in which the log has told it the decision. */
  get decision(): Exchange | undefined {
    return this.toLog.find((each) => said(each, 'COMMIT', 'ABORT'));
  }

  get sinceRestart(): readonly Exchange[] {
    return this.calls.filter((each) => !this.isBeforeKill(each));
  }

  isBeforeKill({ kills }: Exchange): boolean {
    return kills < this.kills.length;
  }

  /** What became of a call, as the object of "it got". */
  answerTo(call: Exchange | undefined): string {
    if (call?.heard === undefined) return call && this.isBeforeKill(call) ? 'no answer before the kill' : 'no answer';
    const { kind, word } = call.heard;
    if (kind === 'error') return `error ${word}`;
    if (kind === 'foreign') return `a receipt with another ${word}`;
    return kind === 'retired' ? `RETIRED with ${word}` : word;
  }

  /** A reason that rests on these calls, and on the last two kills. */
  reason<Code extends ReasonCode>(
    code: Code,
    facts: Readonly<Record<(typeof REASONS)[Code][number], string | number>>,
    ...calls: readonly (Exchange | undefined)[]
  ): Reason {
    const events = [...calls.flatMap((call) => call?.events ?? []), ...this.kills.slice(-2).map(({ seq }) => seq)];
    return reason(
      code,
      facts,
      events.filter((seq) => seq >= 0),
    );
  }
}

/** Whether the call has a result, and it is one of these. */
export const said = (call: Exchange | undefined, ...words: readonly string[]): boolean =>
  (call?.heard?.kind === 'result' || call?.heard?.kind === 'retired') && words.includes(call.heard.word);

export const nameOf = ({ method, child }: Pick<Exchange, 'method' | 'child'>): string =>
  child === undefined ? method : `${method} for ${child}`;
