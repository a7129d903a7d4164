/**
 * Recognizes a file of another format than a command has asked for, and tells the user what to do with it. If someone
 * gives `finality check` a Jaeger trace, for example, the error names that format and says how to convert it. The
 * readers call `otherFormatProblem` only after they have refused a file. It looks at the beginning alone, so a stream
 * needs no second pass.
 */
import type { InputProblem } from '../input.ts';

/** How much of a file is looked at. */
export const HEAD_BYTES = 64 * 1024;

/** Makes a pattern for a field in JSON or YAML. `names` is a regular expression for its name. */
const fieldNamed = (names: string): RegExp => new RegExp(`(?:^|[\\s{,"'])(?:${names})["']? {0,8}:`);

const AS_TRACE = 'as lines of a trace (docs/extras/incidents.md), and run finality check on them';
const AS_WORKFLOW =
  'Write its steps and their compensations as a workflow document (examples/workflows/), and run finality lint and finality sim on that.';
const SPANS = `Write each call and its answer ${AS_TRACE}.`;
const HISTORY = `Write each activity (scheduled: step.called; completed or failed: step.answered) ${AS_TRACE}.`;
const LEARN =
  'To test the server, draft a file for finality test effects from it: finality learn FILE --serve COMMAND.';
const AS_SYSTEM =
  'Write its roles, messages and invariants as a system in TypeScript (docs/extras/own-models/own-systems.md), and run finality verify on that.';
const UNPACK = 'Unpack it, and give the file inside; only gzip is read directly.';

/** A file has this format if its beginning matches all the `patterns`. */
type Format = readonly [name: string, patterns: readonly RegExp[], remedy: string];

/**
 * The first format that matches is reported, so specific formats must come before general ones. The text is decoded as
 * UTF-8, so the bytes of a binary signature appear as U+FFFD or as control characters.
 */
