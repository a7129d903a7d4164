/** Every rule about answers has an answer that breaks it, and a twin that does not. */
import { describe, expect, test } from 'vitest';
import {
  type ChildResponse,
  findingsIn,
  type KnownOfChild,
  type ReceiptIds,
} from '../../../conformance/sink/response-rules.ts';

const PROMISE: ReceiptIds = {
  sinkId: 'sink',
  compositeId: 'trip',
  compositeDigest: 'sha256:c',
  childId: 'hotel',
  handleId: 'h1',
  actDigest: 'sha256:a',
};
const receipt = (changes: object = {}): NonNullable<ChildResponse['receipt']> => ({
  ...PROMISE,
  decision: 'PREPARED',
  at: 1,
  ...changes,
});
const said = (state: string, changes: Partial<ChildResponse> = {}): ChildResponse => ({
  state,
  reasonCode: undefined,
  receipt: undefined,
  ...changes,
});
const KNOWN: KnownOfChild = {
  hasEffect: false,
  possible: ['PREPARED', 'POSTING', 'EFFECTUATED'],
  acceptedReceiptIds: [PROMISE],
  receiptTimeSpan: { from: 0, to: 10 },
};

const broken = (method: string, answer: ChildResponse, known: Partial<KnownOfChild> = {}): readonly string[] =>
  findingsIn(method, answer, { ...KNOWN, ...known }).map(({ clause }) => clause);

describe('an effect is told of only if the provider has it', () => {
  test.each([
    ['as a state', said('EFFECTUATED')],
    ['in a receipt', said('POSTING', { receipt: receipt({ decision: 'EFFECTUATED' }) })],
    ['by its id', said('POSTING', { receipt: receipt({ decision: 'POSTING', effectId: 'effect-1' }) })],
  ])('%s', (_, answer) => {
    expect(broken('sink.commit', answer)).toEqual(['CEF-COO-12']);
    for (const hasEffect of [true, null])
      expect(broken('sink.commit', answer, { hasEffect })).not.toContain('CEF-COO-12');
  });
});

describe('EF-048 means HOLD', () => {
  const known = { possible: ['PREPARED', 'HOLD'] } as const;

  test('in another state it breaks CEF-COD-05', () => {
    expect(broken('sink.status', said('PREPARED', { reasonCode: 'EF-048' }), known)).toEqual(['CEF-COD-05']);
    expect(broken('sink.status', said('HOLD', { reasonCode: 'EF-048' }), known)).toEqual([]);
  });

  test('HOLD without it does as well, in every answer', () => {
    for (const method of ['sink.status', 'sink.commit'])
      expect(broken(method, said('HOLD'), known), method).toEqual(['CEF-COD-05']);
    expect(broken('sink.commit', said('HOLD', { reasonCode: 'EF-048' }), known)).toEqual([]);
  });
});

describe('a receipt says what its answer says, at the time of the sink', () => {
  const answer = (changes: object) => said('POSTING', { receipt: receipt({ decision: 'POSTING', at: 5, ...changes }) });

  test.each([
    ['another decision', { decision: 'PREPARED' }],
    ['a time that has not come yet', { at: 11 }],
    ['a time before the sink heard of the child', { at: 1 }],
  ])('%s breaks CONTRACT-RECEIPT', (_, changes) => {
    const known = { receiptTimeSpan: { from: 2, to: 10 } };
    expect(broken('sink.commit', answer(changes), known)).toEqual(['CONTRACT-RECEIPT']);
    expect(broken('sink.commit', answer({}), known)).toEqual([]);
  });

  test('where the clock of the sink is its own, its time is not judged', () => {
    expect(broken('sink.commit', answer({ at: 11 }), { receiptTimeSpan: null })).toEqual([]);
  });
});

describe('a state must be possible', () => {
  test('in the answer', () => {
    expect(broken('sink.status', said('RELEASED'))).toEqual(['CONTRACT-STATES']);
    expect(broken('sink.status', said('POSTING'))).toEqual([]);
  });

  test('if the answer is about another handle, nothing is known', () => {
    expect(broken('sink.commit', said('REJECTED'), { possible: null })).toEqual([]);
  });
});

describe('a receipt is about the promise', () => {
  test.each([
    ['compositeId', ['CEF-DIG-13']],
    ['handleId', ['CEF-DIG-13']],
    ['childId', ['CEF-DIG-13', 'CEF-DIG-18']],
    ['compositeDigest', ['CEF-DIG-13', 'CEF-DIG-14']],
    ['sinkId', ['CEF-DIG-13', 'CEF-DIG-12']],
    ['actDigest', ['CEF-DIG-13', 'CEF-DIG-11']],
  ] as const)('another %s is noticed', (member, clauses) => {
    const another = said('PREPARED', { receipt: receipt({ [member]: 'another' }) });
    expect(broken('sink.commit', another)).toEqual(clauses);
    expect(
      broken('sink.commit', another, { acceptedReceiptIds: [PROMISE, { ...PROMISE, [member]: 'another' }] }),
    ).toEqual([]);
  });
});
