/** A search by whole milliseconds is the oracle of zones. With closed bounds both reach the same states, and miss the same deadlines. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { BehaviourReaction, Model, PartyEvent } from '../../../../model/system/model.ts';
import { walkToViolation } from '../../../../sims/generic/counterexamples.ts';
import { GENERIC_SCENARIOS } from '../../../../sims/generic/scenario.ts';
import { GenericSearch } from '../../../../sims/generic/search.ts';
import { Space } from '../../../../sims/generic/space.ts';
import { Walk } from '../../../../sims/generic/walk.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { seedOr, sizeOf } from '../../../search.ts';
import { systemOf, UNLIMITED } from '../fixture.ts';
import { definitionOf, drawnSystems, REFUSALS } from './drawn-systems.ts';

interface Party {
  state: string;
  isDown: boolean;
  /** `after`: the names of shorter timers that were started with it. */
  timers: { name: string; ms: number; event: PartyEvent; age: number; after: string[] }[];
  inbox: { event: PartyEvent; age: number }[];
}
/** `owed`: for how long the deadline has run, or -1. */
type World = { parties: Party[]; crashes: number; owed: number };

const MOST_STATES = 1_000;

/** Undefined if there are too many states. */
function byTicks({ parties, happenings, network, time }: Model, within: number) {
  const { latency = 0, drift = 0 } = time ?? {};
  const states = parties.map(() => new Map<string, unknown>());
  const [seen, reached, answers] = [new Set<string>(), new Set<string>(), new Map<string, unknown>()];
  let isLate = false;
  let startsRunningTimer = false;
  const ask = (
    world: World,
    who: number,
    what: 'react' | 'defers' | 'crash' | 'restart' | 'view',
    event?: PartyEvent,
  ) => {
    const { state } = world.parties[who] as Party;
    const key = JSON.stringify([who, state, what, event]);
    if (!answers.has(key))
      answers.set(key, parties[who]?.behaviour[what]?.(states[who]?.get(state), event as PartyEvent));
    return answers.get(key) as BehaviourReaction<unknown> | undefined;
  };
  const travels = (world: World, who: number, place: number) => {
    const { isDown, inbox } = world.parties[who] as Party;
    return !isDown && !ask(world, who, 'defers', inbox[network.order === 'fifo' ? 0 : place]?.event);
  };
  const stop = (party: Party, isGone: (timer: Party['timers'][number]) => boolean, name: string) => {
    party.timers = party.timers.filter((each) => !isGone(each));
    for (const each of party.timers) each.after = each.after.filter((other) => other !== name);
  };
  const apply = (world: World, who: number, reaction: BehaviourReaction<unknown> | undefined) => {
    const party = world.parties[who] as Party;
    const before = [...party.timers];
    if (reaction === undefined) return;
    party.state = parties[who]?.behaviour.key(reaction.state) as string;
    states[who]?.set(party.state, reaction.state);
    for (const output of reaction.outputs) {
      if (output.type === 'send') world.parties[1 - who]?.inbox.push({ event: output.event, age: 0 });
      if (output.type === 'disarm') stop(party, ({ name }) => name === output.timer, output.timer);
      if (output.type !== 'arm') continue;
      startsRunningTimer ||= party.timers.some(({ name }) => name === output.timer);
      party.timers.push({ name: output.timer, ms: output.ms, event: output.event, age: 0, after: [] });
    }
    const fresh = party.timers.filter((each) => !before.includes(each));
    for (const timer of fresh) timer.after = fresh.filter(({ ms }) => ms < timer.ms).map(({ name }) => name);
  };
  const add = (world: World) => {
    for (const [who, { inbox, timers }] of world.parties.entries()) {
      for (const [place, message] of inbox.entries()) if (!travels(world, who, place)) message.age = 0;
      timers.sort((a, b) => a.name.localeCompare(b.name));
    }
    world.owed = Object(ask(world, 1, 'view')).context.n === 0 ? Math.max(0, world.owed) : -1;
    isLate ||= world.owed > within;
    if (isLate) world.owed = 0;
    seen.add(JSON.stringify(world));
    reached.add(world.parties.map(({ state, isDown }) => `${state} ${isDown}`).join());
  };
  const first: World = {
    parties: parties.map(() => ({ state: '', isDown: false, timers: [], inbox: [] })),
    crashes: 0,
    owed: -1,
  };
  for (const [who, { behaviour }] of parties.entries()) apply(first, who, behaviour.start());
  add(first);
  for (const text of seen) {
    if (seen.size > MOST_STATES) return undefined;
    const now: World = JSON.parse(text);
    const later: World = JSON.parse(text);
    let isDue = false;
    for (const [who, { timers, inbox, isDown }] of now.parties.entries()) {
      const step = (
        reaction: BehaviourReaction<unknown> | undefined,
        change: (party: Party, world: World) => unknown = () => {},
      ) => {
        const world: World = JSON.parse(text);
        change(world.parties[who] as Party, world);
        apply(world, who, reaction);
        add(world);
      };
      if (isDown) step(ask(now, who, 'restart'), (party) => Object.assign(party, { isDown: false }));
      for (const { what } of isDown ? [] : happenings.filter(({ party }) => party === parties[who]?.id))
        if (typeof what !== 'string') ask(now, who, 'react', what) && step(ask(now, who, 'react', what));
        else if (now.crashes === 0)
          step(ask(now, who, 'crash'), (party, world) => [
            Object.assign(party, { isDown: true, timers: [] }),
            world.crashes++,
          ]);
      for (const [place, { age, ms, event, after, name }] of timers.entries()) {
        if (age >= ms * (1 - drift) && after.length === 0)
          step(ask(now, who, 'react', event), (party) => stop(party, (each) => each === party.timers[place], name));
        isDue ||= ++Object(later.parties[who]?.timers[place]).age > ms * (1 + drift);
      }
      for (const [place, { event }] of inbox.entries()) {
        const [isNext, remove] = [
          network.order === 'none' || place === 0,
          (party: Party) => party.inbox.splice(place, 1),
        ];
        if (network.loses) step(undefined, remove);
        if (!travels(now, who, place)) continue;
        if (isNext) step(ask(now, who, 'react', event), remove);
        isDue ||= ++Object(later.parties[who]?.inbox[place]).age > latency;
      }
    }
    if (!isDue) add({ ...later, owed: now.owed < 0 ? -1 : now.owed + 1 });
  }
  return { reached: [...reached].sort(), isLate, startsRunningTimer };
}

