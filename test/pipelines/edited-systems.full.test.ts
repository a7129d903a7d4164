/** A system, protocol or draft is edited in place after its policy was written. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SystemDefinition } from '../../model/system/definition.ts';
import { simulate } from '../../runs/library/simulate.ts';
import { verify } from '../../runs/library/verify.ts';
import { example, folder } from '../bin/folder.ts';
import { exportOf } from '../renamed/code.ts';
import { searchRows } from '../search.ts';
import { gate, type Run, withoutForm } from './edits.ts';

const { written, finality, remove } = folder();
afterAll(remove);

const exampleText = (name: string): string =>
  readFileSync(new URL(`../../examples/${name}.ts`, import.meta.url), 'utf8');

const SEAT = `import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, createMachine } from 'xstate';
const { send, reply } = messages();
const SEATS = 1;
const isSeated = (party) => party.matches('seated');
const buyer = createMachine({ initial: 'asking', states: { asking: { entry: send('desk', 'BUY'), on: { YOURS: 'seated' } }, seated: {} } });
const desk = createMachine({
  context: { sold: false },
  on: { BUY: { guard: ({ context }) => !context.sold, actions: [assign({ sold: true }), reply('YOURS')] } },
});
export default defineSystem({
  roles: { buyer: { machine: buyer, count: 2, ends: ['asking', 'seated'] }, desk: { machine: desk, durable: ['sold'] } },
  network: { repeats: true },
  faults: { crash: { desk: 1 } },
  properties: {
    one: always(({ buyer }) => buyer.filter(isSeated).length <= SEATS, 'one buyer at most has the seat'),
    sells: sometimes(({ buyer }) => buyer.some(isSeated)),
  },
});`;
const FORGETFUL = SEAT.replace("['sold']", '[]');
const verified = (source: string) => verify(written('seat.ts', source));

describe('a rule that is hidden from its condition', () => {
  const bank = (rule: string, takes = 1) => `import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';
${rule}
const pay = { guard: ({ context }) => context.taken < ${takes}, actions: assign({ taken: ({ context }) => context.taken + 1 }) };
export default defineSystem({
  roles: { bank: { machine: createMachine({ context: { taken: 0 }, on: { PAY: pay } }), spontaneous: [{ type: 'PAY' }] } },
  properties: { once: always(({ bank }) => rules.isFine(bank[0].context.taken)) },
});`;
  const chain = Array.from({ length: 12 }, (_, step) => `const f${step + 1} = (n) => f${step}(n);`).join(' ');
  const READ = {
    'a method': 'class Rules { isFine(n) { return n <= MOST; } } const rules = new Rules();',
    'an inherited method': 'class A { isFine(n) { return n <= MOST; } } class B extends A {} const rules = new B();',
    'a private field':
      'class R { #most; constructor(m) { this.#most = m; } isFine(n) { return n <= this.#most; } } const rules = new R(MOST);',
    'a prototype': 'const rules = Object.create({ isFine: (n) => n <= MOST });',
    'a bound argument': 'const rules = { isFine: ((most, n) => n <= most).bind(null, MOST) };',
    'a bound this': 'const rules = { isFine: function (n) { return n <= this.most; }.bind({ most: MOST }) };',
    'a static member': 'class rules { static isFine(n) { return n <= this.most; } } rules.most = MOST;',
    'a symbol': 'const most = Symbol(); const rules = { [most]: MOST, isFine(n) { return n <= this[most]; } };',
    'twelve calls': `const f0 = (n) => n <= MOST; ${chain} const rules = { isFine: f12 };`,
  };
  const OPAQUE = {
    'a proxy': 'const rules = new Proxy({}, { get: () => (n) => n <= MOST });',
    'a WeakMap': 'const most = new WeakMap([[Math, MOST]]); const rules = { isFine: (n) => n <= most.get(Math) };',
    'the this of an arrow function':
      'class R { most = MOST; make() { return { isFine: (n) => n <= this.most }; } } const rules = new R().make();',
    'a global': 'globalThis.mostTaken = MOST; const rules = { isFine: (n) => n <= mostTaken };',
  };
  const run = (rule: string, most: number, edit = (text: string) => text) =>
    verified(edit(bank(rule.replace('MOST', `${most}`), most)));
  const otherDesign = (text: string) => text.replace('context.taken < 1', 'context.taken === 0');

  test.each(Object.entries(READ))('in %s may not be loosened, and the design may change', async (_, rule) => {
    const right = await run(rule, 1);
    expect(gate(right, await run(rule, 2))).toContain('the test has changed: properties.once in depth has changed');
    expect(gate(right, await run(rule, 1, otherDesign))).toMatch(/^yes/);
  });

  test.each(Object.entries(OPAQUE))('in %s has changed if its file has', async (_, rule) => {
    const right = await run(rule, 1);
    expect(gate(right, await run(rule, 2))).toContain(
      'the test has changed: properties.once or its source has changed',
    );
    expect(gate(right, await run(rule, 1))).toMatch(/^yes/);
  });

  test('still fits a policy that has only the first digest', async () => {
    const now = await run(READ['a method'], 1);
    const { 'properties.once in depth': deep, ...test } = now.record?.header.test ?? {};
    const earlier = { record: now.record && { ...now.record, header: { ...now.record.header, test } } };
    expect([deep, gate(earlier, now)]).toEqual([expect.any(String), expect.stringMatching(/^yes/)]);
  });
});

describe.each([
  ['verify', verified],
  ['sim', (source: string) => simulate(written('seat.ts', source), { runs: 300 })],
])('one seat under %s', (_, run) => {
  let right: Run;
  beforeAll(async () => {
    right = await run(SEAT);
    expect((await run(FORGETFUL)).exitCode).toBe(1);
  });

  test.each([
    ['count: 2', 'count: 1', 'roles.buyer.count is 1 (was 2)'],
    ['properties:', 'within: ({ desk }) => desk[0].isUp, properties:', 'within is new'],
    ['<= SEATS', '<= SEATS + 1', 'properties.one has changed'],
    ['SEATS = 1', 'SEATS = 2', 'properties.one has changed'],
    ["party.matches('seated')", "party.id === 'buyer 1'", 'properties.one has changed'],
    ['one: always', 'one: sometimes', 'properties.one has changed'],
  ])('gets a no if "%s" as "%s" hides that the desk forgets', async (from, to, named) => {
    const edited = await run(FORGETFUL.replace(from, to));
    expect(edited.exitCode).not.toBe(1);
    expect(gate(right, edited)).toContain(
      `${named === 'within is new' ? 'it is weaker' : 'the test has changed'}: ${named}`,
    );
  });

  test.each([
    ['desk: 1', 'desk: 2'],
    ['count: 2', 'count: 2, symmetric: true'],
    ['repeats: true', "repeats: true, loses: true, order: 'none', capacity: 2"],
    ['sells:', 'more: always(({ buyer }) => buyer.filter(isSeated).length < 2), sells:'],
    ['one buyer at most', 'no second buyer'],
    ["party.matches('seated')", '/* SEATS */ party\n.matches( "seated" )'],
    ['!context.sold', 'context.sold === false'],
  ])('gets a yes with "%s" as "%s"', async (from, to) => {
    expect(gate(right, await run(SEAT.replace(from, to)))).toMatch(/^yes/);
  });
});

