/** Effects files: those of the examples are valid, and a bad one names its line and a remedy. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EFFECTS_HELP } from '../../../bin/commands/test-help.ts';
import { EFFECTS_FILE } from '../../../conformance/harness/effects-file/reader/read.ts';
import { readDocument } from '../../../model/files/document.ts';
import { EXAMPLES } from './examples.ts';

const problemsIn = (text: string) => {
  const read = readDocument(Buffer.from(text), EFFECTS_FILE);
  return read.ok ? [] : read.problems;
};

const CHECKOUT = `{ "format": "composite-finality/effects", "version": 2,
  "run": "node checkout.js --order {order}",
  "outcome": { "done": [0], "failed": [1], "unknown": [75] },
  "services": {
    "stripe": { "host": "stripe.test", "key": "header:Idempotency-Key" },
    "seats": { "env": "SEATS_URL" } },
  "effects": {
    "pay": { "at": "stripe", "same": "metadata.order",
      "prepare": "POST /v1/payment_intents", "read": "GET /v1/payment_intents/:id",
      "commit": "POST /v1/payment_intents/:id/capture", "abort": "POST /v1/payment_intents/:id/cancel" },
    "seat": { "at": "seats", "same": "order", "do": "POST /seats",
      "undo": "POST /seats/:id/cancel", "answer": { "id": "{id}" } } },
  "allOrNone": ["pay", "seat"] }`;

it('the files of the examples are valid', () => {
  const examples = readdirSync(EXAMPLES).filter((name) => name.endsWith('.effects.json'));
  expect(examples).toHaveLength(10);
  for (const text of [CHECKOUT, ...examples.map((name) => readFileSync(join(EXAMPLES, name), 'utf8'))])
    expect(problemsIn(text)).toEqual([]);
});

it('the file in the help is valid', () => {
  const [file = ''] = /^ {2}\{ "format"[\s\S]*?\n\n/m.exec(EFFECTS_HELP) ?? [];
  expect(file).toContain('POST /charges');
  expect(problemsIn(file)).toEqual([]);
});

it.each([
  ['"at": "seats"', '"at": "seat"', 'line 11: There is no service "seat".', 'stripe, seats'],
  ['"POST /seats"', '"/seats"', 'line 11: This is no route.', 'a method and a path'],
  ['"undo"', '"undone"', 'line 12: Unknown field "undone".', 'spelling'],
  ['{ "env": "SEATS_URL" }', '{} // none', 'line 6: Nothing leads the program to this service.', '"env"'],
  ['"header:Idempotency-Key"', '"Idempotency-Key"', 'line 5: This does not say where the key is.', 'header:'],
  ['"do": "POST /seats"', '"do": { "tool": "book" }', 'An MCP server has tools, not routes.', 'tool'],
  ['"unknown": [75]', '"unknown": [1]', 'line 3: 1 has two meanings.', 'one list'],
  ['"undo"', '"undone"', 'line 12: Unknown field "undone".', 'nearest known name is "undo"'],
  ['"at": "seats"', '"at": "seats", "without": ["reply-lots"]', 'line 11: ', 'nearest known name is "reply-lost"'],
  ['["pay", "seat"]', '["pay", "seats"]', 'line 13: There is no effect "seats".', 'nearest known name is "seat"'],
  ['"outcome"', '"env": { "A": "\\u0000" }, "outcome"', 'line 3: This text has a NUL', 'Remove it'],
  ['"outcome"', '"allow": ["5432"], "outcome"', 'line 3: This is no path of a socket', 'without quotes'],
  ['"SEATS_URL"', '"SEATS_URL", "has": ["key-busy"]', 'line 6: "key-busy" would never be tried.', '"key"'],
  ['"SEATS_URL"', '"SEATS_URL", "webhook": { "to": "POST /" }', 'line 6: Only an HTTP server', 'Remove it'],
  ['"SEATS_URL"', '"SEATS_URL", "host": "localhost"', 'line 6: Only a name can be led', '"port": 3000'],
  [
    '"at": "seats"',
    '"at": "seats", "currency": "sku"',
    'line 11: Nothing says where a request has its amount',
    'FIELD',
  ],
  [
    '"POST /seats"',
    '{ "call": "POST /seats", "idPattern": "(" }',
    'line 11: This is no regular expression',
    'parentheses',
  ],
  ['["pay", "seat"]', '["pay", "hotel"]', 'line 13: There is no effect "hotel".', 'pay, seat'],
])('%s as %s is refused', (right, wrong, reason, remedy) => {
  const text = CHECKOUT.replace(right, wrong).replace(/(\/\/ none)(.*)/, '$2 $1');
  expect(problemsIn(text)).toMatchObject([
    { reason: expect.stringContaining(reason), remedy: expect.stringContaining(remedy) },
  ]);
});
