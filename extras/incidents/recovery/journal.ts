/**
 * Collects the entries of each saga from journals that may be damaged. What cannot be read is reported with its saga, if
 * the line still names one, and nothing else is given up for it. Pure, without file or clock.
 */

import { type JsonLine, JsonLines } from '../../../model/files/json-lines.ts';
import { isBeyondDates, LineClock, type TimeUnit, unitWarning } from '../../../model/files/times.ts';
import { LIMITS, type Parsed, parsed } from '../../../model/input.ts';
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';
import { TRACE_FORMAT, TRACE_VERSION } from '../../../model/observation.ts';
import type { Recovery } from '../../../properties/results/recovery.ts';
import { LinePacker } from '../trace-checker/packed-lines.ts';
import { UnknownNames } from '../trace-checker/unknown-names.ts';
import { type Entry, lineFrom } from './entry.ts';
import { checkEntry, checkFields, checkPlainFields } from './journal-names.ts';
import { isPlainEntry, JOURNAL, traceLinesOf } from './plain-entry.ts';
import { Sequence } from './sequence.ts';
import type { WorkflowRules } from './workflow-rules.ts';

type Problem = Recovery['journal']['problems'][number];

/** The entries of one saga, in the order of their numbers. */
export interface SagaEntries {
  readonly saga: string;
  readonly entries: readonly Entry[];
  /** No entry that may be about it is missing. */
  readonly isWhole: boolean;
}

/** What follows one header. Numbers begin anew in each. */
interface Part {
  readonly sequence: Sequence;
  /** For the order of parts: files may be given in any order. */
  firstAt: number;
  readonly canRead: boolean;
}

/** Of a line: what follows which header, and its number there. */
interface Place {
  readonly part: number;
  readonly seq: number;
}

interface Unread {
  readonly reason: string;
  readonly saga: string | null;
  readonly seq?: JsonValue | undefined;
}

/** How many problems are kept in words; all are counted. */
const MOST_PROBLEMS = 100;
const MIN_UNPACKED = 32;

export class Journal {
  /** A saga that is closed is packed into a few bytes a line. Something may still come for it. */
  private readonly sagas = new Map<string, Entry[] | string>();
  private readonly packer = new LinePacker<Entry>();
  /** The latest sagas that were closed. They are packed later, because `saga.ended` often follows soon. */
  private readonly closed: string[] = [];
  /** The last line that names a saga and cannot be read. */
  private readonly damaged = new Map<string, Place>();
  private readonly parts: Part[] = [];
  private part: Part | undefined;
  private readonly problems: Problem[] = [];
  private lines = new JsonLines();
  private clock = new LineClock();
  private timeUnit: TimeUnit | undefined;
  /** Of the current file: how many lines were taken, and how many could not be read. */
  private ofFile = { taken: 0, unread: 0 };
  private file = '';
  private line = 0;
  private entries = 0;
  /** The time of the latest entry. */
  lastAt = 0;
  private unread = 0;
  private ignored = 0;
  private repeated = 0;
  private readonly workflows: readonly WorkflowRules[];
  private unknown = new UnknownNames();
  private readonly unknownByFile = new Map<string, UnknownNames>();

  /** `workflows`: those that its sagas may name. */
  constructor(workflows: readonly WorkflowRules[] = []) {
    this.workflows = workflows;
  }

  begin(file: string): void {
    this.unknown = this.unknownByFile.get(file) ?? new UnknownNames();
    this.unknownByFile.set(file, this.unknown);
    this.file = file;
    this.line = 0;
    this.part = undefined;
    this.lines = new JsonLines();
    this.clock = new LineClock();
    this.ofFile = { taken: 0, unread: 0 };
  }

  /** Refuses only a file that is of another kind or another system. Damage is counted. */
  write(chunk: Uint8Array): Parsed<null> {
    for (const line of this.lines.write(chunk)) this.read(line);
    return this.ofFile.unread > MOST_PROBLEMS ? this.refuseOtherFormat() : parsed(null);
  }

  end(): Parsed<null> {
    for (const line of this.lines.end()) this.read(line);
    return this.refuseOtherFormat();
  }

  private refuseOtherFormat(): Parsed<null> {
    const other = this.ofFile.taken > 0 ? undefined : this.lines.otherFormat({ name: 'journal', kind: /^trace$/ });
    return other === undefined ? parsed(null) : { ok: false, problems: [other] };
  }

