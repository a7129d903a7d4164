/** A run as a page: the verdict first, each cause once, and nothing that a target says becomes part of the page. */
import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { Check, Evidence } from '../../../../reports/check.ts';
import { conclusionOf } from '../../../../reports/checks.ts';
import { checksToReport } from '../../../../reports/formats/judged-checks.ts';
import { runPage } from '../../../../reports/html/index.ts';
import type { RunRecord } from '../../../../reports/run/record.ts';
import { harmOf, pattern } from '../../../sentences.ts';
import { anyRun } from '../../formats/any-run.ts';
import { ASSETS } from '../assets.ts';
import { TIMELINE, textOf } from '../timelines.ts';

const means = {
  assets: ASSETS,
  meaningOf: (code: string) => (/^(CEF-|I1|LIN|M-)/.test(code) ? `what ${code} says` : undefined),
  clausesOf: (property: string) => (property === 'I1' ? ['CEF-THM-I1'] : property === 'LIN' ? ['CEF-LOG-01'] : []),
};

const EVIDENCE: Evidence = {
  id: 'I1-1',
  label: 'I1',
  rule: 'A child posts only after it has itself read COMMIT.',
  clauses: ['CEF-THM-I1'],
  where: { name: 'draft', value: 'reference+M-20' },
  seen: [],
  schedule: [{ text: 'pay answers PREPARED', from: 'pay', to: null }],
  fix: null,
  file: null,
  replay: 'finality replay I1-1',
  timeline: TIMELINE,
};

const check = (name: string, more: Partial<Check> = {}): Check => ({
  suite: 'properties',
  subject: 'reference',
  name,
  required: true,
  verdict: 'held',
  why: 'exercised 9 times',
  shows: [],
  ...more,
});
const broken = (name: string, evidence: Partial<Evidence> = {}): Check =>
  check(name, { verdict: 'violated', why: 'violated in 3 runs', shows: [{ ...EVIDENCE, label: name, ...evidence }] });

const pageOf = (...checks: readonly Check[]): string => runPage(runOf(...checks), means);

function runOf(...checks: readonly Check[]): RunRecord {
  const conclusion = conclusionOf(checks);
  return {
    header: {
      kind: 'campaign',
      release: '0.1.0',
      job: null,
      artifact: 'act.json',
      files: [],
      build: 'files',
      plan: {},
      shard: null,
    },
    units: [],
    about: [{ name: 'runs', value: 4000 }],
    checks,
    end: { conclusion, exitCode: conclusion === 'held' ? 0 : conclusion === 'violated' ? 1 : 2 },
  };
}

const heading = (page: string): string => textOf(page.match(/<h1.*?<\/h1>/s)?.[0] ?? '');
const part = (page: string, id: string): string =>
  page.match(new RegExp(`<section[^>]* id="${id}".*?</section>`, 's'))?.[0] ?? '';

describe('the first screen of a page', () => {
  test('says that everything holds only if it does', () => {
    expect(heading(pageOf(check('T1'), check('I1')))).toBe('✓ Held: 2 checks passed.');
    const warned = check('cancel', { suite: 'cases', shows: [{ ...EVIDENCE, seen: ['the booking stands'] }] });
    expect(heading(pageOf(check('T1'), warned))).toBe('✓ Held: 2 checks passed, with 1 warning.');
    expect(heading(pageOf(check('T1'), check('I1', { verdict: 'not exercised' })))).toBe(
      '? Inconclusive: nothing failed, but 1 check could not be judged.',
    );
  });

  test('says how many checks fail, and that they fail in one way', () => {
    expect(heading(pageOf(broken('T1'), broken('I1'), check('LIN')))).toBe(
      '✗ Violated: 2 checks failed, with 1 cause.',
    );
  });

  test('names what was required and not judged, and counts what was not required', () => {
    const never = { verdict: 'not exercised', why: 'never on hold' } as const;
    const page = pageOf(check('T1'), check('HOLD', never), check('T2', { ...never, required: false }));
    const [masthead = ''] = page.split('</header>');
    expect(textOf(masthead)).toContain('1 passed 1 skipped 1 not judged');
    expect(textOf(masthead)).toMatch(/Required, and not judged: HOLD : never on hold$/);
    expect(textOf(part(page, 'checks'))).toContain('skipped T2 never on hold');
  });

  test('says in words what the draft changes', () => {
    const about = [{ name: 'draft', value: 'reference+M-20' }];
    expect(textOf(runPage({ ...runOf(check('T1')), about }, means))).toContain('draft reference+M-20 (what M-20 says)');
  });
});

