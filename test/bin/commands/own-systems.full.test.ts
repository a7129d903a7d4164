/** `compare`, `mutate` and `draft show` on systems of one's own, as a user runs them. */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createActor, createMachine } from 'xstate';
import type { MutationMatrixResult } from '../../../properties/results/matrix-result.ts';
import { folder } from '../folder.ts';

const here = folder();
afterAll(here.remove);
const run = (line: string) => here.finality(line.split(' '));

/** With this last line, no process is needed to find out what the file exports. */
const source = readFileSync(new URL('../../../examples/systems/two-phase.ts', import.meta.url), 'utf8').replace(
  'twoPhase(3)',
  'defineSystem(twoPhase(3))',
);
function variant(name: string, piece: string | RegExp, instead: string): void {
  expect(source).toMatch(piece);
  here.written(name, source.replace(piece, instead));
}
here.written('right.ts', source);
variant('hasty.ts', 'twoPhase(3)', 'twoPhase(3, 2)');

/** Its states are called like members of XState's config. */
here.written(
  'lamp.ts',
  `import { always, defineSystem } from 'composite-finality';
import { assign, setup } from 'xstate';
const lamp = setup({
  guards: { isNew: ({ context }) => context.uses < 2, hasBulb: ({ context }) => context.bulb !== null },
  actions: { count: assign({ uses: ({ context }) => context.uses + 1 }) },
}).createMachine({
  context: { uses: 0, bulb: null },
  initial: 'exit',
  on: { DIM: { guard: 'hasBulb', actions: assign({ bulb: ({ context }) => context.bulb.dimmed }) } },
  states: {
    exit: { on: { PRESS: { guard: 'isNew', target: 'on', actions: 'count' }, SMASH: 'broken' } },
    on: { initial: 'after', states: { after: { after: { 5: 'warm' } }, warm: { type: 'final' } }, onDone: 'exit' },
    broken: {},
  },
});
export default defineSystem({
  roles: { lamp: { machine: lamp, durable: ['uses'], spontaneous: [{ type: 'PRESS' }, { type: 'DIM' }],
    faults: [{ event: { type: 'SMASH' }, when: () => false }] } },
  faults: { crash: { lamp: 1 } },
  properties: {
    whole: always(({ lamp }) => !lamp[0].matches('broken')),
    counted: always(({ lamp }) => !lamp[0].matches('on') || lamp[0].context.uses > 0),
  },
});`,
);

describe('verify', () => {
  it('fails for what only its seeded runs find, and prints a command that replays that', () => {
    const { code, out } = run('verify right.ts+omit=manager.COMMIT --no-closure');
    expect(code).toBe(1);
    const [, replay = ''] = /finality (replay ends-\S+ --draft \S+)/.exec(out) ?? [];
    expect(run(replay)).toMatchObject({ code: 1, out: expect.stringContaining('STILL FAILS') });
    expect(run('verify right.ts+omit=manager.COMMIT --no-closure --runs 0').out).not.toContain('replay ends-');
  });
});

describe('compare', () => {
  it('shows the schedule that breaks a property, and where the other system parts', () => {
    const { code, out } = run('compare right.ts hasty.ts');
    expect(code).toBe(1);
    expect(out).toMatch(/agree +passed +violated in 7 steps +BROKEN/);
    expect(out).toMatch(/5 +coordinator takes DECIDE.* does not take the step "DECIDE: coordinator"/);
  });

  it('passes a repair of what git has', () => {
    const git = (line: string) => execFileSync('git', line.split(' '), { cwd: here.path });
    variant('mine.ts', 'twoPhase(3)', 'twoPhase(3, 2)');
    for (const line of ['init -q', 'add mine.ts', '-c user.name=a -c user.email=a@example.org commit -qm a']) git(line);
    here.written('mine.ts', source);
    const { code, out } = run('compare mine.ts@HEAD mine.ts');
    expect([code, out]).toEqual([0, expect.stringContaining('it repairs agree')]);
  });

  it('fails if liveness is lost, or something that could happen', () => {
    const { code, out } = run('compare right.ts right.ts+omit=manager.COMMIT');
    expect(code).toBe(1);
    expect(out).toMatch(/commits +passed +violated: it holds in no state of any schedule +BROKEN/);
    expect(out).toContain('Nothing more happens, and ends is still owed');
  });

  it('is no pass if a property is dropped, or the search is cut short', () => {
    variant('silent.ts', / {6}agree: always\([\s\S]*?\n {6}\),\n/, '');
    const dropped = run('compare hasty.ts silent.ts');
    expect([dropped.code, dropped.out]).toEqual([2, expect.stringContaining('not judged: it has no such property')]);
    expect(dropped.out).toMatch(/repairs nothing that was seen; it is NOT JUDGED by\sagree/);
    expect(run('compare right.ts hasty.ts --max-states 5').code).toBe(2);
  });

  it('refuses a system beside a draft', () => {
    const { code, err } = run('compare reference right.ts');
    expect([code, err]).toEqual([64, expect.stringContaining("reference is no system of one's own")]);
  });
});

