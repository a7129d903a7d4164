/** The quick test of a message says nothing else than the schema that it is made from. */
import { describe, expect, test } from 'vitest';
import type { z } from 'zod';
import { HARNESS_METHODS } from '../../../../conformance/kit/contract/harness-methods.ts';
import { parseWithSchema } from '../../../../conformance/kit/contract/read-as.ts';
import { SINK_METHODS } from '../../../../conformance/kit/contract/sink-methods.ts';

const receipt = {
  sinkId: 'sink',
  compositeId: 'composite',
  compositeDigest: 'sha256:1',
  childId: 'child',
  handleId: 'handle',
  decision: 'PREPARED',
  actDigest: 'sha256:2',
  at: 7,
};
const act = { operation: 'pay', parameters: { amount: '1.00' } };

const POST = { compositeId: 'composite', childId: 'child', act, handleId: 'handle', idempotencyKey: 'key' };

/** Right ones, with as many members as they may have. */
const MESSAGES: readonly (readonly [what: string, schema: z.ZodType, message: object])[] = [
  [
    'initialize',
    SINK_METHODS.initialize.result,
    {
      protocolVersion: '0.1',
      sink: { name: 'sink', version: '1' },
      sinkId: 'sink',
      capabilities: {
        prepare: true,
        retryMs: 1000,
        faults: ['consumeStore'],
        concurrency: 1,
        ttl: { minMs: 1, maxMs: 9 },
        signatures: ['HS256'],
        webhooks: 'https://sink.example/hook',
        decisionTrust: 'reread',
      },
    },
  ],
  ['sink.prepare', SINK_METHODS['sink.prepare'].result, { decision: 'PREPARED', reasonCode: 'EF-040', receipt }],
  ['sink.commit', SINK_METHODS['sink.commit'].result, { decision: 'HOLD', reasonCode: 'EF-048', receipt }],
  ['sink.status', SINK_METHODS['sink.status'].result, { state: 'HOLD', reasonCode: 'EF-048', handleId: 'handle' }],
  [
    'sink.effects',
    SINK_METHODS['sink.effects'].result,
    { effects: [{ compositeId: 'composite', childId: 'child', act }] },
  ],
  ['clock.advance', SINK_METHODS['clock.advance'].result, { now: 7 }],
  ['world.post', HARNESS_METHODS['world.post'].params, POST],
  [
    'log.cas',
    HARNESS_METHODS['log.cas'].params,
    { compositeId: 'composite', compositeDigest: 'sha256:1', value: 'ABORT', writer: 'sink' },
  ],
];

const ODD: readonly unknown[] = [
  undefined,
  null,
  true,
  0,
  -1,
  1.5,
  2 ** 60,
  '',
  'word',
  'é',
  '\ud800',
  'x'.repeat(600),
  [],
  ['word'],
  {},
  { name: 1 },
  JSON.parse('{"__proto__": {"amount": 1}}'),
  new Map(),
];

/** Each member, however deep, replaced by each odd value, and one member that nobody knows. */
function* changed(value: unknown): Generator<unknown> {
  yield* ODD;
  if (typeof value !== 'object' || value === null) return;
  for (const [name, member] of Object.entries(value))
    for (const other of changed(member))
      yield Array.isArray(value) ? value.with(Number(name), other) : { ...value, [name]: other };
  if (!Array.isArray(value)) yield { ...value, unknown: act };
}

describe('what is read', () => {
  test.each(MESSAGES)('of %s is what zod reads, whatever is wrong with it', (_, schema, message) => {
    expect(parseWithSchema(schema, message)).toEqual({ success: true, data: schema.parse(message) });
    let refused = 0;
    for (const each of changed(message)) {
      const [quick, slow] = [parseWithSchema(schema, each), schema.safeParse(each)];
      expect({ each, success: quick.success }).toEqual({ each, success: slow.success });
      if (quick.success) expect(quick.data).toEqual(slow.data);
      else refused++;
    }
    expect(refused).toBeGreaterThan(0);
  });

  test.each([
    ['world.post', HARNESS_METHODS['world.post'].params, (odd: object) => ({ ...POST, act: odd })],
    ['sink.effects', SINK_METHODS['sink.effects'].result, (odd: object) => ({ effects: [{ ...POST, act: odd }] })],
  ] as const)('of %s has no act with half a character: nothing could be its digest', (_, schema, message) => {
    expect(parseWithSchema<unknown>(schema, message(act)).success).toBe(true);
    expect(parseWithSchema<unknown>(schema, message({ name: '\ud800' })).error?.issues[0]?.message).toContain('I-JSON');
  });
});
