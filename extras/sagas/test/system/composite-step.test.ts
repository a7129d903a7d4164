/** A saga's stand-in for a composite, beside the coordinator that it stands for. */
import { expect, test } from 'vitest';
import { NO_SAGA_FAULTS } from '../../../../extras/sagas/system/bounds.ts';
import { SAGA_SCENARIOS } from '../../../../extras/sagas/system/scenario.ts';
import { SagaSystem } from '../../../../extras/sagas/system/system.ts';
import { searchableSaga } from '../../../../extras/sagas/system/verification.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { MACHINE_BUILDERS } from '../../../../model/composite/machines.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { Output } from '../../../../model/outputs.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { planOf, sagaDraft } from './fixture.ts';

/** By receipt: what the stand-in shows after a call, and without any request to undo it. */
const OUTCOMES: Readonly<Record<string, string>> = {
  EFFECTUATED: 'step.committed, ok',
  ABORTED: 'failed',
  STALLED: 'failed',
  COMPENSATING: 'step.committed, in part, and it goes on',
  CONTAINED: 'step.committed, in part, inverse.committed, inverse.proved',
  UNKNOWN: 'step.committed, in part',
};

const DRAFT = sagaDraft('saga-reference');
const STEP = {
  step: 'pay',
  after: [],
  hasInverse: true,
  remembersKeys: true,
  notFound: 'final',
  isRemoteTask: false,
  closures: ['contained'],
} as const;
const PLAN = { ...planOf('procurement'), steps: [STEP], invariants: [] };

function outcomesOfStandIn(): readonly string[] {
  const {
    child,
    kinds = [],
    eventsAtChild: heardByChild,
    spontaneous,
  } = searchableSaga(DRAFT, PLAN, NO_SAGA_FAULTS).assembly([]);
  const table = new MachineTable(child);
  const byItself = spontaneous.flatMap(
    ({ at, budget, event }) => (at === 'child' && budget === undefined && event) || [],
  );
  const wordOf = (output: Output): string => Object(output).observation?.type ?? Object(output).message.outcome ?? [];
  const after = (row: number, before: readonly string[]): readonly string[] => {
    const shown = [...before, ...(table.outputs[row] ?? []).flatMap(wordOf)];
    const rows = byItself.map((event) => table.row(table.next[row] as number, table.event(event)));
    const later = rows.filter((each) => table.ignored[each] !== 1).flatMap((each) => after(each, shown));
    return later.length === 0 ? [shown.join(', ')] : [`${shown.join(', ')}, and it goes on`, ...later];
  };
  const calls = kinds.flatMap((kind) => heardByChild({ type: 'CALL', key: 'forward' } as never, kind, false));
  return calls.flatMap((call) => after(table.row(0, table.event(call)), []));
}

test('each receipt of the coordinator is an outcome of the stand-in', () => {
  const outputs = new MachineTable(MACHINE_BUILDERS.head(REFERENCE.rules))
    .toCompleteTable()
    .rows.flatMap(([, , each]) => each);
  const receipts = outputs.flatMap((each) =>
    each.type === 'observe' && each.observation.type === 'receipt' ? each.observation.state : [],
  );
  expect(new Set(receipts)).toEqual(new Set(Object.keys(OUTCOMES)));
  expect(outcomesOfStandIn()).toEqual(expect.arrayContaining(Object.values(OUTCOMES)));
});

const traceOf = (tape: Record<string, number[]>) =>
  runWithChoices(new SagaSystem(DRAFT), PLAN, SAGA_SCENARIOS[0] as never, tape).trace;

test('a saga whose composite compensates by itself ends as compensated, with one reversal', () => {
  const trace = traceOf({ 'to pay': [63], 'further fates': [2] });
  expect(trace.filter(({ type }) => type === 'inverse.committed')).toHaveLength(1);
  expect(trace).toContainEqual(expect.objectContaining({ type: 'saga.closed', state: 'compensated' }));
});

test('a saved tape still chooses between a refusal and a split that stays', () => {
  const hasEffect = (fate: number): boolean =>
    traceOf({ 'to pay': [63, fate] }).some(({ type }) => type === 'step.committed');
  expect([0, 1, 2, 3].map(hasEffect)).toEqual([false, true, false, true]);
});
