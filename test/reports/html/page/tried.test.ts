/** What a run tried is told by facts that the simulator counts, so their names have to agree. */
import { expect, test } from 'vitest';
import { html } from '../../../../reports/html/markup.ts';
import { effortSummary, FAULT_COUNTS } from '../../../../reports/html/page/tried.ts';
import { WITNESSES } from '../../../../sims/systems/composite/witnesses.ts';

test('every fault that a page names is one that the simulator counts', () => {
  const counted = WITNESSES.map(({ id }) => `seen: ${id}`);
  expect(Object.keys(FAULT_COUNTS).filter((name) => !counted.includes(name))).toEqual([]);
});

test('a page says how much was tried, and which faults came up', () => {
  const about = [
    { name: 'runs', value: 2000 },
    { name: 'seen: child crashed', value: 7 },
    { name: 'seen: message lost', value: 1 },
  ];
  expect(html`${effortSummary(about)}`.markup).toContain(
    '2,000 runs; among them 7 crashes of a child, 1 lost message.',
  );
});
