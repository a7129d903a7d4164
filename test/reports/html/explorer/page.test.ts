/** The page of a place in an exploration, as markup: what it offers, and that names stay text. */
import { describe, expect, it } from 'vitest';
import type { ExploredPlace, NextStep } from '../../../../properties/results/exploration.ts';
import { type ExplorerPageContext, explorerPage } from '../../../../reports/html/explorer/page.ts';
import { harmOf, pattern } from '../../../sentences.ts';
import { ASSETS } from '../assets.ts';
import { textOf } from '../timelines.ts';

const STEP: NextStep = {
  step: 'deliver PREPARE to pay',
  text: 'pay: reads the log',
  party: 'pay',
  lead: 'reads the log',
  follows: '',
  isDelivery: true,
  accessesLog: true,
  isMishap: false,
  violates: [],
  goodEnd: 'ahead',
};

const PLACE: ExploredPlace = {
  subject: 'C17',
  draft: 'reference',
  taken: [3, 1],
  timeline: {
    clock: 'steps',
    parties: [
      { name: 'coordinator', role: 'coordinator' },
      { name: 'pay', role: 'child' },
    ],
    properties: ['T1'],
    events: [
      { seq: 0, at: 0, party: 0, kind: 'other', text: 'begins', states: [[1, 'FRESH']] },
      { seq: 1, at: 1, party: 1, kind: 'other', text: 'promises', states: [[1, 'PREPARED']] },
      { seq: 2, at: 2, party: 1, kind: 'effect', text: 'POSTS', states: [[1, 'POSTED']] },
    ],
    omitted: 0,
    witnesses: [],
    charts: [],
  },
  violated: [],
  goodEnd: 'ahead',
  next: [STEP, { ...STEP, text: 'pay: crashes', lead: 'crashes', isMishap: true }],
  underway: [{ party: 'pay', what: ['DECISION ABORT'] }],
};

const pageOf = (change: Partial<ExploredPlace>, more: Partial<ExplorerPageContext> = {}) =>
  explorerPage(
    { ...PLACE, ...change },
    { of: 2, origin: undefined, assets: ASSETS, meaningOf: () => undefined, ...more },
  );

describe('the page of a place', () => {
  it('links each possible step to the place after it, and undoes the last one', () => {
    const page = pageOf({});
    expect(page).toContain('<a class="button step" href="/?of=2&amp;steps=3.1.0">reads the log</a>');
    expect(page).toContain('step fault" href="/?of=2&amp;steps=3.1.1"><em>fault</em> crashes</a>');
    expect(page).toContain(' href="/?of=2&amp;steps=3" accesskey="u">');
  });

  it('shows what the last step has changed, and what is on its way', () => {
    expect(textOf(pageOf({}))).toContain('pay POSTED was PREPARED Pending: DECISION ABORT reads the log fault crashes');
  });

  it('is never green, and offers the way to a violation', () => {
    const page = pageOf({}, { ahead: { kind: 'found', steps: [1, 4, 0], violates: ['T1'] } });
    expect(page).toContain('class="masthead neutral"');
    expect(textOf(page)).toContain('T1 can be violated in 3 steps from here.');
    expect(page).toContain('steps=3.1.1" accesskey="n">Take the next step');
    expect(page).toContain('steps=3.1.1.4.0">Go to the violation');
    expect(textOf(page)).toContain('fault crashes on the way to a violation');
  });

  it('does not pass a search that was cut short for a complete one', () => {
    const page = pageOf({}, { ahead: { kind: 'unknown', depth: 6, canGoFurther: true } });
    expect(textOf(page)).toContain('No violation within 6 steps from here; longer schedules were not searched.');
    expect(page).toContain('steps=3.1&amp;search=further');
  });

  it("has every participant of a protocol before it has moved, and its author's names for steps", () => {
    const words = { step: 'a supplier holds a place', party: 'participant 2', lead: 'takes HOLD' };
    const next = [{ ...STEP, ...words, isDelivery: false }];
    const protocol = { parties: ['coordinator', 'participant 1', 'participant 2'], initial: 'free' };
    expect(textOf(pageOf({ next }, { protocol }))).toContain(
      'participant 1 free participant 2 free a supplier holds a place takes HOLD',
    );
  });

  it('puts a step on the card of its party, whatever its words are', () => {
    const step = { ...STEP, text: 'coordinator: a, b: c', lead: 'coordinator: a, b', follows: 'c', accessesLog: false };
    const page = pageOf({ next: [step, { ...step, party: undefined, lead: 'pay is cut off' }] });
    expect(page).toContain('>coordinator: a, b <small>c</small></a>');
    expect(textOf(page)).toContain('Pending: DECISION ABORT coordinator: a, b c Other steps pay is cut off');
  });

  it('gives a card to a party that has not taken part yet', () => {
    const page = pageOf({ next: [{ ...STEP, party: 'operator', lead: 'tries CAS ABORT' }] });
    expect(textOf(page)).toContain('operator tries CAS ABORT');
    expect(page).not.toContain('Other steps');
  });

  it('says once that no good end is left, and at a step only if that one would lose it', () => {
    const next = [{ ...STEP, goodEnd: 'lost' } as const];
    expect(pageOf({ next })).toContain('no good end after it');
    const lost = pageOf({ next, goodEnd: 'lost' });
    expect(lost).toContain('no good end can be reached any more');
    expect(lost).not.toContain('no good end after it');
  });

  it('states the worst harm before any id', () => {
    expect(pageOf({ violated: ['I1', 'T1'] })).toMatch(RegExp(pattern`<h1>${harmOf('T1')} \(I1, T1\)</h1>`, 'i'));
  });

  it('offers a failure file only if something is violated', () => {
    expect(pageOf({})).not.toContain('/failure.json');
    expect(pageOf({ violated: ['T1'] })).toContain(' href="/failure.json?of=2&amp;steps=3.1" download>');
  });

  it('shows hostile names as text', () => {
    const hostile = '</script><img src=x onerror=alert(1)>';
    const page = pageOf(
      { subject: hostile, draft: hostile, next: [{ ...STEP, lead: hostile, follows: hostile }] },
      { origin: hostile },
    );
    expect(page).not.toContain('<img');
    expect(page.match(/<\/script>/g)).toHaveLength(2);
  });
});
