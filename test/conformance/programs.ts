/**
 * The batches of blind trials that are played as a user would, from a command. A folder `test/corpus/ROLE/BATCH` has
 * - one program, whose first argument selects a fault or a design, and `programs.json` with the model's labels;
 * - `first-run.json`: the clauses that the first run found broken, or why it gave no verdict;
 * - `caught-by.json`: the case or the schedule that catches each fault today, or that once blamed a right design.
 */

import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Conformance, runConformance } from '../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import type { RoleName } from '../../runs/library/target.ts';
import { inCorpus } from '../corpus.ts';
import { freePort } from '../free-port.ts';
import { QUICK_START } from '../quick-start.ts';

export interface Program {
  readonly role: RoleName;
  /** `saga/python-generators` */
  readonly batch: string;
  readonly name: string;
  readonly right: boolean;
  readonly what: string;
}

export type Catch = { readonly clause: string } & (
  | { readonly case: string }
  | { readonly scenario: unknown; readonly steps: readonly object[] }
);

const pathOf = (batch: string, file: string): string => inCorpus(`${batch}/${file}`);

export const PROGRAMS: readonly Program[] = (['sink', 'coordinator', 'saga', 'delegator', 'agent'] as const).flatMap(
  (role) =>
    readdirSync(pathOf(`${role}/`, ''))
      .map((name) => `${role}/${name}`)
      .filter((batch) => existsSync(pathOf(batch, 'programs.json')))
      .flatMap((batch) => {
        const labels: readonly Program[] = JSON.parse(readFileSync(pathOf(batch, 'programs.json'), 'utf8'));
        return labels.map(({ name, right, what }) => ({ role, batch, name, right, what }));
      }),
);

/** A file of a batch that has one line for each program. */
function table<Row>(file: string) {
  const rowsOf = (batch: string): Readonly<Record<string, Row>> =>
    existsSync(pathOf(batch, file)) ? JSON.parse(readFileSync(pathOf(batch, file), 'utf8')) : {};
  return {
    of: ({ batch, name }: Program): Row | undefined => rowsOf(batch)[name],
    write({ batch, name }: Program, row: Row): void {
      const rows = Object.entries({ ...rowsOf(batch), [name]: row });
      const lines = rows.map((each) => `  ${each.map((part) => JSON.stringify(part)).join(': ')}`);
      writeFileSync(pathOf(batch, file), `{\n${lines.join(',\n')}\n}\n`);
    },
  };
}

export const FIRST_RUN = table<readonly string[] | string>('first-run.json');
export const CAUGHT_BY = table<Catch>('caught-by.json');

/** The command of the script `stem` or `main` of a batch. */
function commandOf(batch: string, stem: string, ...words: readonly (string | number)[]): string {
  const script = ['main.py', `${stem}.py`, `${stem}.mjs`].map((file) => pathOf(batch, file)).find(existsSync) ?? '';
  const runner = script.endsWith('.py') ? ['python3'] : [process.execPath, QUICK_START];
  return [...runner, script, ...words].map((word) => `'${word}'`).join(' ');
}

/** Whether the faults of these agents are found depends on the load, which is a defect that test/unstable.json explains. */
const NEED_LONG_CALLS = ['open-call-overlooked', 'looks-up-too-soon'];

/** The target and the options that it needs. An agent has its effects in the folder `world`. */
export async function targetOf({ role, batch, name }: Program, world: string): Promise<[string, ConformanceOptions]> {
  if (role !== 'agent') return [`stdio:${commandOf(batch, role, name)}`, {}];
  const port = await freePort();
  const pace = NEED_LONG_CALLS.includes(name) ? 'WORLD_LATENCY_MS=3000 ' : '';
  const commands = {
    startCmd: `${pace}${commandOf(batch, role, name, port, world)}`,
    probe: `${pace}${commandOf(batch, 'probe', world)}`,
  };
  const asked = { yesSandbox: true, order: 'Order 100 screws', headers: ['Authorization: Bearer buyer'] };
  return [`http://127.0.0.1:${port}`, { ...commands, ...asked }];
}

/** With a catch, only that is played. */
export async function played(program: Program, how: ConformanceOptions | Catch): Promise<Conformance> {
  const scratch = mkdtempSync(join(tmpdir(), 'finality-programs-'));
  const optionsOf = ({ clause, ...by }: Catch): ConformanceOptions => {
    if ('case' in by) return { cases: [by.case] };
    const schedule = join(scratch, 'schedule.json');
    const about = { format: `composite-finality/${program.role}-schedule`, version: 2, target: program.name };
    writeFileSync(schedule, JSON.stringify({ ...about, breaks: [clause], ...by }));
    return { schedule };
  };
  try {
    const [target, needed] = await targetOf(program, join(scratch, 'world'));
    return await runConformance(program.role, target, { ...needed, ...('clause' in how ? optionsOf(how) : how) });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** What a run found: the failed cases, then the failed schedules. */
export function catchesIn({ result, schedules }: Conformance): readonly Catch[] {
  const failed = result.cases.filter(({ verdict }) => verdict.verdict === 'failed');
  return [
    ...failed.flatMap(({ id, failed: checks }) => checks.map(({ clause }) => ({ clause, case: id }))),
    ...schedules.flatMap(({ schedule: { breaks, scenario, steps } }) =>
      breaks.map((clause) => ({ clause, scenario, steps })),
    ),
  ];
}
