/** What `compare` and `draft show` tell an author about a change. The drafts in `author/` are model-written. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { folder } from '../bin/folder.ts';

const { finality, written, remove } = folder();
afterAll(remove);

const input = (name: string): string => fileURLToPath(new URL(`author/${name}.ts`, import.meta.url));
const TASK = pathInPackage('examples/a2a/hotel.task.json');
const compare = (...words: readonly string[]) => finality(['compare', ...words, '--workers', '1']);
/** Below the default of `--max-states`, the proofs of the other rules are not compared. */
const withoutFaults = (draft: string, ...more: readonly string[]) =>
  compare('reference', draft, '--allow', 'none', '--max-states', '100000', ...more);
const repairsOf = (draft: string) => (JSON.parse(withoutFaults(draft, '--json').out) as ComparisonResult).repairs;
const stepsIn = (out: string): readonly string[] => out.split('\n').filter((line) => /^[ >] +\d+ {2}/.test(line));
const unwrapped = (out: string): string => out.replace(/\s+/g, ' ');

const editingChild = (file: string, change: string): string =>
  written(
    file,
    `import { defineDraft } from 'composite-finality';
import { createMachine } from 'xstate';
export default defineDraft({ extends: 'reference', machines: { child: ${change} } });`,
  );

describe('the line on repairs', () => {
  test('names the repair that a change needs, with its passage and its run, and leaves the exit code alone', () => {
    const { code, out } = compare('reference', input('timer-commits'), '--allow', 'none', '--verbose');
    expect(code).toBe(0);
    expect(unwrapped(out)).toMatch(
      /proved No split.* repairs The change needs the repair commit_writers=ehc_holder: NoSplit breaks .*AMB-21; CEF-LOG-04/,
    );
    expect(stepsIn(out).join('\n')).toMatch(
      /writes COMMIT: won +child \d writes COMMIT: refused, because the log takes no COMMIT from a child/,
    );
    expect(out).toMatch(/what never ran: .*\nnot taken {2}child in PREPARED\.casing, on CAS\.won, to POST_DUE\./);
  });

  test('leaves a switch as the author has set it, even to its usual value', () => {
    const source = readFileSync(input('timer-commits'), 'utf8');
    const file = written(
      'kept.ts',
      source.replace('machines:', "switches: { commit_writers: 'ehc_holder' }, machines:"),
    );
    expect(repairsOf(file)).toMatchObject({
      verdict: 'proved',
      detail: expect.stringContaining('never ran: child in PREPARED.casing on CAS.won'),
      remaining: ['cdl_key', 'provider_autovoid'],
      setByAuthor: ['commit_writers'],
      takenBack: { length: 13 },
    });
  });

  test('blames no repair for a change that the usual faults break anyway', () => {
    expect(repairsOf(pathInPackage('examples/drafts/hold-escalation-releases.ts'))).toMatchObject({
      verdict: 'undecided',
      detail: expect.stringContaining('even with all repairs'),
    });
  });

  test('is undecided if the file cannot be applied to the other reading', () => {
    const file = editingChild(
      'picky.ts',
      `({ redraw }, rules) => {
        if (rules.latePrepare === 'accept') throw new Error('no read first');
        return redraw(({ PREPARED }) => { PREPARED.states.waiting.on['TIMER.reservation'].target = 'casing'; });
      }`,
    );
    expect(repairsOf(file)).toMatchObject({
      verdict: 'undecided',
      detail: expect.stringMatching(/cannot be applied.*no read first/),
    });
  });
});

describe('a pasted chart', () => {
  /** The one edit lets the timer write ABORT without a read, since a chart without any edit is refused. */
  const pasted = (): string => {
    const printed = finality(['draft', 'show', 'reference', '--editable', 'child']).out;
    const chart = printed.replace(
      "'TIMER.reservation': { target: 'reading'",
      "'TIMER.reservation': { target: 'casing'",
    );
    return editingChild('pasted.ts', `({ machine }) => createMachine(\n${chart}, machine.implementations)`);
  };
  const verify = (draft: string) =>
    finality(['verify', '--draft', draft, ...'--children 2 --allow none --runs 0 --no-closure'.split(' ')]);

  test('does not pass under a mutation that has no effect on it', () => {
    const { code, out } = verify(`${pasted()}+M-17`);
    expect([code, unwrapped(out)]).toEqual([2, expect.stringContaining('+M-17 has no effect on the machine "child"')]);
    expect(verify(`${input('three-retries')}+M-17`)).toMatchObject({
      code: 1,
      err: expect.not.stringContaining('+M-17 has no effect'),
    });
  });

  test('is not said to be proved without the repairs that it has copied', () => {
    expect(repairsOf(pasted())).toMatchObject({
      verdict: 'undecided',
      detail: expect.stringContaining('replaces the chart of "child"'),
    });
  });
});

