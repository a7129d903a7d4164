/** Drafts of the gate and of sagas that are given as values: what they add is played, and what leads nowhere is refused. */

import { describe, expect, test } from 'vitest';
import { EVERY_KIND_OF_STEP } from '../../../../extras/sagas/library/settings.ts';
import { SAGA_FAMILY } from '../../../../extras/sagas/model/draft.ts';
import { NO_SAGA_FAULTS } from '../../../../extras/sagas/system/bounds.ts';
import { SAGA_SCENARIOS } from '../../../../extras/sagas/system/scenario.ts';
import { GATE_FAMILY } from '../../../../model/delegation/draft.ts';
import { ANY_TASK } from '../../../../model/delegation/machines.ts';
import { GATE_STATE_NAMES } from '../../../../model/delegation/state-names.ts';
import type { GateDraftDefinition, SagaDraftDefinition } from '../../../../model/family/definition.ts';
import type { Family } from '../../../../model/family/family.ts';
import { observe, resume, send, start, tell } from '../../../../model/machine/draft-outputs.ts';
import { type ChartAction, type ChartStateConfig, statesWithPathsIn } from '../../../../model/machine/redraw.ts';
import { SAGA_STATE_NAMES } from '../../../../model/saga/state-names.ts';
import { searchDraft } from '../../../../runs/authors/search/search.ts';
import { familyDraftFrom } from '../../../../runs/inputs/drafts/family-draft.ts';
import { systemOf } from '../../../../runs/kinds/engines.ts';
import { NOTICES } from '../../../../runs/notices.ts';
import { SeededChoices } from '../../../../sims/run/choices.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { DELEGATION_BOUNDS } from '../../../../sims/systems/delegation/model-checked/bounds.ts';
import { DELEGATION_SCENARIOS } from '../../../../sims/systems/delegation/scenario.ts';

const task = { ...ANY_TASK, taskId: 'task', organization: 'supplier' };
const plan = { ...EVERY_KIND_OF_STEP, steps: EVERY_KIND_OF_STEP.steps.slice(0, 1) };

const gate = (definition: object) =>
  familyDraftFrom(GATE_FAMILY, 'mine.ts', [task], { extends: 'gate-reference', ...definition });
const saga = (definition: object) =>
  familyDraftFrom(SAGA_FAMILY, 'mine.ts', [plan], { extends: 'saga-reference', ...definition });
const gateWith = (machines: GateDraftDefinition['machines'], more = {}) => gate({ machines, ...more });
const sagaWith = (machines: SagaDraftDefinition['machines']) => saga({ machines });

const CALM = {
  ...DELEGATION_BOUNDS,
  failures: 0,
  restarts: 'none',
  identityRevocations: 0,
  writeOffs: 0,
  lateAnswers: 0,
  refusals: false,
  forgeries: false,
  jobs: false,
} as const;

/** What falls in a search, and what falls in seeded runs of the draft as a thread gets it. */
function fallen(draft: ReturnType<typeof gate | typeof saga>): Readonly<Record<'search' | 'runs', readonly string[]>> {
  const isGate = draft.base.startsWith('gate-');
  const act = isGate ? { task, bounds: CALM } : { plan, bounds: { ...NO_SAGA_FAULTS, cancellations: 1 } };
  const searched = searchDraft(draft, { judgedBy: 'steps', ...act }, { mostStates: 20_000 });
  expect(searched.upTo).toBeNull();
  const system = systemOf(JSON.parse(JSON.stringify(draft)));
  const simulation = system.simulation(
    isGate ? task : plan,
    (isGate ? DELEGATION_SCENARIOS[1] : SAGA_SCENARIOS[2]) ?? { name: '' },
  );
  const runs = new Set<string>();
  for (let run = 0; run < 400; run++) {
    simulation.run(new SeededChoices(String(run)));
    for (const [index, { id }] of system.properties.entries())
      if ((simulation.violatedAt[index] ?? -1) >= 0) runs.add(id);
  }
  return { search: searched.violations.map(({ property }) => property), runs: [...runs] };
}

const both = (id: string) => ({ search: expect.arrayContaining([id]), runs: expect.arrayContaining([id]) });
const NOTHING = { search: [], runs: [] };

