/**
 * `TraceReader` parses a trace from chunks of bytes, and passes each line on to its consumer, which is `trace-check.ts`. A trace is a
 * header line and then one observation per line, whose `seq` counts 0, 1, 2 and so on. The first error ends the trace, because a trace with
 * a gap proves nothing. The reader holds only one line at a time.
 */

import { excerpt } from '../../../model/excerpt.ts';
import { withoutSchemaField } from '../../../model/files/document.ts';
import { type JsonLine, JsonLines } from '../../../model/files/json-lines.ts';
import { LineTimeConverter } from '../../../model/files/times.ts';
import { type InputProblem, type Parsed, parsed, refused } from '../../../model/input.ts';
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';
import { validatorOf } from '../../../model/json/compiled-schema.ts';
import { problemsOfZodIssues } from '../../../model/json/schema-problems.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import {
  type Observation,
  type ObservationType,
  observationSchema,
  TRACE_FORMAT,
  TRACE_VERSION,
  type TraceHeader,
  traceHeaderSchema,
} from '../../../model/observation.ts';
import { knownFields } from './known-fields.ts';
import { UnknownNames } from './unknown-names.ts';

export interface TraceSize {
  /** This is the number of observations, without the header. */
  readonly lines: number;
  readonly ignoredFields: number;
}

/** The consumer may refuse an observation too. The problem's pointer is then relative to the line. */
export interface TraceConsumer {
  header(header: TraceHeader): Parsed<null>;
  /** `line` is the observation with its unknown fields, if it has any. */
  observation(observation: Observation, line?: JsonObject): Parsed<null>;
}

/** `accepts` is a fast check of the schema. The schema itself runs only to explain a refusal. */
const SCHEMA_BY_TYPE = new Map(
  observationSchema.options.map((option) => [
    option.shape.type.value as string,
    { schema: option, accepts: validatorOf(option) },
  ]),
);
export const OBSERVATION_TYPES = [...SCHEMA_BY_TYPE.keys()] as readonly ObservationType[];

const HEADER = JSON.stringify({ format: TRACE_FORMAT, version: TRACE_VERSION });

export class TraceReader {
  private readonly consumer: TraceConsumer;
  /** The line clock guesses the unit of the trace's times, and converts them to ms. */
  readonly clock = new LineTimeConverter();
  readonly unknown = new UnknownNames();
  private readonly lines = new JsonLines();
  private problems: readonly InputProblem[] = [];
  private hasHeader = false;
  private next = 0;
  private ignored = 0;

  constructor(consumer: TraceConsumer) {
    this.consumer = consumer;
  }

  /** After the first error, every further call is refused. */
  write(chunk: Uint8Array): Parsed<null> {
    return this.read(this.lines.write(chunk));
  }

  end(): Parsed<TraceSize> {
    const read = this.read(this.lines.end());
    if (!read.ok) return read;
    if (!this.hasHeader) return refused('', 'The file is empty.', `A trace starts with the line ${HEADER}.`);
    return parsed({ lines: this.next, ignoredFields: this.ignored });
  }

  private read(lines: Iterable<JsonLine>): Parsed<null> {
    if (this.problems.length > 0) return { ok: false, problems: this.problems };
    for (const each of lines) {
      if (!each.ok) return this.refuse(each.line, [each.problem]);
      this.unknown.line = each.line;
      const read = this.hasHeader ? this.readObservation(each.value) : this.readHeader(each.value);
      if (!read.ok) return this.refuse(each.line, read.problems);
    }
    return parsed(null);
  }

  private refuse(line: number, problems: readonly InputProblem[]): Parsed<null> {
    const other = this.hasHeader ? undefined : this.lines.otherFormat({ name: 'trace', kind: /^trace$/ });
    this.problems = other ? [other] : problems.map((each) => ({ ...each, pointer: `line ${line}${each.pointer}` }));
    return { ok: false, problems: this.problems };
  }

  private readHeader(value: JsonObject): Parsed<null> {
    const { format, version } = value;
    if (format !== TRACE_FORMAT) {
      const found = format === undefined ? 'no "format"' : `"format": ${jsonExcerpt(format)}`;
      return refused('/format', `The first line has ${found}: this is no trace.`, `Start with the line ${HEADER}.`);
    }
    if (version !== TRACE_VERSION) {
      const found = version === undefined ? 'no "version"' : `"version": ${jsonExcerpt(version)}`;
      const remedy = 'Record the trace in that version, or use a release of this harness that reads the other one.';
      return refused('/version', `The trace has ${found}; supported is version ${TRACE_VERSION}.`, remedy);
    }
    const header = traceHeaderSchema.safeParse(value);
    if (!header.success) return { ok: false, problems: problemsOfZodIssues(header.error.issues, value) };
    const known = knownFields(traceHeaderSchema, withoutSchemaField(value), this.unknown.note);
    this.hasHeader = true;
    this.ignored += known.ignored;
    return this.consumer.header(known.value);
  }

  private readObservation(line: JsonObject): Parsed<null> {
    const timed = this.clock.inMs(line);
    if (!timed.ok) return timed;
    const { value } = timed;
    const { type } = value;
    const kind = typeof type === 'string' ? SCHEMA_BY_TYPE.get(type) : undefined;
    if (kind === undefined) {
      const found =
        type === undefined
          ? 'The field "type" is missing'
          : `Unknown observation type ${jsonExcerpt(type)}; ${nearestNameAdvice(String(type), OBSERVATION_TYPES)}`;
      return refused('/type', `${found}.`, `Known types: ${OBSERVATION_TYPES.join(', ')}.`);
    }
    const { schema, accepts } = kind;
    const error = accepts(value) ? undefined : schema.safeParse(value).error;
    if (error !== undefined) return { ok: false, problems: problemsOfZodIssues(error.issues, value) };
    const known = knownFields<Observation>(schema, value, this.unknown.note);
    const { seq, cause } = known.value;
    if (seq !== this.next) return outOfOrder(seq, this.next);
    if (cause !== undefined && cause >= seq) {
      const reason = `The cause ${cause} does not lie before the observation itself, ${seq}.`;
      return refused('/cause', reason, 'Point to the "seq" of an earlier line, or leave "cause" out.');
    }
    this.next += 1;
    this.ignored += known.ignored;
    return this.consumer.observation(known.value, known.ignored === 0 ? undefined : value);
  }
}

function outOfOrder(seq: number, expected: number): Parsed<null> {
  const missing = seq > expected;
  const reason = `"seq" is ${seq}, expected was ${expected}: ${missing ? 'lines are missing' : 'a line stands twice or in the wrong place'}.`;
  const remedy = 'Record without gaps and in order, counting from 0; a trace with a hole proves nothing.';
  return refused('/seq', reason, remedy);
}

/** Returns a value of the trace as JSON that is short enough for a message. */
function jsonExcerpt(value: JsonValue): string {
  return excerpt(JSON.stringify(value));
}
