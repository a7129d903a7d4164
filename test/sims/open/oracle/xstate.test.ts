import { test } from 'vitest';
import { byLevel } from '../../../level.ts';
import { agreesWithXState } from './agreement.ts';

const seeds = Array.from({ length: byLevel({ run: 1, full: 50 }) }, (_, index) => index);

test.each(seeds)('200 drawn systems of seed %i run as on XState', agreesWithXState);
