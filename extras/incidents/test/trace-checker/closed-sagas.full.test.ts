/** What makes long journals cheap changes no result: known histories of sagas, and the packed lines of closed ones. */
import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { CompositeCheck } from '../../../../extras/incidents/trace-checker/composite-check.ts';
import { LinePacker } from '../../../../extras/incidents/trace-checker/packed-lines.ts';
import { SagaHistory } from '../../../../extras/incidents/trace-checker/saga-histories.ts';
import { TraceTimelines } from '../../../../extras/incidents/trace-checker/trace-timelines.ts';
import { UnknownNames } from '../../../../extras/incidents/trace-checker/unknown-names.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import { monitorSettingsFor } from '../../../../properties/property.ts';
import { SAGA_PROPERTIES } from '../../../../properties/registry.ts';
import { traceOf } from '../../../../test/properties/field-words.ts';
import { CLOSURE_CASES } from '../../../../test/properties/saga/closures.ts';
import { SAGA_FIELD_CASES } from '../../../../test/properties/saga/field-cases.ts';
import { KEY_AND_END_CASES } from '../../../../test/properties/saga/keys-and-ends.ts';
import { SAGA_MUTATIONS } from '../../../../test/properties/saga/mutations.ts';
import { PROVIDER_CASES } from '../../../../test/properties/saga/providers.ts';
import { AT, seen } from '../recovery/journal-words.ts';
import { accepted, fileOf, HEADER } from './words.ts';

const SAGAS = [...SAGA_MUTATIONS, ...CLOSURE_CASES, ...SAGA_FIELD_CASES, ...KEY_AND_END_CASES, ...PROVIDER_CASES]
  .flatMap(({ lines, twins }) => [lines, ...twins])
  .map(traceOf)
  .filter(([first]) => first?.type === 'saga.started');

/** The same saga at another speed, with its keys renamed or merged, and perhaps cut short. */
const variation = fc.record({
  name: fc.stringMatching(/^[a-z]{1,4}$/),
  speed: fc.constantFrom(0, 1, 1_000, 10_000_000),
  mergesKeys: fc.boolean(),
  cut: fc.nat(2),
});

test.prop([fc.array(variation, { minLength: 3, maxLength: 3 }), fc.constantFrom('recorder', 'model')], { numRuns: 4 })(
  'a saga that follows a known history gets the result of the monitors',
  (variations, witness) => {
    const demands = {
      judgement: monitorSettingsFor(REFERENCE.switches, witness),
      rogueCoordinator: false,
      named: [],
      unknown: new UnknownNames(),
    };
    const resultOf = (lines: readonly Observation[], known?: SagaHistory) => {
      const timelines = new TraceTimelines();
      timelines.of = () => [];
      const check = new CompositeCheck('S', demands, SAGA_PROPERTIES, timelines, known);
      for (const line of lines) check.observe(line);
      return JSON.stringify(check.result());
    };
    for (const saga of SAGAS) {
      const known = new SagaHistory();
      resultOf(saga, known);
      for (const { name, speed, mergesKeys, cut } of variations) {
        const lines = saga.slice(0, saga.length - cut).map((line) => {
          const key = 'key' in line ? { key: mergesKeys ? name : `${name}/${line.key}` } : {};
          return { ...line, ...key, composite: name, seq: line.seq + 7, at: line.at * speed } as unknown as Observation;
        });
        expect(resultOf(lines, known)).toBe(resultOf(lines));
      }
    }
  },
);

describe('packed lines', () => {
  const value = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.maxSafeInteger(), fc.constantFrom('S', 'key-S-1', 'SS', ''));
  const line = fc.dictionary(fc.constantFrom('at', 'key', 'seq', '0', '__proto__'), value);

  test.prop([fc.array(fc.tuple(fc.constantFrom('S', 'T'), fc.array(line)), { size: 'medium' })], { numRuns: 20 })(
    'unpack to what was packed, whatever else was packed before and after',
    (sagas) => {
      const packer = new LinePacker<object>();
      const packed = sagas.map(([name, lines]) => [name, packer.pack(name, lines)] as const);
      const unpacked = packed.map(([name, text]) => [name, packer.unpack(name, text)]);
      expect(JSON.stringify(unpacked)).toBe(JSON.stringify(sagas));
    },
  );

  test('take one byte for a template and one for each small step of a number, also with the name in a key', () => {
    const packer = new LinePacker<object>();
    const lines = (name: string) => [1, 2, 3].map((seq) => ({ seq, composite: name, key: `charge-${name}` }));
    const sizes = Array.from({ length: 100 }, (_, index) => packer.pack(`S-${index}`, lines(`S-${index}`)).length);
    expect(new Set(sizes)).toEqual(new Set([6]));
  });
});

describe('a late line about a saga that was closed 200 sagas ago', () => {
  const sagaOf = (composite: string) =>
    [
      { type: 'saga.started', steps: [{ step: 'pay' }] },
      { type: 'step.called', child: 'pay', key: `charge-${composite}` },
      { type: 'step.committed', child: 'pay' },
      { type: 'step.answered', child: 'pay', outcome: 'ok', remoteId: `id-${composite.length}` },
      { type: 'saga.closed', state: 'success' },
    ].map((line) => ({ composite, ...line }));
  const late = { composite: 'S-3', type: 'step.committed', child: 'pay' };
  const lines = [...Array.from({ length: 200 }, (_, index) => sagaOf(`S-${index}`)).flat(), late];
  const file = fileOf(
    HEADER,
    ...lines.map((line, seq) => ({ seq, at: AT + seq, party: 'flow', role: 'coordinator', ...line })),
  );

  test('is judged, with the earlier line that it contradicts', () => {
    const { composites } = accepted(file);
    expect(composites.filter(({ violations }) => violations.length > 0)).toEqual([composites[3]]);
    expect(composites[3]?.violations.find(({ property }) => property === 'SAGA-DOUBLE')).toMatchObject({
      seq: 1000,
      seen: [expect.stringContaining('(seq 17)'), expect.stringContaining('(seq 1000)')],
    });
  });

  test('is shown to the operator, with the keys and times of the saga', () => {
    const { sagas, counts } = seen([new TextDecoder().decode(file)], { now: AT + 3_600_000 });
    expect(counts.settled.success).toBe(199);
    expect(sagas).toMatchObject([
      {
        saga: 'S-3',
        startedAt: AT + 15,
        steps: [{ remoteId: 'id-3', forward: [{ key: 'charge-S-3', firstAt: AT + 16 }] }],
      },
    ]);
  });
});