describe('the causes on a page', () => {
  test('are one if 60 checks fail in the same way, and its example is the clearest of them', () => {
    const far = { ...TIMELINE, witnesses: [1, 6] };
    const others = Array.from({ length: 59 }, (_, index) => broken(`P${index}`, { timeline: far }));
    const page = pageOf(...others, broken('I1'));
    expect(page.match(/<section class="cause"/g)).toHaveLength(1);
    const cause = textOf(part(page, 'cause-1'));
    expect(cause).toMatch(pattern`^This rule is broken, and 59 more checks with it ${harmOf('I1')}.* I1`);
    expect(cause).toContain('I1: A child posts only');
    expect(cause).toContain('5 pay CAS refused: log holds ABORT 6 pay POSTS');
    expect(cause).toContain('Replay finality replay I1-1');
  });

  test('count a case and the clause that it breaks once, and say what was expected', () => {
    const seen = ['CEF-COD-02: it is refused with EF-023'];
    const shown = { where: { name: 'case', value: 'second-handle' }, clauses: ['CEF-COD-02'], seen };
    const clause: Check = { ...broken('CEF-COD-02', shown), suite: 'clauses' };
    const page = pageOf(clause, { ...broken('second-handle', shown), suite: 'cases' });
    expect(heading(page)).toBe('✗ Violated: 1 check failed.');
    expect(page.match(/<section class="cause"/g)).toHaveLength(1);
    expect(textOf(part(page, 'cause-1'))).toContain('What the broken rules demand CEF-COD-02 what CEF-COD-02 says');
    expect(textOf(part(page, 'cause-1'))).toContain('Seen it is refused with EF-023');
  });

  test('begin with what became real, before wrong words that more checks complain of', () => {
    const words = { ...TIMELINE, witnesses: [5], events: TIMELINE.events.slice(0, 6) };
    const page = pageOf(
      broken('A', { timeline: words }),
      broken('B', { timeline: words }),
      broken('I1', { timeline: { ...TIMELINE, witnesses: [6] } }),
    );
    expect(textOf(part(page, 'cause-1'))).toMatch(pattern`^1 of 2: This rule is broken ${harmOf('I1')}.* I1`);
  });

  test('show two drafts side by side, up to the step where they part', () => {
    const schedule = ['answers PREPARED', 'takes ABORT for COMMIT'].map((text) => ({ text, from: 'pay', to: null }));
    const other = { draft: 'reference', common: 1, instead: ['releases'] };
    const sides = pageOf(broken('I1', { schedule, other })).match(/<table class="sides">.*?<\/table>/s)?.[0] ?? '';
    expect(textOf(sides)).toContain('1 answers PREPARED the same 2 takes ABORT for COMMIT releases');
  });

  test('keep the messages on the wire of a failed case', () => {
    expect(textOf(pageOf(broken('I1', { messages: '> {"method":"sink.commit"}\n< {"result":{}}\n' })))).toContain(
      'Messages on the wire (2) > {"method":"sink.commit"} < {"result":{}}',
    );
  });
});

