/** The second half of 20,000 systems, in a file of its own for a second core. */
import { test } from 'vitest';
import { agreesWithXState } from './agreement.ts';

const seeds = Array.from({ length: 50 }, (_, index) => 50 + index);

test.each(seeds)('200 drawn systems of seed %i run as on XState', agreesWithXState);