describe('what a draft adds is played by search and runs', () => {
  /** `UNDO` is also an event that a composite's child gets only if the bounds allow it. */
  const nudged = (target: string) =>
    gateWith({
      organization: ({ redraw }) =>
        redraw(({ canceled }) => {
          canceled.entry.push(start('nudge'));
          canceled.on['TIMER.nudge'] = { actions: send({ type: 'UNDO', hard: true }) };
        }),
      delegator: ({ redraw }) =>
        redraw(({ budget }) => {
          budget.states.held.on.UNDO = 'nudged';
          budget.states.nudged = {
            on: { STATUS: { guard: 'canceled', target } },
            always: { guard: 'nothing is owed', target: 'free' },
          };
        }),
    });

  test("an organization's timer, its message, and a new state of the delegator", () => {
    const wrong = fallen(nudged('free'));
    expect(wrong).toEqual(both('GATE-LEAK'));
    expect([...wrong.search, ...wrong.runs]).not.toContain('GATE-TIMEOUT');
    expect(fallen(nudged('held'))).toEqual(NOTHING);
  });

  test('a timer fires after the duration that the draft gives it', () => {
    const draft = gateWith(
      {
        delegator: ({ redraw }) =>
          redraw(({ task: { states } }) => {
            states.working.entry.push(start('soon'));
            states.working.on['TIMER.soon'] = { actions: observe({ type: 'alert', code: 'SLOW' }) };
          }),
      },
      { timers: { soon: 7 } },
    );
    const { trace } = runWithChoices(systemOf(draft), task, DELEGATION_SCENARIOS[0] ?? { name: '' }, {});
    expect(trace.filter(({ type }) => type === 'alert')).toMatchObject([{ at: 7, code: 'SLOW' }]);
  });

  const forgets = { target: '#step.failed', actions: observe({ type: 'journal.appended', entry: 'failed' }) };

  test("a provider's timer and message", () => {
    const notified = (handler: ChartStateConfig['always']) =>
      sagaWith({
        provider: ({ redraw }) =>
          redraw(({ committed }) => {
            committed.entry.push(start('webhook'));
            committed.on['TIMER.webhook'] = { actions: send({ type: 'CHANGED' }) };
          }),
        journal: ({ redraw }) => redraw(({ unknown }) => Object.assign(unknown.on, { CHANGED: handler })),
      });
    expect(fallen(notified(forgets))).toEqual(both('SAGA-LEAK'));
    expect(fallen(notified({ actions: send({ type: 'STATUS' }) }))).toEqual(NOTHING);
  });

  test("an orchestrator's timer and order, and a journal's timer", () => {
    const draft = sagaWith({
      orchestrator: ({ redraw }) =>
        redraw(({ open }) => {
          open.entry.push(start('late'));
          open.on['TIMER.late'] = { actions: tell('HURRY') };
        }),
      journal: ({ redraw }) =>
        redraw(({ unknown }, root) => {
          root.on.HURRY = { actions: start('grace') };
          unknown.on['TIMER.grace'] = forgets;
        }),
    });
    expect(fallen(draft)).toEqual(both('SAGA-LEAK'));
  });

  test('rules, and switches alone', () => {
    expect(fallen(gate({ rules: { onCanceled: 'free the budget' } }))).toEqual(both('GATE-LEAK'));
    expect(gate({ switches: { idrev_effect: 'release' } }).name).toBe('gate-reference+idrev_effect=release');
  });
});

