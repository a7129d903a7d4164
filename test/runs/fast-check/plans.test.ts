/** A plan does what it says, and one that cannot be understood is refused. */
import { readFileSync } from 'node:fs';
import { type CompositePlan, compositeModel, taskModel } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const INVOICE = 'examples/invoice-strict.composite.json';
const invoice = compositeModel(INVOICE);
const purchase = taskModel('examples/a2a/purchase.task.json');
const CRASH = { fault: 'crash', party: 'coordinator', afterStep: 1, forMs: 400 } as const;

const observed = (plan: CompositePlan, type: string) => invoice.run(plan).trace.filter((each) => each.type === type);

test('a crash hits its party, and lasts as long as the plan says', async () => {
  const property = fc.property(
    fc.constantFrom('coordinator', 'pay', 'notify'),
    fc.integer({ min: 1, max: 120_000 }),
    (party, forMs) => {
      const plan = [{ ...CRASH, party, forMs }];
      const [crash] = observed(plan, 'crashed');
      expect(observed(plan, 'restarted')).toMatchObject([{ party, at: Number(crash?.at) + forMs }]);
    },
  );
  await fc.assert(property, { numRuns: 20 });
});

test('faults from outside come at their moments, in whatever order they are written', () => {
  const plan: CompositePlan = [
    { fault: 'legal stop', child: 'notify', atMs: 77 },
    { fault: 'legal stop', child: 'book', atMs: 51 },
  ];
  expect(observed(plan, 'stopped')).toMatchObject([
    { child: 'book', at: 51 },
    { child: 'notify', at: 77 },
  ]);
  expect(String(purchase.run([{ fault: 'cancel', atMs: 37 }]))).toContain(' 37 ms  delegator CANCELS');
});

test('a skewed timer fires first', () => {
  const skew = { fault: 'clock skew', party: 'pay', timer: 'reservation', nth: 1, factor: 0.1 } as const;
  const [first] = observed([{ ...CRASH, forMs: 60_000 }, skew], 'timer.fired');
  expect(first).toMatchObject({ party: 'pay', timer: 'reservation', at: 3_040 });
});

test('the calls of the log are counted alike if each takes three steps', () => {
  const plan: CompositePlan = [{ with: 'split log access' }, { fault: 'log reply lost', party: 'pay', nth: 2 }];
  const ofPay = observed(plan, 'log.answered').filter(({ party }) => party === 'pay');
  expect(ofPay.map(({ value }) => value)).toEqual(['EMPTY', undefined, 'COMMIT']);
});

test.each([
  [1, ['pay']],
  [5, ['pay', 'book', 'notify', 'pay-4', 'pay-5']],
])('a plan may have %i children', (count, names) => {
  expect(observed([{ with: 'children', count }], 'posted').map(({ party }) => party)).toEqual(names);
});

test('the run names the entries that never applied', () => {
  const idle: CompositePlan = [
    { ...CRASH, forMs: 900 },
    { ...CRASH, party: 'pay', afterStep: 99 },
    { ...CRASH, party: 'coordinator-2' },
    { fault: 'legal stop', child: 'pay-4', atMs: 10 },
    { fault: 'legal stop', child: 'pay', atMs: 10 },
    { with: 'children', count: 2 },
    { fault: 'rogue writes COMMIT', atMs: 10 },
  ];
  const run = invoice.run([CRASH, { with: 'children', count: 3 }, ...idle]);
  expect(run.unapplied).toEqual(idle);
  expect(String(run)).toContain(`Never applied: ${JSON.stringify(idle[1])}`);
});

