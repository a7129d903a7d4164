/** No field of an effects file is ignored in silence, by the suite for hooks or by the sidecar. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ignoredFields, SUPPORTED_FIELDS } from '../../../../conformance/hooks/file/fields.ts';
import { HOOKS_FILE, SIDECAR_FILE } from '../../../../conformance/hooks/file/file.ts';
import { withField } from '../../../../conformance/io/values.ts';

const V3 = JSON.parse(readFileSync(new URL('../../../../docs/effects.schema.json', import.meta.url), 'utf8'));
const [OWN, INSTALLED, MOCK] = V3.properties.services.additionalProperties.anyOf;
const EFFECT = V3.properties.effects.additionalProperties;
const objectOf = (route: { anyOf: object[] }) => route.anyOf.find((each) => 'properties' in each);

const format = 'composite-finality/effects';
const hooks = { run: './hooks', port: 'env:PORT' };
const [db, cache] = [
  { kind: 'postgres', env: 'DB' },
  { kind: 'redis', env: 'CACHE' },
];
const effects = {
  pay: { do: { call: 'POST /pay' }, list: { call: 'GET /pay/{order}' } },
  charge: { at: 'bank', do: 'POST /charges' },
};
const OF_V2 = { format, version: 2, serve: hooks, services: { bank: { env: 'BANK' } }, effects };
const OF_V3 = { format, version: 3, services: { hooks, db, cache, bank: { env: 'BANK' } }, effects };

/** Each object of the schemas, with a file that has one. Routes have a binding here, which obeys `key`, `headers` and `expires`. */
const PARTS: readonly [place: string, file: object, schema: unknown, obeyed: readonly string[]][] = [
  ['', OF_V3, V3, [...SUPPORTED_FIELDS.file, 'key']],
  ['/services/hooks', OF_V3, OWN, [...SUPPORTED_FIELDS.program, 'headers', 'expires']],
  ['/services/db', OF_V3, INSTALLED, SUPPORTED_FIELDS.database],
  ['/services/cache', OF_V3, INSTALLED, SUPPORTED_FIELDS.redis],
  ['/services/bank', OF_V3, MOCK, SUPPORTED_FIELDS.mock],
  ['/effects/charge', OF_V3, EFFECT, SUPPORTED_FIELDS['effect at a mock']],
  ['/effects/pay', OF_V3, EFFECT, [...SUPPORTED_FIELDS['own effect'], 'at']],
  ['/effects/pay/do', OF_V3, objectOf(EFFECT.properties.do), SUPPORTED_FIELDS['own route']],
  ['/effects/pay/list', OF_V3, objectOf(EFFECT.properties.list), SUPPORTED_FIELDS['own route']],
];

describe.each(PARTS)('each field at "%s" (%#)', (place, given, schema, obeyed) => {
  test('is obeyed or named', () => {
    const file = Object(HOOKS_FILE.read(Object(given))).value;
    expect(ignoredFields(file)).toEqual([]);
    const others = Object.keys(Object(schema).properties).filter((field) => !obeyed.includes(field));
    expect(others).not.toEqual([]);
    for (const pointer of others.map((field) => `${place}/${field}`)) {
      const written = withField(file.spec.written, pointer.split('/').slice(1), {});
      expect(ignoredFields({ ...file, spec: { ...file.spec, written } })).toEqual([pointer]);
    }
  });
});

test('an ignored field of an older file is named as that file has it', () => {
  const file = HOOKS_FILE.read({
    ...OF_V2,
    serve: { ...hooks, ready: 'GET /' },
    redis: { env: 'CACHE', ignore: ['x'] },
  });
  expect(ignoredFields(Object(file).value)).toEqual(['/serve/ready', '/redis/ignore']);
});

test('each field that is listed as obeyed exists', () => {
  const known = PARTS.flatMap(([, , schema]) => Object.keys(Object(schema).properties));
  expect(known).toEqual(expect.arrayContaining(Object.values(SUPPORTED_FIELDS).flat()));
});

test.each<[string, object]>([
  ['/services/pay/upstream', { pay: { env: 'PAY', upstream: 'http://localhost:3000' } }],
  ['/services/pay', { hooks: { ...hooks, env: { PAY: '{pay.url}' } }, pay: { run: './pay', port: 'env:PORT' } }],
  ['/services/hooks/replicas', { hooks: { run: 'stdio:./hooks', replicas: 2 } }],
  ['/services/cache', { db, cache }],
  ['/services/second', { db, second: { kind: 'mysql', env: 'SECOND' } }],
])('the suite accepts %s, and the sidecar refuses it', (pointer, services) => {
  const file = { format, version: 3, services: { hooks, ...services } };
  expect([HOOKS_FILE.read(file), SIDECAR_FILE.read(file)]).toMatchObject([{ ok: true }, { problems: [{ pointer }] }]);
});

test('the sidecar takes an older file that has a database and Redis', () => {
  const file = { format, version: 2, run: './hooks', database: db, redis: { env: 'CACHE' } };
  expect(SIDECAR_FILE.read(file)).toMatchObject({ ok: true });
});
