/** A failure that the simulator has found and shortened. Only the first failing run is shortened, which saves time. */
import { huntProperties } from '../../../sims/run/search.ts';
import { MAIN_SCENARIOS } from '../../../sims/systems/composite/scenario.ts';
import { inThisThread } from '../../../sims/workers/jobs.ts';
import { strictAct } from '../act-fixture.ts';
import { composite } from '../fixture.ts';

const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: 'failure files' };
const hunted = await huntProperties(inThisThread(), composite('reference+M-17'), plan, ['I2'], 5_000, { enough: 1 });
const found = hunted.found.get('I2');
if (found === undefined) throw new Error('M-17 was not caught');

/** Of I2, under M-17. */
export const { failure } = found;
