import { expect, test } from 'vitest';
import { indexOfLastPoll } from '../../../../conformance/hooks/provider/polls.ts';

test.each([
  ['capture get get', 1],
  ['capture capture', 0],
  ['capture get capture get', 1],
  ['get', undefined],
  ['get capture get', undefined],
  ['capture get get cancel get', undefined],
])('after the requests "%s", the reply to repeat has the index %s', (requests, index) => {
  expect(indexOfLastPoll(requests.split(' '))).toBe(index);
});
