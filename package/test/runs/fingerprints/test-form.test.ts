/** Walks the schemas: each member changes what a policy asks for, or is listed here as harmless. */
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import * as z from 'zod';
import { specOf } from '../../../../conformance/harness/effects-file/reader/defaults.ts';
import { effectsJsonSchema } from '../../../../conformance/harness/effects-file/system-schema.ts';
import { effortOf } from '../../../../extras/effects/search/effort.ts';
import { systemJsonSchema } from '../../../../extras/production/conformance/system/file.ts';
import { definitionSchema } from '../../../../model/system/definition-schema.ts';
import { weaknesses } from '../../../../reports/policy/effort.ts';
import { changesOf } from '../../../../reports/policy/test-changes.ts';
import { normalFormOfDefinition } from '../../../../runs/fingerprints/system-form.ts';
import { normalFormOfFile } from '../../../../runs/fingerprints/test-form.ts';

type Schema = z.core.JSONSchema.JSONSchema;
type Pair = readonly [path: string, one: unknown, other: unknown];

/** For each member at any depth, two values of the whole that differ only there. `free`: for a member without a type. */
function pairsOf(schema: Schema, free: readonly [unknown, unknown] = ['hunter2', 'other']): readonly Pair[] {
  const below = (inner: unknown, step: string, wrap: (value: unknown) => unknown) =>
    pairsOf(Object(inner), free).map(([path, one, other]): Pair => [step + path, wrap(one), wrap(other)]);
  if (schema.$ref !== undefined) return [['', ...free]];
  if (schema.anyOf !== undefined) return schema.anyOf.flatMap((each) => pairsOf(each, free));
  if (schema.enum !== undefined) return [['', schema.enum[0], schema.enum[1]]];
  if (schema.pattern?.includes('[smhd]')) return [['', '1d', '2d']];
  switch (schema.type) {
    case 'object':
      return Object.entries({
        ...schema.properties,
        ...(schema.additionalProperties && { x: schema.additionalProperties }),
      }).flatMap(([name, inner]) => below(inner, `.${name}`, (value) => ({ [name]: value })));
    case 'array':
      if (Object(schema.items).const !== undefined) return [['', [Object(schema.items).const], []]];
      return below(schema.items, '', (value) => [value]);
    case 'boolean':
      return [['', true, false]];
    case 'integer':
    case 'number':
      return [['', 1, 2]];
    default:
      return [schema.type === undefined ? ['', ...free] : ['', 'hunter2', 'other']];
  }
}

/** The members that may change in both directions. */
function unnoticed(pairs: readonly Pair[], objections: (before: never, after: never) => readonly string[]) {
  const isFree = ([, a, b]: Pair) =>
    [...objections(a as never, b as never), ...objections(b as never, a as never)].length === 0;
  return [...new Set(pairs.filter(isFree).map(([path]) => path.slice(1)))];
}

const EFFECTS = pairsOf(effectsJsonSchema() as Schema);
const changes = (before: object, after: object, role = 'effects') =>
  changesOf(normalFormOfFile(role, before), normalFormOfFile(role, after));

test('every member of an effects file counts, except remarks, and the rules for warnings, which the plan holds', () => {
  /** Only a service of the right sort obeys these fields. */
  const withSort = (x = {}) => ({
    x: { ...x, ...('fresh' in x && { run: 'x {port}' }), ...('ignore' in x && { kind: 'redis' }) },
  });
  const effort = (file: object) =>
    effortOf(
      specOf({
        format: 'composite-finality/effects',
        version: 3,
        effects: {},
        ...file,
        services: withSort(Object(file).services?.x),
      }),
    );
  expect(EFFECTS.length).toBeGreaterThan(500);
  const objections = (a: object, b: object) => [...changes(a, b), ...weaknesses(effort(a), effort(b))];
  expect(unnoticed(EFFECTS, objections)).toEqual(['$schema', 'format', 'guessed', 'failOnWarnings', 'acceptWarnings']);
});

test('every member of a system file counts, except those that its effort bounds or that change no verdict', () => {
  expect(unnoticed(pairsOf(systemJsonSchema() as Schema), (a, b) => changes(a, b, 'system'))).toEqual([
    'format',
    'stores.x.calls',
    'parallel',
    'limits.ttlMs',
    'limits.closeMs',
    'limits.startMs',
  ]);
});

test('every member of a system counts, except its name and design', () => {
  const pairs = pairsOf(z.toJSONSchema(definitionSchema, { unrepresentable: 'any' }), [() => 1, () => 2]);
  const form = ({ observers, ...part }: { readonly observers?: { readonly x: () => number } }) =>
    normalFormOfDefinition({
      roles: { x: { machine: createMachine({}) } },
      properties: {},
      ...part,
      ...(observers && { observers: { x: createMachine({ entry: observers.x }) } }),
    });
  expect(unnoticed(pairs, (a, b) => changesOf(form(a), form(b)))).toEqual([
    'name',
    'roles.x.machine',
    'roles.x.symmetric',
    'roles.x.durable',
  ]);
});

test('an opaque condition that is given as a value has changed if its script has', () => {
  const form = (most: number) => {
    const within = runInThisContext(`{ const most = new WeakMap([[Math, ${most}]]); () => most.get(Math) > 0 }`);
    return normalFormOfDefinition({ roles: {}, properties: {}, within });
  };
  expect(changesOf(form(1), form(1))).toEqual([]);
  expect(changesOf(form(1), form(2))).toEqual(['within or its source has changed']);
});

test('a member that no schema has yet counts too', () => {
  expect(changes({}, { patience: { tries: 3 } })).toEqual(['patience.tries: 3 is new']);
});

test('no text of a file is in its form, nor a name or number that it sends', () => {
  const sent = {
    given: [{ body: { hunter2: 1, pin: 987_654_321 } }],
    services: { bank: { replies: { 'GET /?key=hunter2': {} } } },
  };
  for (const file of [sent, ...EFFECTS.map(([, one]) => Object(one))])
    expect(JSON.stringify(normalFormOfFile('effects', file))).not.toMatch(/hunter2|987654321/);
});

test.each([
  [{ effects: { pay: { do: 'POST /pay' } } }, { effects: { pay: { do: { call: 'POST /pay' } } } }],
  [{ actions: { pay: { makes: 'charge' } } }, { actions: { pay: { makes: ['charge'] } } }],
  [{ passEnv: ['A', 'B'], always: {} }, { passEnv: ['B', 'A'] }],
])('%j is the same test as %j', (one, other) => {
  expect(normalFormOfFile('effects', one)).toEqual(normalFormOfFile('effects', other));
});

test.each([
  [{}, { always: { paid: { sql: 'select 1' } } }],
  [{ services: { bank: { has: ['key-busy'] } } }, { services: { bank: { has: ['key-busy', 'search-lags'] } } }],
  [{ effects: { mail: { at: 'post', optional: true } } }, { effects: { mail: { at: 'post' } } }],
  [{ actions: { pay: { run: 'pay', idempotent: false } } }, { actions: { pay: { run: 'pay' } } }],
])('%j may become %j, and not the other way round', (weaker, stronger) => {
  expect([changes(weaker, stronger).length, changes(stronger, weaker).length]).toEqual([0, 1]);
});

test('a new member of an invariant is no new invariant', () => {
  const paid = { sql: 'select 1' };
  expect(changes({ always: { paid } }, { always: { paid: { ...paid, each: '/none' } } })).toEqual([
    'always.paid.each is new',
  ]);
});
