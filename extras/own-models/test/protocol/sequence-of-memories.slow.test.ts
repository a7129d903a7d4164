/** Symmetry must not hide a state that arises while the memories carry out an order one after the other. */
import { expect, test } from 'vitest';
import { defineProtocol, every, no, send, some, tell, verify } from '../../../../package/index.ts';

const abortingWith = (never: typeof CONDITIONS) =>
  defineProtocol({
    name: 'order',
    participants: 2,
    coordinator: {
      initial: 'undecided',
      states: { undecided: { on: { ABORT: { target: 'aborted', actions: tell('ABORT') } } }, aborted: {} },
    },
    memory: {
      initial: 'unheard',
      states: {
        unheard: { tags: 'unheard', on: { prepared: 'heard', ABORT: 'told' } },
        heard: { tags: 'heard', on: { ABORT: 'heard and told' } },
        told: { tags: 'told' },
        'heard and told': { tags: 'heard and told' },
      },
    },
    participant: {
      initial: 'working',
      states: { working: { on: { PREPARE: { target: 'prepared', actions: send('prepared') } } }, prepared: {} },
    },
    events: [
      { name: 'a participant prepares', to: 'participant', event: 'PREPARE' },
      { name: 'the coordinator gives up', to: 'coordinator', event: 'ABORT', after: 500 },
    ],
    properties: [{ id: 'ORDER', rule: 'the one is never told before the other', never }],
  });

const CONDITIONS = ['unheard', 'heard', 'told', 'heard and told'].flatMap((tag) => [some(tag), no(tag), every(tag)]);

test('every rule of two conditions has the same verdict with and without symmetry', async () => {
  const reductions = new Set<boolean>();
  for (const [index, first] of CONDITIONS.entries())
    for (const second of CONDITIONS.slice(index + 1)) {
      const protocol = abortingWith([first, second]);
      const { result } = await verify(protocol);
      const { result: plain } = await verify(protocol, { symmetry: false });
      expect(result.failures.length, JSON.stringify([first, second])).toBe(plain.failures.length);
      reductions.add(result.reductions.includes('symmetry'));
    }
  expect(reductions).toEqual(new Set([true, false]));
});
