/** A document is the same value in every form in which it can be saved; what is ambiguous or too large is refused with its cause. */

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { fc, test as law } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { readCompositeDocument } from '../../../model/composite/composite-document.ts';
import { readTaskDocument } from '../../../model/delegation/task-document.ts';
import { formatOf, readDocument } from '../../../model/files/document.ts';
import { LIMITS, type Parsed, parsed } from '../../../model/input.ts';
import { parseJson } from '../../../model/json/strict-json.ts';
import { readWorkflowDocument } from '../../../model/saga/workflow-document.ts';
import { seedOr } from '../../search.ts';
import { commented, ENCODINGS, packedOnWindows } from '../saved-forms.ts';

const SEEDED = { seed: seedOr(15), numRuns: 60 };
const example = (name: string): string => readFileSync(new URL(`../../../examples/${name}`, import.meta.url), 'utf8');
const anyDocument = (file: string | Uint8Array) => readDocument(Buffer.from(file), { name: 'document', read: parsed });
const said = (result: Parsed<unknown>): string =>
  result.ok
    ? 'accepted'
    : result.problems.map(({ pointer, reason, remedy }) => `${pointer} ${reason} ${remedy}`).join('\n');

const objects = fc
  .dictionary(fc.stringMatching(/^[a-z /*#"é]{1,6}$/), fc.jsonValue({ maxDepth: 2 }), { minKeys: 1, maxKeys: 4 })
  .map((value) => JSON.stringify(value))
  .filter((text) => parseJson(Buffer.from(text)).ok && !/\d{16}|e\+/.test(text))
  .map((text): object => JSON.parse(text));

law.prop([objects, fc.constantFrom(...Object.values(ENCODINGS), packedOnWindows)], SEEDED)(
  'any object is read back from JSON, JSON with comments and YAML, in any encoding',
  (value, encode) => {
    for (const text of [JSON.stringify(value), commented(value), `---\n${stringify(value)}`])
      expect(anyDocument(encode(text))).toEqual(parsed(value));
  },
);

law.prop([objects, fc.nat(), fc.constantFrom(...'{}[],:"\\/*\n 0-e'), fc.nat(2)], { seed: seedOr(15), numRuns: 300 })(
  'the strict scanner accepts no damaged text that JSON.parse refuses, and reads the same value',
  (value, place, inserted, removed) => {
    const text = JSON.stringify(value);
    const at = place % text.length;
    const damaged = text.slice(0, at) + inserted + text.slice(at + removed);
    const json = parseJson(Buffer.from(damaged));
    if (json.ok) expect(json.value).toEqual(JSON.parse(damaged));
    else expect(said(json)).toMatch(/line \d+, column \d+/);
  },
);

law.prop([fc.uint8Array({ maxLength: 40 })], SEEDED)('any bytes are read or refused with a remedy', (bytes) => {
  const result = anyDocument(bytes);
  expect(result.ok || result.problems.every(({ remedy }) => remedy.length > 0)).toBe(true);
});

test('a code fence is no part of a document, and YAML may end its lines with CR', () => {
  for (const text of ['```json\n{"a":1,"b":2}\n```\n', '```yaml\r\na: 1\r\nb: 2\r\n```', 'a: 1\rb: 2\r'])
    expect(anyDocument(text)).toEqual(parsed({ a: 1, b: 2 }));
});

test('wire messages stay strict', () => {
  for (const text of ['{"a":1,}', '[1,]', '{} // a', '/* a */ 1']) expect(parseJson(Buffer.from(text)).ok).toBe(false);
});

describe.each([
  ['invoice-strict.composite.json', 'composite', readCompositeDocument],
  ['a2a/purchase.task.json', 'task', readTaskDocument],
  ['workflows/order-payment-shipment.workflow.json', 'workflow', readWorkflowDocument],
] as const)('%s', (name, format, read) => {
  const clean = read(Buffer.from(example(name)));
  const value: object = { $schema: './a.schema.json', ...JSON.parse(example(name)) };

  test('is the same document with $schema, as JSON with comments and as YAML', () => {
    expect(clean.ok).toBe(true);
    for (const file of [commented(value), stringify(value)].map(packedOnWindows)) {
      expect(read(file)).toEqual(clean);
      expect(formatOf(file)).toBe(format);
    }
  });

  test('keeps its kind when it is damaged, so that its own reader says where', () => {
    for (const text of [`${stringify(value)}\ta: 1`, example(name).slice(0, -5)])
      expect(formatOf(Buffer.from(text))).toBe(format);
  });

  test('is named when another kind is expected', () => {
    const other = format === 'task' ? readWorkflowDocument : readTaskDocument;
    expect(said(other(Buffer.from(example(name))))).toMatch(
      new RegExp(`^ It is a [a-z ]*${format}.*Give it to finality`),
    );
  });
});

test('ISO times in a composite and its handles give the signed numbers; without a zone they are refused', () => {
  const text = example('invoice-strict.composite.json');
  const iso = text.replace(
    /("(?:issued_at|expires_at|expiresAt)": )(\d+)/g,
    (_, key, ms) => `${key}"${new Date(Number(ms)).toISOString()}"`,
  );
  expect(iso).toMatch(/"expiresAt": "2/);
  expect(readCompositeDocument(Buffer.from(iso))).toEqual(readCompositeDocument(Buffer.from(text)));
  expect(said(readCompositeDocument(Buffer.from(iso.replace('Z"', '"'))))).toMatch(/^\/issued_at .*no time zone/);
});

test('YAML has anchors and merges, and a problem of the schema has its line', () => {
  expect(anyDocument('a: &x {b: 1, c: no}\nd:\n  <<: *x\n  b: 2\n')).toEqual(
    parsed({ a: { b: 1, c: 'no' }, d: { b: 2, c: 'no' } }),
  );
  const text = stringify(JSON.parse(example('a2a/purchase.task.json'))).replace('version: 1', 'version: one');
  expect(said(readTaskDocument(Buffer.from(text)))).toMatch(/^\/version line 2: /);
});

test('a merge may have the tag that yq writes before it', () => {
  expect(anyDocument('a: &x {b: 1}\nc:\n  !!merge <<: *x\n')).toEqual(parsed({ a: { b: 1 }, c: { b: 1 } }));
});

test('YAML may use one anchor a thousand times, and its keys stay as they are written', () => {
  const text = `1.0: &x {b: 1}\nnull: [${Array(1_000).fill('*x')}]`;
  expect(anyDocument(text)).toEqual(parsed({ '1.0': { b: 1 }, null: Array(1_000).fill({ b: 1 }) }));
});

test('the merged members of a YAML mapping come first', () => {
  expect(JSON.stringify(anyDocument('a: &x {b: 1}\nd: {c: 2, <<: *x}'))).toContain('"d":{"b":1,"c":2}');
});

const laughs = Array.from({ length: 12 }, (_, n) => `a${n + 1}: &a${n + 1} [${Array(9).fill(`*a${n}`)}]`).join('\n');

test.each<[string, string | Uint8Array, RegExp]>([
  ['a name twice', '{"a":1, /* b */ "a":2}', /stands twice/],
  ['a YAML key twice', 'a: 1\nb: 2\na: 3', /line 3: this key stands twice/],
  ['a YAML key of the language', '__proto__: {a: 1}', /line 1: this key is not allowed/],
  ['an integer that would change', 'a: 9007199254740993', /exactly/],
  ['infinity', 'a: .inf', /exactly/],
  ['an alias without its anchor', 'a: 1\nc: *b', /line 2: no anchor &b/],
  ['a merge of a text', 'a: 1\nc: {<<: b}', /line 2: only mappings can be merged/],
  ['a placeholder of a template', 'a: 1\nb: {{ name }}', /line 2: a key is not a text/],
  ['a set, whose members JSON would lose', 'a: !!set {x, y}', /line 1, column 4/],
  [
    'merges that multiply',
    `a0: &a0 {x: 1}\n${laughs.replaceAll('[', '{<<: [').replaceAll(']', ']}')}`,
    /200000 values/,
  ],
  ['a tag', 'a: !Ref b', /line 1, column 4/],
  ['two YAML documents', 'a: 1\n---\na: 2', /second document/],
  ['wrong indentation', 'a:\n  b: 1\n c: 2', /line 3/],
  ['aliases that multiply', `a0: &a0 x\n${laughs}`, /more than 200000 values/],
  ['an alias inside its anchor', 'a: &a [*a]', /contain itself/],
  ['too much YAML', `a: ${'x'.repeat(LIMITS.yamlBytes)}`, /at most 524288 bytes/],
  ['plain text', 'hello', /neither a JSON object nor a YAML mapping/],
  ['an open comment', '{} /* a', /not closed/],
  ['typographic quotes', '{“a”: 1}', /straight double quotes/],
  ['a code page', Buffer.from('{"a":"é"}', 'latin1'), /Windows-1252/],
  ['UTF-32', Uint8Array.from([0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0]), /UTF-32/],
  ['UTF-16 without a mark', Buffer.from('{"a":1}', 'utf16le'), /UTF-16 without a byte order mark/],
  ['JSON that is indented by no-break spaces', '{\n\u00A0"a": 1}', /line 2: .*no-break spaces/],
  ['gzip that is cut off', gzipSync('{"a":1}').subarray(0, 20), /damaged or cut off/],
  [
    'gzip that unpacks past the limit',
    gzipSync(Buffer.alloc(LIMITS.documentBytes + 1), { level: 1 }),
    /more than 16777216/,
  ],
])('refuses %s', (_, file, cause) => expect(said(anyDocument(file))).toMatch(cause));
