import { expect, test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { verified } from '../../../sims/generic/fixture.ts';

const systemIn = async (name: string) =>
  (await import(`../../../corpus/wrong-models/timers-and-hidden-state/systems/${name}.mjs`)).default;

test.each([
  [
    '16-delay-from-a-lost-setting',
    'worker',
    /delay "pause" .* reads "pause", which a crash resets/,
    ['$state', 'pause'],
  ],
  ['19-lock-lost-in-a-crash', 'server', /reads "holdsLock" of server, which is lost in a crash/, ['holdsLock']],
])(
  'wrong-models/timers-and-hidden-state/systems/%s gets a warning, until its field is durable',
  KNOWN,
  async (name, role, warning, durable) => {
    const system = await systemIn(name);
    expect(verified(system).result.warnings).toEqual([expect.stringMatching(warning)]);
    const repaired = { ...system, roles: { ...system.roles, [role]: { ...system.roles[role], durable } } };
    expect(verified(repaired).result.warnings).toBeUndefined();
  },
);
