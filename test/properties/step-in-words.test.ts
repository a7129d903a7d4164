import { expect, test } from 'vitest';
import type { Observation } from '../../model/observation.ts';
import { stepInWords } from '../../properties/step-in-words.ts';

const by = (party: string, more: object) =>
  ({ seq: 0, at: 0, composite: 'C', role: party === 'engine' ? 'engine' : 'child', party, ...more }) as Observation;

test('a step is told as what its party does, without what only repeats that', () => {
  expect(stepInWords([by('pay', { type: 'dropped' }), by('pay', { type: 'cannot.post' })])).toEqual({
    role: 'child',
    party: 'pay',
    phrases: ['declares that it cannot post'],
    text: 'declares that it cannot post',
  });
  expect(stepInWords([by('pay', { type: 'dropped' })])?.text).toBe('no longer has its reservation');
  expect(stepInWords([])).toBeUndefined();
});

test('a mishap is told of the party that it happens to', () => {
  expect(stepInWords([by('engine', { type: 'fault', fault: 'message lost', child: 'book' })])?.party).toBe('book');
});
