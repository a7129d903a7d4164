/** No name in a draft is dropped in silence: it is played, refused with the nearest known one, or warned of. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { createJiti } from 'jiti';
import { describe, expect, test } from 'vitest';
import * as xstate from 'xstate';
import * as finality from '../../index.ts';
import { type Draft, REFERENCE } from '../../model/composite/draft.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS } from '../../model/composite/machines.ts';
import { STATE_NAMES } from '../../model/composite/state-names.ts';
import type { Parsed } from '../../model/input.ts';
import { type ChartStateConfig, statesWithPathsIn } from '../../model/machine/redraw.ts';
import { draftFromValue } from '../../runs/inputs/drafts/draft-file.ts';
import { NOTICES } from '../../runs/notices.ts';
import { SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import type { CompositeScenario } from '../../sims/composite/scenario.ts';
import { Recorder } from '../../sims/run/observations/recorder.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { sizeOf } from '../search.ts';
import { actOf } from '../sims/model-checker/acts.ts';
import { simulated } from './verdicts.ts';

const jiti = createJiti(import.meta.url, {
  fsCache: false,
  virtualModules: { 'composite-finality': finality, xstate },
});

function read(text: string): { readonly draft: Parsed<Draft>; readonly warnings: readonly string[] } {
  const warnings: string[] = [];
  const listen = (notice: unknown) => warnings.push(String(notice));
  NOTICES.subscribe(listen);
  try {
    const exported = jiti.evalModule(text, { filename: fileURLToPath(new URL('draft.ts', import.meta.url)) }) as {
      readonly default: object;
    };
    return { draft: draftFromValue('./draft.ts', exported.default), warnings };
  } finally {
    NOTICES.unsubscribe(listen);
  }
}

const file = (members: string) => `import { branchesOf, outputs } from 'composite-finality';
import { assign, createMachine } from 'xstate';
const { send, start, resume, disarm, tell, call, answer, observe } = outputs;
export default { extends: 'reference', ${members} };`;
const edit = (kind: string, code: string, more = '') =>
  file(`${more} machines: { ${kind}: ({ redraw }) => redraw((s, chart) => { ${code} }) }`);
const onStop = (action: string) => edit('child', `s.RELEASED.on.STOP = { actions: ${action} };`);

describe('a name that nothing would play is refused', () => {
  test.each<[string, string, RegExp]>([
    [
      'a handler of a misspelt timer',
      edit('head', "s.COLLECTING.on['TIMER.dedline'] = 'ABORTING'"),
      /"TIMER.deadline"/,
    ],
    ["a handler of another machine's event", edit('leg', "s.ASKED.on['READ.EMPTY'] = 'VOTED'"), /never comes/],
    ['a timer without a handler', edit('head', "s.COLLECTING.entry.push(start('resnd'))"), /"resnd".*"resend"/],
    ['a timer that is only stopped', edit('head', "s.COLLECTING.exit.push(disarm('resnd'))"), /never starts.*"resend"/],
    ['a length without a timer', file('timers: { escalation: 5 }'), /no machine starts the timer "escalation"/],
    ['a length of a built-in timer', file('timers: { hold_limit: 5 }'), /follows from the document/],
    ['a length that is none', file("timers: { escalation: '5s' }"), /not possible here.*milliseconds/],
    ['a timer of a leg', edit('leg', "s.ASKED.entry.push(start('resend'))"), /"start" is not for a leg/],
    ['a message of a head', edit('head', "s.COLLECTING.entry.push(send({ type: 'PREPARE' }))"), /not for a head/],
    ['a message without a handler', edit('leg', "s.VOTED.entry.push(send({ type: 'DECISON' }))"), /"DECISION"/],
    ['a message named as a fault', edit('leg', "s.VOTED.entry.push(send({ type: 'STOP' }))"), /event of the engine/],
    ['a member of PREPARE', edit('leg', "s.VOTED.entry.push(send({ type: 'PREPARE', rety: true }))"), /"retry"/],
    ['an order', edit('head', "s.COLLECTING.entry.push(tell('RESNED'))"), /"RESEND"/],
    ['a vote', onStop("send({ type: 'VOTE', vote: 'PREPARD' })"), /"VOTE.PREPARED"/],
    ['a reported state', onStop("send({ type: 'REPORT', state: 'RELEASD' })"), /"RELEASED"/],
    ['an observation', edit('leg', "s.VOTED.entry.push(observe({ type: 'droped' }))"), /"dropped"/],
    [
      "an observation's member",
      edit('leg', "s.VOTED.entry.push(observe({ type: 'prepared', readonly: true }))"),
      /"readOnly"/,
    ],
    [
      "an observation's value",
      edit('leg', "s.VOTED.entry.push(observe({ type: 'receipt', state: 'ABORTD' }))"),
      /"ABORTED"/,
    ],
    ['an alert code', edit('leg', "s.VOTED.entry.push(observe({ type: 'alert', code: 'HOLD_LIMT' }))"), /"HOLD_LIMIT"/],
    ['an access', edit('head', "s.STALLED.entry.push(call({ operation: 'cas', value: 'COMIT' }))"), /"COMMIT"/],
    ['an answer', edit('log', "s.EMPTY.on.READ = { actions: answer('CAS.won') }"), /no answer to READ/],
    ['a tag', edit('leg', "s.VOTED.tags = ['votd']"), /"voted"/],
    ["a leg's tag on a child", edit('child', "s.RELEASED.tags.push('voted')"), /is for a leg/],
    ['a guard', edit('head', "s.IDLE.on.CRASH = { guard: 'restart resume', target: 'DOWN' }"), /"restart resumes"/],
    ['an action', edit('head', "s.STALLED.entry.push('note refusl')"), /"note refusal"/],
    ['a target', edit('head', "s.IDLE.on.CRASH = 'DOWM'"), /"DOWN"/],
    ['a state that is edited', edit('head', "s.COLLECTNG.on.CRASH = 'DOWN'"), /"COLLECTING"/],
    ['a member of a state', edit('head', 's.COLLECTING.entyr = []'), /"entry"/],
    ['a member of a transition', edit('head', "s.IDLE.on.CRASH = { targt: 'DOWN' }"), /"target"/],
    ['a handler that is deleted', edit('head', "delete s.COLLECTING.on['TIMER.dedline']"), /"TIMER.deadline"/],
    ['a handler whose branches are asked for', edit('head', "branchesOf(s.COLLECTING, 'CRSH')"), /"CRASH"/],
    [
      'a deletion from a structured clone',
      file(`machines: { head: ({ machine }) => {
        const config = structuredClone(machine.config);
        delete config.states.COLLECTING.on['TIMER.dedline'];
        return createMachine(config).provide(machine.implementations);
      } }`),
      /"TIMER.deadline"/,
    ],
    [
      'a guard that is provided to a redrawn chart',
      file("machines: { head: ({ redraw }) => redraw(() => {}).provide({ guards: { 'restart wait': () => true } }) }"),
      /"restart waits"/,
    ],
    ['a fold without a handler', file("folds: { acked: { legs: 'all', tags: ['voted'] } }"), /handles "FOLD.acked"/],
    [
      "a fold's tag",
      edit('head', "s.COLLECTING.on['FOLD.one'] = 'CHECKING'", "folds: { one: { legs: 1, tags: ['votd'] } },"),
      /no leg carries.*"voted"/,
    ],
    [
      "a fold's tag on a child",
      file(`folds: { sure: { legs: 'all', tags: ['sure'] } }, machines: {
        head: ({ redraw }) => redraw((s) => { s.COLLECTING.on['FOLD.sure'] = 'CHECKING'; }),
        leg: ({ redraw }) => redraw((s) => { s.VOTED.tags.push('sure'); }),
        child: ({ redraw }) => redraw((s) => { s.PREPARED.tags.push('sure'); }),
      }`),
      /which is for legs/,
    ],
    ['a member of a draft', file('machine: {}'), /"machines"/],
    ['a claim', file("claims: ['atomicty']"), /nearest known name is "atomicity"/],
  ])('%s', (_, text, message) => {
    const { draft } = read(text);
    expect(draft.ok ? 'it is read' : draft.problems.map(({ reason, remedy }) => `${reason}; ${remedy}`).join()).toMatch(
      message,
    );
  });
});

describe('what is known but has no effect gets a warning', () => {
  const UNCHANGED = /as before/;

  test.each<[string, string, ...RegExp[]]>([
    [
      'a timer that does not run there',
      edit('head', "s.COMMITTING.on['TIMER.deadline'] = 'ABORTING'"),
      /"TIMER.deadline" in COMMITTING/,
    ],
    [
      'a reply that nothing asked for',
      edit('head', "s.COLLECTING.on['READ.ABORT'] = 'ABORTED'"),
      /"READ.ABORT" in COLLECTING/,
    ],
    [
      'a branch behind one without a guard',
      edit('head', "s.COLLECTING.on.CRASH = [s.COLLECTING.on.CRASH, 'IDLE']"),
      /"CRASH" in COLLECTING/,
      UNCHANGED,
    ],
    ['a state that is never entered', edit('head', "s.LOST = { on: { CRASH: 'DOWN' } }"), /"CRASH" in LOST/, UNCHANGED],
    [
      'a deletion in the wrong state',
      edit('head', "delete s.COMMITTING.on['TIMER.deadline']"),
      /is deleted where/,
      UNCHANGED,
    ],
    ['a new alert code', edit('head', "s.STALLED.entry.push(observe({ type: 'alert', code: 'PAGED' }))"), /"PAGED"/],
    ['a tag of a head', edit('head', "s.STALLED.tags.push('stuck')"), /nothing reads the tag "stuck"/],
  ])('%s', (_, text, ...messages) => {
    const { draft, warnings } = read(text);
    expect(draft.ok).toBe(true);
    expect(warnings).toHaveLength(messages.length);
    expect(warnings).toEqual(expect.arrayContaining(messages.map((message) => expect.stringMatching(message))));
  });
});

function draftOf(text: string): Draft {
  const { draft, warnings } = read(text);
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  expect(warnings).toEqual([]);
  return draft.value;
}

describe('what is new is played', () => {
  test.each([
    ['', 500],
    ['timers: { nudge: 7 },', 7],
    ['timers: { nudge: { ttls: 3 } },', 3_000],
  ])('a timer with %j fires after %i ms', (length, at) => {
    const code = "s.COLLECTING.entry.push(start('nudge')); chart.on['TIMER.nudge'] = { actions: tell('RESEND') }";
    const system = new CompositeSystem(draftOf(edit('head', code, length)));
    const simulation = system.simulation(actOf(2), SCENARIOS[0] as CompositeScenario);
    simulation.recorder = new Recorder();
    simulation.run({ pick: () => 0 });
    const fired = system.trace(simulation.recorder, actOf(2)).filter((each) => each.timer === 'nudge');
    expect(fired.map((each) => each.at)).toEqual([at]);
  });

  test('a fold, with an inline guard and an inline assign', () => {
    const code = `chart.context.bold = false;
      s.COLLECTING.entry.push(assign({ bold: true }));
      s.COLLECTING.on['FOLD.one'] = { guard: ({ context }) => context.bold, target: 'CHECKING' }`;
    const draft = draftOf(edit('head', code, "folds: { one: { legs: 1, tags: ['voted'] } },"));
    expect(simulated(draft, 500).violated).toContain('NoSplit');
  });

  test('a log that does not answer a read writes nothing for it', () => {
    const rows = draftOf(edit('log', 'delete s.EMPTY.on.READ')).written?.machines.log?.rows;
    expect(rows?.[0]).toEqual([0, 0, [{ type: 'answer', reply: 'READ.unknown' }]]);
  });
});

test('renaming one use of a name never turns a red draft green', async () => {
  const uses = ['hold-escalation-releases', 'lease-that-lapses', 'cas-first-deaf'].flatMap((name) => {
    const text = readFileSync(new URL(`../../examples/drafts/${name}.ts`, import.meta.url), 'utf8');
    expect(simulated(draftOf(text), 500).violated).not.toEqual([]);
    const from = text.indexOf('machines');
    return [...text.slice(from).matchAll(/[A-Za-z_]+/g)].map((word) => ({
      text,
      end: from + word.index + word[0].length,
    }));
  });
  const isRed = (text: string): boolean => {
    try {
      const { draft } = read(text);
      return !draft.ok || simulated(draft.value, 500).violated.length > 0;
    } catch {
      /** A renamed variable or keyword. */
      return true;
    }
  };
  await fc.assert(
    fc.property(fc.constantFrom(...uses), fc.constantFrom('x', '_of_mine'), ({ text, end }, more) =>
      isRed(`${text.slice(0, end)}${more}${text.slice(end)}`),
    ),
    { numRuns: sizeOf({ sample: 15, whole: 300 }) },
  );
});

test('the types of redraw name the states of the charts', () => {
  const paths = (names: object, above = ''): readonly string[] =>
    Object.entries(names).flatMap(([name, inside]) => [`${above}${name}`, ...paths(inside, `${above}${name}.`)]);
  for (const kind of MACHINE_KINDS) {
    const states = [
      ...statesWithPathsIn(MACHINE_BUILDERS[kind](REFERENCE.rules).machine.config as ChartStateConfig),
    ].slice(1);
    expect(paths(STATE_NAMES[kind])).toEqual(states.map(([, path]) => path.join('.')));
  }
});
