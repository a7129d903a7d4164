/**
 * Records all messages to and from a target, and the target's own log, so that a user can find the cause of a failure. The result of a failed case has only the
 * latest messages.
 */

import { type Observation, TRACE_FORMAT, TRACE_VERSION } from '../../../model/observation.ts';
import { fieldsOf } from '../../io/fields.ts';
import { isTooDeep, MAX_NESTING } from '../../io/values.ts';
import type { Incarnation } from './targets/target.ts';
import type { Wire, WireError, WireListener } from './wire/wire.ts';

/** At least this many of the latest messages are kept. */
const KEPT = 500;
const MAX_LINE_LENGTH = 2_000;

interface Entry {
  readonly sign: '>' | '<' | '!';
  readonly what: unknown;
}

export class Transcript {
  private readonly logs: (() => string)[] = [];
  private readonly entries: Entry[] = [];
  /** How many entries were dropped. */
  private dropped = 0;

  /** `>` marks a message to the target, `<` one from the target, and `!` an error of the wire. */
  note(sign: Entry['sign'], what: unknown): void {
    if (this.entries.push({ sign, what }) < 2 * KEPT) return;
    this.entries.splice(0, KEPT);
    this.dropped += KEPT;
  }

  keepLog(log: () => string): void {
    this.logs.push(log);
  }

  /** Connects to the incarnation, and records all that passes over the wire. */
  connect(incarnation: Incarnation, listener: WireListener): Wire {
    this.keepLog(() => incarnation.log());
    const onError: WireListener['trouble'] = (error) => {
      this.note('!', error);
      listener.trouble(error);
    };
    const wire = incarnation.connect({
      message: (message) => {
        if (isTooDeep(message)) return onError(tooDeep(fieldsOf(message)));
        this.note('<', message ?? {});
        listener.message(message);
      },
      trouble: onError,
    });
    return {
      send: (message) => {
        this.note('>', message);
        wire.send(message);
      },
      close: () => wire.close(),
      soFar: (id) => wire.soFar?.(id),
      ...(wire.lines === undefined ? {} : { lines: wire.lines }),
    };
  }

  private observed: readonly Observation[] = [];

  /** Attaches the trial's trace. Only a role whose trace is complete may do so, since `finality check` must reach the trial's verdict from it. */
  follow(trace: readonly Observation[]): void {
    this.observed = trace;
  }

  /** The trace as a file; empty if the role keeps none. */
  get trace(): string {
    const header = { format: TRACE_FORMAT, version: TRACE_VERSION, complete: true };
    return this.observed.length === 0
      ? ''
      : [header, ...this.observed].map((each) => `${JSON.stringify(each)}\n`).join('');
  }

  /** The target's own log, of all its incarnations. */
  get log(): string {
    return this.logs.map((log) => log()).join('');
  }

  get messages(): string {
    return this.entries.map((each) => line(each)).join('');
  }

  /**
   * Returns the latest messages that fit into `maxLength` characters. The first line says how many are left out, if any are.
   * The text is the same in every run. It omits the data folder and the `nonce`, a random prefix of the run's ids, and has a number in
   * place of each digest and signature.
   */
  latest(maxLength: number, nonce: string | undefined): string {
    const numbers = new Map<string, number>();
    const numbered = (text: string): string => {
      const number = numbers.get(text) ?? numbers.size + 1;
      numbers.set(text, number);
      return `#${number}`;
    };
    const normalize = (key: string, value: unknown): unknown => {
      if (key === 'dataDir') return '…';
      if (key === 'signature' && typeof value === 'object' && value !== null && 'value' in value)
        return { ...value, value: numbered(String(value.value)) };
      if (typeof value !== 'string') return value;
      /** The idempotency key that the built-in sink sends to a provider is a digest of names that hold the nonce. */
      if (key === 'key' && /^[0-9a-f]{32}$/.test(value)) return numbered(value);
      const own = nonce === undefined ? value : value.replaceAll(`${nonce}.`, '');
      return own.replaceAll(/(?<=sha256:)[0-9a-f]{64}/g, numbered);
    };
    const lines = this.entries.map((each) => line(each, normalize));
    let from = lines.length;
    for (let length = 0; from > 0; from--) {
      length += lines[from - 1]?.length ?? 0;
      if (length > maxLength) break;
    }
    const omitted = this.dropped + from;
    return `${omitted === 0 ? '' : `… ${omitted} earlier messages\n`}${lines.slice(from).join('')}`;
  }
}

const line = ({ sign, what }: Entry, replacer?: (key: string, value: unknown) => unknown): string =>
  `${sign} ${JSON.stringify(what, replacer).slice(0, MAX_LINE_LENGTH)}\n`;

/** Returns the error for a message that is nested too deeply to be checked or recorded. A call of the target would stay unanswered, so it closes the wire. */
function tooDeep({ id, method }: { readonly id?: unknown; readonly method?: unknown }): WireError {
  const why = `it is nested more than ${MAX_NESTING} levels deep`;
  if (method === undefined) return { kind: 'no answer', id, isThere: true, why };
  return { kind: 'closed', what: `it has sent a call that cannot be read: ${why}` };
}