  /** What was read of the journals, apart from the entries themselves. */
  reading(): Pick<Recovery, 'entries' | 'journal'> {
    const { entries, ignored, repeated, unread, problems, timeUnit } = this;
    const missing = this.parts.reduce((sum, { sequence }) => sum + sequence.missing(), 0);
    const unknownNames = [...this.unknownByFile].flatMap(([file, names]) =>
      names.all().map((each) => ({ file, ...each })),
    );
    const rare = { ...(timeUnit && { timeUnit }), ...(unknownNames.length > 0 && { unknownNames }) };
    return { entries, journal: { ignored, repeated, missing, unread, problems, ...rare } };
  }

  *all(): Generator<SagaEntries> {
    for (const saga of this.sagas.keys()) yield this.of(saga);
    for (const saga of this.damaged.keys()) if (!this.sagas.has(saga)) yield this.of(saga);
  }

  of(saga: string): SagaEntries {
    const entries = this.inOrder(this.entriesOf(saga));
    return { saga, entries, isWhole: this.isWhole(entries, this.damaged.get(saga)) };
  }

  private read(line: JsonLine): void {
    this.line = line.line;
    this.unknown.line = line.line;
    const unread = line.ok ? this.taken(line.value) : damageOf(line);
    if (unread !== null) this.cannotRead(unread);
  }

  /** Null if the line was taken. */
  private taken(line: JsonObject): Unread | null {
    if (line.format !== undefined && !isPlainEntry(line)) {
      this.header(line);
      return null;
    }
    const { unit } = this.clock;
    const timed = this.clock.inMs(line);
    if (unit === undefined && this.clock.unit !== undefined) {
      this.timeUnit ??= this.clock.unit;
      this.note(unitWarning(this.clock.unit), null);
    }
    if (timed.ok && !(typeof timed.value.at === 'number' && isBeyondDates(timed.value.at)))
      return isPlainEntry(timed.value) ? this.plain(timed.value) : this.observation(timed.value);
    const [problem] = timed.ok ? [] : timed.problems;
    const reason = problem
      ? `${problem.reason} ${problem.remedy}`
      : `"at" is ${line.at}, which is no date in seconds, milli-, micro- or nanoseconds since 1970`;
    const saga = line.composite ?? line.saga;
    return { reason, saga: typeof saga === 'string' ? saga : null, seq: line.seq };
  }

  private header({ format, version }: JsonObject): void {
    const known = format === JOURNAL.format ? JOURNAL : { format: TRACE_FORMAT, version: TRACE_VERSION };
    const canRead = format === known.format && version === known.version;
    this.part = { sequence: new Sequence(), firstAt: Number.POSITIVE_INFINITY, canRead };
    this.parts.push(this.part);
    if (canRead) return;
    const what = `${JSON.stringify(format)}, version ${JSON.stringify(version)}`;
    this.note(
      `from here on the journal is ${what}; this release reads ${known.format}, version ${known.version}`,
      null,
    );
  }

  private plain(value: JsonObject): Unread | null {
    checkPlainFields(value, this.unknown.note);
    for (const line of traceLinesOf(value)) {
      const unread = this.observation({ ...line, seq: this.part?.sequence.due ?? 0 });
      if (unread !== null) return unread;
    }
    return null;
  }

  private observation(value: JsonObject): Unread | null {
    if (this.part === undefined) this.header({ format: TRACE_FORMAT, version: TRACE_VERSION });
    const { part } = this;
    const saga = typeof value.composite === 'string' ? value.composite : null;
    if (part?.canRead !== true) return { reason: 'it is in another version', saga, seq: value.seq };
    const line = lineFrom(value, this.parts.length - 1);
    if (line.kind === 'unread') return { reason: line.reason, saga, seq: value.seq };
    this.ofFile.taken += 1;
    checkFields(value, this.unknown.note);
    if (line.kind === 'entry') this.add(line.entry, line.misread, part);
    else {
      this.ignored += 1;
      part.sequence.take(line.seq);
    }
    return null;
  }

  private add(entry: Entry, misread: readonly string[], part: Part): void {
    const { seq, at, composite } = entry.observation;
    part.firstAt = Math.min(part.firstAt, at);
    const kept = this.sagas.get(composite);
    const known = Array.isArray(kept) ? kept : this.entriesOf(composite);
    if (part.sequence.take(seq) === 'again') {
      if (known.some((other) => isSame(other, entry))) {
        this.repeated += 1;
        return;
      }
      /** History was rewritten, which nothing after it repairs. */
      this.damaged.set(composite, { part: this.parts.length - 1, seq: Number.POSITIVE_INFINITY });
      this.note(`another line has the number ${seq} too`, composite);
    }
    if (misread.length > 0) this.note(`the value of ${misread.join(', ')} cannot be right, and is left out`, composite);
    checkEntry(entry, known, this.workflows, this.unknown.note);
    this.entries += 1;
    this.lastAt = Math.max(this.lastAt, at);
    known.push(entry);
    if (known !== kept) this.sagas.set(composite, known);
    if (isLast(entry) && this.closed.push(composite) === 2 * MIN_UNPACKED) this.packOlder();
  }