const SYSTEMS = 50;
const SEEDS = Array.from({ length: sizeOf({ sample: 1, whole: 20 }) }, (_, index) => seedOr(0) + index);

test.each(SEEDS)(
  'zones agree with ticks, their counterexamples have times, and runs stay within them: seed %i',
  async (seed) => {
    const lateness = new Set<boolean>();
    await fc.assert(
      fc.property(drawnSystems, fc.constantFrom(0, 0.5), fc.integer({ min: 1, max: 2 }), (drawn, drift, fuel) => {
        const definition = {
          ...definitionOf({ ...drawn, network: { ...drawn.network, repeats: false } }, { drift, fuel }),
          ordered: true,
        };
        fc.pre(!JSON.stringify(drawn).includes('ownFrom'));
        /** An event that may come at any moment at both parties leaves few systems small enough. */
        Object.assign(definition.roles.right, { spontaneous: [] });
        let system: ReturnType<typeof systemOf>;
        let ticked: ReturnType<typeof byTicks>;
        try {
          system = systemOf(definition);
          ticked = byTicks(system.compiled.model, drawn.within);
        } catch (error) {
          fc.pre(!REFUSALS.test(String(error)));
          throw error;
        }
        fc.pre(ticked !== undefined);
        const { tables } = system.compiled;
        const space = new Space(system.compiled, { isExact: true, symmetry: false });
        const search = new GenericSearch(space, UNLIMITED);
        try {
          runToCompletion(search.run());
        } catch (error) {
          /** The search may refuse a timer that is started while it runs, but only if the ticks have seen that too. */
          fc.pre(!(ticked.startsRunningTimer && /starts the timer .* while it runs/.test(String(error))));
          throw error;
        }
        const textOf = (state: number) =>
          [...space.partyStatesOf(search.visited.state(state))]
            .map((standing, party) => `${Object(tables.states[party]?.at(standing >> 1)).key} ${standing % 2 === 1}`)
            .join();
        const reached = [...new Set(Array.from({ length: search.visited.size }, (_, state) => textOf(state)))].sort();
        expect([reached, search.found.has(1)]).toEqual([ticked.reached, ticked.isLate]);
        lateness.add(search.found.has(1));
        for (const breach of search.found.values())
          expect(() => walkToViolation(new Walk(space), search, breach).times()).not.toThrow();
        const known = tables.states.map(({ all }) => all.length);
        const scenarios = GENERIC_SCENARIOS.map((each) => ({ ...each, maximumEvents: 100 }));
        const { violations } = new Campaign(system, { act: {}, scenarios, seed: `${seed}` }).block(0, 30, false);
        expect([0, 1].filter((place) => violations[place] && !search.found.has(place))).toEqual([]);
        expect(tables.states.map(({ all }) => all.length)).toEqual(known);
      }),
      { numRuns: SYSTEMS, seed, endOnFailure: true },
    );
    expect(lateness.size).toBe(2);
  },
);
