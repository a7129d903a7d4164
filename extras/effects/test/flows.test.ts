/** Files with actions: those that are stored stay valid, bad ones are refused, and answers make the right claims. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { EFFECTS_FILE } from '../../../conformance/harness/effects-file/reader/read.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallOutcome, EffectState } from '../../../conformance/harness/events/events.ts';
import { expectationOf } from '../../../extras/effects/check/expectations.ts';
import { readDocument } from '../../../model/files/document.ts';

const textOf = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const problemsIn = (text: string) => {
  const read = readDocument(Buffer.from(text), EFFECTS_FILE);
  return read.ok ? [] : read.problems.map(({ reason, remedy }) => `${reason} ${remedy}`);
};

const GOLDEN = textOf('test/golden/effects-version-2.yaml');

it('the golden file is valid', () => {
  expect(problemsIn(GOLDEN)).toEqual([]);
});

it.each(['applications', 'services'])('the files of the guide %s are valid, and of version 3', (page) => {
  const blocks = textOf(`docs/extras/effects/${page}.md`).matchAll(/```yaml\n(format:[^`]*)```/g);
  const shown = [...blocks].map(([, text = '']) => text);
  expect(shown.length).toBeGreaterThan(0);
  for (const text of shown) {
    expect(text).toContain('\nversion: 3\n');
    expect(problemsIn(text)).toEqual([]);
  }
});

it.each([
  ['env: DATABASE_URL, ', '', /Nothing leads the program to this database/],
  ['\ndatabase:', '\n# database:', /"sql" needs a "database"/],
  ['"env:TEST_SERVER"', 'postgres://me:secret@db', /Put the URL into a variable/],
  ['version: 2', 'version: 4', /line 3.*Expected 3/],
  ['after: pay', 'after: pai', /The file has no "pai". The nearest known name is "pay"/],
  ['after: pay', 'after: refund', /comes after itself/],
  ['undoes: charge', 'undoes: charges', /no "charges"/],
  ['makes: [charge, seat]', 'makes: charge', /No action says what it does to seat/],
  ['unchangedAfter: refund', 'unchangedAfter: undo', /no "undo"/],
  ['{ cart: /data/addCart/id }', '{ order: /data/addCart/id }', /fills in \{order\} itself/],
  ['{ cart: /data/addCart/id }', '{ cart: id }', /does not say where the value is/],
  ['/state: paid', 'state: paid', /field that no answer has/],
  ['at: bank, call', 'at: banks, call', /no "banks"/],
  ['before: upgrade', 'before: upgrades', /no "upgrades"/],
  ['before: upgrade', 'once: true, before: upgrade', /has "once" and "before"/],
  ['makes: upgrade,', 'makes: mail,', /The books cannot show this action/],
  ['amount: cents, ', '', /No provider counts this amount/],
  ['after: pay, undoes', 'after: overdraw, undoes', /overdraw is never done/],
  ['after: pay, undoes', 'unpaid: true, undoes', /Nothing before it shows a page/],
  ['form: { user', 'body: 1, form: { user', /two bodies/],
])('%s as %s is refused', (right, wrong, problem) => {
  expect(GOLDEN).toContain(right);
  expect(problemsIn(GOLDEN.replace(right, wrong))[0]).toMatch(problem);
});

describe('the claim of some answers', () => {
  const STATES = { hold: 'held', pay: 'stands', undo: 'gone' } as const;
  /** "pay ok, undo ok" are one after the other, and "pay ok + undo ok" at once. */
  const attemptsIn = (story: string) =>
    story.split(', ').flatMap((moment, time, all) =>
      moment.split(' + ').map((text) => {
        const [name = '', outcome] = text.split(' ');
        const state = STATES[name as keyof typeof STATES];
        const claims: Action['claims'] = new Map(state ? [['e', state]] : name === 'checkout' ? [['f', 'stands']] : []);
        const action: Action = { name, routes: [], after: [], claims };
        const isPending = outcome === 'pending';
        return {
          action,
          name,
          verb: 'do' as const,
          order: 'o',
          claims: Object.fromEntries(claims),
          outcome: (isPending ? 'unknown' : outcome) as CallOutcome,
          isPending,
          hasLateWebhooks: text.endsWith(' late'),
          isRepeat: all.slice(0, time).some((earlier) => earlier.includes(name)),
          began: time,
          ended: time + 0.5,
        };
      }),
    );

  it.each<[EffectState, string, string]>([
    ['gone', 'pay ok', 'stands'],
    ['gone', 'pay refused', 'gone'],
    ['gone', 'pay unknown', 'open'],
    ['held', 'pay refused', 'uncommitted'],
    ['stands', 'undo refused', 'stands'],
    ['gone', 'undo refused', 'open'],
    ['gone', 'pay ok, undo ok', 'gone'],
    ['gone', 'pay ok, undo busy', 'open'],
    ['gone', 'pay ok, pay refused', 'stands'],
    ['gone', 'pay ok, pay unknown', 'stands'],
    ['gone', 'pay ok, undo ok, pay ok', 'settled'],
    ['gone', 'hold ok, pay ok + undo ok', 'settled'],
    ['gone', 'hold ok, pay ok + undo refused', 'stands'],
    ['gone', 'pay ok, other ok', 'open'],
    ['gone', 'pay ok, other ok, undo refused', 'open'],
    ['gone', 'other ok, pay ok', 'stands'],
    ['gone', 'pay pending, undo ok', 'gone'],
    ['gone', 'pay unknown, undo ok', 'open'],
    ['gone', 'pay pending + undo ok', 'open'],
    ['gone', 'pay pending, undo refused', 'open'],
    ['gone', 'checkout ok, pay refused', 'gone'],
    ['gone', 'checkout ok late, pay refused', 'open'],
    ['gone', 'checkout ok late, pay ok', 'stands'],
  ])('from %s, after %s, is %s', (opening, story, claim) => {
    const operations = attemptsIn(story);
    const spec = { actions: operations.map(({ action }) => action) } as unknown as Spec;
    expect(expectationOf('e', opening, operations, spec).state).toBe(claim);
  });
});