test('a later deadline of a property gets a no', async () => {
  const timed = (ms: number) =>
    verified(
      SEAT.replace('always,', 'always, eventually,').replace(
        'properties: {',
        `time: { latency: 1 }, properties: { soon: eventually(() => true, { within: ${ms} }),`,
      ),
    );
  expect(gate(await timed(5), await timed(9))).toContain('properties.soon has changed');
});

test('more parties get a no, since a wrong majority may be right for them', async () => {
  expect(gate(await verified(SEAT), await verified(SEAT.replace('count: 2', 'count: 3')))).toMatch(/^no: .*count is 3/);
});

describe.each([
  ['verify', (file: string, draft: string) => verify(file, { draft, maxStates: 200, closure: false })],
  ['sim', (file: string, draft: string) => simulate(file, { draft, runs: 5 })],
])('a document under %s', (_, run) => {
  const WORKFLOW = 'workflows/order-payment-shipment.workflow.json';
  test.each([
    [
      'an invariant',
      WORKFLOW,
      '',
      /("without": \[\s*)"order"/,
      '$1"order", "shipment"',
      /weaker: invariants.payment without order is gone/,
    ],
    ['the design', WORKFLOW, '', '"stop"', '"go on"', /^(?!.*(weaker|the test has changed))/],

    [
      'the test of a saga draft',
      WORKFLOW,
      'saga-drafts/deadline',
      '"stop"',
      '"go on"',
      /the test has changed: document/,
    ],
    [
      'the test of a gate draft',
      'a2a/hotel.task.json',
      'gate-drafts/patience',
      'true',
      'false',
      /the test has changed: document/,
    ],
  ] as const)('after an edit of %s', async (_what, name, own, from, to, answer) => {
    const text = readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8');
    const draft = own === '' ? 'reference' : written('draft.ts', exampleText(own));
    const before = await run(written('document.json', text), draft);
    expect(gate(before, await run(written('document.json', text.replace(from, to)), draft))).toMatch(answer);
  });
});

test('an earlier policy accepts more crashes, and says what it leaves open', async () => {
  const once = await verified(SEAT);
  const twice = await verified(SEAT.replace('desk: 1', 'desk: 2'));
  expect(gate(withoutForm(once), twice)).toMatch(/^yes: .* leaves open: edits of the test itself/);
  expect(gate(withoutForm(twice), await verified(SEAT))).toBe(
    'no: at most: crash of desk is 1, and must be at least 2',
  );
  expect(gate(once, withoutForm(once))).toMatch(/^no: .* does not have the test/);
});

test('the command has no evidence once an imported file has changed', () => {
  written('seat.ts', SEAT);
  written('main.ts', "export { default } from './seat.ts';");
  const gated = (option: string) => finality(['gate', 'latest', option, 'policy.json']);
  expect([finality(['verify', 'main.ts']).code, gated('--write-policy').code, gated('--policy').code]).toEqual([
    0, 0, 0,
  ]);
  written('seat.ts', FORGETFUL);
  expect(gated('--policy')).toMatchObject({ code: 2, out: expect.stringContaining('seat.ts has changed') });
});

test.each([
  ["import { SEATS } from './size.json';", 'size.json', '{ "SEATS": 1 }'],
  ["import { SEATS } from './plain';", 'plain.mts', 'export const SEATS = 1;'],
  ["import { SEATS } from '#size';", 'named.ts', 'export const SEATS = 1;'],
  ["const { SEATS } = require('./hall-' + 'a.ts');", 'hall-a.ts', 'export const SEATS = 1;'],
])('after %s a change of %s outdates the record, and then is a change of the test', async (line, name, text) => {
  written('package.json', '{ "imports": { "#size": "./named.ts" } }');
  written(name, text);
  const source = SEAT.replace('const SEATS = 1;', line);
  const before = await verified(source);
  expect(gate(before, before)).toMatch(/^yes/);
  written(name, text.replace('1', '2'));
  expect(gate(before, before)).toContain(`${name} has changed since`);
  expect(gate(before, await verified(source))).toContain('properties.one has changed');
});

/** Each as the member that the gate must name, and a statement that changes `system`. */
function* weakenings({
  roles,
  network = {},
  faults = {},
  properties,
}: SystemDefinition): Generator<readonly [string, string]> {
  for (const [name, role] of Object.entries(roles)) {
    if ((role.count ?? 1) > 1) yield [`roles.${name}.count`, `system.roles.${name}.count--`];
    for (const list of ['faults', 'spontaneous'] as const) {
      const path = `roles.${name}.${list}`;
      if (role[list]?.length)
        yield [
          path,
          `system.${path} = system.${path}.map((each) => ({ event: each.event ?? each, when: () => false }))`,
        ];
    }
    for (const kind of ['crash', 'stop'] as const)
      if (faults[kind]?.[name]) yield [`faults.${kind}.${name}`, `system.faults.${kind}.${name}--`];
  }
  const set = (member: string): string => `system.network = { ...system.network, ${member} }`;
  if (faults.partition) yield ['faults.partition', 'system.faults.partition--'];
  if (network.loses) yield ['network.loses', set('loses: false')];
  if (network.repeats) yield ['network.repeats', set('repeats: false')];
  if (!network.timely) yield ['network.timely', set('timely: true')];
  if (network.order !== 'fifo') yield ['network.reorders', set("order: 'fifo'")];
  if (network.capacity !== 1) yield ['network.extraCapacity', set('capacity: 1')];
  yield [
    'within',
    'const was = system.within; system.within = (all) => (was?.(all) ?? true) && Object.values(all).flat().every((each) => each.isUp)',
  ];
  for (const id of Object.keys(properties))
    yield [`properties.${id}`, `system.properties['${id}'] = require('composite-finality').always(() => true)`];
}

const FURTHER = [
  'two-phase',
  'three-phase',
  'choreography',
  'expiry',
  'nested-composite',
  'paxos-commit',
  'quorum-log',
  'shared-budget',
];

test.each(['lease', ...searchRows(FURTHER)])(
  'the example %s gets a yes, and a no after any weakening',
  async (name) => {
    const source = exampleText(`systems/${name}`);
    const edited = (edit: string) =>
      written(`${name}.ts`, `${source.replace('export default', 'const system =')}\n${edit};\nexport default system;`);
    const right = await verify(written(`${name}.ts`, source));
    expect(gate(right, await verify(edited('')))).toMatch(/^yes: \d+ required checks? held(; \d+ warnings?)?$/);
    for (const [member, edit] of weakenings(exportOf(source) as SystemDefinition)) {
      /** Its delegator names each task, so one task fewer is refused before there is a gate. */
      if (name === 'shared-budget' && member === 'roles.task.count') continue;
      const answer = gate(right, await verify(edited(edit), { maxStates: 2_000 }));
      expect(answer, edit).toMatch(new RegExp(`^no: .*(it is weaker|the test has changed): [^;]*${member}`));
    }
  },
);

test('a protocol gets a no for another condition under the same id', async () => {
  const source = exampleText('protocols/two-phase-commit');
  const right = await verify(written('protocol.ts', source));
  expect(gate(right, right)).toMatch(/^yes/);
  const edited = await verify(written('protocol.ts', source.replace('never: [some(', 'never: [every(')));
  expect(gate(right, edited)).toMatch(/^no: the test has changed: properties\.\S+ has changed/);
});

test('a draft gets a no for a new bound', async () => {
  const source = exampleText('drafts/own-properties');
  const run = (text: string) => simulate(example('strict'), { draft: written('draft.ts', text), runs: 20 });
  const right = await run(source);
  expect(gate(right, await run(source))).not.toMatch(/weaker|the test has changed/);
  const bounded = source.replace('extends:', 'within: ({ child }) => child.every(({ isUp }) => isUp), extends:');
  expect(gate(right, await run(bounded))).toContain('within is new');
});
