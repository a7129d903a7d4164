/** XState is the oracle: each run of real actors is one of our engine, and each schedule of ours under `time` plays on them. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { readSystem, systemModel } from '../../../../model/system/compiler/system-model.ts';
import { OrderMatters } from '../../../../model/system/model.ts';
import { orThrow } from '../../../../runs/input-error.ts';
import { CompiledModel } from '../../../../sims/generic/compiled.ts';
import { Space } from '../../../../sims/generic/space.ts';
import type { GenericStep } from '../../../../sims/generic/steps.ts';
import { NO_MONITORS } from '../../../../sims/generic/system.ts';
import { possibleStepsAt, Walk } from '../../../../sims/generic/walk.ts';
import { Actors, plain } from './actors.ts';
import { type Drawn, definitionOf, drawnSystems, REFUSALS } from './drawn-systems.ts';

function seenIn(space: Space, state: Int32Array): string {
  const { nodes, compiled } = space;
  const { tables } = compiled;
  const parts = [0, 1].map((party) => ({ party, ...nodes.at(party, state[party] as number) }));
  const views = parts.map(({ party, state: own, status }) => (status === 0 ? tables.view(party, own * 2) : undefined));
  const flying = parts.flatMap(({ party }) =>
    space
      .inboxOf(state, party)
      .messages.map((each) => `${tables.idOf(party)} ${plain(tables.events.at(tables.messages.at(each).event))}`),
  );
  return plain([views.map((each) => (each ? [each.value, each.context] : 'down')), flying.sort()]);
}

/** As `Actors` names it. */
function nameOf({ compiled: { tables, model } }: Space, { kind, party, what }: GenericStep): string {
  const about = () => {
    if (kind === 'restart') return '';
    if (kind === 'timer') return tables.events.at(tables.timers.at(what).event).type;
    if (kind !== 'happening') return tables.events.at(tables.messages.at(what).event);
    const { name, ends, what: event } = Object(model.happenings[what]);
    return ends === undefined ? name : [ends, event.output ?? 'error'];
  };
  return kind === 'late' ? kind : `${kind} ${tables.idOf(party)} ${plain(about())}`;
}

async function follows(space: Space, actors: Actors, choices: readonly number[]): Promise<void> {
  const walk = new Walk(space);
  for (const choice of choices) {
    expect(seenIn(space, walk.state)).toBe(actors.seen);
    const possible = actors.possible();
    const next = possible[choice % (possible.length + 1)];
    if (next === undefined) while (actors.tick() && actors.clock.now() % 3 !== 0);
    else {
      const ours = possibleStepsAt(space, walk.state).find(({ step }) => nameOf(space, step) === next.name);
      if (ours === undefined) throw new Error(`the engine lacks the step ${next.name}`);
      walk.take(ours.step);
      await actors.take(next);
    }
  }
}

async function plays(space: Space, actors: Actors, choices: readonly number[]): Promise<void> {
  const walk = new Walk(space);
  const taken = choices.flatMap((choice) => {
    const possible = possibleStepsAt(space, walk.state);
    const step = possible[choice % possible.length]?.step;
    if (step === undefined) return [];
    walk.take(step);
    return { name: nameOf(space, step), seen: seenIn(space, walk.state) };
  });
  const times = walk.times() ?? [];
  for (const [index, { name, seen }] of taken.entries()) {
    while (actors.clock.now() < (times[index] as number))
      expect(actors.tick(), `time passes before ${name}`).toBe(true);
    const theirs = actors.possible().find((each) => each.name === name);
    if (theirs === undefined) throw new Error(`the actors lack the step ${name}`);
    await actors.take(theirs);
    expect(actors.seen).toBe(seen);
  }
}

async function agrees(drawn: Drawn, choices: readonly number[], more: object): Promise<void> {
  /** Without `time` a copy comes before its message, not after it. */
  const isTimed = drawn.network.repeats || drawn.within % 3 > 0;
  const { properties, ...definition } = definitionOf(drawn, isTimed ? { drift: 0 } : {});
  const whole = { ...definition, properties: { apart: properties.apart }, ...more };
  const model = orThrow('drawn', systemModel(orThrow('drawn', readSystem(whole)), 'drawn'));
  const space = new Space(new CompiledModel(model, NO_MONITORS), { isExact: true, symmetry: false });
  await follows(space, new Actors(drawn, whole), choices);
  if (isTimed) await plays(space, new Actors(drawn, whole), choices);
}

/** Draws `count` systems and compares each. A failure shows the seed, the system and the choices of its schedule. */
export async function agreesWithXState(seed: number, count: number): Promise<void> {
  let judged = 0;
  await fc.assert(
    fc.property(drawnSystems, fc.array(fc.nat(839), { minLength: 20, maxLength: 20 }), async (drawn, choices) => {
      try {
        await agrees(drawn, choices, {}).catch((error) =>
          error instanceof OrderMatters ? agrees(drawn, choices, { ordered: true }) : Promise.reject(error),
        );
        judged++;
      } catch (error) {
        if (!REFUSALS.test(String(error))) throw error;
        /** A refused system does not count. */
        fc.pre(false);
      }
    }),
    { numRuns: count, maxSkipsPerRun: 1, seed, endOnFailure: true },
  );
  expect(judged).toBe(count);
}
