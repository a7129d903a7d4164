/**
 * `npm run bench -- conformance [ROLE…]`: for each role that has a search, the seconds of a default run of its reference and of a
 * faulty target, and its schedules a second. Then generated schedules a second against the right sink in process, beside a fixed piece of work that no
 * change of ours touches; and what the harness adds to a call over stdio, beside the same child asked with nothing in between.
 * Both sides take turns, and processor time counts, so that a busy machine shows little. Prints JSON.
 */
import '../package/parts.ts';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { inProcessTarget } from '../conformance/harness/process/targets/in-process.ts';
import { stdioTarget } from '../conformance/harness/process/targets/stdio.ts';
import { referenceSink } from '../conformance/sink/builtin.ts';
import { Trial } from '../conformance/sink/trial.ts';
import { SAGA } from '../extras/sagas/conformance/role.ts';
import { runConformance } from '../runs/library/conformance.ts';
import type { ConformanceOptions } from '../runs/library/conformance-plan.ts';
import type { RoleName } from '../runs/library/target.ts';
import { allRoles } from '../runs/roles.ts';
import { searchOf } from '../test/conformance/sink/suite.ts';
import { builtin, suiteOn } from '../test/conformance/wrapped.ts';

const ROUNDS = 9;
const SCHEDULES = 200;
const YARDS = 20_000;
const CALLS = 1_000;
const SETTINGS = { version: 'bench', responseTimeoutMs: 30_000 };
/** Never changed: what schedules cost is counted in these. */
const MESSAGE = {
  jsonrpc: '2.0',
  id: 1,
  method: 'sink.stage',
  params: { compositeId: 'composite-1', childId: 'child-1', act: { operation: 'pay', amount: '100.00', to: 'DE-1-0' } },
};

/** Processor time of this process, in ms. */
async function costOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
const rounded = (value: number): number => Number(value.toPrecision(3));

/** Each in turn; the first round warms up. */
async function inTurn(one: () => Promise<unknown>, other: () => Promise<unknown>): Promise<[number, number]> {
  const costs: [number, number][] = [];
  for (let round = 0; round <= ROUNDS; round++) costs.push([await costOf(one), await costOf(other)]);
  const [, ...warm] = costs;
  return [median(warm.map(([cost]) => cost)), median(warm.map(([, cost]) => cost))];
}

async function schedules(): Promise<object> {
  let seed = 0;
  const play = async () => {
    const { runs, found } = await searchOf(referenceSink(), { seed: String(++seed), runs: SCHEDULES });
    if (runs === 0 || found.length > 0) throw new Error('the right sink has failed');
  };
  const yardstick = async () => {
    let text = JSON.stringify(MESSAGE);
    for (let count = 0; count < YARDS; count++) text = JSON.stringify(JSON.parse(text));
    return text;
  };
  const [played, yards] = await inTurn(play, yardstick);
  return {
    'schedules a second of processor time': Math.round((1000 * SCHEDULES) / played),
    'one schedule, in JSON messages read and written': Math.round(played / SCHEDULES / (yards / YARDS)),
  };
}

async function calls(folder: string): Promise<object> {
  const command = `${process.execPath} ${fileURLToPath(new URL('support/echo-child.mjs', import.meta.url))}`;
  const trial = new Trial({
    ...SETTINGS,
    compositeCache: new Map(),
    name: 'run',
    target: stdioTarget(command),
    dataDir: () => folder,
  });
  await trial.start();
  const [child] = trial.driver.issue().children;
  const bare = spawn('/bin/sh', ['-c', `exec ${command}`], { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface({ input: bare.stdout });
  try {
    const [harness, nothing] = await inTurn(
      async () => {
        for (let call = 0; call < CALLS && child !== undefined; call++) await trial.driver.status(child);
      },
      async () => {
        for (let id = 0; id < CALLS; id++) {
          const heard = once(lines, 'line');
          bare.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id, method: 'sink.status', params: {} })}\n`);
          JSON.parse(String((await heard)[0]));
        }
      },
    );
    return {
      'ms a call through the harness': rounded(harness / CALLS),
      'ms a call with nothing in between': rounded(nothing / CALLS),
      'ms that the harness adds': rounded((harness - nothing) / CALLS),
    };
  } finally {
    bare.kill();
    await trial.end();
  }
}

/** Wall-clock time, with default options. */
async function defaultRuns(): Promise<object> {
  const figures: Record<string, object> = {};
  for (const { name, generator, mutants = [] } of allRoles()) {
    if (generator === undefined || !isWanted(name)) continue;
    const timed = async (target: string, options: ConformanceOptions = {}) => {
      const began = performance.now();
      const { user, system } = process.cpuUsage();
      const { exitCode, result } = await runConformance(name as RoleName, `builtin:${target}`, options);
      const used = process.cpuUsage({ user, system });
      return {
        seconds: rounded((performance.now() - began) / 1000),
        'processor seconds': rounded((used.user + used.system) / 1e6),
        exitCode,
        schedules: result.random?.runs ?? 0,
      };
    };
    const reference = await timed('reference');
    const alone = await timed('reference', { searchOnly: true });
    const mutant = mutants.find(({ isRight }) => !isRight)?.name;
    const faulty = mutant === undefined ? undefined : await timed(mutant);
    figures[name] = {
      reference,
      ...(faulty && {
        [mutant ?? '']: { ...faulty, 'times the reference': rounded(faulty.seconds / reference.seconds) },
      }),
      'schedules a second, with kills': rounded(alone.schedules / alone.seconds),
    };
  }
  return figures;
}

/** An orchestrator that cannot be killed meets no kill. */
async function sagasBetweenKills(): Promise<number> {
  const runs = 600;
  const target = { ...inProcessTarget('reference', builtin(SAGA), true), cannotCrash: 'it is measured without kills' };
  const ms = await costOf(async () => {
    const { exit } = await suiteOn(SAGA, builtin(SAGA), { target, only: [], search: { runs } });
    if (exit !== 0) throw new Error('the right orchestrator has failed');
  });
  return Math.round((1000 * runs) / ms);
}

const named = process.argv.slice(2);
const searched = allRoles()
  .filter(({ generator }) => generator !== undefined)
  .map(({ name }) => name);
const unknown = named.find((name) => !searched.includes(name));
if (unknown !== undefined) throw new Error(`"${unknown}" is no role with a search. Those are ${searched.join(', ')}.`);

const isWanted = (role: string): boolean => named.length === 0 || named.includes(role);
const folder = mkdtempSync(join(tmpdir(), 'finality-bench-'));
try {
  const result = {
    node: process.version,
    load: loadavg().map(rounded),
    'default runs': await defaultRuns(),
    ...(isWanted('saga') && { 'saga schedules a second of processor time, between kills': await sagasBetweenKills() }),
    ...(isWanted('sink') && { 'in process': await schedules(), 'over stdio': await calls(folder) }),
  };
  process.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
