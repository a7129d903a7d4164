/** Wrong: under a partition each side of three-phase commit takes the other's silence for a crash. */
import { defineSystem } from 'composite-finality';
import threePhase from './three-phase.ts';

export default defineSystem({ ...threePhase, faults: { partition: 1 } });
