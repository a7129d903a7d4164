import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { DeadMessages } from '../../../../sims/model-checker/reductions/dead-messages.ts';
import { coverageOf } from '../../../../sims/model-checker/search/coverage.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { isStepProperty } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { sampleOf } from '../../../search.ts';
import { actOf } from '../acts.ts';

/** Every state of a search, with what is dead in it left out, by what it is made of and not by its numbers. */
function searched(name: string, bounds: CompositeBounds, deadMessages: boolean) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  const space = new StateSpace(compositeAssembly(draft.value, actOf(2), bounds, PROPERTIES.filter(isStepProperty)), {
    deadMessages,
  });
  const dead = new DeadMessages(space.machines);
  const states = new Set<string>();
  const visit = (state: Int32Array) => {
    const global = space.globalStateIn(state);
    const locals = space.localStatesIn(state).map((local) => {
      const { toChild, toLeg, ...rest } = dead.removeFrom(local, global);
      const sent = space.machines.toChild.messagesOf(toChild).map((message) => JSON.stringify(message));
      const back = space.machines.toLeg.messagesOf(toLeg).map((message) => JSON.stringify(message));
      return { ...rest, sent: sent.sort(), back: back.sort() };
    });
    const seen = { ...global, composites: global.composites.map(({ memory: _, ...part }) => part) };
    states.add(JSON.stringify([seen, locals.map(({ memory: _, ...local }) => local)]));
  };
  const explored = explore(space, { ...PLAIN_SEARCH, visit });
  return { explored, states, coverage: coverageOf(space.machines, explored.transitions) };
}

const BOUNDS: CompositeBounds = { ...FAULT_FREE, coordinatorCrashes: 1 };

describe('forgetting messages that nobody will listen to', () => {
  test.each(
    sampleOf(
      [
        ['reference', { ...BOUNDS, refusals: true }],
        ['reference', { ...FAULT_FREE, lostReplies: 'all', childCrashes: 1 }],
        ['reference+M-17', BOUNDS],
        ['reference+M-34', BOUNDS],
        ['reference+M-30', BOUNDS],
      ] as const,
      3,
    ),
  )('%s: fewer states, the same verdicts, and the same states but for what was forgotten', (name, bounds) => {
    const plain = searched(name, bounds, false);
    const reduced = searched(name, bounds, true);
    expect(reduced.explored.states).toBeLessThan(plain.explored.states);
    expect(reduced.states).toEqual(plain.states);
    const ids = ({ explored }: typeof plain) => explored.violated.map(({ id }) => id).sort();
    expect(ids(reduced)).toEqual(ids(plain));
    expect(reduced.explored.exercised).toEqual(plain.explored.exercised);
    expect(reduced.coverage).toEqual(plain.coverage);
  });
});
