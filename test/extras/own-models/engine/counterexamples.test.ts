import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { OpenSystem } from '../../../../extras/own-models/engine/system.ts';
import { verifyingOpen } from '../../../../extras/own-models/engine/verification.ts';
import { always } from '../../../../index.ts';
import { finished } from '../../../../sims/model-checker/slices.ts';
import { isIn, systemOf, UNLIMITED } from './fixture.ts';

test.each(['my system.ts', "Ann's (new) $HOME.ts"])(
  'a shell reads %s as one word of the command that replays',
  (name) => {
    const machine = createMachine({ initial: 'open', states: { open: { on: { GO: 'shut' } }, shut: {} } });
    const { model } = systemOf({
      roles: { door: { machine, spontaneous: [{ type: 'GO' }] } },
      properties: { open: always(isIn('door', 'open')) },
    }).compiled;
    const system = new OpenSystem({ name, digest: '', model });
    const [failure] = finished(verifyingOpen(system, { ...UNLIMITED, symmetry: true })).result.failures;
    const printed = execFileSync('sh', ['-c', `finality() { printf '%s|' "$@"; }; ${failure?.replay}`]);
    expect(String(printed)).toBe(`replay|${failure?.id}|--draft|${name}|`);
  },
);
