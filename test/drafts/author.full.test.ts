/** What an author reads after an ordinary change. The drafts in `author/` are model-written. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';

const { finality, written, path, remove } = folder();
afterAll(remove);

const input = (name: string) => fileURLToPath(new URL(`author/${name}`, import.meta.url));
const example = (name: string) => pathInPackage(`examples/drafts/${name}.ts`);
const words = (line: string) => line.split(' ').filter(Boolean);
const compare = (draft: string, more = '', baseline = 'reference') =>
  finality(['compare', baseline, draft, '--workers', '1', ...words(more)]);
const verdictsIn = (out: string) => out.match(/^(proved|proof lost|passed|broken|undecided)\b/gm) ?? [];
const LOST_TO_LIES = /^broken +Theorem 1, dishonest coordinator/m;

describe('children that trust the coordinator', () => {
  const relay = 'reference+decision_trust=relay';
  const departures =
    '--accept-warnings violated-unclaimed:I1 violated-unclaimed:I2 violated-unclaimed:NO-TIMEOUT-RELEASE';

  test('lose Theorem 1 as the source states it', () => {
    const { code, out } = compare(relay);
    expect(out).toMatch(/^proved +Theorem 1 \(T1\)/m);
    expect(out).toMatch(LOST_TO_LIES);
    expect([code, out]).toEqual([1, expect.stringContaining('--accept dishonest-coordinator')]);
  });

  test('also if they trust a message that the draft has added', () => {
    const { code, out } = compare(input('own-go-ahead.ts'), '--allow rogue');
    expect([code, out]).toEqual([1, expect.stringMatching(LOST_TO_LIES)]);
    expect(out).toContain('sends GO_AHEAD');
  });

  test.each([
    [
      'the author accepts that',
      relay,
      `--allow rogue --accept dishonest-coordinator ${departures}`,
      'reference',
      'you accept that',
    ],
    ['--allow excludes lies', relay, `--allow none ${departures}`, 'reference', 'does not name the fault "rogue"'],
    [
      'the first draft has lost it',
      `${relay}+drive_all=false`,
      '--allow rogue --accept-warnings lost-proof:dishonest-coordinator',
      relay,
      'the first draft breaks it too',
    ],
    [
      'no log decides',
      example('two-phase-commit'),
      '--accept-warnings lost-proof:T2',
      'reference',
      'only if a log decides',
    ],
    [
      'atomicity is not claimed',
      written('modest.json', JSON.stringify({ extends: relay, claims: ['effects'] })),
      '--allow rogue',
      'reference',
      'does not claim it',
    ],
  ])('pass if %s', (_, draft, more, baseline, why) => {
    const { code, out } = compare(draft, more, baseline);
    expect([code, out]).toEqual([0, expect.stringMatching(new RegExp(`dishonest coordinator \\(T1\\) .*${why}`))]);
  });
});

test.each(['', '--max-states 2000'])('presumed abort breaks Theorem 1 %s', (limit) => {
  const { code, out } = compare(input('presumed-abort.ts'), `${limit} --json`);
  const { claims, properties } = JSON.parse(out) as ComparisonResult;
  expect(claims).toContainEqual(expect.objectContaining({ claim: 'Theorem 1', verdict: 'broken' }));
  expect([code, properties.find(({ property }) => property === 'T1')?.change]).toEqual([1, 'broken']);
});

test('a broken theorem is printed when it is found, and an interruption keeps it', async () => {
  const child = spawn(process.execPath, [...COMMAND, 'compare', 'reference', example('hold-escalation-releases')], {
    cwd: path,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
    if (/^broken/m.test(out) && !child.killed) child.kill('SIGINT');
  });
  const [code] = await once(child, 'close');
  expect([code, out]).toEqual([130, expect.stringMatching(/^broken +Theorem 1 .*Closure.*violates T1.*interrupted/ms)]);
  expect(finality(words('report latest --format junit')).out).toMatch(/name="all of it ran">\s*<error/);
});

describe('a safe change', () => {
  test('has its proofs, and says how to accept its departure', () => {
    const { code, out } = compare(input('one-extension.ts'));
    expect([code, verdictsIn(out)]).toEqual([1, Array(5).fill('proved')]);
    expect(out).toMatch(
      /^ {2}TB {2}A prepare is answered.*violates TB.*\nIf you mean this, run the command with --accept TB$/ms,
    );
  });

  test('passes once that departure is accepted, and only that one', () => {
    const accepting = (id: string) => compare(input('one-extension.ts'), `--allow coordinator-crash --accept ${id}`);
    expect(accepting('TB')).toMatchObject({ code: 0, out: expect.stringContaining('TB  (accepted)') });
    expect(accepting('I2').code).toBe(1);
  });

  test.each(['follow-a-peer.ts', 'last-agent.ts'])('%s keeps Theorem 1', (file) => {
    expect(compare(input(file), '--allow log-outage').out).toMatch(/^proved +Theorem 1 \(T1\)/m);
  });

  test('keeps its proofs although its searches are cut short', () => {
    const { code, out } = compare('reference+drive_all=true', '--max-states 20');
    expect([code, verdictsIn(out)]).toEqual([2, Array(5).fill('proved')]);
  });
});

test.each([
  ['T1', 'is the claim "Theorem 1"'],
  ['DUP', 'is the claim "No double post"'],
  ['TBB', 'no rule "TBB"'],
  ['GATE-KEY', 'no rule'],
])('--accept %s is refused', (id, why) => {
  expect(compare('published', `--accept ${id}`)).toMatchObject({ code: 64, err: expect.stringContaining(why) });
});

test('the delegation gate is compared in the same way', () => {
  const { code, out, err } = compare(
    input('timer-writes-off.ts'),
    `--on ${pathInPackage('examples/a2a/hotel.task.json')}`,
    'gate-reference',
  );
  expect([code, verdictsIn(out).slice(0, 3)]).toEqual([1, Array(3).fill('broken')]);
  expect(out).toMatch(/^ {2}GATE-WRITEOFF /m);
  expect(err).toContain('"writeoff.decided" does not count after TIMER.grace');
});

describe('a change of the log', () => {
  const sends = readFileSync(input('forget-after-acks.ts'), 'utf8').replace(
    "call({ operation: 'forget' })",
    "sendTo('log', { type: 'FORGET' })",
  );

  test.each([input('forget-after-acks.ts'), input('epochs.ts'), written('sends.ts', sends)])(
    'that the built-in log cannot take is shown the way (%#)',
    (file) => {
      const { code, err } = finality(['draft', 'show', file]);
      expect([code, err]).toEqual([65, expect.stringMatching(/log-that-forgets\.ts\s+and\s+log-with-epochs\.ts/)]);
    },
  );

  test('that forgets keeps Theorem 1 only under an honest coordinator', () => {
    const { out } = compare(example('log-that-forgets'), '--allow rogue=2');
    expect(out).toMatch(/^proved +Theorem 1 \(T1\)/m);
    expect(out).toMatch(LOST_TO_LIES);
  });

  test('with epochs survives a second coordinator', () => {
    const { out } = compare(example('log-with-epochs'), '--allow second-coordinator');
    expect(out).toMatch(/^undecided +Theorem 1, dishonest coordinator .* does not name the fault "rogue"$/m);
    expect(verdictsIn(out)).toEqual(['undecided', ...Array(4).fill('proved')]);
  });
});

test('the rules of the delegation gate are listed like the others', () => {
  expect(finality(words('list rules')).out).toMatch(/^onTimeout +keep the budget, free the budget +M-63 /m);
  expect(JSON.parse(finality(words('list rules --json')).out)['gate-onTimeout'].reference).toBe('keep the budget');
});

test("the review's run for A6 comes after a COMMIT", () => {
  const [question] =
    /\(AMB-19\)\n.*?\n##/s.exec(readFileSync(pathInPackage('docs/generated/findings.md'), 'utf8')) ?? [];
  expect(question).toMatch(/writes COMMIT: won.*`Abort\(C\)` demands no release/s);
});

test('the editable chart has the ids, guards and passing states that a draft names', () => {
  expect(finality(words('draft show reference --editable child')).out).toMatch(
    /guard: 'the TTL has expired'.*POST_DUE: /s,
  );
  expect(finality(words('draft show gate-reference --editable delegator')).out).toContain("id: 'record'");
});

test('a field named token erases no word of the report', () => {
  const logs = readdirSync(input('ring')).map((file) => input(`ring/${file}`));
  const { code, out } = finality(['check', ...logs, '--system', input('safra.ts'), '--complete']);
  expect([code, out]).toEqual([0, expect.stringMatching(/token:\s+not\s+reported/)]);
});

test('a draft that builds alternatives with one function is refused for the one that it does not return', () => {
  const { code, err } = finality([
    'verify',
    '--draft',
    input('alternatives.ts'),
    ...words('--allow none --children 2 --runs 0 --no-closure'),
  ]);
  expect([code, err]).toEqual([65, expect.stringContaining('is not returned')]);
});

test('a protocol with a harmless further argument passes only once its warning is accepted', () => {
  const trip = readFileSync(pathInPackage('examples/protocols/trip.ts'), 'utf8').replace(
    "some('booked')",
    "some('booked', 'a supplier has booked')",
  );
  const verify = (...more: string[]) => finality(['verify', written('trip.ts', trip), ...more]);
  expect(verify()).toMatchObject({ code: 2, err: expect.stringContaining('takes 1 argument') });
  expect(verify('--accept-warnings', 'surplus-argument').code).toBe(0);
});
