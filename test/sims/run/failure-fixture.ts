/** A failure that the simulator has found and shortened. Only the first failing run is shortened, which saves time. */

import { inThisThread } from '../../../runs/workers/jobs.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/scenario.ts';
import { failingOf, runsUntil, shortestOf } from '../../../sims/run/search.ts';
import { strictAct } from '../act-fixture.ts';
import { composite } from '../fixture.ts';

const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: 'failure files' };
const [runner, system] = [inThisThread(), composite('reference+M-17')];
const seen = await runsUntil(runner, system, plan, ['I2'], 5_000, { enough: 1 });
const found = await shortestOf(runner, system, plan, failingOf(seen, 'I2').slice(0, 1));
if (found === undefined) throw new Error('M-17 was not caught');

/** Of I2, under M-17. */
export const { failure } = found;
