/** The world alone, with a protocol that only writes down what happens to it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type NetworkFault, PlannedFaults } from '../../../sims/simulator/faults.ts';
import { type Actor, SimulatedTimer } from '../../../sims/simulator/parties.ts';
import { World } from '../../../sims/simulator/world.ts';

const RULES = { latency: 10, faultsEndAt: 500, outagesEndAt: 600, quietAfter: 1_000, maximumSteps: 100 };

function setUp(...planned: readonly (readonly [point: string, nth: number, fault: object])[]) {
  const seen: string[] = [];
  const note = (what: string) => void seen.push(`${world.now} ${what}`);
  const world: World<Actor, () => unknown> = new World(RULES, {
    onMessage(to, message) {
      note(`${to.party.name} gets ${message}`);
      world.crashIfDue(to.party);
    },
    onTimer: () => note('timer'),
    onCrash: ({ name }) => note(`${name} crashes`),
    onRestart: ({ name }) => note(`${name} restarts`),
    onEvent: (event) => event(),
    onNetworkFault: note,
  });
  const actor = (name: string): Actor => ({
    party: { name, crashPoint: world.point(name), restarts: true, isDown: false, cutOffUntil: 0 },
  });
  const link = { from: actor('a'), to: actor('b'), point: world.point<NetworkFault>('link') };
  const faults = new PlannedFaults();
  for (const entry of planned) faults.add(...entry);
  world.reset(faults);
  return { world, link, seen, note };
}

test('events happen in the order of their times, and within one moment as they were scheduled', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(12)), (times) => {
      const { world, seen, note } = setUp();
      for (const [index, at] of times.entries()) world.schedule(at, () => note(String(index)));
      world.run();
      const sorted = [...times.entries()].sort(([, one], [, other]) => one - other);
      expect(seen).toEqual(sorted.map(([index, at]) => `${at} ${index}`));
    }),
  );
});

test.each([
  ['link', 2, { fault: 'message lost' }, '10 b gets 1, 100 message lost, 710 b gets 3'],
  ['link', 1, { fault: 'message delayed', delayMs: 200 }, '110 b gets 2, 200 b gets 1, 710 b gets 3'],
  [
    'link',
    1,
    { fault: 'message duplicated', delayMs: 5 },
    '0 message duplicated, 10 b gets 1, 15 b gets 1, 110 b gets 2, 710 b gets 3',
  ],
  ['link', 1, { fault: 'partition', forMs: 9_000 }, '0 partition, 710 b gets 3'],
  ['b', 1, { fault: 'crash', forMs: 200 }, '10 b gets 1, 10 b crashes, 210 b restarts, 710 b gets 3'],
  ['link', 3, { fault: 'message lost' }, '10 b gets 1, 110 b gets 2, 710 b gets 3'],
])('three messages, of which the last comes after the faults: %s %i %j', (point, nth, fault, expected) => {
  const { world, link, seen } = setUp([point, nth, fault]);
  for (const [index, at] of [0, 100, 700].entries()) world.schedule(at, () => world.send(link, index + 1));
  world.run();
  expect(seen.join(', ')).toBe(expected);
});

test('a timer fires only for its latest start, and not once it is stopped', () => {
  const { world, link, seen } = setUp();
  const [restarted, stopped] = [new SimulatedTimer(link.from, 0), new SimulatedTimer(link.from, 1)];
  for (const timer of [restarted, stopped]) world.startTimer(timer, 50);
  world.startTimer(restarted, 80);
  stopped.stop();
  world.run();
  expect(seen).toEqual(['80 timer']);
});

test.each([
  [false, 'quiet', 1_500],
  [true, 'too many steps', 10_000],
])('an endless run with progress %s ends as "%s"', (makesProgress, end, at) => {
  const { world } = setUp();
  const retry = () => {
    world.steps++;
    if (makesProgress) world.lastProgressAt = world.now;
    world.schedule(world.now + 100, retry);
  };
  world.schedule(100, retry);
  expect([world.run(), world.now]).toEqual([end, at]);
});