  private packOlder(): void {
    for (const saga of this.closed.splice(0, MIN_UNPACKED)) {
      const entries = this.sagas.get(saga);
      if (Array.isArray(entries) && isLast(entries.at(-1) as Entry))
        this.sagas.set(saga, this.packer.pack(saga, entries));
    }
  }

  private entriesOf(saga: string): Entry[] {
    const kept = this.sagas.get(saga) ?? [];
    return typeof kept === 'string' ? this.packer.unpack(saga, kept) : kept;
  }

  private cannotRead({ reason, saga, seq }: Unread): void {
    this.unread += 1;
    this.ofFile.unread += 1;
    const sequence = this.part?.sequence;
    if (saga !== null) this.damaged.set(saga, { part: this.parts.length - 1, seq: sequence?.due ?? 0 });
    if (typeof seq === 'number' && Number.isSafeInteger(seq) && seq >= 0) sequence?.take(seq);
    else sequence?.skip(saga !== null);
    this.note(reason, saga);
  }

  private note(reason: string, saga: string | null): void {
    if (this.problems.length < MOST_PROBLEMS) this.problems.push({ file: this.file, line: this.line, saga, reason });
  }

  private inOrder(entries: readonly Entry[]): readonly Entry[] {
    const isSorted = entries.every((each, index) => index === 0 || follows(entries[index - 1] as Entry, each));
    return isSorted ? entries : entries.toSorted((a, b) => this.compared(placeOf(a), placeOf(b)));
  }

  private compared(a: Place, b: Place): number {
    if (a.part === b.part) return a.seq - b.seq;
    const firstAt = ({ part }: Place) => this.parts[part]?.firstAt ?? 0;
    return firstAt(a) - firstAt(b) || a.part - b.part;
  }

  /** `damage`: the last line that names the saga and cannot be read. */
  private isWhole(entries: readonly Entry[], damage: Place | undefined): boolean {
    if (damage === undefined && entries.every(({ part }) => this.parts[part]?.sequence.isWhole)) return true;
    /** Who has read the world again needs no earlier entry. */
    const from = entries.findLastIndex(
      ({ observation }) => observation.type === 'saga.reconciled' && observation.holds,
    );
    const proof = entries[from];
    if (damage !== undefined && (proof === undefined || this.compared(placeOf(proof), damage) <= 0)) return false;
    const relevant = entries.slice(Math.max(0, from));
    const end = entries.at(-1);
    const isOver = end !== undefined && isLast(end);
    const parts = [...new Set(relevant.map(({ part }) => part))];
    return parts.every((part, index) => {
      const seqs = relevant.filter((entry) => entry.part === part).map(({ observation }) => observation.seq);
      const last = index === parts.length - 1 && isOver ? (seqs.at(-1) ?? 0) : Number.MAX_SAFE_INTEGER;
      return this.parts[part]?.sequence.hasHole(seqs[0] ?? 0, last) !== true;
    });
  }
}

const placeOf = ({ part, observation: { seq } }: Entry): Place => ({ part, seq });

const follows = (a: Entry, b: Entry): boolean => a.part === b.part && a.observation.seq < b.observation.seq;

/** Normally nothing follows about the saga. */
const isLast = ({ observation: { type } }: Entry): boolean => type === 'saga.closed' || type === 'saga.ended';

const isSame = (a: Entry, b: Entry): boolean =>
  a.part === b.part && a.observation.seq === b.observation.seq && textOf(a) === textOf(b);

/** Whatever the order of the members in the line. */
const textOf = ({ observation, details, stepDetails, document }: Entry): string =>
  JSON.stringify([byName(observation), byName(details), stepDetails, document]);

const byName = (members: object): readonly unknown[] => Object.entries(members).sort(([a], [b]) => (a < b ? -1 : 1));

function damageOf({ damage, problem, text }: Extract<JsonLine, { ok: false }>): Unread {
  const reason = {
    syntax: `${problem.reason} ${problem.remedy}`,
    encoding: `${problem.reason} ${problem.remedy}`,
    truncated: 'it is torn off',
    'too long': `it is longer than ${LIMITS.traceLineBytes} bytes`,
  }[damage];
  return { reason, saga: sagaIn(text) };
}

/** The saga that a damaged line names. */
function sagaIn(text: string): string | null {
  const [, name] = /"(?:composite|saga)"\s*:\s*("(?:[^"\\]|\\.){1,512}")/.exec(text) ?? [];
  try {
    return name === undefined ? null : String(JSON.parse(name));
  } catch {
    return null;
  }
}
