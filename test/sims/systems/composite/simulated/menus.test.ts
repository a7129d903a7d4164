import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../../../../sims/composite/built-in-scenarios.ts';
import { type FaultKey, OUTSIDE_FAULT_STIMULI, type OutsideFaultClass } from '../../../../../sims/composite/faults.ts';
import { FAULT_CLASSES, type Scenario } from '../../../../../sims/composite/scenario.ts';
import { TOTAL_WEIGHT } from '../../../../../sims/run/choices.ts';
import { itemAt, type Menu, menusOf } from '../../../../../sims/systems/composite/simulated/menus.ts';
import { timingOf } from '../../../../../sims/systems/composite/simulated/timing.ts';
import { ACT, scenarioNamed } from '../../../fixture.ts';

const ALL = (1 << FAULT_CLASSES.length) - 1;
const NAMES = ['message', 'logCall', 'coordinatorCrash', 'childCrash', 'prepare', 'timer'] as const;
const BASE = scenarioNamed('everything');
const { delays, outages } = timingOf(ACT, BASE);

const menusIn = (scenario: Scenario) => menusOf(scenario, timingOf(ACT, scenario));
const only = (faultClass: FaultKey) => 1 << FAULT_CLASSES.indexOf(faultClass);
/** What the places of a menu mean where only these classes are on. */
const placesOf = (menu: Menu<object>, on: number) =>
  Array.from({ length: TOTAL_WEIGHT }, (_, place) => itemAt(menu, place, on)?.fault);
const faultsOf = (menu: Menu<object>, on: number) => placesOf(menu, on).filter((fault) => fault !== undefined);
const anyMenu = fc
  .tuple(fc.constantFrom(...SCENARIOS), fc.constantFrom(...NAMES))
  .map(([scenario, name]): Menu<object> => menusIn(scenario)[name]);

describe('a menu', () => {
  property.prop([anyMenu, fc.nat(ALL)])('has 64 places, and no fault at place 0', (menu, on) => {
    expect([menu.items.length, itemAt(menu, 0, on)]).toEqual([TOTAL_WEIGHT, undefined]);
  });

  property.prop([anyMenu, fc.nat(ALL)])(
    'leaves the places of a class that is off empty, and moves no other fault',
    (menu, on) => {
      const everything = placesOf(menu, ALL);
      for (const [place, fault] of placesOf(menu, on).entries()) {
        if (fault !== undefined) expect(fault).toBe(everything[place]);
      }
    },
  );

  property.prop([anyMenu, fc.nat(ALL)])('says beforehand whether any of its classes is on', (menu, on) => {
    expect((menu.classes & on) === 0).toBe(faultsOf(menu, on).length === 0);
  });

  test.each(NAMES)('with every class off has no fault (%s)', (name) => {
    expect(faultsOf(menusIn(BASE)[name], 0)).toEqual([]);
  });

  const withEach = (fault: string, values: readonly number[]) => values.map((value) => `${fault} ${value}`);
  test.each([
    ['delay', 'message', withEach('message delayed', delays)],
    ['logDelay', 'logCall', withEach('log request delayed', delays)],
    ['loss', 'message', ['message lost']],
    ['duplication', 'message', ['message duplicated 0']],
    ['partition', 'message', withEach('partition', outages)],
    ['coordinatorCrash', 'coordinatorCrash', withEach('crash', outages)],
    ['childCrash', 'childCrash', withEach('crash', outages)],
    [
      'logOutage',
      'logCall',
      ['log request lost', ...withEach('log unreachable', outages), ...withEach('log down', outages)],
    ],
    ['replyLoss', 'logCall', ['log reply lost', 'log request lost', 'log refuses without value']],
    ['replica', 'logCall', ['log replica answers']],
    ['logGone', 'logCall', ['log gone']],
    ['refusal', 'prepare', ['prepare refused', 'store down', 'provider posts at once']],
    ['attack', 'prepare', ['other effect presented', 'other list presented', 'composite handle presented']],
    ['clock', 'timer', withEach('clock skew', [0.1, 0.5, 2])],
  ] as const)('the class %s alone puts only its own faults on %s', (faultClass, name, expected) => {
    /** With this weight, each fault of the class has a place. */
    const heavy = { ...BASE, faults: { ...BASE.faults, [faultClass]: 16 } };
    const faults = faultsOf(menusIn(heavy)[name], only(faultClass));
    expect(new Set(faults.map((fault) => Object.values(fault).join(' ')))).toEqual(new Set(expected));
    expect(faults).toHaveLength(16);
  });

  test.each(SCENARIOS)('$name: every weight has its places, and no two classes share one', (scenario) => {
    const menus = menusIn(scenario);
    const { faults } = scenario;
    const { delay, logDelay, loss, duplication, partition, logOutage, replyLoss, replica, logGone } = faults;
    expect(faultsOf(menus.message, ALL)).toHaveLength(delay + loss + duplication + partition);
    expect(faultsOf(menus.logCall, ALL)).toHaveLength(logDelay + logOutage + replyLoss + replica + logGone);
    expect(faultsOf(menus.prepare, ALL)).toHaveLength(faults.refusal + faults.attack);
    expect(faultsOf(menus.timer, ALL)).toHaveLength(faults.clock);
    for (const faultClass of Object.keys(OUTSIDE_FAULT_STIMULI) as OutsideFaultClass[])
      expect(faultsOf(menus.waitFor(faultClass), only(faultClass))).toHaveLength(faults[faultClass]);
  });
});
