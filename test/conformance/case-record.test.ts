import { expect, test } from 'vitest';
import { SINK } from '../../conformance/roles/sink/role.ts';
import { recalledCase } from '../../conformance/runner/case-record.ts';

test('a case that was kept before there were timelines and messages is known again', () => {
  const subject = SINK.subject();
  const failed = [{ clause: 'CEF-TIM-01', saw: 'its timer fired, and it did not ask the log' }];
  const verdict = { verdict: 'failed' } as const;
  const result = { id: 'a', title: 'b', verdict, failed, kept: [], violated: [], schedule: [], hint: 'c' };
  const notes = { identity: null, isDriven: true, hopeless: null, now: 0 };
  const kept = { result, notes: { ...notes, oddities: [] }, learnt: subject.learnt() };
  const known = { ...notes, answers: false, oddities: new Set<string>() };
  expect(recalledCase('a', kept, known, subject)).toEqual(result);
});
