/** Drawn systems run on the generic engine as they do on real XState actors. */
import { test } from 'vitest';
import { seedOr, sizeOf } from '../../../search.ts';
import { agreesWithXState } from './agreement.ts';

const SYSTEMS = 200;
const SEEDS = Array.from({ length: sizeOf({ sample: 1, whole: 100 }) }, (_, index) => seedOr(0) + 1 + index);

test.each(SEEDS)(`${SYSTEMS} drawn systems of seed %i run as on XState`, (seed) => agreesWithXState(seed, SYSTEMS));
