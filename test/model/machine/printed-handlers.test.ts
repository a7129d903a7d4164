/** An edit that follows the printed chart changes the machine as it says, or is refused. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assign } from 'xstate';
import { outputs } from '../../../index.ts';
import { parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import { runChartEdit, runChartEdits } from '../../../model/composite/edited-charts.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS } from '../../../model/composite/machines.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { NameRefused } from '../../../model/machine/chart-names.ts';
import { outlineOf } from '../../../model/machine/outline.ts';
import { branchesIn, branchesOf, statesWithPathsIn } from '../../../model/machine/redraw.ts';
import { chartWithoutUnreachableParts, reachableStatesAndTransitions } from '../../../model/plain/pruned.ts';
import { delegationFrom } from '../../../runs/inputs/delegated-task.ts';
import { familyDraftFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import { EVERY_KIND_OF_TASK } from '../../../runs/inputs/examples.ts';

const task = delegationFrom(String(EVERY_KIND_OF_TASK[0]));
const gate = familyDraftFrom(GATE_FAMILY, 'gate-reference', [task]);
const ROLES = Object.fromEntries([
  ...MACHINE_KINDS.map((kind) => [kind, MACHINE_BUILDERS[kind](REFERENCE.rules)]),
  ...Object.keys(GATE_FAMILY.parties).map((name) => [name, GATE_FAMILY.uneditedMachineOf(gate, task, name)]),
]);

// biome-ignore lint/suspicious/noExplicitAny: authors edit charts without types too
type Chart = any;
const edited = (name: string, edit: (chart: Chart) => unknown) =>
  runChartEdit(name, ({ redraw }) => redraw((_, chart) => void edit(chart)), ROLES[name], {});
const stateAt = (chart: Chart, path: readonly string[]) => path.reduce((state, name) => state.states[name], chart);

test.each(Object.keys(ROLES))('seeded edits of the printed %s take effect or are refused', async (name) => {
  const { machine } = ROLES[name];
  const used = reachableStatesAndTransitions(ROLES[name]);
  const printed = chartWithoutUnreachableParts(ROLES[name]);
  const handlers = [...statesWithPathsIn(printed)].flatMap(([state, path]) =>
    Object.entries(state.on ?? {}).map(([event, handler]) => ({ path, event, isList: Array.isArray(handler) })),
  );
  const targets = Object.keys(printed.states ?? {}).map((state) => `#${machine.id}.${state}`);
  const fields = fc.oneof(
    fc.tuple(fc.constant('target'), fc.constantFrom(...targets)),
    fc.tuple(fc.constant('actions'), fc.constant([outputs.start('seeded')])),
    fc.tuple(fc.constant('reenter'), fc.constant(true)),
    fc.tuple(fc.constantFrom('goto', 'action'), fc.constant('x')),
  );
  let taken = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...handlers), fields, ({ path, event, isList }, [field, value]) => {
      const place = stateAt(machine.root, path)
        .transitions.get(event)
        .findIndex((each: object) => used.has(each));
      let made: ReturnType<typeof edited>;
      try {
        made = edited(name, (chart) => {
          stateAt(chart, path).on[event][field] = value;
        });
      } catch (error) {
        expect(error).toBeInstanceOf(NameRefused);
        const whole = stateAt(machine.config, path).on[event];
        const isOnlyName = typeof [whole].flat()[place] === 'string';
        expect(isList || isOnlyName || field === 'goto' || field === 'action').toBe(true);
        return;
      }
      taken++;
      expect(isList).toBe(false);
      const before = branchesIn(stateAt(machine.config, path).on[event]);
      const now = branchesIn(stateAt(made.written[0]?.config, path).on[event]);
      expect(now).toEqual(before.with(place, { ...before[place], [field]: value }));
    }),
    { seed: 85, numRuns: 40 },
  );
  expect(taken).toBeGreaterThan(0);
});

const printedChild = (edit: (chart: Chart) => unknown): Chart =>
  chartWithoutUnreachableParts(edited('child', edit).role);
const waiting = (chart: Chart) => chart.states.PREPARED.states.waiting;
const RELEASE = '#child.RELEASE_DUE';
const never = () => false;

test.each<[string, (chart: Chart) => unknown, (printed: Chart) => unknown, unknown]>([
  ['replace a handler', (c) => (waiting(c).on.RESTART = RELEASE), (c) => waiting(c).on.RESTART, { target: RELEASE }],
  ['remove a handler', (c) => delete waiting(c).on.RESTART, (c) => waiting(c).on.RESTART, undefined],
  [
    'put a branch first',
    (c) => (waiting(c).on.RESTART = [{ target: RELEASE }, waiting(c).on.RESTART]),
    (c) => waiting(c).on.RESTART,
    { target: RELEASE },
  ],
  ['set a field', (c) => (waiting(c).on.RESTART.target = RELEASE), (c) => waiting(c).on.RESTART.target, RELEASE],
  [
    'delete a field',
    (c) => delete waiting(c).on['TIMER.reservation'].target,
    (c) => waiting(c).on['TIMER.reservation'].target,
    undefined,
  ],
  ['guard a branch', (c) => (waiting(c).on.RESTART.guard = never), (c) => waiting(c).on.RESTART, undefined],
  [
    'edit all branches',
    (c) => branchesOf(waiting(c), 'RESTART').map((each) => (each.target = RELEASE)),
    (c) => waiting(c).on.RESTART.target,
    RELEASE,
  ],
  ['add an action', (c) => waiting(c).exit.push(outputs.start('x')), (c) => waiting(c).exit.at(-1), outputs.start('x')],
  ['add a tag', (c) => waiting(c).tags.push('x'), (c) => waiting(c).tags.at(-1), 'x'],
  [
    'add a state',
    (c) => {
      c.states.NEW = { tags: ['x'] };
      waiting(c).on.RESTART = '#child.NEW';
    },
    (c) => c.states.NEW,
    { tags: ['x'] },
  ],
  ['handle an event in every state', (c) => (c.on.CRASH = '.RELEASED'), (c) => c.on.CRASH, { target: '.RELEASED' }],
  [
    'add a variable',
    (c) => {
      c.context.count = 0;
      waiting(c).entry.push(assign({ count: 1 }));
    },
    (c) => c.context.count,
    0,
  ],
])('the guide: %s', (_name, edit, read, expected) => {
  expect(read(printedChild(edit))).toEqual(expected);
  expect(edited('child', edit).notes).toEqual([]);
});

test('the guide: replace a named guard', () => {
  const provided = runChartEdit(
    'child',
    ({ machine }) => machine.provide({ guards: { 'timer releases': () => true } }),
    ROLES.child,
    {},
  );
  expect([waiting(chartWithoutUnreachableParts(provided.role)).on['TIMER.reservation'].target, provided.notes]).toEqual(
    [RELEASE, []],
  );
});

test.each<[(chart: Chart) => unknown, string]>([
  [(c) => (c.states.NEVER_PREPARED.on.PREPARE.target = RELEASE), 'is a list of branches, which has no field "target"'],
  [(c) => Object.assign(branchesOf(waiting(c), 'RESTART'), { target: RELEASE }), 'has no field "target"'],
  [(c) => (waiting(c).on.RESTART = { ...waiting(c).on.RESTART, target: RELEASE }), 'has a field "0"'],
  [(c) => (waiting(c).entry.target = RELEASE), 'a list of actions or tags'],
  [(c) => (waiting(c).target = RELEASE), 'does not read there'],
  [(c) => (waiting(c).context = {}), 'does not read there'],
])('%s is refused', (edit, reason) => {
  expect(() => edited('child', edit)).toThrow(reason);
});

test('an edit of a branch that is not printed leaves the machine unchanged, and gets a warning', () => {
  const { notes } = edited('child', (chart) => (waiting(chart).on.RESTART[0].target = '#child.POST_DUE'));
  expect(notes.map(({ name }) => name)).toEqual(['unchanged-machine']);
});

test.each<[(chart: Chart) => unknown, string]>([
  [(c) => delete c.states.PREPARED.on.STOPP, '"STOPP" is deleted, but the chart has no such name'],
  [(c) => (c.states.PREPARD.on.STOP = RELEASE), 'the chart has no "PREPARD" there'],
])('after a field was set on a list, %s is still refused by name', (slip, reason) => {
  const edit = (chart: Chart) => {
    waiting(chart).on.RESTART.target = RELEASE;
    slip(chart);
  };
  expect(() => edited('child', edit)).toThrow(reason);
});

/** The branches that the outline lists as the author's, and that no event takes. */
const untaken = (edit: (chart: Chart) => unknown) =>
  outlineOf(edited('child', edit).role, ROLES.child.machine)
    .filter(({ rows }) => rows?.length === 0)
    .map(({ guard }) => guard);

