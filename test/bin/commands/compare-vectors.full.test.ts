/** `finality compare` with `--vectors` and `--sink`. The searches of the claims are cut short, since they are not the subject. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import { folder } from '../folder.ts';

const { finality, path, written, remove } = folder();
afterAll(remove);

const inExamples = (name: string): string => fileURLToPath(new URL(`../../../examples/${name}`, import.meta.url));
const fileText = (name: string): string => readFileSync(join(path, name), 'utf8');

/** The comparison itself finds nothing, so the exit code is 2 unless the sink makes it worse. */
const CHANGE = ['compare', 'reference+effect_frozen=false', 'reference', '--max-states', '50', '--allow', 'loss'];
const OLD_SINK = ['--sink', 'builtin:reference+changesWhatIsPrepared'];

describe('a sink that follows the old rule', () => {
  it('fails the comparison, and all forms of the report say why', () => {
    const { code, out, err } = finality([...CHANGE, ...OLD_SINK, '--html', 'report.html', '--events', 'old.ndjson']);
    expect(code).toBe(1);
    expect(err).toMatch(/note: The sink must change to follow B.*compared in/s);
    expect(out).toMatch(/Vector 1 +prepare; stage another act; .*\n.*\n.*\n +the sink +follows A: posted another act/);
    const stored = (format: string): string => finality(['report', 'old.ndjson', '--format', format]).out;
    const markdown = stored('markdown');
    expect(markdown).toContain('| vector | steps | A allows | B allows | the sink | it follows |');
    for (const form of [out, markdown, stored('text'), fileText('report.html')]) {
      expect(form).toContain('prepare; stage another act; another party tries to write COMMIT');
      expect(form).toContain('The sink must change to follow B');
      expect(form).toContain('Every script of up to 8 steps');
    }
    expect(stored('junit')).toMatch(/name="the sink follows the changed draft in its vectors"[^>]*>\s*<failure/);
  });

  it('is held by a policy, which a run without the sink does not meet, and which asks for no run of the suite', () => {
    finality([...CHANGE, '--sink', 'builtin:reference', '--events', 'new.ndjson']);
    const { code, out } = finality([...CHANGE, '--vectors', '--json', '--events', 'vectors.ndjson']);
    const { vectors, sink } = JSON.parse(out) as ComparisonResult;
    expect([code, vectors?.list[0]?.steps[1], sink]).toEqual([2, { do: 'stage another act' }, undefined]);
    const decided = (record: string, evidence: object): string => {
      const policy = { format: 'composite-finality/policy', version: 1, evidence: [{ name: 'asked', ...evidence }] };
      return finality(['gate', record, '--policy', written('policy.json', JSON.stringify(policy))]).out;
    };
    const facts = { target: 'builtin:reference' };
    expect(decided('new.ndjson', { kind: 'comparison', facts })).not.toMatch(/asked +no run of kind/);
    expect(decided('vectors.ndjson', { kind: 'comparison', facts })).toMatch(/asked +no run of kind/);
    expect(decided('new.ndjson', { kind: 'conformance', facts })).toMatch(/asked +no run of kind/);
  });
});

it('says that a change of the child does not concern hooks', () => {
  const { code, out } = finality([...CHANGE, '--sink', 'hooks:python3 hooks.py', '--json']);
  expect([code, (JSON.parse(out) as ComparisonResult).sink]).toMatchObject([
    2,
    { verdict: 'not judged', summary: expect.stringContaining('The kit implements the protocol') },
  ]);
});

it('gives a target that cannot start the error and the exit code of test sink', () => {
  const target = 'stdio:sh -c "exit 9"';
  const [ofTest, ofCompare] = [finality(['test', 'sink', target]), finality([...CHANGE, '--sink', target])];
  const error = 'could not run, by fault of the target: initialize was not answered: it exited with code 9';
  expect([ofTest.code, ofTest.out.replace(/\s+/g, ' ')]).toEqual([3, expect.stringContaining(error)]);
  expect([ofCompare.code, ofCompare.err]).toEqual([3, expect.stringContaining(error)]);
});

it('replaces an older record and JUnit report if the sink cannot start, as test sink does', () => {
  const target = 'stdio:sh -c "exit 9"';
  const files = ['--events', 'stale.ndjson', '--junit', 'stale.xml'];
  for (const command of [
    ['test', 'sink'],
    [...CHANGE, '--sink'],
  ]) {
    expect(finality(['test', 'sink', 'builtin:reference', '--case', 'timer-log-empty', ...files]).code).toBe(0);
    expect(finality([...command, target, ...files]).code).toBe(3);
    expect(fileText('stale.ndjson')).toMatch(/"errorOf":"target".*"exitCode":3/s);
    expect(fileText('stale.xml')).toMatch(/<error [^>]*it exited with code 9/);
  }
});

it.for([
  [
    ['saga-reference', 'saga-reference', '--vectors'],
    'vectors do not apply to drafts of the delegation gate or of sagas',
  ],
  [
    ['gate-published', 'gate-reference', ...OLD_SINK],
    'vectors do not apply to drafts of the delegation gate or of sagas',
  ],
  [
    [inExamples('systems/two-phase.ts'), inExamples('systems/two-phase-hasty.ts'), '--vectors'],
    'vectors do not apply to systems of your own',
  ],
  [
    ['published', 'reference', '--vectors', '--probe', 'true'],
    '--probe would do nothing for a comparison without --sink',
  ],
  [['published', 'reference', '--sink', 'http://127.0.0.1:21200/'], 'say --yes-sandbox'],
  [['reference', 'reference', '--sink', 'sink.py'], '"sink.py" is no target'],
] as const)('refuses %j', ([args, reason]) => {
  const { code, err } = finality(['compare', ...args]);
  expect([code, err]).toEqual([64, expect.stringContaining(reason)]);
});
