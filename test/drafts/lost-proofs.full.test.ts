/** `compare` follows a lost proof to its run, and explains a run so that the report can be pasted into a mail. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { KNOWN } from '../known.ts';

const cwd = mkdtempSync(join(tmpdir(), 'finality-lost-proofs-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const finality = (...args: readonly string[]) =>
  spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', env: { ...process.env, NO_COLOR: '1' } });
const markdown = (): string => finality('report', 'latest', '--format', 'markdown').stdout;

function compared(fields: string, ...flags: readonly string[]) {
  const imports = `import { branchesOf, defineDraft, outputs } from 'composite-finality';\nimport { assign } from 'xstate';`;
  const base = fields.includes('delegator:') ? 'gate-reference' : 'reference';
  writeFileSync(join(cwd, 'b.ts'), `${imports}\nexport default defineDraft({ extends: '${base}', ${fields} });\n`);
  return finality('compare', base, 'b.ts', '--workers', '1', ...flags);
}
const child = (edit: string): string => `machines: { child: ({ redraw }) => redraw((states, chart) => { ${edit} }) }`;
const LONG = { ...KNOWN, timeout: 600_000 };

test('a child that forgets its post breaks DUP, but only as an optional child', KNOWN, () => {
  const edit = `states.EFFECTUATED.entry.push(outputs.start('retention'));
    states.EFFECTUATED.on['TIMER.retention'] = '#child.NEVER_PREPARED';`;
  const { status, stdout } = compared(child(edit), '--allow', 'none', '--accept', 'LIFE,CODES', '--verbose');
  expect([status, stdout]).toEqual([1, expect.stringMatching(/violates DUP.*the last child is optional/s)]);
  expect(stdout).not.toMatch(/\[lost-proof|^ +CEF-COD-01 /m);
});

const BLOCKS_AFTER_FOUR_FAULTS = `machines: {
  child: ({ redraw }) => redraw(({ PREPARED }, chart) => {
    Object.assign(chart.context, { crashed: false, held: false });
    PREPARED.states.HOLD.entry.push(assign({ held: true }));
    for (const { actions } of branchesOf(PREPARED, 'CRASH')) actions.push(assign({ crashed: true }));
    for (const state of [PREPARED.states.reading, PREPARED.states.HOLD.states.reading])
      branchesOf(state, 'READ.EMPTY').unshift({
        guard: ({ context }) => context.expired && context.crashed && context.held,
        target: '#child.PREPARED.waiting',
        actions: [outputs.start('reservation')],
      });
  }),
  firstChild: ({ redraw }) => redraw(({ PREPARED }) => {
    for (const state of [PREPARED.states.reading, PREPARED.states.HOLD.states.reading]) branchesOf(state, 'READ.EMPTY').shift();
  }),
}`;

test('a child that blocks only after four faults, and not if it is the first, breaks closure', LONG, () => {
  const { status, stdout } = compared(BLOCKS_AFTER_FOUR_FAULTS);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^broken +Closure .*only child 2 acts/m)]);
  expect(stdout.replace(/\s+/g, ' ')).toContain('child 2 is stuck in the state PREPARED.waiting');
});

test('a lost proof without a run begins the line of its claim, and fails under failOnWarnings', KNOWN, () => {
  const edit = `for (const { actions } of branchesOf(states.PREPARED, 'PREPARE')) actions.push(outputs.start('reservation'));`;
  const { status, stdout } = compared(`failOnWarnings: true, ${child(edit)}`, '--allow', 'none', '--accept', 'TB');
  expect(stdout).toMatch(/^proof lost Closure \(T2\) +this state blocks it: log .{0,150}$/m);
  expect([status, stdout]).toEqual([2, expect.stringMatching(/\[lost-proof:T2\].*^inconclusive: .*; 1 warning\n$/ms)]);
  expect(markdown()).toMatch(/^### .*The change loses the proof of Closure, which may be broken.*\| proof lost \|/s);
});

test('a run that breaks closure names the stuck child and its state, and says that no timer is left', KNOWN, () => {
  compared(child(`states.PREPARED.states.waiting.on['TIMER.reservation'] = {};`), '--allow', 'coordinator-crash');
  expect(markdown()).toMatch(
    /child \d is stuck in the state PREPARED\.waiting with its reservation, and no timer is left/,
  );
});

test('a change under which nothing commits says so before the claims', KNOWN, () => {
  const { stdout } = compared(
    child(`branchesOf(states.PREPARING, 'READ.EMPTY').splice(0, 9, ...branchesOf(states.PREPARING, 'READ.ABORT'));`),
    '--allow',
    'none',
  );
  expect(stdout).toMatch(/^change .*\n\nno commit +The change makes a commit impossible/s);
  expect(markdown()).toMatch(/^### composite-finality comparison: No composite can commit any more/);
});

test('the clauses to rewrite are those that the run touches', KNOWN, () => {
  const { stdout } = compared(child('delete states.EFFECTUATED.on.DECISION;'), '--allow', 'loss');
  expect(stdout.slice(stdout.indexOf('Clauses to rewrite')).match(/CEF-\S+/g)).toEqual(['CEF-COO-10']);
});

test('a copied handler has run, although its unprinted branch has not', KNOWN, () => {
  const edit = `states.PREPARING.on['READ.unknown'] = states.PREPARING.on['READ.EMPTY'];`;
  const { stdout } = compared(child(edit), '--allow', 'log-outage');
  expect(stdout).toMatch(/^proved +Theorem 1 /m);
  expect(stdout).not.toMatch(/never ran|RESERVING/);
});

test('of two broken claims of the gate, the run with the leak is shown', KNOWN, () => {
  const { stdout } = compared(`machines: { delegator: ({ redraw }) => redraw(({ obligation }) => {
    const unconfirmed = obligation.states.open.states.compensation_unconfirmed;
    unconfirmed.entry.push(outputs.start('grace'));
    unconfirmed.on['TIMER.grace'] = unconfirmed.on['WRITE_OFF.unasked'];
  }) }`);
  expect(stdout).toMatch(/^broken +The delegation gate.*^b\.ts violates GATE-LEAK\./ms);
});

test('a draft with a first and a last child is compared, and passes under failOnWarnings', KNOWN, () => {
  const writesFirst = `({ redraw }) => redraw(({ PREPARED }) => {
    PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
  })`;
  const fields = `failOnWarnings: true, machines: { firstChild: ${writesFirst}, lastChild: ${writesFirst} }`;
  expect(compared(fields, '--allow', 'none').status).toBe(0);
});

test('the flags and the fields of the changed draft decide on a warning, and the plan has them', KNOWN, () => {
  const spare = child(`states.PREPARED.states.waiting.on.NOTICE = { target: 'reading' };`).replace(
    'machines: {',
    `machines: { operator: ({ redraw }) => redraw((_, chart) => { chart.on.INTERVENE = { actions: outputs.send({ type: 'NOTICE' }) }; }),`,
  );
  expect(compared(spare, '--allow', 'none').status).toBe(2);
  expect(compared(spare, '--allow', 'none', '--no-fail-on-warnings').status).toBe(0);
  const accepting = compared(`acceptWarnings: ['instant-message'], ${spare}`, '--allow', 'none');
  expect([accepting.status, accepting.stdout]).toEqual([0, expect.stringMatching(/1 warning \(1 accepted\)\n$/)]);
  expect(finality('report', 'latest', '--format', 'json').stdout).toContain('"instant-message"');
  /** As the baseline, the same file has neither a say nor a warning. */
  expect(finality('compare', 'b.ts', 'reference', '--allow', 'none', '--fail-on-warnings').status).toBe(0);
});

test('an edit without effect is refused', KNOWN, () => {
  const { status, stderr } = compared(
    child(`states.PREPARED.states.waiting.on.RESTART[0].target = '#child.POST_DUE';`),
  );
  expect([status, stderr]).toEqual([65, expect.stringContaining('it behaves as before')]);
});