test.each(['it cannot post', 'the TTL has expired'])('a shadowed branch with the guard "%s" is listed', (guard) => {
  const shadow = (chart: Chart) => {
    chart.states.PREPARED.states.reading.on['READ.EMPTY'] = [{ target: 'casing' }, { guard, target: RELEASE }];
  };
  expect(untaken(shadow)).toEqual([guard]);
});

test('an edit of all branches, or a copy of a handler, lists no branch that is not printed', () => {
  expect(untaken((c) => branchesOf(waiting(c), 'RESTART').map((each) => each.actions.push('note expiry')))).toEqual([]);
  expect(untaken((c) => (waiting(c).on.REVOKED = waiting(c).on.RESTART))).toEqual([]);
});

test('a mutation that is added to a file does not draw the edit to its own branch', () => {
  const mutated = parseDraft('reference+M-17');
  if (!mutated.ok) throw new Error('M-17 is no mutation');
  const child = ({ redraw }: Chart) =>
    redraw((_: unknown, chart: Chart) => {
      waiting(chart).on['TIMER.reservation'].target = 'casing';
    });
  const timerUnder = (rules: typeof REFERENCE.rules) =>
    waiting(
      chartWithoutUnreachableParts(runChartEdits({ child }, rules, REFERENCE.rules, () => {}).charts.child as Chart),
    ).on['TIMER.reservation'].target;
  expect(timerUnder(REFERENCE.rules)).toBe('casing');
  expect(timerUnder(mutated.value.rules)).toBe(RELEASE);
});
