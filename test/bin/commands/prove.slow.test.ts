/** `finality prove` as its users meet it. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { type ProofResult, prove } from '../../../index.ts';
import { RUN_FORMATS } from '../../../reports/index.ts';
import { byLevel, fullRows, fullTest } from '../../level.ts';
import { searchTest, sizeOf } from '../../search.ts';
import { folder } from '../folder.ts';

const { finality, remove } = folder();
afterAll(remove);
const run = (line: string, ...more: string[]) => finality([...line.split(' '), ...more]);
const file = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const unbounded = (name: string) => file(`test/drafts/unbounded/${name}.ts`);
/** The faults that a test needs. `.ci/search` runs the default, which has all of them. */
const only = (faults: string) => sizeOf({ sample: faults === '' ? [] : ['--allow', faults], whole: [] });
const having = ({ properties }: ProofResult, wanted: string) =>
  properties.filter(({ verdict }) => verdict === wanted).map(({ property }) => property);

test('the reference is proved, and every format has its record', () => {
  const { code, out } = run('prove --json --events proof', ...byLevel({ run: ['--allow', 'usual'], full: [] }));
  const result: ProofResult = JSON.parse(out);
  expect(code).toBe(0);
  expect(having(result, 'left to verify')).toEqual([
    'REDRIVE',
    'RCPT',
    'EXTRA',
    'CAUSE',
    'COVER',
    'ANSWER',
    'CLOSE',
    'TB',
  ]);
  expect(having(result, 'proved')).toHaveLength(result.properties.length - 8);
  const where = (state: string) =>
    result.invariant.filter(({ states }) => states.includes(state)).map(({ given }) => given);
  expect(where('RELEASED')).toEqual(['log ABORT, a required child']);
  expect(where('EFFECTUATED')).toEqual(['log COMMIT, a required child', 'log COMMIT, an optional child']);
  for (const format of RUN_FORMATS) expect(run('report proof --format', format), format).toMatchObject({ code: 0 });
  expect(run('report proof --format html').out).toContain('invariant: log COMMIT');
});

fullTest('a property that never comes up does not count as passed, and a change that never does is named', () => {
  const { code, out } = run('prove --allow none --draft', file('examples/drafts/hold-escalation.ts'));
  expect(code).toBe(0);
  expect(out).toMatch(/Cross-check +300 seeded runs under the same faults/);
  expect(out).toMatch(
    /Not tested +no search or proof takes the transition of child in PREPARED\.HOLD on TIMER\.escalation/,
  );
  const { properties }: ProofResult = JSON.parse(run('prove --json --allow usual').out);
  const idle = properties.filter(({ exercised }) => exercised === false);
  expect(idle).toHaveLength(5);
  expect(run('prove --allow usual').out).toContain(`held: ${properties.length - 8 - 5} passed, 13 skipped`);
});

fullTest('a protocol of your own is proved, with a record that a policy can require', () => {
  const own = folder();
  const protocol = file('examples/protocols/trip.ts');
  expect(own.finality(['prove', protocol])).toMatchObject({ code: 0, out: expect.stringMatching(/Proved +WHOLE/) });
  own.finality('gate .finality/runs --write-policy policy.json'.split(' '));
  expect(own.finality('gate .finality/runs --policy policy.json'.split(' '))).toMatchObject({ code: 0 });
  rmSync(join(own.path, '.finality'), { recursive: true });
  own.finality(['prove', protocol, '--runs', '0']);
  expect(own.finality('gate .finality/runs --policy policy.json'.split(' '))).toMatchObject({
    code: 1,
    out: expect.stringContaining('seeded runs is 0'),
  });
  expect(own.finality(['prove', protocol, '--allow', 'loss'])).toMatchObject({ code: 64 });
  own.remove();
});

fullTest('a policy requires the proof, and notices one with fewer faults', () => {
  const own = folder();
  const gate = () => own.finality('gate .finality/runs --policy policy.json'.split(' '));
  own.finality('prove --allow child-crash,refusal'.split(' '));
  own.finality('gate .finality/runs --write-policy policy.json'.split(' '));
  expect(gate()).toMatchObject({ code: 0 });
  rmSync(join(own.path, '.finality'), { recursive: true });
  own.finality('prove --allow refusal'.split(' '));
  expect(gate()).toMatchObject({ code: 1, out: expect.stringContaining('child-crash') });
  own.remove();
});

test.each([
  ...fullRows([['reference', 'drafts/cas-first.ts', 'invoice-strict.composite.json', ['--allow', 'none']]]),
  ['gate-reference', 'gate-drafts/patience.ts', 'a2a/hotel.task.json', []],
])('a policy holds a file that extends %s to its switches and its document', (_base, draft, document, more) => {
  const own = folder();
  own.finality(['prove', file(`examples/${document}`), '--draft', file(`examples/${draft}`), ...more]);
  own.finality('gate .finality/runs --write-policy policy.json'.split(' '));
  const policy = readFileSync(join(own.path, 'policy.json'), 'utf8');
  own.remove();
  for (const member of ['"extends or switches"', '"document.']) expect(policy).toContain(member);
});

