/** The provider's lane is read from the messages of a real case, so that it notices if they change. */
import { beforeAll, expect, test } from 'vitest';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import { stepNumbers } from '../../../../properties/results/timeline-steps.ts';
import { html } from '../../../../reports/html/markup.ts';
import { providerTable, withProviderLane } from '../../../../reports/html/page/provider.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { textOf } from '../timelines.ts';

let timeline: Timeline;
let messages: string;
beforeAll(async () => {
  const { record, text } = await runConformance('sink', 'builtin:reference+takesANewKeyPerAttempt', {
    cases: ['crash-at-world-post-effect'],
  });
  const evidence = record?.checks.find(({ suite }) => suite === 'cases')?.shows[0];
  if (evidence?.timeline === undefined || evidence.messages === undefined) throw new Error(text);
  ({ timeline, messages } = { timeline: evidence.timeline, messages: evidence.messages });
});

const atProvider = (wire: string): readonly string[] => {
  const { events, parties } = withProviderLane(timeline, wire);
  return events.filter((event) => parties[event.with ?? -1]?.name === 'provider').map(({ text }) => text);
};

test('each effect goes to the provider with its amount and its key, and the steps keep their numbers', () => {
  expect(atProvider(messages)).toEqual([
    expect.stringMatching(/^reserves .*, key reservation 1 of /),
    expect.stringMatching(/^POSTS.*, 100\.00 EUR, key .*handle-1 1$/),
    expect.stringMatching(/^POSTS.*, 100\.00 EUR, key .*handle-1 2$/),
  ]);
  expect(stepNumbers(withProviderLane(timeline, messages))).toEqual(stepNumbers(timeline));
});

test('the table has each call with its answer, although a restarted sink uses its ids again', () => {
  expect(textOf(html`${providerTable(messages)}`.markup)).toMatch(
    /post child-1-1 100\.00 EUR \S+ 1 no answer .*post child-1-1 100\.00 EUR \S+ 2 accepted: effect-2/,
  );
});

test('no key is guessed where messages are missing, cut, or more than the effects', () => {
  const post = messages.split('\n').find((line) => line.includes('"world.post"')) ?? '';
  const third = `${messages}${post.replace('handle-1 1', 'handle-1 3')}\n`;
  const cut = messages.replace(post, post.slice(0, 80));
  for (const wire of [`… 3 earlier messages\n${messages}`, third, cut])
    expect(atProvider(wire).filter((text) => /^POSTS.*key/.test(text))).toEqual([]);
});
