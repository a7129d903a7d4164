import { expect, test } from 'vitest';
import { executeFault } from '../../../../conformance/harness/search/executor.ts';
import { alias, type CommonFault } from '../../../../conformance/harness/search/faults.ts';

test.each<readonly [CommonFault, string]>([
  ['reply-lost', 'carryOut answer'],
  ['request-lost', 'answer'],
  ['request-slow', 'wait carryOut answer'],
  ['reply-slow', 'carryOut wait answer'],
  ['kill-before', 'kill answer'],
  ['kill-after', 'carryOut kill answer'],
  ['kill-later', 'carryOut wait kill answer'],
  ['kill-at-reply', 'carryOut answer kill'],
])('%s is carried out as: %s, each step after the one before has ended', async (name, steps) => {
  const ended: string[] = [];
  /** An earlier step takes longer, so one that is not awaited ends out of order. */
  let turns = 20;
  const step = (what: string) => async () => {
    turns -= 5;
    for (let left = turns; left > 0; left--) await null;
    ended.push(what);
  };
  await executeFault(alias(name), {
    wait: step('wait'),
    carryOut: step('carryOut'),
    kill: step('kill'),
    answer: step('answer'),
  });
  expect(ended.join(' ')).toBe(steps);
});