const FORMATS: readonly Format[] = [
  ['a ZIP archive or a spreadsheet', [/^PK\p{Cc}\p{Cc}/u], UNPACK],
  ['packed with bzip2, xz or zstd', [/^(?:BZh\d1AY|\uFFFD7zXZ|\(\uFFFD\/\uFFFD)/], UNPACK],
  ['gzip data', [/^\p{Cc}\uFFFD\p{Cc}/u], 'Unpack it first.'],
  ['a tar archive', [/^[\s\S]{200,257}ustar/], UNPACK],
  ['an SQLite database', [/^SQLite format 3/], `Export its entries ${AS_TRACE}.`],
  ['a PDF document', [/^%PDF-/], 'Give a JSON file; docs/reference/formats.md lists the formats.'],
  ['UTF-16 without a byte order mark, UTF-32, or binary data', [/\0/], 'Save it as UTF-8.'],
  ['a Git LFS pointer', [/^version https:\/\/git-lfs/], 'Run git lfs pull.'],
  ['a BPMN process model', [/^\s*</, /omg\.org\/spec\/BPMN|<bpmn2?:/], AS_WORKFLOW],
  ['an HTML page', [/^\s*<(?:!doctype html|html)/i], 'Download the raw file, not the page that shows it.'],
  ['a JUnit report', [/^\s*</, /<testsuites?\b/], 'Give the record of the run, from .finality/runs or --events.'],
  ['XML', [/^\s*<[?!a-z]/i], 'Write it as JSON; docs/reference/formats.md lists the formats.'],
  ['a TLA+ module', [/^\s{0,80}-{4,80} {0,8}MODULE +\w+ {0,8}-{4}/m], AS_SYSTEM],
  ['a configuration of TLC, for a TLA+ module', [/^(?:SPECIFICATION|INIT)\s{1,80}\w+\s*?$/m], AS_SYSTEM],
  ['a Quint module', [/^module \w+ \{/m, /^[ \t]+(?:action|pure (?:def|val)|val) \w/m], AS_SYSTEM],
  ['an Alloy model', [/^(?:(?:abstract|one|lone|some|var) ){0,3}sig \w[^\n{]{0,200}\{/m], AS_SYSTEM],
  ['a Promela model', [/^(?:active (?:\[\w+\] )?)?proctype \w+ ?\(/m], AS_SYSTEM],
  ['a program in P', [/^(?:machine|spec) \w/m, /^[ \t]+start state \w/m], AS_SYSTEM],
  [
    'a Protocol Buffers definition',
    [/^(?:syntax ?= ?["']proto[23]|edition ?= ?"20\d\d)/m],
    'To test a client of such a service, describe it for finality test effects, and name the port of the server under "allow" (docs/extras/effects/applications.md).',
  ],
  ['an OpenTelemetry (OTLP) export', [fieldNamed('resource_?(?:[Ss]pans|[Ll]ogs|[Mm]etrics)|scopeSpans')], SPANS],
  ['a Jaeger trace', [fieldNamed('traceID'), fieldNamed('spanID|spans')], SPANS],
  ['a Zipkin trace', [fieldNamed('traceId'), fieldNamed('localEndpoint')], SPANS],
  ['an AWS X-Ray trace', [fieldNamed('Segments|subsegments'), fieldNamed('Id|trace_id')], SPANS],
  ['a list of OpenTelemetry spans', [fieldNamed('trace_?[Ii]d'), fieldNamed('span_?[Ii]d')], SPANS],
  [
    'an HTTP archive (HAR)',
    [fieldNamed('log'), fieldNamed('entries|pages'), fieldNamed('creator|startedDateTime')],
    LEARN,
  ],
  [
    'a Postman collection',
    [/_postman_id|schema\.(?:get)?postman\.com/],
    `Let it be the client of your server: finality learn --serve COMMAND -- sh -c 'newman run FILE --env-var baseUrl=$BASE_URL' drafts a file for finality test effects.`,
  ],
  [
    'the history of a Temporal or Cadence workflow',
    [fieldNamed('eventId'), fieldNamed('[a-z][A-Za-z]{1,60}EventAttributes')],
    `To test the worker as it is, give it to finality test effects as a service without a port (docs/extras/effects/applications.md); finality learn -- COMMAND drafts such a file. To judge this one run: ${HISTORY}`,
  ],
  [
    'the history of an AWS Step Functions execution',
    [fieldNamed('previousEventId|[a-z][A-Za-z]{1,60}EventDetails')],
    HISTORY,
  ],
  [
    'the history of a Durable Functions orchestration',
    [fieldNamed('EventType'), /ExecutionStarted|TaskScheduled/],
    HISTORY,
  ],
  ['a Seata state machine', [fieldNamed('StartState|CompensateState')], AS_WORKFLOW],
  ['an AWS Step Functions state machine', [fieldNamed('StartAt'), fieldNamed('States')], AS_WORKFLOW],
  ['a Conductor workflow', [fieldNamed('taskReferenceName')], AS_WORKFLOW],
  ['a Serverless Workflow definition', [fieldNamed('specVersion|dsl'), fieldNamed('states|do')], AS_WORKFLOW],
  ['an Argo workflow', [/argoproj\.io\//, fieldNamed('kind')], AS_WORKFLOW],
  [
    'a Kubernetes manifest',
    [fieldNamed('apiVersion'), fieldNamed('kind')],
    'Give a document of this harness (docs/reference/formats.md).',
  ],
  [
    'a GitHub Actions workflow',
    [fieldNamed('jobs'), fieldNamed('runs-on')],
    'docs/guides/ci.md shows how to run the harness in it.',
  ],
  ['an OpenAPI description', [fieldNamed('openapi|swagger'), fieldNamed('info|paths|components|definitions')], LEARN],
  [
    'a Compose file',
    [fieldNamed('services'), /^ +(?:image|build):|"image" ?:/m],
    'To test its services, draft a file for finality test effects from it: finality learn FILE.',
  ],
  [
    'an AsyncAPI description',
    [fieldNamed('asyncapi'), fieldNamed('info')],
    'Write the operations that a saga calls as a workflow document (examples/workflows/) for finality lint, or put an adapter before the service (finality init) for finality test.',
  ],
  [
    'an A2A agent card',
    [fieldNamed('skills'), fieldNamed('capabilities|protocolVersion')],
    'Run finality test agent with its URL.',
  ],
  ['a list of CloudEvents', [fieldNamed('specversion'), fieldNamed('source')], `Write the events ${AS_TRACE}.`],
  ['a Jepsen history (EDN)', [/:type :(?:invoke|ok|info)/, /:process /], `Write its operations ${AS_TRACE}.`],
  ['an ITF trace', [fieldNamed('#meta'), fieldNamed('vars')], 'Give the trace that it was exported from.'],
  ['a SARIF report', [/sarif/i, fieldNamed('runs')], 'Give the record of the run, from .finality/runs or --events.'],
  [
    'a log with a prefix before the JSON of each line',
    [
      /(?:^|\n)(?![\s{"#/-]|[a-z_]+: |\[\s*[{\]\n\r])[^\n{]{1,300}(?<! = |return )\{ ?"[^"\n]{0,200}" ?:[^\n]*\}\r?(?:\n|$)/,
      /^(?!\s*(?:\[\s*)?\{)/,
    ],
    `Remove the prefix, for example with sed -n 's/^[^{]*{/{/p', and give the result.`,
  ],
  [
    'a table (CSV or TSV)',
    [/^(?:sep=.\r?\n)?"?[\w .()-]{1,60}"?([,;\t|])(?:"?[\w .()-]{0,60}"?\1){0,99}"?[\w .()-]{0,60}"?\r?\n[^\n]*\1/],
    `Write its rows ${AS_TRACE}.`,
  ],
  ['a text log', [/^\[?\d{4}-\d\d-\d\d[T ]\d\d:|^(?:time|ts|level)=/], `Write its events ${AS_TRACE}.`],
];

/** Our own formats, by the end of `format`: what the file is, and which command takes it. */
const OUR_FORMATS: readonly (readonly [kind: RegExp, name: string, command: string])[] = [
  [/^composite$/, 'a composite document', 'finality lint, sim or verify'],
  [/^workflow$/, 'a workflow document', 'finality lint, sim or verify'],
  [/^task$/, 'a delegated task', 'finality sim or verify'],
  [/^effects$/, 'an effects file', 'finality test effects'],
  [/^system$/, 'a system file', 'finality test system'],
  [/^trace$/, 'a trace', 'finality check or saga'],
  [/^events$/, 'the record of a run', 'finality report or gate'],
  [/failure$/, 'a saved failure', 'finality replay'],
  [/schedule$/, 'a saved schedule', 'finality test --schedule'],
  [/^policy$/, 'a policy', 'finality gate --policy'],
  [/^baseline$/, 'a baseline', 'finality gate --baseline'],
];

/**
 * What a reader expects. `name` is used in messages, and `kind` matches the end of our field `format`, if the file has
 * one.
 */
export interface ExpectedFormat {
  readonly name: string;
  readonly kind?: RegExp;
  /** Matches the names of those formats in `FORMATS` that this reader accepts. */
  readonly formats?: RegExp;
}

/** Matches our `format` in JSON, before any nested object, or at the beginning of a line of YAML. */
const OUR_FORMAT = /^(?:\s*(?:\[\s*)?\{[^{}]*?"|(?:[^{]*\n)?)format"?: *["']?composite-finality\/([a-z-]+)/;

/** Matches our `format` in JSON where it follows a nested object. */
const LATER_FORMAT = /^\s*\{[\s\S]*?"format" *: *"composite-finality\/(composite|workflow|task|effects|system)"/;

/** Decodes the beginning of a file, without a code fence, comments or blank lines at its start. */
const textOfHead = (head: Uint8Array): string =>
  new TextDecoder().decode(head.subarray(0, HEAD_BYTES)).replace(/^(?:(?:```|\/\/|#)[^\n]*\n|\r?\n)+/, '');

/** The end of the `format` with which a file of ours begins, also if it is damaged further on. */
export const declaredKind = (head: Uint8Array): string | undefined => OUR_FORMAT.exec(textOfHead(head))?.[1];

/** Returns undefined if the file seems to be of the expected kind, or of no known one. */
export function otherFormatProblem(head: Uint8Array, expected: ExpectedFormat): InputProblem | undefined {
  const text = textOfHead(head);
  const problem = (name: string, remedy: string) => ({
    pointer: '',
    reason: `It is ${name}: this is no ${expected.name}.`,
    remedy,
  });
  const kind = declaredKind(head) ?? LATER_FORMAT.exec(text)?.[1];
  if (kind !== undefined) {
    const ours = expected.kind?.test(kind) === true ? undefined : OUR_FORMATS.find(([each]) => each.test(kind));
    return ours && problem(ours[1], `Give it to ${ours[2]}.`);
  }
  // A journal has no `format`. It is recognized by the fields `saga` and `entry` in its first line.
  if (/^\s*\{(?=[^\n]*"saga" ?:)[^\n]*"entry" ?:/.test(text))
    return expected.name === 'journal' ? undefined : problem("an orchestrator's journal", 'Give it to finality saga.');
  const format = FORMATS.find(([, patterns]) => patterns.every((pattern) => pattern.test(text)));
  return format === undefined || expected.formats?.test(format[0]) === true ? undefined : problem(format[0], format[2]);
}
