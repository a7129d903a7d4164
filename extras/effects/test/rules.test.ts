/** The checker on stored histories. No process is started. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { formOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent, EffectState, Event } from '../../../conformance/harness/events/events.ts';
import { explain } from '../../../extras/effects/advice/explanation.ts';
import { check } from '../../../extras/effects/check/check.ts';
import { caseId, RULE, RULES } from '../../../extras/effects/check/rules/index.ts';
import type { RunHistory } from '../../../extras/effects/history/history.ts';
import { clockStep } from '../../../extras/effects/history/time.ts';
import { gatewayAsActions, seatWithBook, seatWithInvariant } from './small-programs.ts';
import { historyOf } from './written-history.ts';

const FOLDER = new URL('histories/', import.meta.url);
const STORED = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.json'))
  .map((name) => ({ name, ...JSON.parse(readFileSync(new URL(name, FOLDER), 'utf8')) }));

function specOf(file: object): Spec {
  const read = readSpec(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const violatedBy = (file: object, history: RunHistory) => [
  ...new Set(check(specOf(file), history).violations.map(({ rule, name }) => caseId(rule, name))),
];

describe.each(STORED)('$name', ({ name, file, history, violates }) => {
  test('violates its cases and no others', () => {
    expect(name).toContain(`.${formOf(specOf(file))}.`);
    expect(violatedBy(file, history).sort()).toEqual(violates.toSorted());
  });

  test('has each violation among the cases of its file, and exercises that case', () => {
    const spec = specOf(file);
    const { violations, exercised } = check(spec, history);
    for (const { rule, name } of violations) {
      expect(RULE[rule].cases(spec)).toContain(name);
      if (RULE[rule].situation !== undefined) expect(exercised).toContain(caseId(rule, name));
    }
  });

  test('gets a cause for each violation, and is not changed by that', () => {
    const [spec, before] = [specOf(file), structuredClone(history)];
    const { violations } = check(spec, history);
    const circumstances = { root: undefined, stderr: undefined, replay: undefined, scrubbed: String };
    const { findings } = explain(spec, history, violations, circumstances);
    expect(findings.map(({ rule, cause }) => [rule, cause !== ''])).toEqual(violations.map(({ rule }) => [rule, true]));
    expect(history).toEqual(before);
  });
});

test('every rule has a stored history that violates it', () => {
  const violated = new Set(STORED.flatMap(({ violates }) => violates.map((id: string) => id.split('.')[0])));
  expect(RULES.filter((rule) => !violated.has(rule))).toEqual([]);
});

test('a request with another payload is no repeat, so it does not exercise EFFECT-REPLAY', () => {
  const { file, history } = STORED.find(({ name }) => name === 'effect-payload.resource.json');
  const { exercised } = check(specOf(file), history);
  expect(exercised.filter((id) => id.startsWith('EFFECT-REPLAY'))).toEqual([]);
});

describe('a commit and an abort that are actions', () => {
  const [plain, withRefunds] = [gatewayAsActions('races'), gatewayAsActions('refunds')];

  test.each([
    ['authorize ok, capture ok + void ok', ['held', 'stands'], plain, ['EFFECT-EXCLUSIVE.charge']],
    ['authorize ok, capture ok + void ok', ['held', 'gone'], plain, ['EFFECT-EXCLUSIVE.charge']],
    ['authorize ok, capture ok, void ok', ['held', 'stands'], plain, ['EFFECT-EXCLUSIVE.charge']],
    ['authorize ok, void ok, capture ok', ['held', 'gone'], plain, ['EFFECT-EXCLUSIVE.charge']],
    ['authorize ok, capture ok + void refused', ['held', 'stands'], plain, []],
    ['authorize ok, capture ok + void ok', ['held', 'stands', 'gone'], withRefunds, []],
    ['authorize ok, capture ok, void ok', ['held', 'stands'], withRefunds, ['SAGA-LEAK.charge']],
  ] as const)('%s, with a charge that went through %j', (operations, charge, file, violated) => {
    expect(violatedBy(file, historyOf(specOf(file), operations, { charge }))).toEqual(violated);
  });

  test.each([
    ['authorize ok, capture ok', false],
    ['authorize ok, capture ok, void refused', true],
  ])('%s exercises the rule: %s', (operations, isExercised) => {
    const spec = specOf(plain);
    const { exercised } = check(spec, historyOf(spec, operations, { charge: ['held', 'stands'] }));
    expect(exercised.includes('EFFECT-EXCLUSIVE.charge')).toBe(isExercised);
  });
});

describe('under a clock', () => {
  const holds = (count: number) =>
    Array.from({ length: count }, (_, id) => ({ effect: 'seat', subject: 'o', id: `${id}`, to: 'held' as const }));

  test.each([
    [2, 0, ['SAGA-DOUBLE.seat']],
    [1, 0, []],
    [0, 1, []],
    [0, 0, ['EFFECT-ACK.seat']],
  ])('a book with %i holds when the program is idle and %i in the end violates %j', (whenIdle, atEnd, violated) => {
    const file = seatWithBook('any');
    const snapshots = (
      [
        ['idle', whenIdle],
        ['end', atEnd],
      ] as const
    ).map(([moment, count]) => ({
      moment,
      eventCount: 1,
      records: [{ effect: 'seat', order: 'o', changes: holds(count), text: '' }],
      invariants: [],
    }));
    expect(violatedBy(file, { ...historyOf(specOf(file), 'hold ok'), snapshots })).toEqual(violated);
  });

  test.each([
    [0, ['SAGA-DOUBLE.charge']],
    [9, []],
  ])('a hold of 10 minutes that expires beside one made after %i violates %j', (minutes, violated) => {
    const file = gatewayAsActions('careful');
    const history = historyOf(specOf(file), 'authorize ok', { charge: ['held'] });
    const first = history.events.at(-1) as CallEvent;
    const change = (id: string, to: EffectState) => [{ effect: 'charge', subject: 'o', id, to }];
    const events: Event[] = [
      ...history.events,
      clockStep(minutes * 60_000),
      { ...first, changes: change('2', 'held') },
      clockStep((10 - minutes) * 60_000),
      { type: 'note', kind: 'other', party: 'bank', text: 'lets it expire', isExpiry: true },
      { type: 'late', call: first, changes: change('1', 'gone') },
    ];
    expect(violatedBy(file, { ...history, events })).toEqual(violated);
  });

  test.each([
    [1, 0, ['EFFECT-INVARIANT.one-holder']],
    [0, 1, ['EFFECT-INVARIANT.one-holder']],
    [0, 0, []],
  ])(
    'an invariant that finds %i when the program is idle and %i in the end violates %j',
    (whenIdle, atEnd, violated) => {
      const file = seatWithInvariant('any');
      const snapshots = (
        [
          ['idle', whenIdle],
          ['end', atEnd],
        ] as const
      ).map(([moment, value]) => ({
        moment,
        eventCount: 1,
        records: [],
        invariants: [{ name: 'one-holder', value }],
      }));
      expect(violatedBy(file, { ...historyOf(specOf(file), 'hold ok'), snapshots })).toEqual(violated);
    },
  );
});

describe('after a provider has refused for good', () => {
  const key = 'header:Idempotency-Key';
  const head = { format: 'composite-finality/effects', version: 3 };
  const file = {
    ...head,
    services: { api: { run: 'true', port: 'env:PORT' }, bank: { env: 'BANK_URL', key } },
    effects: {
      credits: { at: 'bank', prepare: 'POST /holds', commit: 'POST /holds/:id/take', abort: 'POST /holds/:id/free' },
      work: { at: 'bank', do: 'POST /work' },
    },
    actions: { order: { call: 'POST /orders/{order}' } },
  };
  const REFUSED = { effect: 'work', outcome: 'refused', fault: 'refused' } as const;

  function withCalls(operation: string, calls: readonly Partial<CallEvent>[]): RunHistory {
    const history = historyOf(specOf(file), operation, { credits: ['held'] });
    const hold = { ...(history.events.at(-1) as CallEvent), verb: 'prepare' as const };
    const later = calls.map((call) => ({ ...hold, verb: 'do' as const, changes: [], ...call }));
    return { ...history, events: [...history.events.slice(0, -1), hold, ...later] };
  }

  test.each<[string, Partial<CallEvent>[], string[]]>([
    ['another step', [REFUSED], ['SAGA-LEAK.credits']],
    ['its own commit', [{ ...REFUSED, effect: 'credits', verb: 'commit' }], []],
    [
      'another step, and its release was lost',
      [REFUSED, { verb: 'abort', outcome: 'unknown', fault: 'request-lost' }],
      [],
    ],
  ])('%s, a hold that stays without a clear answer violates what it should', (_, calls, violated) => {
    expect(violatedBy(file, withCalls('order unknown', calls))).toEqual(violated);
  });

  test.each([
    ['refused', false],
    ['unknown', true],
  ] as const)('a new key after a try that was %s gets a warning: %s', (outcome, isWarned) => {
    const tries = [
      { effect: 'work', key: 'a', outcome },
      { effect: 'work', key: 'b' },
    ];
    const { warnings } = check(specOf(file), withCalls('order ok', tries));
    expect(JSON.stringify(warnings).includes('retry-without-key')).toBe(isWarned);
  });

  test.each([
    ['ended', false],
    ['ok', true],
  ])('a run that is %s beside an unknown call gets a warning: %s', (outcome, isWarned) => {
    const { warnings } = check(specOf(file), withCalls(`order ${outcome}`, [{ effect: 'work', outcome: 'unknown' }]));
    expect(JSON.stringify(warnings).includes('work was undone or reported')).toBe(isWarned);
  });
});
