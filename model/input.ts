/**
 * The result of reading untrusted input: a value, or the problems that were found. Nothing here throws. Every reader
 * (documents, traces, failure files, drafts) returns this shape, so that the command line can print path, pointer,
 * reason and remedy, and exit with 65, in one place.
 */

/** One reason why an input was refused. */
export interface InputProblem {
  /** An RFC 6901 JSON pointer ('' is the whole document); for line formats, 'line 12' and then the pointer. */
  readonly pointer: string;
  /** What is wrong, in one sentence. */
  readonly reason: string;
  /** What to do about it, in one sentence. */
  readonly remedy: string;
}

export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problems: readonly InputProblem[] };

export function parsed<T>(value: T): Parsed<T> {
  return { ok: true, value };
}

export function refused<T = never>(pointer: string, reason: string, remedy: string): Parsed<T> {
  return { ok: false, problems: [{ pointer, reason, remedy }] };
}

/** The limits on all input of the project. The error for an exceeded limit names that limit. */
export const LIMITS = {
  documentBytes: 16 * 1024 * 1024,
  /** YAML is read some fifty times more slowly than JSON. */
  yamlBytes: 512 * 1024,
  /** The most values in a YAML file, with all its aliases written out. */
  yamlValues: 200_000,
  /** A failure file holds every step of its schedule. */
  failureBytes: 256 * 1024 * 1024,
  draftBytes: 1024 * 1024,
  traceLineBytes: 1024 * 1024,
  /** The longest line of a record. A line for 5,000 simulated runs takes 60 kB, and one with a schedule seldom more. */
  recordLineBytes: 16 * 1024 * 1024,
  /** A record that is packed, or comes through a pipe, is read as a whole. */
  savedRecordBytes: 256 * 1024 * 1024,
  /** How many times its own size a gzip stream may unpack to, once that is more than `documentBytes`. */
  gzipRatio: 500,
  workflowSteps: 64,
  stepDependencies: 16,
  taskEffects: 4,
  children: 256,
  /**
   * The most composites that one trace may have unfinished at a time. Each takes about 25 kB until it ends.
   * `finality check` has no such limit, and watches the heap instead.
   */
  openComposites: 10_000,
  /** The greatest depth of arrays and objects in JSON and YAML. */
  nesting: 64,
  idLength: 128,
} as const;

/** Joins pointer segments, escaped as RFC 6901 demands. */
export function pointerOf(path: readonly PropertyKey[]): string {
  return path.map((part) => `/${String(part).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/** Splits a JSON pointer into its segments. */
export const pathOf = (pointer: string): readonly string[] =>
  pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** What is wrong with one value, before its pointer is known. Undefined means that nothing is wrong. */
export type Complaint = Omit<InputProblem, 'pointer'> | undefined;

/**
 * Calls `complaintOf` for each field of the object `part`, and returns the complaints with their pointers. `path` leads
 * to `part`, which may be absent. `remedy` is the advice if `part` is no object.
 */
export function problemsOfEachField(
  part: unknown,
  path: readonly string[],
  complaintOf: (name: string, value: unknown, index: number) => Complaint,
  remedy = 'write { name: value }',
): readonly InputProblem[] {
  if (part === undefined) return [];
  if (!isObject(part)) return [{ pointer: pointerOf(path), reason: 'this is no object', remedy }];
  return Object.entries(part).flatMap(([name, value], index) => {
    const complaint = complaintOf(name, value, index);
    return complaint === undefined ? [] : [{ pointer: pointerOf([...path, name]), ...complaint }];
  });
}

/** Unwraps the result of reading input that this package has made itself. A problem is then our bug, and throws. */
export function parsedValueOrThrow<T>(read: Parsed<T>): T {
  if (read.ok) return read.value;
  throw new RangeError(read.problems.map(({ pointer, reason }) => `${pointer}: ${reason}`).join('; '));
}

/** Applies `make` to the value of a successful result. */
export const mapParsed = <T, Made>(read: Parsed<T>, make: (value: T) => Made): Parsed<Made> =>
  read.ok ? parsed(make(read.value)) : read;
