/**
 * `Journal` reads journal files that may be damaged, and collects the entries of each saga. For each file, the caller calls `begin`,
 * `write` for each chunk of bytes, and `end`. `recovery.ts` then takes the sagas from `all`. A line that cannot be read is reported, with
 * its saga if it still names one, and reading goes on. The class uses no files and no clock of its own.
 */

import { type JsonLine, JsonLines } from '../../../model/files/json-lines.ts';
import { isBeyondDates, LineTimeConverter, type TimeUnit, unitWarning } from '../../../model/files/times.ts';
import { LIMITS, type Parsed, parsed } from '../../../model/input.ts';
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';
import { TRACE_FORMAT, TRACE_VERSION } from '../../../model/observation.ts';
import type { Recovery } from '../../../properties/results/recovery.ts';
import { LinePacker } from '../trace-checker/packed-lines.ts';
import { UnknownNames } from '../trace-checker/unknown-names.ts';
import { type JournalEntry, parseJournalLine } from './entry.ts';
import { checkEntry, checkFields, checkPlainFields } from './journal-names.ts';
import { isPlainEntry, JOURNAL, traceLinesOf } from './plain-entry.ts';
import { Sequence } from './sequence.ts';
import type { WorkflowRules } from './workflow-rules.ts';

type Problem = Recovery['journal']['problems'][number];

/** These are the entries of one saga, in the order of their numbers. */
export interface SagaEntries {
  readonly saga: string;
  readonly entries: readonly JournalEntry[];
  /** No entry that may be about the saga is missing. */
  readonly hasAllEntries: boolean;
}

/** A part is the lines that follow one header line. The lines' numbers (`seq`) begin anew in each part. */
interface JournalPart {
  readonly sequence: Sequence;
  /** Parts are ordered by the time of their earliest entry, since files may be given in any order. */
  firstAt: number;
  readonly canRead: boolean;
}

/** A line's position is the index of its part, and its number within that part. */
interface LinePosition {
  readonly part: number;
  readonly seq: number;
}

interface Unread {
  readonly reason: string;
  readonly saga: string | null;
  readonly seq?: JsonValue | undefined;
}

/** At most so many problems are kept with their text. Unreadable lines beyond that are only counted. */
const MOST_PROBLEMS = 100;
/** At least so many of the latest closed sagas stay unpacked. */
const MIN_UNPACKED = 32;

export class SagaJournal {
  /** This has the entries of each saga. Those of a closed saga are packed into a string to save memory, and unpacked if a further entry comes. */
  private readonly sagas = new Map<string, JournalEntry[] | string>();
  private readonly packer = new LinePacker<JournalEntry>();
  /** These sagas were closed last. They are packed later, because `saga.ended` often follows soon. */
  private readonly closed: string[] = [];
  /** For each saga, this is the last line that names the saga and cannot be read. */
  private readonly damaged = new Map<string, LinePosition>();
  private readonly parts: JournalPart[] = [];
  private part: JournalPart | undefined;
  private readonly problems: Problem[] = [];
  private lines = new JsonLines();
  /** The line clock guesses the unit of a file's times, and converts them to ms. */
  private clock = new LineTimeConverter();
  private timeUnit: TimeUnit | undefined;
  /** These count the lines of the current file that were accepted, and those that could not be read. */
  private countsOfFile = { taken: 0, unread: 0 };
  private file = '';
  private line = 0;
  private entries = 0;
  /** This is the time of the latest entry. */
  lastAt = 0;
  private unread = 0;
  private ignored = 0;
  private repeated = 0;
  private readonly workflows: readonly WorkflowRules[];
  private unknown = new UnknownNames();
  private readonly unknownByFile = new Map<string, UnknownNames>();