describe('mutate', () => {
  it('names the property that notices each piece, and fails for a piece that none needs', () => {
    const { code, out } = run('mutate right.ts');
    expect(code).toBe(1);
    expect(out).toMatch(/coordinator\.collecting\.DECIDE\/guard +3\n/);
    expect(out).toMatch(/SURVIVED\n +manager\.working\.REFUSE/);
    expect(out).toContain('11 killed, 1 survived');
  });

  it('has a row for every kind of piece, also if the mutant throws or grows without end', () => {
    const { rows } = JSON.parse(run('mutate lamp.ts --json --max-states 500').out) as MutationMatrixResult;
    const told = rows.map(({ mutation, outcome, falls }) =>
      [mutation, outcome, ...falls.map(({ by }) => by)].join(' '),
    );
    expect(told).toEqual([
      'lamp.DIM did nothing',
      'lamp.DIM/guard killed',
      'lamp.DIM/assign did nothing',
      'lamp.exit.PRESS survived',
      'lamp.exit.PRESS/guard not judged',
      'lamp.exit.PRESS/count killed counted',
      'lamp.exit.SMASH did nothing',
      'lamp.on.done survived',
      'lamp.after.after.5 survived',
      'lamp.durable/uses survived',
      'lamp.when/SMASH killed whole',
    ]);
    expect(rows[1]?.why).toMatch(/^lamp in exit .* on DIM: it throws/);
    expect(rows[4]?.bounded).toContain('it may grow without end');
  });

  it('gives names that sim and verify take, and a wrong one is told its neighbour', () => {
    expect(run('mutate lamp.ts --only lamp.when').code).toBe(0);
    expect(run('verify lamp.ts+omit=lamp.when/SMASH').code).toBe(1);
    expect(run('sim lamp.ts+omit=lamp.exit.PRESS/count --runs 50').code).toBe(1);
    const { code, err } = run('verify lamp.ts+omit=lamp.when/SMAS');
    expect([code, err]).toEqual([65, expect.stringContaining('the nearest known name is "lamp.when/SMASH"')]);
  });
});

describe('campaigns', () => {
  it('are done in parts, put together, and judged by the gate', () => {
    const part = (index: number) =>
      run(`sim hasty.ts --runs 2100 --shard ${index}/2 --workers 2 --events ${index}.ndjson`);
    expect(part(1).err).toContain('it runs in one thread');
    part(2);
    const merged = run('runs merge 1.ndjson 2.ndjson --events whole.ndjson --html whole.html');
    expect([merged.code, merged.out]).toEqual([1, expect.stringMatching(/agree is violated[\s\S]*2,100/)]);
    expect(readFileSync(join(here.path, 'whole.html'), 'utf8')).toContain(
      'no manager commits if another one has aborted',
    );
    run('gate whole.ndjson --write-policy policy.json');
    const gated = run('gate whole.ndjson --policy policy.json');
    expect([gated.code, gated.out]).toEqual([1, expect.stringContaining('agree')]);
    const id = /agree-\w+/.exec(merged.out)?.[0];
    cpSync(join(here.path, `.finality/failures/${id}.json`), join(here.path, 'corpus/kept.json'));
    expect(run('sim hasty.ts --runs 1 --corpus corpus').code).toBe(1);
    expect(run('sim right.ts --runs 300 --corpus corpus').code).toBe(0);
  });
});

describe('draft show', () => {
  it('says what a system assumes and claims, and draws its guards, messages and timers', () => {
    const { code, out } = run('draft show right.ts --svg charts');
    expect(code).toBe(0);
    expect(out).toMatch(/manager +3, symmetric +nothing +PREPARE/);
    expect(out).toContain('are never lost, and may be repeated');
    expect(out).toMatch(/agree +always +no manager commits if another one has aborted/);
    expect(out).toContain(': DECIDE [prepared.size #62;= needed]');
    expect(readFileSync(join(here.path, 'charts/manager.svg'), 'utf8')).toContain(
      'PREPARE / send PREPARED to coordinator',
    );
    const chart = run('draft show lamp.ts --chart lamp').out;
    expect(chart).toMatch(/^stateDiagram-v2\n[\s\S]*state "on" as s2 \{\n +state "after" as s3/);
    expect(chart).toContain('s3 --> s4 : after 5');
  });

  it('has definitions that XState runs', () => {
    const { definitions } = JSON.parse(run('draft show right.ts --json').out);
    const manager = createActor(createMachine(definitions.manager)).start();
    manager.send({ type: 'PREPARE' });
    expect(manager.getSnapshot().value).toBe('prepared');
    expect(definitions.coordinator.context).toEqual({ needed: 3, prepared: [] });
  });
});

describe('a periodic system with deadlines and a promise', () => {
  const timed = readFileSync(new URL('../../sims/generic/timed-charge.mjs', import.meta.url), 'utf8');
  here.written('timed.mjs', timed);
  here.written('late.mjs', timed.replace('shop(50)', 'shop(49)'));

  it('passes sim, although every run ends while one of them is open', () => {
    expect(run('sim timed.mjs --runs 6')).toMatchObject({ code: 0 });
    const id = /ends-\w+/.exec(run('sim late.mjs --runs 3 --html late.html').out)?.[0];
    expect(readFileSync(join(here.path, 'late.html'), 'utf8')).toContain('49 ms have passed');
    expect(run(`replay ${id} --draft timed.mjs`).out).toContain('FIXED');
  });

  it('parts from another at the first step that differs', () => {
    here.written('slow.mjs', timed.replace('within: 100', 'within: 99'));
    expect(JSON.parse(run('compare timed.mjs slow.mjs --json').out).schedules[0].parting.common).toBe(1);
  });

  it('has the ends of the promise as pieces and in its chart', () => {
    const { rows } = JSON.parse(run('mutate timed.mjs --json').out) as MutationMatrixResult;
    expect(
      rows.filter(({ mutation }) => mutation.includes('.on')).map((row) => `${row.mutation} ${row.outcome}`),
    ).toEqual(['shop.charging.onDone survived', 'shop.charging.onDone/guard survived', 'shop.charging.onError killed']);
    expect(run('draft show timed.mjs').out).toMatch(/within 50 ms.*invoke charge.* : error\n/s);
  });
});
