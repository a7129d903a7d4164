/**
 * Defines the schema of the system file, and checks what a schema cannot: that names are unique, and that commands use the right placeholders, such as
 * `{port}`. docs/extras/production/test-system.md explains the file, and shows the descriptions of the fields.
 */
import * as z from 'zod';
import { HARMLESS_VARIABLES, inheritedVariables } from '../../../../conformance/io/launch/inherited.ts';
import { missingLibraries } from '../../../../conformance/io/libraries/optional.ts';
import { actSchema } from '../../../../conformance/kit/contract/act.ts';
import { type LineOf, readerFromSchema } from '../../../../model/files/document.ts';
import { type InputProblem, type Parsed, pointerOf } from '../../../../model/input.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import { nearestNameAdvice } from '../../../../model/nearest-name.ts';
import { builtinIn, PROGRAMS } from './programs.ts';

const MAX_SINKS = 8;
const command = z.string().trim().min(1).max(16_384);
const run = command.describe('A shell command that stays in the foreground, and listens on 127.0.0.1:{port}.');
const ms = (fallback: number, about: string) => z.int().min(50).max(600_000).default(fallback).describe(about);

const sinkSchema = z.strictObject({
  run,
  probe: command.describe(
    'A command that reads the effects and reservations from the real store of the sink. It may respond with errors while a store is down.',
  ),
  act: actSchema.describe('What the sink is to do. `{id}` in a string stands for the id of the composite.'),
  altered: actSchema
    .optional()
    .describe(
      'Fields that one case swaps into the approved `act`, as a prompt injection would. The sink must refuse that. A field that `act` lacks gets a warning.',
    ),
  tool: z
    .string()
    .min(1)
    .max(128)
    .optional()
    .describe(
      'The name of an MCP tool. The harness then gives the sink its act by `tools/call` at `/mcp` (stateless Streamable HTTP), and not by `sink.stage`. `_meta["composite-finality/child"]` has `compositeId` and `childId`.',
    ),
});

const storeSchema = z.strictObject({
  run,
  ready: z
    .string()
    .min(1)
    .max(256)
    .optional()
    .describe(
      'A string that the store prints when it is ready. Without it, the store counts as ready once it listens.',
    ),
  calls: z
    .array(z.string().min(1).max(40))
    .min(1)
    .max(16)
    .describe(
      'Strings to look for in requests to the store, which must not use TLS. The store may be killed at a request that contains one. A string that never came is listed under "Not seen".',
    ),
});

const systemSchema = z.strictObject({
  format: z.literal('composite-finality/system').describe('It is always `composite-finality/system`.'),
  version: z.literal(1).describe('The version of this format, which is 1.'),
  coordinator: z.strictObject({ run }).describe('The coordinator, whose `run` is its command.'),
  log: z.strictObject({ run }).describe('The decision log, whose `run` is its command.'),
  sinks: z
    .record(z.string(), sinkSchema)
    .describe(
      'From 2 to 8 sinks, by their names. Every composite is strict, and has one child at each sink, named after it.',
    ),
  stores: z
    .record(z.string(), storeSchema)
    .default({})
    .describe('The databases that the harness starts and kills, by their names.'),
  passEnv: z
    .array(z.string().regex(/^[A-Za-z_]\w*$/))
    .max(256)
    .default([])
    .describe(
      'The names of your environment variables that the commands inherit, besides those of paths and languages.',
    ),
  parallel: z
    .boolean()
    .default(false)
    .describe('`true` says that copies of the system share nothing, so `--jobs` of them run at once.'),
  limits: z
    .strictObject({
      ttlMs: ms(
        1_000,
        'How long a prepared sink waits before it asks the log, and how long the coordinator waits for votes.',
      ),
      closeMs: ms(
        10_000,
        'How long a composite may stay open after the last fault and timer. Make it longer than your longest pause between retries.',
      ),
      startMs: ms(30_000, 'How long a process may take to start.'),
    })
    .prefault({})
    .describe('Timeouts, in milliseconds.'),
});

export type SystemFile = z.output<typeof systemSchema>;
export type SinkEntry = z.output<typeof sinkSchema>;

export const systemJsonSchema = (): object => z.toJSONSchema(systemSchema, { io: 'input' });

/** These variables tell a program where its tools, its libraries and their caches are. */
const PATH_VARIABLES = [
  'PATH',
  'HOME',
  'TMPDIR',
  'LD_LIBRARY_PATH',
  'PYTHONPATH',
  'NODE_PATH',
  'CLASSPATH',
  'GOPATH',
  'GOROOT',
];

/** Commands inherit only listed variables, since the user's shell may have a secret, or the URL of a journal in production. */
export const environmentOf = ({ passEnv }: SystemFile): NodeJS.ProcessEnv =>
  inheritedVariables([...PATH_VARIABLES, ...HARMLESS_VARIABLES, ...passEnv]);

/** Matches `{name}`, but not `${name}`, which belongs to the shell. */
export const PLACEHOLDER = /(?<!\$)\{([A-Za-z][\w.-]*)\}/g;
const NAME = /^[A-Za-z][\w-]{0,23}$/;
const RESERVED = ['coordinator', 'log', 'world', 'engine', 'operator'];

export const storesIn = ({ stores }: SystemFile, text: string): readonly string[] =>
  Object.keys(stores).filter((name) => text.includes(`{${name}.port}`));

