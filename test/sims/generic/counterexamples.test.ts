import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { always } from '../../../index.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import { verifyingGeneric } from '../../../sims/generic/verification.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { isIn, systemOf, UNLIMITED } from './fixture.ts';

test.each(['my system.ts', "Ann's (new) $HOME.ts"])(
  'a shell reads %s as one word of the command that replays',
  (name) => {
    const machine = createMachine({ initial: 'open', states: { open: { on: { GO: 'shut' } }, shut: {} } });
    const { model } = systemOf({
      roles: { door: { machine, spontaneous: [{ type: 'GO' }] } },
      properties: { open: always(isIn('door', 'open')) },
    }).compiled;
    const system = new GenericSystem({ name, digest: '', model });
    const [failure] = runToCompletion(verifyingGeneric(system, { ...UNLIMITED, symmetry: true })).result.failures;
    const printed = execFileSync('sh', ['-c', `finality() { printf '%s|' "$@"; }; ${failure?.replay}`]);
    expect(String(printed)).toBe(`replay|${failure?.id}|--draft|${name}|`);
  },
);
