/** Same draft, document, scenario and seed: same bytes, in every process. CI repeats this on other Node versions. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { MAIN_SCENARIOS } from '../sims/composite/built-in-scenarios.ts';
import { SeededChoices } from '../sims/run/choices.ts';
import { traceLines } from '../sims/run/observations/trace-lines.ts';
import { runWithChoices } from '../sims/run/run.ts';
import { CompositeSystem } from '../sims/systems/composite/system.ts';
import { COMMAND } from './command.ts';
import { draftNamed, strictAct } from './sims/act-fixture.ts';

interface Golden {
  readonly draft: string;
  readonly seed: string;
  readonly runs: Readonly<Record<string, string>>;
}

const golden: Golden = JSON.parse(readFileSync(new URL('golden/trace-hashes.json', import.meta.url), 'utf8'));
const root = fileURLToPath(new URL('..', import.meta.url));
const hash = (text: string) => createHash('sha256').update(text).digest('hex');

function traceOf(run: number): string {
  const system = new CompositeSystem(draftNamed(golden.draft));
  const scenario = MAIN_SCENARIOS[run % MAIN_SCENARIOS.length];
  if (scenario === undefined) throw new Error('no scenario');
  const choices = new SeededChoices(`${golden.seed}/${run}`);
  const simulator = system.simulation(strictAct(), scenario);
  simulator.run(choices);
  const { trace } = runWithChoices(system, strictAct(), scenario, choices.toSequence(simulator.choicePoints));
  return `${traceLines(draftNamed(golden.draft), trace).join('\n')}\n`;
}

describe('twenty faulty runs', () => {
  it('are twenty, and different', () => {
    expect(Object.keys(golden.runs)).toHaveLength(20);
    expect(new Set(Object.values(golden.runs)).size).toBe(20);
  });

  it.each(Object.entries(golden.runs))('run %s has the committed bytes', (run, expected) => {
    const trace = traceOf(Number(run));
    expect(trace).toMatch(/"type":"(crashed|fault|log\.down)"|"at":[1-9]\d{4}/);
    expect(hash(trace)).toBe(expected);
  });
});

describe('two processes', () => {
  it('in other time zones and languages print the same bytes', async () => {
    const environments = [
      { TZ: 'Asia/Kathmandu', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
      { TZ: 'America/St_Johns', LANG: 'C', LC_ALL: 'C' },
    ];
    const [run = '0'] = Object.keys(golden.runs).slice(7);
    const args = [...COMMAND, 'sim', 'examples/invoice-strict.composite.json', '--trace', run];
    for (const environment of environments) {
      const { stdout } = await promisify(execFile)(
        process.execPath,
        [...args, '--seed', golden.seed, '--draft', golden.draft],
        { cwd: root, env: { ...process.env, ...environment }, maxBuffer: 2 ** 26 },
      );
      expect(hash(stdout)).toBe(golden.runs[run]);
    }
  });
});