  /** The sagas of the journal may name these workflows. */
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
    this.clock = new LineTimeConverter();
    this.countsOfFile = { taken: 0, unread: 0 };
  }

  /** Refuses a file only if it is in another format altogether. Damaged lines are merely counted. */
  write(chunk: Uint8Array): Parsed<null> {
    for (const line of this.lines.write(chunk)) this.read(line);
    return this.countsOfFile.unread > MOST_PROBLEMS ? this.refuseOtherFormat() : parsed(null);
  }

  end(): Parsed<null> {
    for (const line of this.lines.end()) this.read(line);
    return this.refuseOtherFormat();
  }

  private refuseOtherFormat(): Parsed<null> {
    const other =
      this.countsOfFile.taken > 0 ? undefined : this.lines.otherFormat({ name: 'journal', kind: /^trace$/ });
    return other === undefined ? parsed(null) : { ok: false, problems: [other] };
  }

  /** Returns the counts and the problems of all that was read. */
  readingSummary(): Pick<Recovery, 'entries' | 'journal'> {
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
    return { saga, entries, hasAllEntries: this.hasAllEntries(entries, this.damaged.get(saga)) };
  }

  private read(line: JsonLine): void {
    this.line = line.line;
    this.unknown.line = line.line;
    const unread = line.ok ? this.acceptLine(line.value) : damageOf(line);
    if (unread !== null) this.cannotRead(unread);
  }

  /** Returns null if the line was accepted, and otherwise why it cannot be read. */
  private acceptLine(line: JsonObject): Unread | null {
    if (line.format !== undefined && !isPlainEntry(line)) {
      this.beginPart(line);
      return null;
    }
    const { unit } = this.clock;
    const timed = this.clock.inMs(line);
    if (unit === undefined && this.clock.unit !== undefined) {
      this.timeUnit ??= this.clock.unit;
      this.noteProblem(unitWarning(this.clock.unit), null);
    }
    if (timed.ok && !(typeof timed.value.at === 'number' && isBeyondDates(timed.value.at)))
      return isPlainEntry(timed.value) ? this.acceptPlainEntry(timed.value) : this.acceptObservation(timed.value);
    const [problem] = timed.ok ? [] : timed.problems;
    const reason = problem
      ? `${problem.reason} ${problem.remedy}`
      : `"at" is ${line.at}, which is no date in seconds, milli-, micro- or nanoseconds since 1970`;
    const saga = line.composite ?? line.saga;
    return { reason, saga: typeof saga === 'string' ? saga : null, seq: line.seq };
  }

  private beginPart({ format, version }: JsonObject): void {
    const known = format === JOURNAL.format ? JOURNAL : { format: TRACE_FORMAT, version: TRACE_VERSION };
    const canRead = format === known.format && version === known.version;
    this.part = { sequence: new Sequence(), firstAt: Number.POSITIVE_INFINITY, canRead };
    this.parts.push(this.part);
    if (canRead) return;
    const what = `${JSON.stringify(format)}, version ${JSON.stringify(version)}`;
    this.noteProblem(
      `from here on the journal is ${what}; this release reads ${known.format}, version ${known.version}`,
      null,
    );
  }

  private acceptPlainEntry(value: JsonObject): Unread | null {
    checkPlainFields(value, this.unknown.note);
    for (const line of traceLinesOf(value)) {
      const unread = this.acceptObservation({ ...line, seq: this.part?.sequence.nextNumber ?? 0 });
      if (unread !== null) return unread;
    }
    return null;
  }

  private acceptObservation(value: JsonObject): Unread | null {
    if (this.part === undefined) this.beginPart({ format: TRACE_FORMAT, version: TRACE_VERSION });
    const { part } = this;
    const saga = typeof value.composite === 'string' ? value.composite : null;
    if (part?.canRead !== true) return { reason: 'it is in another version', saga, seq: value.seq };
    const line = parseJournalLine(value, this.parts.length - 1);
    if (line.kind === 'unread') return { reason: line.reason, saga, seq: value.seq };
    this.countsOfFile.taken += 1;
    checkFields(value, this.unknown.note);
    if (line.kind === 'entry') this.add(line.entry, line.misread, part);
    else {
      this.ignored += 1;
      part.sequence.noteNumber(line.seq);
    }
    return null;
  }

  private add(entry: JournalEntry, misread: readonly string[], part: JournalPart): void {
    const { seq, at, composite } = entry.observation;
    part.firstAt = Math.min(part.firstAt, at);
    const kept = this.sagas.get(composite);
    const known = Array.isArray(kept) ? kept : this.entriesOf(composite);
    if (part.sequence.noteNumber(seq) === 'again') {
      if (known.some((other) => isSame(other, entry))) {
        this.repeated += 1;
        return;
      }
      /** Two different lines have one number, so the history was rewritten, and no later line can repair that. */
      this.damaged.set(composite, { part: this.parts.length - 1, seq: Number.POSITIVE_INFINITY });
      this.noteProblem(`another line has the number ${seq} too`, composite);
    }
    if (misread.length > 0)
      this.noteProblem(`the value of ${misread.join(', ')} cannot be right, and is left out`, composite);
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
      if (Array.isArray(entries) && isLast(entries.at(-1) as JournalEntry))
        this.sagas.set(saga, this.packer.pack(saga, entries));
    }
  }

  private entriesOf(saga: string): JournalEntry[] {
    const kept = this.sagas.get(saga) ?? [];
    return typeof kept === 'string' ? this.packer.unpack(saga, kept) : kept;
  }

  private cannotRead({ reason, saga, seq }: Unread): void {
    this.unread += 1;
    this.countsOfFile.unread += 1;
    const sequence = this.part?.sequence;
    if (saga !== null) this.damaged.set(saga, { part: this.parts.length - 1, seq: sequence?.nextNumber ?? 0 });
    if (typeof seq === 'number' && Number.isSafeInteger(seq) && seq >= 0) sequence?.noteNumber(seq);
    else sequence?.skip(saga !== null);
    this.noteProblem(reason, saga);
  }

  private noteProblem(reason: string, saga: string | null): void {
    if (this.problems.length < MOST_PROBLEMS) this.problems.push({ file: this.file, line: this.line, saga, reason });
  }

  private inOrder(entries: readonly JournalEntry[]): readonly JournalEntry[] {
    const isSorted = entries.every((each, index) => index === 0 || follows(entries[index - 1] as JournalEntry, each));
    return isSorted ? entries : entries.toSorted((a, b) => this.comparePositions(positionOf(a), positionOf(b)));
  }

  private comparePositions(a: LinePosition, b: LinePosition): number {
    if (a.part === b.part) return a.seq - b.seq;
    const firstAt = ({ part }: LinePosition) => this.parts[part]?.firstAt ?? 0;
    return firstAt(a) - firstAt(b) || a.part - b.part;
  }

  /** Returns whether no entry of the saga may be missing. `damage` is the last line that names the saga and cannot be read. */
  private hasAllEntries(entries: readonly JournalEntry[], damage: LinePosition | undefined): boolean {
    if (damage === undefined && entries.every(({ part }) => this.parts[part]?.sequence.hasNoHoles)) return true;
    /** A successful reconciliation has read the real state again, so entries that are missing before it do not matter. */
    const from = entries.findLastIndex(
      ({ observation }) => observation.type === 'saga.reconciled' && observation.holds,
    );
    const proof = entries[from];
    if (damage !== undefined && (proof === undefined || this.comparePositions(positionOf(proof), damage) <= 0))
      return false;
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

const positionOf = ({ part, observation: { seq } }: JournalEntry): LinePosition => ({ part, seq });

const follows = (a: JournalEntry, b: JournalEntry): boolean =>
  a.part === b.part && a.observation.seq < b.observation.seq;

/** Returns whether the entry is normally the last one of its saga. */
const isLast = ({ observation: { type } }: JournalEntry): boolean => type === 'saga.closed' || type === 'saga.ended';

const isSame = (a: JournalEntry, b: JournalEntry): boolean =>
  a.part === b.part && a.observation.seq === b.observation.seq && textOf(a) === textOf(b);

/** Returns a text for comparing entries, which does not depend on the order of the fields in the line. */
const textOf = ({ observation, details, stepDetails, document }: JournalEntry): string =>
  JSON.stringify([byName(observation), byName(details), stepDetails, document]);

const byName = (fields: object): readonly unknown[] => Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1));

function damageOf({ damage, problem, text }: Extract<JsonLine, { ok: false }>): Unread {
  const reason = {
    syntax: `${problem.reason} ${problem.remedy}`,
    encoding: `${problem.reason} ${problem.remedy}`,
    truncated: 'it is torn off',
    'too long': `it is longer than ${LIMITS.traceLineBytes} bytes`,
  }[damage];
  return { reason, saga: sagaIn(text) };
}

/** Returns the saga that a damaged line names, if that can still be read. */
function sagaIn(text: string): string | null {
  const [, name] = /"(?:composite|saga)"\s*:\s*("(?:[^"\\]|\\.){1,512}")/.exec(text) ?? [];
  try {
    return name === undefined ? null : String(JSON.parse(name));
  } catch {
    return null;
  }
}
