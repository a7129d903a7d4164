// Lives by the clock of the machine.
import { build } from '../core.mjs';

export const createSink = build({ ways: { ownClock: true } });
