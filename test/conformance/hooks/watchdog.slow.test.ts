import { expect, test, vi } from 'vitest';
import { withWatchdog } from '../../../conformance/kit/hooks/watchdog.ts';
import { CALL, opened } from './opened.ts';

test('a program whose post is silent is replaced, although its lookup answers', async () => {
  const hooks = await opened('stdio:while read n hook _; do [ $hook = post ] || echo "$n done $$"; done', null, 200);
  const pid = () => vi.waitUntil(async () => Object(await hooks.lookUp(CALL)).reference, 20_000);
  const first = await pid();
  for (let round = 0; round < 3; round++) await Promise.all([hooks.post(CALL), pid()]);
  expect(await pid()).not.toBe(first);
  expect(() => process.kill(Number(first), 0)).toThrow('ESRCH');
});

/** Each letter is a round of five calls at once: `a` is answered, `s` is silent, `d` finds no listener. */
test.each([
  ['ssassass', []],
  ['sssssssss', [3, 9]],
  ['sssasss', [3, 7]],
  ['ddd', [3]],
])('the rounds %s lead to restarts after %j', async (rounds, expected) => {
  const restarts: number[] = [];
  let played = '';
  const send = withWatchdog(
    async () => (played.endsWith('d') ? Promise.reject({ code: 'ECONNREFUSED' }) : { outcome: 'unknown' }),
    async () => void restarts.push(played.length),
  );
  for (const round of rounds) {
    played += round;
    const signal = round === 's' ? AbortSignal.abort() : new AbortController().signal;
    await Promise.allSettled(Array.from({ length: 5 }, () => send('post', CALL, signal)));
  }
  expect(restarts).toEqual(expected);
});
