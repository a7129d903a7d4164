/** The batch of the blind trial (test/corpus/party/README.md), each program as a real process with default options. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import threePhase from '../../../../../examples/systems/three-phase.ts';
import { defineSystem, type PartyOptions, testParty } from '../../../../../index.ts';
import { quoted } from '../../../../../reports/index.ts';
import { folder } from '../../../../bin/folder.ts';
import { KNOWN } from '../../../../known.ts';
import { sampleOf, seedOr } from '../../../../search.ts';

interface Program {
  readonly program: string;
  readonly system: string;
  readonly role: string;
  readonly label: 'right' | 'wrong';
}

const BATCH = fileURLToPath(new URL('../../../../corpus/party', import.meta.url));
const programs: readonly Program[] = JSON.parse(readFileSync(join(BATCH, 'expected.json'), 'utf8')).programs;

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
const withEarlyTimers = defineSystem({ ...threePhase, network: {} });

const { path: built, remove } = folder();
beforeAll(() => void execFileSync('go', ['build', '-o', `${built}/`, './...'], { cwd: join(BATCH, 'go') }));
afterAll(remove);

function commandOf(program: string): string {
  if (program.startsWith('go/')) return quoted(join(built, basename(program)));
  const interpreter = program.startsWith('python/') ? 'python3 -B' : quoted(process.execPath);
  return `${interpreter} ${quoted(join(BATCH, program))}`;
}

async function run({ program, system: name, role }: Program, options: PartyOptions = {}) {
  const { default: system } = await import(`../../../../../examples/systems/${name}.ts`);
  return testParty(`stdio:${commandOf(program)}`, { system, as: role, ...options });
}

const isOutOfReach = ({ program }: Program): boolean => OUT_OF_REACH.includes(program);

const wrong = programs.filter(({ label }) => label === 'wrong');
const right = programs.filter(({ label }) => label === 'right');

/** Each role has two right programs, which get the same tests. `.ci/full` runs the second, which is faster. */
test.each(sampleOf(right, 2, 1))('$program is found right', async (program) => {
  const { exitCode, text } = await run(program, { seed: String(seedOr(1)) });
  expect(exitCode, text).toBe(0);
});

for (const program of wrong.filter((each) => !isOutOfReach(each)))
  test(`party/${program.program} is found wrong`, KNOWN, async () => {
    const { exitCode, text } = await run(program);
    expect(exitCode, text).toBe(1);
  });

for (const program of wrong.filter(isOutOfReach))
  test(`party/${program.program} fails once timers may be early`, KNOWN, async () => {
    expect((await run(program, { system: withEarlyTimers })).exitCode).toBe(1);
  });

test.each(sampleOf(wrong.filter(isOutOfReach), OUT_OF_REACH.length))(
  '$program otherwise passes, with a note on what was not reached',
  async (program) => {
    const { exitCode, result, text } = await run(program);
    expect(exitCode, text).toBe(0);
    expect(result.unseen).toContain(
      'transitions of the machine that the system never reaches: uncertain on COMMIT, precommitted on ASK, committed on ASK',
    );
  },
);