test('a comparison with the published text gives a command that shows what the change breaks', () => {
  const file = written('printed.ts', "export default { extends: 'published', rules: { onEmptyRead: 'release' } };");
  const { out } = compare('published', file, '--allow', 'none', '--max-states', '5000');
  expect(unwrapped(out)).toMatch(/published already breaks [^.]*Theorem 1 \(T1\)/);
  const [, command = ''] = /^ +finality (compare .*)$/m.exec(out) ?? [];
  expect(finality(command.split(' '))).toMatchObject({
    code: 1,
    out: expect.stringMatching(/^broken +Theorem 1 \(T1\) [^;\n]*$/m),
  });
});

test('a run among several composites shows one of them, names it, and has as many steps as its claim says', () => {
  const { out } = compare('reference', input('three-retries'));
  const steps = stepsIn(out);
  const [numberOfLastStep] = /\d+/.exec(steps.at(-1) ?? '') ?? [];
  expect(out).toMatch(new RegExp(`^broken +Closure \\(T2\\) +in ${numberOfLastStep} steps`, 'm'));
  expect(out).toMatch(/of several composites, only the steps of \S+ are shown/);
  expect(steps.filter((step) => /\d {2}coordinator writes \w+: won/.test(step))).toHaveLength(1);
});

describe('a change of the delegation gate', () => {
  test('that frees the budget early has that step in its run, and its Markdown explains the change', () => {
    const { code, out } = compare('gate-reference', input('outbox'), '--on', TASK);
    const leak = ['FREES the budget', 'COMMITS an effect'].map((step) => expect.stringContaining(step));
    expect([code, stepsIn(out).slice(-2)]).toEqual([1, leak]);
    const markdown = finality(['report', 'latest', '--format', 'markdown']).out;
    expect(markdown).toContain(
      '| delegator | budget.held | always if in task.ended.canceled and obligation.open | added |  | go to budget.lent |',
    );
    expect(markdown).toMatch(
      /```mermaid.*GATE-RELEASE\).*\| broken \|.*FREES the budget.*Clauses to rewrite.*\| GATE-05 \| Core invariant/s,
    );
  });

  test('whose timer only delays a due release keeps every claim', () => {
    const { out } = compare('gate-reference', input('cooling-off'), '--on', TASK);
    expect(out.match(/^(proved|passed|broken|undecided)/gm)).toEqual(['proved', 'proved', 'proved']);
  });

  test.each(['verify --no-closure', 'sim --runs 2000'])('and %s passes GATE-TIMEOUT for that timer too', (command) => {
    const { out } = finality([...command.split(' '), TASK, '--draft', input('cooling-off'), '--json']);
    expect(JSON.parse(out).properties).toContainEqual(
      expect.objectContaining({ property: 'GATE-TIMEOUT', verdict: 'held' }),
    );
  });
});

test('draft show begins with the changed transitions, and draws only their states', () => {
  const [beginning = ''] = finality(['draft', 'show', input('timer-commits')]).out.split('## head');
  expect(beginning).toMatch(/^# .*\n\n\| machine \| state/);
  expect(beginning).toContain(
    '| child | PREPARED.casing | entry | changed | write ABORT to the log | write COMMIT to the log |',
  );
  expect(beginning).toMatch(
    /\| PREPARED\.casing \| CAS\.won \| redirected \| go to RELEASE\\_DUE \| go to POST\\_DUE \|/,
  );
  expect(beginning.match(/^ {2}s\d+\(/gm)).toHaveLength(4);
});

test('a new draft extends the reference, and the list of rules says which ones are switches', () => {
  expect(finality(['draft', 'init', 'new.ts']).out).toContain('finality compare reference ./new.ts');
  expect(finality(['list', 'rules']).out).toMatch(/^latePrepare .* switches, as late_prepare/m);
});
