/** The batch of the blind trial (extras/own-models/test/corpus/party/README.md), each program as a real process with default options. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { savedFailure } from '../../../../../extras/own-models/party/conformance/saved.ts';
import { type PartyOptions, testParty } from '../../../../../package/index.ts';
import { folder } from '../../../../../test/bin/folder.ts';
import { KNOWN } from '../../../../../test/known.ts';
import { sampleOf, seedOr } from '../../../../../test/search.ts';
import {
  buildGoPrograms,
  CAUGHT_BY_FILE,
  isOutOfReach,
  modelOf,
  modelThatReachesFault,
  type PlannedTest,
  type Program,
  planOf,
  RIGHT_PROGRAMS,
  targetOf,
  WRONG_PROGRAMS,
} from './batch.ts';

const CAUGHT_BY: Readonly<Record<string, PlannedTest>> = JSON.parse(readFileSync(CAUGHT_BY_FILE, 'utf8'));
const RECORD_ANEW = 'If the plan has changed, run `npm run generate -- caught-parties`.';

const { path: built, written, remove } = folder();
beforeAll(() => buildGoPrograms(built));
afterAll(remove);

const run = async (program: Program, options: PartyOptions = {}) =>
  testParty(targetOf(program, built), { ...(await modelOf(program)), ...options });

/** The batch has one role of each system, so the programs of a system share their plan. */
const plansBySystem = new Map<unknown, ReturnType<typeof planOf>>();

/** The events come from today's plan, so their failure shows that a default run still finds the fault. */
function recordedTestOf({ program }: Program, model: PartyOptions) {
  const plan = plansBySystem.get(model.system) ?? planOf(model);
  plansBySystem.set(model.system, plan);
  const recorded = CAUGHT_BY[program] ?? expect.unreachable(RECORD_ANEW);
  return plan[recorded.case]?.[recorded.test - 1] ?? expect.unreachable(RECORD_ANEW);
}

/** Each role has two right programs, which get the same tests. `.ci/full` runs the second, which is faster. */
test.each(sampleOf(RIGHT_PROGRAMS, 2, 1))('$program is found right', async (program) => {
  const { exitCode, text } = await run(program, { seed: String(seedOr(1)) });
  expect(exitCode, text).toBe(0);
});

for (const program of WRONG_PROGRAMS) {
  const result = isOutOfReach(program) ? 'fails once timers may be early' : 'is found wrong';
  test(`party/${program.program} ${result}`, KNOWN, async () => {
    const model = await modelThatReachesFault(program);
    const origin = { target: program.program, system: program.system, as: program.role };
    const failure = savedFailure(origin, recordedTestOf(program, model));
    const schedule = written(`${failure.id}.json`, JSON.stringify(failure.schedule));
    const { exitCode, text } = await run(program, { ...model, schedule });
    expect(exitCode, `${text}\n${RECORD_ANEW}`).toBe(1);
  });
}

const outOfReach = WRONG_PROGRAMS.filter(isOutOfReach);

test.each(sampleOf(outOfReach, outOfReach.length))(
  '$program otherwise passes, with a note on what was not reached',
  async (program) => {
    const { exitCode, result, text } = await run(program);
    expect(exitCode, text).toBe(0);
    expect(result.unseen).toContain(
      'transitions of the machine that the system never reaches: uncertain on COMMIT, precommitted on ASK, committed on ASK',
    );
  },
);
