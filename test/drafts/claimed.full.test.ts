/** `compare` claims no more than it has checked, and shows the change. The drafts in `author/` are model-written. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { folder } from '../bin/folder.ts';
import { KNOWN } from '../known.ts';
import { causeOf, pattern } from '../sentences.ts';

const { finality, written, remove } = folder();
afterAll(remove);

const input = (name: string): string => fileURLToPath(new URL(`author/${name}.ts`, import.meta.url));
const run = (line: string) => finality(line.split(' '));
/** Below the default of `--max-states`, the proofs of the other rules are not compared. */
const compare = (draft: string, more: string) =>
  run(`compare reference ${draft} --workers 1 --max-states 100000 ${more}`);
const report = (format: string): string => run(`report latest --format ${format}`).out;
const stepsIn = (out: string): readonly string[] =>
  [...out.matchAll(/^[ >] +\d+ {2}(.+?)(?: {2}|$)/gm)].map(([, step = '']) => step);
const wordsOfPage = (page: string): string =>
  page
    .replace(/<(script|style|details)[\s\S]*?<\/\1>/g, '')
    .replace(/<[^>]+>/g, ' ')
    .replaceAll('&quot;', '"')
    .replace(/\s+/g, ' ');

describe('a child that only another child can free', KNOWN, () => {
  test('breaks closure in compare, with a lost message and a crash', () => {
    const { code, out } = run(`compare reference ${input('one-aborter')} --accept TB --workers 1`);
    expect([code, out]).toEqual([1, expect.stringMatching(/^broken +Closure .*loss \+ coordinator-crash/m)]);
  });

  test('and in verify', () => {
    const { out } = run(`verify --draft ${input('one-aborter')} --children 2 --allow none --runs 0 --json`);
    expect(JSON.parse(out).properties).toContainEqual(expect.objectContaining({ property: 'T2', verdict: 'violated' }));
  });
});

test('a guard that counts in a variable gets no proof', KNOWN, () => {
  const { code, out, err } = compare(input('hundred-reads'), '--allow none');
  expect([code, out, err]).toEqual([65, '', expect.stringMatching(/READ.unknown.*keeps state outside its context/s)]);
});

test('a spare transition leaves the draft undecided, and every "proved" names it', () => {
  const source = readFileSync(input('hundred-reads'), 'utf8').replace('++failedReads > 100', 'false');
  const spare = written('spare.ts', source);
  const { code, out } = compare(spare, '--allow none');
  const caveat = 'never ran: child in PREPARED.HOLD.reading on READ.unknown';
  const proved = [...out.matchAll(/^proved .*/gm), ...report('markdown').matchAll(/\| proved \|.*/g)].map(
    ([line]) => line,
  );
  expect([code, proved]).toEqual([2, Array(8).fill(expect.stringContaining(caveat))]);
  const proof = run(`prove --draft ${spare} --allow none --log-access atomic --runs 0`);
  expect(proof.out.replace(/\s+/g, ' ')).toMatch(new RegExp(`Proved T1 [^:]*${caveat}`));
});

test('a gate that accepts an unsigned acknowledgment breaks the claim about a signed one', KNOWN, () => {
  const task = pathInPackage('examples/a2a/hotel.task.json');
  const { code, out } = run(`compare gate-reference gate-reference+evidence_binding=as_coded --on ${task} --workers 1`);
  expect([code, out]).toEqual([1, expect.stringMatching(/^broken +The delegation gate/m)]);
});

describe('the messages that a draft adds', () => {
  test('are named in one run, which all forms show between the claims and the clauses', () => {
    const { code, out } = compare(input('withdraw'), '--allow none');
    const steps = stepsIn(out);
    expect([code, steps.join('\n')]).toEqual([
      1,
      expect.stringMatching(
        /sends WITHDRAW\n.*receives WITHDRAW from child.*sends WITHDRAWN to child.*receives WITHDRAWN/s,
      ),
    ]);
    expect(out).toMatch(/^change +.*WITHDRAW.*\nbroken +Theorem 1.*\nClauses to rewrite:(\n {2}.*)+\n$/s);
    for (const form of [report('markdown'), wordsOfPage(report('html')), report('text')]) {
      expect(form).toMatch(/The change breaks.*The change\b.*The claims.*A run that violates T1.*Clauses to rewrite/s);
      expect(form).toContain(`A run that violates T1, in ${steps.length} steps`);
      for (const step of steps) expect(form).toContain(step);
      expect(form).not.toMatch(
        pattern`¦|${causeOf('composite/acted-at-restart')}|${causeOf('composite/unclear-answer-acted-on')}`,
      );
    }
  });

  test('are the cause of what they lead to, also in a failure file of 0.9.0, which lacks them', () => {
    const failure = input('withdraw').replace(/ts$/, 'failure.json');
    const cause = causeOf('composite/acted-on-added-message', {
      child: 'notify',
      did: 'released',
      message: 'WITHDRAWN',
    });
    expect(run(`replay ${failure} --draft ${input('withdraw')}`).out).toMatch(pattern`^STILL FAILS.*Cause +${cause}`);
  });
});

test('the properties that a file adds are left out of the comparison of proofs', () => {
  const { code, out } = run(`compare reference ${pathInPackage('examples/drafts/own-properties.ts')} --allow none`);
  // Without a fault no child enters HOLD.
  expect([code, out]).toEqual([2, expect.stringMatching(/NOT\s+JUDGED\s+by\s+leaves/)]);
});

test('a change that ignores a message is not said to have no effect', () => {
  const { code, out, err } = run(
    `verify --draft ${input('ask-again')} --children 2 --allow store-down --runs 0 --no-closure`,
  );
  expect([code, out + err]).toEqual([0, expect.not.stringMatching(/no effect|never (reached|came up)/)]);
});

test('the page of a safe change begins with its proofs, and calls nothing violated', () => {
  expect(compare(input('pipelined'), '--allow none').code).toBe(1);
  const words = wordsOfPage(report('html'));
  expect(words).toMatch(
    /The change departs from .*\(of the 5 claims: 4 proved.*--accept WIN.*DRIVE.COMMIT.*Theorem 1 \(T1\) .* proved/,
  );
  expect(words).not.toContain('Violated');
});
