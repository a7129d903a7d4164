/** What the view says of a saga, and what it does not say. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { workflowRulesOf } from '../../../../extras/incidents/recovery/workflow-rules.ts';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';
import { AT, ENDED, entry, journalOf, lines, seen } from './journal-words.ts';

const only = (some: readonly string[], question = {}) => {
  const [saga] = seen([journalOf(some)], question).sagas;
  if (saga === undefined) throw new Error('it is settled');
  return saga;
};
const permitted = (some: readonly string[], question = {}) =>
  only(some, question).commands.flatMap(({ command, step, isPermitted }) =>
    isPermitted ? [`${command} ${step ?? ''}`.trim()] : [],
  );

const document = readWorkflowDocument(
  readFileSync(new URL('../../../../examples/workflows/order-payment-shipment.workflow.json', import.meta.url)),
);
if (!document.ok) throw new Error('the example cannot be read');
const RULES = workflowRulesOf(document.value);

describe('a saga that crashed while it undid a payment', () => {
  test('is first asked about, and nothing is undone before that', () => {
    expect(only(lines()).needs[0]).toMatchObject({ kind: 'inverse unknown', step: 'payment' });
    expect(permitted(lines())).toEqual(['ask payment', 'accept payment', 'hand over']);
  });

  test('may be undone again under its key if the workflow says that its service remembers keys', () => {
    expect(permitted(lines(), { workflows: [RULES] })).toEqual([
      'ask payment',
      'reverse payment',
      'accept payment',
      'hand over',
    ]);
  });

  test('goes on with the order once the payment is known to be undone', () => {
    expect(permitted([...lines(), ...ENDED.slice(0, 1)])).toEqual(['reverse order', 'hand over']);
  });

  test('is closed only after its systems were read again', () => {
    expect(only([...lines(), ...ENDED.slice(0, 3)]).commands).toContainEqual(
      expect.objectContaining({ command: 'close', isPermitted: false }),
    );
    expect(permitted([...lines(), ...ENDED.slice(0, 4)])).toEqual(['close', 'hand over']);
  });

  test('is running as long as its orchestrator writes', () => {
    expect(only(lines(), { now: AT - 2_900_000 }).state).toBe('running');
  });
});

test('a deadline that has passed is said with the saga, and after it nothing is undone', () => {
  const saga = only(lines(), { at: AT + 3_600_000 });
  expect(saga.deadlines[0]).toMatchObject({ of: 'inverse', step: 'payment', isPassed: true });
  expect(saga.needs).toContainEqual(expect.objectContaining({ kind: 'deadline passed', step: 'payment' }));
});

test('the rules of another version of the workflow do not apply', () => {
  expect(only(lines(), { workflows: [RULES] }).hasWorkflow).toBe(true);
  expect(only(lines(), { workflows: [{ ...RULES, version: '4' }] }).hasWorkflow).toBe(false);
});

test('a failure that is booked after silence proves nothing', () => {
  const some = lines().slice(0, 8);
  const booked = [
    ...some,
    entry(7, 'step.timed.out', { child: 'payment' }),
    entry(8, 'journal.appended', { child: 'payment', entry: 'failed' }),
  ];
  expect(only(booked).steps.find(({ step }) => step === 'payment')).toMatchObject({
    effect: 'unknown',
    isUnresolved: true,
  });
});

test('counts sum up what is left, by currency', () => {
  const accepted = entry(15, 'residual.accepted', {
    child: 'payment',
    party: 'Ada',
    role: 'operator',
    authority: 'policy 2',
  });
  expect(seen([journalOf(lines())]).counts.residual).toEqual([
    { currency: 'EUR', accepted: '0.00', standing: '0.00', unknown: '129.00' },
  ]);
  expect(seen([journalOf([...lines(), accepted])]).counts.residual).toEqual([
    { currency: 'EUR', accepted: '129.00', standing: '0.00', unknown: '0.00' },
  ]);
});

describe('a journal that has nothing but entries', () => {
  /** As an orchestrator under test answers `saga.journal`. */
  const written = (...entries: readonly (readonly [entry: string, child: string, key: string])[]) => [
    ...lines().slice(0, 2),
    ...entries.map(([what, child, key], index) => entry(index + 1, 'journal.appended', { entry: what, child, key })),
  ];
  const BOTH_DONE = [
    ['intent', 'order', 'order/1'],
    ['committed', 'order', 'order/1'],
    ['intent', 'payment', 'charge/1'],
    ['committed', 'payment', 'charge/1'],
    ['intent', 'shipment', 'label/1'],
    ['failed', 'shipment', 'label/1'],
  ] as const;
  const effects = (some: readonly string[]) => only(some).steps.map(({ step, effect }) => `${step}: ${effect}`);

  test('tells an intention to undo from one to do, and neither from its effect', () => {
    const crashed = written(...BOTH_DONE, ['intent', 'payment', 'refund/1']);
    expect(effects(crashed)).toEqual(['order: stands', 'payment: reversal unknown', 'shipment: none']);
    expect(permitted(crashed)).toEqual(['ask payment', 'accept payment', 'hand over']);
  });

  test('goes on after an entry that says that a step is undone', () => {
    const undone = written(...BOTH_DONE, ['intent', 'payment', 'refund/1'], ['compensated', 'payment', 'refund/1']);
    expect(effects(undone)).toEqual(['order: stands', 'payment: reversed', 'shipment: none']);
    expect(permitted(undone)).toEqual(['reverse order', 'hand over']);
  });

  test('shows a step that was called again under another key, as after a migration that lost the first', () => {
    const again = written(
      ['intent', 'order', 'order/1'],
      ['unknown', 'order', 'order/1'],
      ['intent', 'order', 'order/2'],
    );
    expect(only(again).needs[0]).toMatchObject({ kind: 'double effect', step: 'order' });
  });
});
