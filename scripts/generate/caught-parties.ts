/**
 * `npm run generate -- caught-parties` runs `test party` on each faulty program of extras/own-models/test/corpus/party, and records the first test that fails, so that our tests
 * need to repeat only that one. `modelThatReachesFault` gives the options of a model in which the program's bug can show.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  buildGoPrograms,
  CAUGHT_BY_FILE,
  modelThatReachesFault,
  type PlannedTest,
  type Program,
  targetOf,
  WRONG_PROGRAMS,
} from '../../extras/own-models/test/party/conformance/batch.ts';
import { testParty } from '../../package/index.ts';

/** With one job, the test that has begun last is the test that has failed. */
async function firstFailingTest(program: Program, binaryFolder: string): Promise<PlannedTest> {
  let lastBegun: PlannedTest | undefined;
  const onProgress = (progress: string): void => {
    const [, caseId, number] = progress.match(/^(\S+): test (\d+) of/) ?? [];
    if (caseId !== undefined) lastBegun = { case: caseId, test: Number(number) };
  };
  const model = await modelThatReachesFault(program);
  const { exitCode, text } = await testParty(targetOf(program, binaryFolder), { ...model, jobs: 1, onProgress });
  if (exitCode !== 1 || lastBegun === undefined) throw new Error(`no test fails ${program.program}:\n${text}`);
  return lastBegun;
}

const binaryFolder = mkdtempSync(join(tmpdir(), 'finality-parties-'));
try {
  buildGoPrograms(binaryFolder);
  const rows: string[] = [];
  for (const each of WRONG_PROGRAMS)
    rows.push(`  ${JSON.stringify(each.program)}: ${JSON.stringify(await firstFailingTest(each, binaryFolder))}`);
  writeFileSync(CAUGHT_BY_FILE, `{\n${rows.join(',\n')}\n}\n`);
} finally {
  rmSync(binaryFolder, { recursive: true, force: true });
}
