/**
 * `npm run bench -- effects`: the search over the checkout on `stripe` in examples/effects, which makes three calls with an
 * effect. The harness's share is the processor time of its own process over that of the processes that it started, in
 * the same run. `--depth 1` leaves out the pairs; `--all` plays them all. Then the rows of `applications.ts`, which
 * need PostgreSQL. The row `release` builds release 0.5.0, and `rightShop` and `wrongShop` 0.8.0, unless `--built FOLDER` names a built checkout of it.
 * `--only ROW` picks rows. Linux only. Prints JSON.
 */
import '../package/parts.ts';
import { readFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { testEffects } from '../extras/effects/library/test-effects.ts';
import { EXAMPLES, installExamples } from '../extras/effects/test/examples.ts';
import { NOTICES } from '../runs/notices.ts';
import { manyStatements, passedStatement, rounded, slowStart } from './support/applications.ts';
import { backoff, twoDays } from './support/clock.ts';
import { againstRelease } from './support/effects-of-release.ts';
import { shop } from './support/shop.ts';

const { values } = parseArgs({
  options: {
    depth: { type: 'string', default: '2' },
    all: { type: 'boolean', default: false },
    built: { type: 'string' },
    only: { type: 'string', multiple: true },
  },
});

/** Seconds of this process, and of its children that have ended. */
function processorSeconds(): readonly [own: number, children: number] {
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/.*\) /s, '')
    .split(' ')
    .slice(11)
    .map(Number);
  return [(user + system) / 100, (childUser + childSystem) / 100];
}

async function measured(style: string, depth: number, failFast = false) {
  process.env.STYLE = style;
  const [began, before] = [performance.now(), processorSeconds()];
  const seconds = () => rounded((performance.now() - began) / 1000);
  let firstFinding: number | undefined;
  let singleFaults: number | undefined;
  const found = () => {
    firstFinding ??= seconds();
  };
  NOTICES.subscribe(found);
  const onProgress = (text: string) => {
    if (text.startsWith('depth 1')) singleFaults = seconds();
  };
  const options = { depth, all: values.all, failFast, yesSandbox: true, onProgress };
  const { result, exitCode } = await testEffects(join(EXAMPLES, 'checkout.effects.json'), options);
  NOTICES.unsubscribe(found);
  const [own, children] = processorSeconds();
  const [harness, program] = [own - before[0], children - before[1]];
  const ran = result.search?.levels.reduce((sum, level) => sum + level.ran, 0) ?? 1;
  return {
    exitCode,
    contained: result.search?.isContained,
    schedules: result.search?.levels.map(({ ran, possible }) => `${ran} of ${possible}`),
    seconds: { firstFinding, singleFaults, all: seconds() },
    processorSeconds: { harness: rounded(harness), program: rounded(program) },
    processorMsPerSchedule: { harness: rounded((1000 * harness) / ran), program: rounded((1000 * program) / ran) },
    harnessPercent: rounded((100 * harness) / program),
  };
}

async function checkout() {
  installExamples();
  const plain = await measured('plain', 1, true);
  return { firstFindingSeconds: plain.seconds.firstFinding, careful: await measured('careful', Number(values.depth)) };
}

const ROWS = {
  checkout,
  slowStart,
  passedStatement,
  manyStatements,
  twoDays,
  backoff,
  rightShop: () => shop('right', values.built),
  wrongShop: () => shop('wrong', values.built),
  release: () => againstRelease(values.built),
};
const rows: Record<string, unknown> = {};
for (const name of values.only ?? Object.keys(ROWS)) {
  const row = Object.entries(ROWS).find(([each]) => each === name)?.[1];
  if (row === undefined) throw new RangeError(`there is no row "${name}"; there is: ${Object.keys(ROWS).join(', ')}`);
  rows[name] = await row();
}
const machine = { processors: availableParallelism(), load: rounded(loadavg()[0] ?? 0), node: process.version };
process.stdout.write(`${JSON.stringify({ machine, ...rows }, null, 2)}\n`);
