/** The systems that the sources describe and the built-in models lack. Each is right, and has a wrong variant. */
import { describe, expect, test } from 'vitest';
import choreography from '../../examples/systems/choreography.ts';
import closedEarly from '../../examples/systems/choreography-closed-early.ts';
import expiry from '../../examples/systems/expiry.ts';
import atTheSinks from '../../examples/systems/expiry-at-the-sinks.ts';
import nested from '../../examples/systems/nested-composite.ts';
import ownRegister from '../../examples/systems/nested-composite-own-register.ts';
import sharedBudget from '../../examples/systems/shared-budget.ts';
import counted from '../../examples/systems/shared-budget-counted.ts';
import { replay, simulate, verify } from '../../index.ts';
import { searchTest } from '../search.ts';

const violatedIn = ({ properties }: { readonly properties: readonly { property: string; verdict: string }[] }) =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);

/** To search these to their end takes longest. */
const LARGE = ['shared-budget', 'choreography'];

describe.each<readonly [string, object, object, string, ...string[]]>([
  ['nested-composite', nested, ownRegister, 'agree'],
  ['expiry', expiry, atTheSinks, 'agree', 'postsLate'],
  ['shared-budget', sharedBudget, counted, 'covered'],
  ['choreography', choreography, closedEarly, 'truthful'],
])('%s', (name, right, wrong, property, ...more) => {
  (LARGE.includes(String(name)) ? searchTest : test)('keeps every property in every schedule', async () => {
    const { exitCode, result } = await verify(right);
    expect([exitCode, result.bounded]).toEqual([0, null]);
    expect(new Set(result.properties.map(({ verdict }) => verdict))).toEqual(new Set(['held']));
  });

  test(`its wrong variant violates ${property}, in a schedule that the right one survives`, async () => {
    const { exitCode, result } = await verify(wrong, { closure: false });
    expect([exitCode, violatedIn(result)]).toEqual([1, [property, ...more]]);
    const { failures } = await simulate(wrong, { runs: 3_000, workers: 1 });
    const failure = failures.find((each) => each.property === property) ?? {};
    expect((await replay(failure, { draft: wrong })).exitCode).toBe(1);
    expect((await replay(failure, { draft: right })).exitCode).not.toBe(1);
  });
});