describe('the tables of a page', () => {
  test('say of how many runs some violate a property', () => {
    expect(textOf(part(pageOf(broken('T1'), check('I1')), 'checks'))).toMatch(
      /failed T1 .* violated in 3 runs of 4,000 .* I1 what I1 says exercised 9 times$/,
    );
  });

  test('begin with the mutations that survived', () => {
    const mutation = { suite: 'mutations' } as const;
    const survivor = check('M-07 is noticed', { ...mutation, verdict: 'violated', why: 'nothing falls because of it' });
    const page = pageOf(check('M-01 is noticed', mutation), survivor);
    expect(textOf(part(page, 'mutations'))).toMatch(/^1 mutation survived .* M-07 is noticed nothing falls/);
    expect(textOf(part(page, 'checks'))).toMatch(/failed M-07 is noticed .* passed M-01 is noticed/);
  });

  test('have the clause that is broken first, and every other one with its words and what judges it', () => {
    const table = textOf(part(pageOf(broken('I1'), check('LIN of C1')), 'clauses'));
    expect(table).toMatch(
      /^Clauses of the draft that are broken 1 .* CEF-THM-I1 what CEF-THM-I1 says ✗ I1 1 more clause/,
    );
    expect(table).toContain('CEF-LOG-01 what CEF-LOG-01 says ✓ LIN');
  });

  test('say what each check demands, also if everything holds', () => {
    expect(textOf(part(pageOf(check('LIN of C1')), 'checks'))).toContain(
      '✓ passed LIN of C1 what LIN says exercised 9 times',
    );
  });

  test('list the cases that do not apply to a target under test, last, with the reason', () => {
    const beyond = check('decisions-expire', {
      suite: 'cases',
      required: false,
      verdict: 'not exercised',
      why: 'it keeps all',
    });
    const page = part(pageOf(beyond, check('first-write', { suite: 'cases' })), 'checks');
    expect(textOf(page)).toMatch(/^All cases 2 .* passed first-write .* skipped decisions-expire it keeps all$/);
  });

  test('link each failed check to its schedule', () => {
    const page = pageOf(broken('I1'), broken('I1 again', { label: 'I1' }));
    const links = [...part(page, 'checks').matchAll(/href="#([^"]+)"/g)].map(([, id]) => id);
    expect(links).toEqual(['cause-1', 'cause-1-1']);
    for (const id of links) expect(page).toContain(` id="${id}"`);
  });

  test('have the duration of each case that was measured', () => {
    const run = runOf(...['quick', 'slow', 'constructor'].map((name) => check(name, { suite: 'cases', why: 'fine' })));
    const envelope = {
      startedAt: 0,
      endedAt: 14_000,
      host: 'h',
      runtime: 'v20',
      durations: { quick: 12, slow: 2_340 },
    };
    const page = runPage(run, { ...means, envelope });
    expect(textOf(page)).toContain('3 passed in 14.0 s');
    expect(textOf(part(page, 'checks'))).toMatch(/quick fine 12 ms .* slow fine 2.3 s .* constructor fine$/);
    expect(part(runPage(run, means), 'checks')).not.toContain('class="time"');
  });

  test('explain the terms and codes that the page uses, and no others', () => {
    const codes = textOf(part(pageOf(broken('I1', { rule: 'In HOLD it reports CEF-1.' })), 'codes'));
    expect(codes).toContain('HOLD The decision log cannot be reached');
    expect(codes).not.toContain('tombstone');
  });
});

const OURS =
  /^(?:a|!doctype|html|head|meta|link|title|style|body|svg|defs|marker|path|g|circle|rect|line|use|script|header|main|nav|section|details|summary|figure|figcaption|div|aside|table|caption|thead|tbody|tr|th|td|ul|ol|li|dl|dt|dd|h[1-4]|p|pre|code|span|small|strong|b|i|em|mark|bdi)$/;

describe('whatever a target says', () => {
  test.prop([anyRun], { numRuns: 100 })('stays text: no element, request or hidden character', (run) => {
    const page = runPage(run, means);
    const tags = [...page.matchAll(/<\/?([^\s/>]+)/g)].map(([, tag = '']) => tag.toLowerCase());
    expect(tags.filter((tag) => !OURS.test(tag))).toEqual([]);
    expect(tags.filter((tag) => tag === 'script')).toHaveLength(4);
    expect(page).not.toMatch(/\s(?:src|href)="(?!#|data:)/);
    expect(page.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    expect(heading(page).toLowerCase()).toContain(`${conclusionOf(checksToReport(run))}:`);
  });

  test('is shown as it was said, also in a diagram', () => {
    const hostile = '</script><img src=x onerror=alert(1)>\u202e';
    const parties = TIMELINE.parties.map((party) => ({ ...party, name: hostile }));
    const page = pageOf(broken(hostile, { timeline: { ...TIMELINE, parties } }));
    expect(page).not.toContain('<img');
    expect(page.match(/<\/script>/g)).toHaveLength(2);
    expect(textOf(part(page, 'cause-1'))).toContain('</script><img src=x onerror=alert(1)>\\u{202e}');
  });
});
