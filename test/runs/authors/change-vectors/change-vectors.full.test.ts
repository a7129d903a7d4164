/** The vectors of draft files. */
import { expect, test } from 'vitest';
import { gracePeriod, ONLY_THE_FIRST_ABORTS, vectorsOf } from './drafts.ts';

const example = (name: string): string => `examples/drafts/${name}.ts`;

test('the same drafts give the same vectors', () => {
  const first = vectorsOf('published', 'reference');
  expect(first.list.length).toBeGreaterThan(2);
  expect(vectorsOf('published', 'reference')).toEqual(first);
});

test('two drafts that differ only in the length of a timer get a wait between the two lengths', () => {
  const [vector] = vectorsOf(gracePeriod(1_000), gracePeriod(1_100)).list;
  const waitedMs = vector?.steps.reduce((sum, step) => sum + (step.do === 'advance' ? step.ms : 0), 0);
  expect(waitedMs).toBeGreaterThan(11_000);
  expect(waitedMs).toBeLessThan(11_100);
  expect(vector?.text.allowed).toEqual(['promised and released, log ABORT', 'posted, log COMMIT']);
});

test('a child with a machine of its own that is unchanged gets no vector', () => {
  const { list } = vectorsOf('reference', ONLY_THE_FIRST_ABORTS);
  expect(new Set(list.map(({ position }) => position))).toEqual(new Set(['middle']));
});

test.for(['cas-first', 'hold-escalation'])('%s changes nothing outside, and the report calls that no proof', (name) => {
  const { list, summary, notes } = vectorsOf('reference', example(name));
  expect(list).toEqual([]);
  expect(summary).toContain('That is no proof that sinks are unaffected.');
  expect(notes.find(({ label }) => label === 'Searched')?.text).toContain('up to 8 steps');
});

test.for([
  ['lease', ['EXTEND']],
  ['precommit', ['ACK', 'PRECOMMIT']],
  ['read-only-vote', ['REPORT{state:READ_ONLY}', 'VOTE.READ_ONLY']],
  ['ask-the-peers', ['POSTED', 'WHO_KNOWS', 'WHO_KNOWS to child']],
] as const)('%s needs messages that the wire lacks', ([name, messages]) => {
  expect(vectorsOf('reference', example(name)).missingMessages).toEqual(messages);
});

test('a draft that only adds roles concerns only those', () => {
  expect(vectorsOf('reference', example('quorum-log')).summary).toMatch(/the same child.*concerns only .*the role /);
});
