/** The programs of extras/own-models/test/corpus/party, and the tests that a default run plans for them. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import threePhase from '../../../../../examples/systems/three-phase.ts';
import { DEFAULT_RUNS } from '../../../../../extras/own-models/library/party.ts';
import { loadSystemOfOptions, testedRoleOf } from '../../../../../extras/own-models/library/tested-role.ts';
import type { PartyTest } from '../../../../../extras/own-models/party/stimulus.ts';
import { defineSystem, type PartyOptions } from '../../../../../package/index.ts';
import { shellQuoted } from '../../../../../reports/index.ts';

export interface Program {
  readonly program: string;
  readonly system: string;
  readonly role: string;
  readonly label: 'right' | 'wrong';
}

/** A test of a default run: its case, and its number within that case, counted from 1. */
export interface PlannedTest {
  readonly case: string;
  readonly test: number;
}

const BATCH = fileURLToPath(new URL('../../corpus/party', import.meta.url));
const PROGRAMS: readonly Program[] = JSON.parse(readFileSync(join(BATCH, 'expected.json'), 'utf8')).programs;

export const WRONG_PROGRAMS = PROGRAMS.filter(({ label }) => label === 'wrong');
export const RIGHT_PROGRAMS = PROGRAMS.filter(({ label }) => label === 'right');

/** This file has the first `PlannedTest` that each wrong program fails. */
export const CAUGHT_BY_FILE = join(BATCH, 'caught-by.json');

/**
 * These are wrong only in the termination protocol after a PRECOMMIT, or when a decision overtakes it. three-phase.ts reaches
 * neither: its timers are never early, and its coordinator never stops within a broadcast.
 */
const OUT_OF_REACH = [
  'javascript/participant-asked-flag-first.mjs',
  'javascript/participant-commit-needs-precommit.mjs',
  'javascript/participant-acks-the-sender.mjs',
  'python/participant_ask_resets_timer.py',
  'python/participant_acks_twice.py',
];
const WITH_EARLY_TIMERS = defineSystem({ ...threePhase, network: {} });

export const isOutOfReach = ({ program }: Program): boolean => OUT_OF_REACH.includes(program);

export function buildGoPrograms(binaryFolder: string): void {
  execFileSync('go', ['build', '-o', `${binaryFolder}/`, './...'], { cwd: join(BATCH, 'go') });
}

export function targetOf({ program }: Program, binaryFolder: string): string {
  if (program.startsWith('go/')) return `stdio:${shellQuoted(join(binaryFolder, basename(program)))}`;
  const interpreter = program.startsWith('python/') ? 'python3 -B' : shellQuoted(process.execPath);
  return `stdio:${interpreter} ${shellQuoted(join(BATCH, program))}`;
}

/** The system and the role for which the program was written. */
export async function modelOf({ system: name, role }: Program): Promise<PartyOptions> {
  const { default: system } = await import(`../../../../../examples/systems/${name}.ts`);
  return { system, as: role };
}

export async function modelThatReachesFault(program: Program): Promise<PartyOptions> {
  return isOutOfReach(program) ? { system: WITH_EARLY_TIMERS, as: program.role } : modelOf(program);
}

/** The tests of a default run, by their case. */
export function planOf(model: PartyOptions): Readonly<Record<string, readonly PartyTest[]>> {
  const role = testedRoleOf(loadSystemOfOptions(model), model.as);
  return {
    transitions: role.suite.covering.map((path) => role.testOf(path)),
    'seeded-paths': role.suite.seeded(DEFAULT_RUNS).map((path) => role.testOf(path)),
  };
}