test.each([
  ['reference+M-17', 'none', 'NO-TIMEOUT-RELEASE'],
  ...fullRows([
    [unbounded('third-crash'), 'child-crash', 'T1'],
    ['published', 'usual', 'T1'],
    ['reference+M-14', 'usual', 'T1'],
    [unbounded('three-votes'), 'none', 'NoSplit'],
    ['gate-reference+M-62', '', 'GATE-LEAK'],
  ]),
])('%s is violated, with a counterexample that replays', (draft, faults, id) => {
  const { code, out } = run('prove --json --draft', draft, ...only(faults));
  const failure = (JSON.parse(out) as ProofResult).failures.find(({ property }) => property === id);
  expect([code, failure?.property]).toEqual([1, id]);
  expect(run(failure?.replay.replace('finality ', '') ?? '')).toMatchObject({
    code: 1,
    out: expect.stringContaining(id),
  });
});

fullTest(
  'a seeded run that violates a claim outside the proof fails the run, replays, and gets a no from the gate',
  () => {
    const draft = file('test/bin/commands/early-receipt.ts');
    const { code, out } = run('prove --json --allow none --log-access atomic --runs 50 --events early --draft', draft);
    const result: ProofResult = JSON.parse(out);
    expect([code, having(result, 'violated')]).toEqual([1, ['RCPT']]);
    expect(run(result.failures[0]?.replay.replace('finality ', '') ?? '')).toMatchObject({
      code: 1,
      out: expect.stringContaining('RCPT'),
    });
    run('prove --allow none --log-access atomic --runs 0 --events unchecked --draft', draft);
    expect(run('gate unchecked --write-policy early.json').code).toBe(0);
    expect(run('gate early --policy early.json')).toMatchObject({ code: 1, out: expect.stringContaining('RCPT') });
  },
);

for (const name of ['third-crash', 'three-votes'])
  searchTest(`the default search of verify passes ${name}`, () => {
    expect(run('verify --no-proofs --draft', unbounded(name))).toMatchObject({ code: 0 });
  });

fullTest('compare breaks a claim that fails only from four children on', () => {
  const { code, out } = run('compare --allow refusal reference', unbounded('three-votes'));
  expect([code, out]).toEqual([1, expect.stringMatching(/^broken +No split .*\bchild 4 answers PREPARED/ms)]);
});

fullTest('compare searches with more faults for a claim that has no proof', () => {
  const { code, out } = run('compare --allow child-crash reference', unbounded('third-crash'));
  expect([code, out]).toEqual([1, expect.stringMatching(/^broken +No split .*\(2 children and child-crash\)/m)]);
});

fullTest('compare says that a proof is lost where its searches see nothing', () => {
  const { out } = run('compare --allow none reference', unbounded('timer-put-off'));
  expect(out).toMatch(/^proof lost Closure.*Proofs +LOST: T2/ms);
  expect(out).toMatch(/breaks\s+TB;/);
});

fullTest('Theorem 1 needs no honest coordinator, and the verdict says that it allows a split', () => {
  const { code, out } = run('prove --draft reference+coordinator=rogue', ...only('none'));
  expect([code, out]).toEqual([0, expect.stringMatching(/Proved +T1 .*\nheld: [^\n]*does not exclude a split act/s)]);
});

test("the gate's rule of release is proved", async () => {
  const { ok, result } = await prove({
    draft: 'gate-reference',
    ...byLevel({ run: { document: file('examples/a2a/hotel.task.json') }, full: {} }),
  });
  expect([ok, having(result, 'proved')]).toEqual([true, ['GATE-LEAK', 'GATE-RELEASE', 'GATE-TIMEOUT']]);
});

fullTest('a timer that repeats start anew gives no closure, and breaks the bound on a promise', () => {
  const result = JSON.parse(run('prove --json --allow coordinator-crash --draft', unbounded('timer-put-off')).out);
  expect([having(result, 'not proved'), having(result, 'violated')]).toEqual([['T2'], ['TB']]);
});

test('a limit or an interruption is neither a proof nor a violation', async () => {
  const limited = await prove({ allow: 'none', maxViews: 10 });
  expect([limited.exitCode, having(limited.result, 'proved'), limited.result.failures]).toEqual([2, [], []]);
  const stopped = await prove({ signal: AbortSignal.abort() });
  expect([stopped.exitCode, having(stopped.result, 'proved')]).toEqual([130, []]);
});

test.each([
  ['ask-the-peers', 'proved'],
  ...fullRows([
    ['ask-the-peers-releases', 'violated'],
    ['log-that-forgets', 'proved'],
  ]),
])('NoSplit of %s, which needs the generic engine, is %s', (name, verdict) => {
  const options = ['--allow', 'log-outage', '--log-access', 'atomic', '--runs', '10', '--json'];
  const { out } = run('prove', '--draft', file(`examples/drafts/${name}.ts`), ...options);
  expect(JSON.parse(out).properties).toContainEqual(expect.objectContaining({ property: 'NoSplit', verdict }));
});

test.each<readonly [words: readonly string[], reason: string]>([
  [[file('examples/systems/two-phase.ts')], "a system of one's own cannot be proved"],
  [['--draft', 'saga-reference'], 'a saga cannot be proved'],
  [['--allow', 'crash'], 'there is no "crash"'],
])('%j is refused with the reason', (words, reason) => {
  const { code, err } = run('prove', ...words);
  expect([code, err.replace(/\s+/g, ' ')]).toEqual([64, expect.stringContaining(reason)]);
});
