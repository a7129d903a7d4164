import { expect, test } from 'vitest';
import lease from '../../../../examples/parties/lease.ts';
import payment from '../../../../examples/parties/payment.ts';
import { stimulusText } from '../../../../extras/own-models/party/stimulus.ts';
import { TestedRole } from '../../../../extras/own-models/party/tested-role.ts';
import type { SystemDefinition } from '../../../../model/system/definition.ts';

const roleOf = (system: object, role: string, seed = '1', maxStates = 10_000): TestedRole =>
  new TestedRole(system as SystemDefinition, role, { maxStates, seed });

test("the bank's goals are its transitions, their pairs, and their pairs around its one crash", () => {
  const bank = roleOf(payment, 'bank');
  const words = { start: 'start', restart: 'restart', message: 'pay' };
  const paths = bank.suite.shortest().map((path) => bank.testOf(path).stimuli.map(({ kind }) => Object(words)[kind]));
  expect([...new Set(paths.map((each) => each.slice(1).join(' ')))].sort()).toEqual([
    '',
    'pay',
    'pay pay',
    'pay pay pay',
    'pay pay restart',
    'pay pay restart pay',
    'pay restart',
    'pay restart pay',
    'restart',
    'restart pay',
  ]);
  expect(bank.suite.coverageOf(bank.suite.covering)).toEqual({ states: [2, 2], transitions: [5, 5], pairs: [11, 11] });
});

test.each(['lock', 'client'])('the tests of %s cover everything, and half of them do not', (role) => {
  const { suite } = roleOf(lease, role);
  for (const [covered, total] of Object.values(suite.coverageOf(suite.covering))) expect(covered).toBe(total);
  const [covered, total] = suite.coverageOf(suite.covering.slice(suite.covering.length / 2)).pairs;
  expect(covered).toBeLessThan(total);
});

test('every test is one that the system allows, so none has more crashes than the model', () => {
  const lock = roleOf(lease, 'lock');
  for (const path of [...lock.suite.covering, ...lock.suite.seeded(20)]) {
    expect(lock.suite.without(path, 1, 0)).toBeDefined();
    expect(lock.testOf(path).stimuli.filter(({ kind }) => kind === 'restart').length).toBeLessThanOrEqual(1);
  }
});

test('the seed alone decides the longer paths', () => {
  const pathsOf = (seed: string): readonly string[] => {
    const lock = roleOf(lease, 'lock', seed);
    return lock.suite
      .seeded(5)
      .flatMap((path) => lock.testOf(path).stimuli.map((each) => stimulusText(each, '', String)));
  };
  expect(pathsOf('a')).toEqual(pathsOf('a'));
  expect(pathsOf('a')).not.toEqual(pathsOf('b'));
});

test('in a model that is too large, seeded runs reach transitions beyond the states that were searched', () => {
  const { searched } = roleOf(lease, 'lock', '1', 20);
  expect(searched).toMatchObject({ isExhaustive: false, seededRuns: 200 });
  expect(searched.graph.transitions.some(({ party, to }) => searched.graph.viewOf(party, to).context.lease === 3)).toBe(
    true,
  );
});

test('the fields that properties read are found, by role', () => {
  expect([...roleOf(payment, 'bank').readFields()]).toEqual([['taken', 'once']]);
  expect([...roleOf(payment, 'shop').readFields()]).toEqual([['$state', 'paid']]);
  expect([...roleOf(lease, 'lock').readFields()]).toEqual([]);
});
