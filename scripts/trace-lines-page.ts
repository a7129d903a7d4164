/**
 * Renders `docs/generated/trace-lines.md`, with every kind of line that a trace may have; `npm run generate -- pages` writes it. Each `Option` of the
 * observations' schema is one kind, and `envelope` has the fields that all share. The sections rely on the order of the schema: the kinds of composites come
 * before `task.delegated`.
 */
import * as z from 'zod';
import { observationSchema } from '../model/observation.ts';
import { commonLineFields } from '../model/observation-envelope.ts';
import { SAGA_OBSERVATIONS } from '../model/saga/observations.ts';

type Option = (typeof observationSchema.options)[number];

const typeOf = (option: Option): string => option.shape.type.value;
const SAGAS: ReadonlySet<string> = new Set(SAGA_OBSERVATIONS.map((option) => option.shape.type.value));

interface JsonSchema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly description?: string;
}

const code = (value: unknown): string => `\`${String(value)}\``;

/** The allowed values of a field, from the published schema, so that the page always agrees with it. */
function valuesOf(schema: JsonSchema): string {
  if (schema.const !== undefined) return code(schema.const);
  if (schema.enum !== undefined) return schema.enum.map(code).join(', ');
  if (schema.anyOf !== undefined) return schema.anyOf.map(valuesOf).join(' or ');
  switch (schema.type) {
    case 'boolean':
      return 'boolean';
    case 'integer': {
      const { minimum = 0, maximum = Number.MAX_SAFE_INTEGER } = schema;
      return maximum < Number.MAX_SAFE_INTEGER
        ? `${minimum} to ${maximum}`
        : minimum === 0
          ? 'integer'
          : `integer from ${minimum}`;
    }
    case 'array':
      return `list of ${valuesOf(schema.items ?? {})}`;
    case 'object':
      return `{ ${Object.entries(schema.properties ?? {})
        .map(([name, member]) => fieldOf(name, member, schema.required?.includes(name) === true))
        .join('; ')} }`;
    default:
      return schema.description ?? 'string';
  }
}

/** Optional fields are in brackets. */
const fieldOf = (name: string, schema: JsonSchema, isNeeded: boolean): string =>
  `${isNeeded ? name : `[${name}]`}: ${valuesOf(schema)}`;

const schemaOf = (schema: z.ZodType): JsonSchema => z.toJSONSchema(schema, { target: 'draft-2020-12' }) as JsonSchema;

/** The fields that only this kind of line has. */
function fieldsOf({ shape }: Option): string {
  const own = Object.entries(shape).filter(([name]) => name !== 'type' && !(name in commonLineFields));
  return own
    .map(([name, schema]) => fieldOf(name, schemaOf(schema), !schema.safeParse(undefined).success))
    .join('<br>')
    .replaceAll('|', '\\|');
}

/** The meaning of the fields that every line may have. */
const ENVELOPE: Readonly<Record<keyof typeof commonLineFields, string>> = {
  seq: 'The number of the line: 0, 1, 2, … without a gap.',
  at: 'When it happened, in milliseconds from any beginning. Only the order of the lines is judged.',
  composite: 'What the line is about: a composite, a saga or a delegated task. Several may be mixed in one trace.',
  party: 'The party that did it or saw it, always under the same name.',
  role: 'The role of that party. A party that carries out a child or a step has the role `child`.',
  child: 'The child or step that the line is about. It may be left out where that is the party itself.',
  handle: 'The handle, or the attempt, where a child has had several.',
  cause: 'The `seq` of the line that led to this one. For people; nothing is judged by it.',
};

const envelopeLines = (): readonly string[] => [
  '| field | values | what it says |',
  '| --- | --- | --- |',
  ...Object.entries(commonLineFields).map(([name, schema]) => {
    const isNeeded = !schema.safeParse(undefined).success;
    return `| ${isNeeded ? name : `[${name}]`} | ${valuesOf(schemaOf(schema))} | ${ENVELOPE[name as keyof typeof commonLineFields]} |`;
  }),
];

const lines = (options: readonly Option[]): readonly string[] => [
  '| line | its own fields, and their values | meaning |',
  '| --- | --- | --- |',
  ...options.map((option) => `| \`${typeOf(option)}\` | ${fieldsOf(option)} | ${option.description ?? ''} |`),
];

export function traceLinesPage(): string {
  const { options } = observationSchema;
  const firstOfTasks = options.findIndex((option) => typeOf(option) === 'task.delegated');
  const ofSagas = options.filter((option) => SAGAS.has(typeOf(option)));
  return `${[
    '# The lines of a trace',
    '',
    '[The guide](../extras/incidents.md#check-a-trace) says how to write a trace, with examples. Fields in brackets are optional, and integers',
    'are never negative. Every line has these fields:',
    '',
    ...envelopeLines(),
    '',
    '## Composites',
    '',
    ...lines(options.slice(0, firstOfTasks)),
    '',
    '## Sagas',
    '',
    ...lines(ofSagas),
    '',
    '## Delegated tasks',
    '',
    ...lines(options.slice(firstOfTasks).filter((option) => !SAGAS.has(typeOf(option)))),
  ].join('\n')}\n`;
}
