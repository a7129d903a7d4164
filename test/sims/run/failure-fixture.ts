/** A failure that the simulator has found and shortened. Only the first failing run is shortened, which saves time. */

import { inThisThread } from '../../../runs/workers/jobs.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { failingRunsOf } from '../../../sims/run/campaign/block-result.ts';
import { runUntilViolated } from '../../../sims/run/campaign/run-blocks.ts';
import { shortestFailureOf } from '../../../sims/run/shrinking/shortest-failures.ts';
import { strictAct } from '../act-fixture.ts';
import { composite } from '../fixture.ts';

const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: 'failure files' };
const [runner, system] = [inThisThread(), composite('reference+M-17')];
const seen = await runUntilViolated(runner, system, plan, ['I2'], 5_000, { enough: 1 });
const found = await shortestFailureOf(runner, system, plan, failingRunsOf(seen, 'I2').slice(0, 1));
if (found === undefined) throw new Error('M-17 was not caught');

/** Of I2, under M-17. */
export const { failure } = found;
