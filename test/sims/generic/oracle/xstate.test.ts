/** A short comparison with real XState actors. `xstate.full.test.ts` draws more systems. */
import { test } from 'vitest';
import { runsOf } from '../../../level.ts';
import { seedOr } from '../../../search.ts';
import { agreesWithXState } from './agreement.ts';

const SYSTEMS = runsOf(20);

test(`${SYSTEMS} drawn systems run as on XState`, () => agreesWithXState(seedOr(0), SYSTEMS));