test.each([
  [[{ ...CRASH, party: 'bank' }], /at \/0\/party: "party" cannot be "bank"\n.*"coordinator", "pay"/],
  [[CRASH, { fault: 'crush' }], /at \/1\/fault: "fault" cannot be "crush"\n.*"crash"/],
  [[{ with: 'luck' }], /"with" cannot be "luck"/],
  [[{ ...CRASH, nth: 2 }], /"crash" has no field "nth"/],
  [[{ ...CRASH, forMs: undefined }], /"forMs" is missing/],
  [[{ ...CRASH, forMs: 1e9 }], /from 1 to 120000/],
  [[{ ...CRASH, afterStep: 0 }], /"afterStep" cannot be 0/],
  [[null], /"fault" is missing/],
  [[[CRASH]], /leave out the outer brackets/],
  [CRASH, /a fault plan is a list/],
])('a wrong plan is refused: %#', (plan, message) => {
  expect(() => invoice.run(plan as never)).toThrow(message);
});

test('an unknown option, property or kind of document is refused', () => {
  expect(() => compositeModel(INVOICE, { faults: 'none' } as never)).toThrow('no option "faults"');
  expect(() => invoice.run([]).assertHolds('T9' as never)).toThrow('has no property T9');
  expect(() => taskModel(INVOICE)).toThrow('is a composite, not a delegated task');
});

test('the page shows the counterexample that its property gets', async () => {
  const section = readFileSync('docs/reference/fast-check.md', 'utf8')
    .split('\n### ')
    .find((each) => each.startsWith('A planted bug'));
  const [, seed, shown = ''] = /seed: (\d+).*```text\n(.*?)\n```/s.exec(String(section)) ?? [];
  const { plans, run } = compositeModel(INVOICE, { draft: 'reference+release-on-timeout' });
  const theorem1 = fc.property(plans, (plan) => run(plan).assertHolds('T1'));
  let report = '';
  try {
    await fc.assert(theorem1, { seed: Number(seed) });
  } catch (error) {
    report = `${error}${(error as Error).cause}`;
  }
  expect(shown).toContain('Counterexample');
  for (const part of shown.split('\n…\n')) expect(report).toContain(part);
});

test('a second crash of a party has its own line', () => {
  expect(String(invoice.run([CRASH, { ...CRASH, afterStep: 2 }])).match(/CRASHES/g)).toHaveLength(2);
});

test('a property that the run does not decide is no pass', () => {
  const run = compositeModel(INVOICE, { draft: 'reference+A7=off' }).run([
    ...['pay', 'book', 'notify'].map((child) => ({ fault: 'prepare refused', child, nth: 1 }) as const),
    { fault: 'log request lost', party: 'coordinator', nth: 1 },
    { ...CRASH, afterStep: 5 },
    { with: 'no restart of the coordinator' },
  ]);
  expect(() => run.assertHolds('T2')).toThrow('T2 could not be judged');
});

test('retries that outlast the limit of events fail no claim that is not owed', () => {
  const document = JSON.parse(readFileSync(INVOICE, 'utf8').replace('"ttl_ms": 30000', '"ttl_ms": 604800000'));
  const run = compositeModel(document).run([{ fault: 'log gone', party: 'pay', nth: 2 }]);
  expect([run.quiet, run.violation(), run.undecided()]).toEqual([false, undefined, undefined]);
});

test('a plan may have any number of different durations', () => {
  const lengths = Array.from({ length: 40 }, (_, index) => index + 1);
  const plan = lengths.map((forMs) => ({ ...CRASH, afterStep: forMs, forMs }));
  const crashes = observed(plan, 'crashed');
  expect(observed(plan, 'restarted').map(({ at }, index) => at - Number(crashes[index]?.at))).toEqual(lengths);
});

test('a run depends neither on the runs before it, nor on when its trace is read', async () => {
  const modelOf = () =>
    compositeModel('examples/invoice-strict.composite.json', { draft: 'reference+abort_writers=and_sweeper' });
  const [one, other] = [modelOf(), modelOf()];
  const plans = await fc.sample(one.plans, { numRuns: 40 });
  const readAtOnce = plans.map((plan) => JSON.stringify(one.run(plan)));
  const runs = plans.toReversed().map((plan) => other.run(plan));
  for (const entry of plans.flat()) Object.assign(entry, { nth: 999 });
  expect(runs.map((run) => JSON.stringify(run)).toReversed()).toEqual(readAtOnce);
  expect(readAtOnce[0]).toContain('composite.issued');
});
