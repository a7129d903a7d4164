import { expect, test } from 'vitest';
import { readCaseRecord } from '../../../../conformance/harness/runner/case-record.ts';
import { RunState } from '../../../../conformance/harness/runner/run-state.ts';
import { roleNamed } from '../../../../runs/roles.ts';

const failed = [{ clause: 'CEF-TIM-01', saw: 'its timer fired, and it did not ask the log' }];
const verdict = { verdict: 'failed' } as const;
/** As it was stored before there were timelines and messages. */
const result = { id: 'a', title: 'b', verdict, failed, kept: [], violated: [], schedule: [], hint: 'c' };

function recall(name: string, ...stored: readonly unknown[]) {
  const role = roleNamed(name);
  if (role === undefined) throw new RangeError(name);
  const state = new RunState(role);
  const then = { identity: null, isDriven: true, hopeless: null, now: 0, oddities: [] };
  const recorded = stored.map((learnt) => readCaseRecord(role, 'a', { result, notes: then, learnt }));
  for (const each of recorded) state.addFacts(each?.facts ?? {});
  return { results: recorded.map((each) => each?.result), learnt: state.facts.learnt };
}

const AGENT = { hasExtension: true, hasProbe: true, hasCardKey: false, canCrash: false, left: ['order-1'] };

test.each([
  ['sink', { capabilities: { prepare: true }, sight: 'the world', isPlain: true, hasTriedProcessClock: true }],
  ['saga', { capabilities: { journal: true }, given: null }],
  ['delegator', { capabilities: null }],
  ['agent', AGENT],
])('a stored case of a %s is read with what it had shown', (name, learnt) => {
  expect(recall(name, learnt)).toEqual({ results: [result], learnt });
});

test('a stored case of a sink is read, although it does not say whether the clock of the process was tried', () => {
  const learnt = { capabilities: { prepare: true }, sight: 'the world', isPlain: true };
  expect(recall('sink', learnt)).toEqual({ results: [result], learnt: { ...learnt, hasTriedProcessClock: false } });
});

test('a stored case of a saga is read, although it says which version of the contract was spoken', () => {
  const learnt = { capabilities: { journal: true } };
  expect(recall('saga', { ...learnt, isOld: true })).toEqual({ results: [result], learnt: { ...learnt, given: null } });
});

test('a stored case of a log is read, although nothing is learnt of a log any more', () => {
  expect(recall('log', { hasSettings: false }).results).toEqual([result]);
});

test('over several cases a flag stays set, and a list grows', () => {
  const other = { ...AGENT, hasExtension: null, hasProbe: false, canCrash: true, left: ['order-2', 'order-1'] };
  expect(recall('agent', AGENT, other).learnt).toEqual({ ...AGENT, canCrash: true, left: ['order-1', 'order-2'] });
});

test('a stored case of another role is not read, and teaches nothing', () => {
  expect(recall('saga', AGENT)).toEqual({ results: [undefined], learnt: recall('saga').learnt });
});