describe('a name that leads nowhere', () => {
  const delegator = (action: ChartAction | undefined, on: ChartStateConfig['on'] = {}, more = {}) =>
    gateWith(
      {
        delegator: ({ redraw }) =>
          redraw(({ obligation: { states } }) => {
            if (action !== undefined) states.open.entry.push(action);
            Object.assign(states.open.on, on);
          }),
      },
      more,
    );
  const WAIT = { 'TIMER.patience': '.escalated' };
  const atRoot = (name: string, change: (root: { on: object; tags: string[] }) => unknown) => ({
    [name]: ({ redraw }: { redraw: (how: (states: unknown, root: never) => unknown) => never }) =>
      redraw((_, root) => change(root)),
  });
  const on = (event: string, actions: ChartAction) => (root: { on: object }) =>
    Object.assign(root.on, { [event]: { actions } });

  test.each<readonly [string, () => unknown, RegExp]>([
    ['a timer', () => delegator(start('patiense'), WAIT), /starts the timer "patiense".*"TIMER.patience"/s],
    ['a handler', () => delegator(undefined, { 'TIMER.deadlin': '.escalated' }), /never comes.*"TIMER.deadline"/s],
    ['a resumed timer', () => delegator(resume('retri')), /"retri", which it never starts.*"retry"/s],
    [
      'a duration',
      () => delegator(start('patience'), WAIT, { timers: { patiense: 5 } }),
      /no machine starts.*"patience"/s,
    ],
    ['a long duration', () => gate({ timers: { deadline: 86_400_000 } }), /from 1 to 10000/],
    ['a message', () => delegator(send({ type: 'CANCLE' })), /no state of the organization handles.*"CANCEL"/s],
    ['a member', () => delegator(send({ type: 'COMPENSATE', kay: 1 })), /does not know.*"COMPENSATE\{key:1\}"/s],
    ['an observation', () => delegator(observe({ type: 'budget.releasd' } as never)), /"budget.released"/],
    ['an output', () => delegator(tell('ASK')), /has no output "tell"/],
    ['a guard', () => delegator(undefined, { RELEASE: { guard: 'the task has endet' } }), /"the task has ended"/],
    ['a state', () => delegator(undefined, { RELEASE: '.escalatet' }), /"escalated"/],
    ['a machine', () => gate({ machines: { organisation: () => {} } }), /"organization"/],
    ['a switch', () => gate({ switches: { idrev_efect: 'release' } }), /"idrev_effect"/],
    ['a value', () => saga({ rules: { onTimeout: 'faild' } }), /"failed"/],
    ['a member of composites', () => saga({ claims: [] }), /"claims" is no field/],
    ['the other family', () => gate({ extends: 'saga-reference' }), /no draft of the delegation gate/],
    [
      'a timer of two machines',
      () => gate({ machines: atRoot('organization', on('GET', start('retry'))) }),
      /the delegator has a timer "retry" too/,
    ],
    [
      'a step',
      () => saga({ machines: atRoot('owner', on('ACCEPT', tell('CALL.frist'))) }),
      /no step "frist".*"first"/s,
    ],
    ["an owner's timer", () => saga({ machines: atRoot('owner', on('ACCEPT', start('x'))) }), /has no output "start"/],
    ['a tag', () => saga({ machines: atRoot('journal', ({ tags }) => tags.push('setled')) }), /"settled"/],
  ])('is refused: %s', (_, read, message) => {
    expect(read).toThrow(message);
  });

  test('gets a warning, and is not checked, if its timer never runs in that state', () => {
    const notes: string[] = [];
    const machines: GateDraftDefinition['machines'] = {
      delegator: ({ redraw }) =>
        redraw(({ task: { states } }) => Object.assign(states.unsent.on, { 'TIMER.retry': 'working' })),
    };
    const hear = (text: unknown) => notes.push(String(text));
    NOTICES.subscribe(hear);
    const { written } = gateWith(machines);
    NOTICES.unsubscribe(hear);
    expect(written?.unchecked).toEqual([expect.stringContaining('in task.unsent, where that timer never runs')]);
    expect(notes).toEqual([expect.stringContaining('nothing can trigger a handler of "TIMER.retry" in task.unsent')]);
  });
});

test.each<readonly [Family, unknown, object]>([
  [GATE_FAMILY, task, GATE_STATE_NAMES],
  [SAGA_FAMILY, plan, SAGA_STATE_NAMES],
])('the types of redraw name the states of the charts: %#', (family, act, names) => {
  const draft = familyDraftFrom(family, 'reference', []);
  const paths = (inside: object, above: string): readonly string[] =>
    Object.entries(inside).flatMap(([name, below]) => [`${above}${name}`, ...paths(below, `${above}${name}.`)]);
  const drawn = Object.keys(family.parties).flatMap((kind) =>
    [...statesWithPathsIn(family.uneditedMachineOf(draft, act, kind).machine.config as ChartStateConfig)].map(
      ([, path]) => [kind, ...path].join('.'),
    ),
  );
  expect(paths(names, '')).toEqual(drawn);
});