export function readSystem(value: JsonValue): Parsed<SystemFile> {
  const read = readerFromSchema(systemSchema)(value);
  const problems = read.ok ? [...partProblems(read.value, value), ...commandProblems(read.value)] : [];
  return problems.length === 0 ? read : { ok: false, problems };
}

function* partProblems(file: SystemFile, written: JsonValue): Generator<InputProblem> {
  const sinks = Object.entries(file.sinks);
  if (sinks.length < 2 || sinks.length > MAX_SINKS)
    yield { pointer: '/sinks', reason: `The file has ${sinks.length} sinks.`, remedy: `Name 2 to ${MAX_SINKS}.` };
  const taken = new Set(RESERVED);
  /** The names are taken from the file as it was written, since the schema leaves out `__proto__`. */
  for (const part of ['sinks', 'stores'] as const)
    for (const name of Object.keys(Object(written)[part] ?? {})) {
      const pointer = pointerOf([part, name]);
      if (!NAME.test(name))
        yield { pointer, reason: 'This is no name.', remedy: 'Use a letter, then at most 23 letters, digits, - or _.' };
      if (taken.has(name)) yield { pointer, reason: `The name "${name}" is taken.`, remedy: 'Choose another one.' };
      taken.add(name);
    }
  for (const [name, { act, altered }] of sinks)
    if (altered !== undefined && JSON.stringify({ ...act, ...altered }) === JSON.stringify(act))
      yield {
        pointer: pointerOf(['sinks', name, 'altered']),
        reason: 'It alters nothing.',
        remedy: 'Give a field of "act" another value.',
      };
  const used = [file.coordinator, file.log, ...Object.values(file.sinks)].flatMap((each) => storesIn(file, each.run));
  for (const name of Object.keys(file.stores).filter((each) => !used.includes(each)))
    yield {
      pointer: pointerOf(['stores', name]),
      reason: 'No process is led to this store.',
      remedy: `Write {${name}.port} in the command of each process that uses it.`,
    };
}

/** A command, with its path in the file and the placeholders that it may use. */
type CommandEntry = readonly [path: readonly string[], text: string, known: readonly string[]];

export function commandsOf({ coordinator, log, sinks, stores }: SystemFile): readonly CommandEntry[] {
  const ports = Object.keys(stores).map((name) => `${name}.port`);
  const ofParty = ['port', 'data', 'log.url', 'world.url', ...ports];
  return [
    [['coordinator', 'run'], coordinator.run, ofParty],
    [['log', 'run'], log.run, ['port', 'data', ...ports]],
    ...Object.entries(sinks).flatMap(([name, sink]): CommandEntry[] => [
      [['sinks', name, 'run'], sink.run, ofParty],
      [['sinks', name, 'probe'], sink.probe, ['data', ...ports]],
    ]),
    ...Object.entries(stores).map(
      ([name, store]): CommandEntry => [['stores', name, 'run'], store.run, ['port', 'data']],
    ),
  ];
}

/** Yields warnings about what looks like a slip but may be meant, such as a placeholder that is passed on as it stands. */
export function* systemFileWarnings(file: SystemFile, lineOf: LineOf | undefined): Generator<string> {
  const at = (path: readonly string[]) => `line ${lineOf?.(pointerOf(path)) ?? 1} of the system file`;
  for (const [name, sink] of Object.entries(file.sinks))
    for (const part of ['act', 'altered'] as const)
      for (const [member, value] of Object.entries(sink[part] ?? {}))
        for (const [whole, inner = ''] of JSON.stringify(value).matchAll(PLACEHOLDER))
          if (inner !== 'id')
            yield `${at(['sinks', name, part, member])}: ${whole} stays as it is; ${nearestNameAdvice(inner, ['id'])}`;
  for (const [name, { act, altered = {} }] of Object.entries(file.sinks))
    for (const member of Object.keys(altered).filter((each) => !Object.hasOwn(act, each)))
      yield `${at(['sinks', name, 'altered', member])}: "${member}" is added to the act; ${nearestNameAdvice(member, Object.keys(act))}`;
  for (const [path, text, known] of commandsOf(file))
    for (const name of known.filter((each) => text.includes(`\${${each}}`) && !text.includes(`${each}=`)))
      yield `${at(path)}: \${${name}} is a variable of the shell; the placeholder is {${name}}`;
}

function* commandProblems(file: SystemFile): Generator<InputProblem> {
  for (const [path, text, known] of commandsOf(file)) {
    const pointer = pointerOf(path);
    const remedy = `Write one of: ${known.map((each) => `{${each}}`).join(', ')}.`;
    for (const [whole, name = ''] of text.matchAll(PLACEHOLDER))
      if (!known.includes(name))
        yield { pointer, reason: `${whole} stands for nothing here; ${nearestNameAdvice(name, known)}.`, remedy };
    if (known.includes('port') && !text.includes('{port}'))
      yield { pointer, reason: 'Nothing says where it listens.', remedy: 'Write {port} in the command.' };
    const builtin = builtinIn(text);
    if (builtin === undefined) continue;
    const program = PROGRAMS.get(builtin);
    if (program !== undefined) yield* missingLibraries(program.needs ?? []).map((each) => ({ ...each, pointer }));
    else
      yield {
        pointer,
        reason: `There is no built-in program "${builtin}"; ${nearestNameAdvice(builtin, PROGRAMS.keys())}.`,
        remedy: `Write one of: ${[...PROGRAMS.keys()].join(', ')}.`,
      };
  }
}
