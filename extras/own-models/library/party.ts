/**
 * The library function behind `finality test party`. It tests a real program against one role of the user's model (`defineSystem`): the program gets the
 * events of that role, and must react as the model does. This file reads the options and writes the record, and `PARTY` is the engine.
 */

import { dirname, resolve } from 'node:path';
import type { PartyTest } from '../../../extras/own-models/party/stimulus.ts';
import type { TestedRole } from '../../../extras/own-models/party/tested-role.ts';
import { readerFromSchema } from '../../../model/files/document.ts';
import type { Effort } from '../../../properties/results/effort.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { flagsAsOptionsField, type RunHeader } from '../../../reports/index.ts';
import { FAILURES_FOLDER, logPath } from '../../../runs/files.ts';
import { digestedFiles, digestOfAll, filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { normalFormOfDefinition } from '../../../runs/fingerprints/system-form.ts';
import { filesOfTarget } from '../../../runs/fingerprints/target-files.ts';
import { badInput } from '../../../runs/input-error.ts';
import { readDocumentOrThrow } from '../../../runs/inputs/document-file.ts';
import { type Count, integerFrom } from '../../../runs/inputs/documents.ts';
import { type CaseLog, logText } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { refuseOptionsWithoutEffect } from '../../../runs/library/given.ts';
import { removeOldOutputsAndCheckOptions } from '../../../runs/library/option-names.ts';
import type { Outcome, RunOptions } from '../../../runs/library/outcome.ts';
import { effortOfOptions } from '../../../runs/library/suite-options.ts';
import { type TargetInput, type TargetNames, targetNamesOf, withTarget } from '../../../runs/library/target.ts';
import {
  finishTest,
  openRecordOfTest,
  parseTestLimits,
  runUntilSignalOrTimeout,
} from '../../../runs/library/test-run.ts';
import type { WarningOptions } from '../../../runs/library/warning-rules.ts';
import type { OpenRun } from '../../../runs/store/open-run.ts';
import { refuseOverwriting, writeOrPrintProblem } from '../../../runs/store/results.ts';
import { headerOfTest } from '../../../runs/store/run-header.ts';
import { VERSION } from '../../../runs/version.ts';
import { type CreateParty, PARTY, type PartyObject, type PartyResult } from '../party/conformance/role.ts';
import { type GivenSystem, loadSystemOfOptions, type SystemOptions, testedRoleOf } from './tested-role.ts';

type Shared = 'jobs' | 'timeout' | 'callTimeout' | 'sources' | 'powerLoss';

export interface PartyOptions
  extends Omit<RunOptions, 'resume'>,
    SystemOptions,
    WarningOptions,
    Pick<ConformanceOptions, Shared> {
  /** A file with the only failure to replay. */
  readonly schedule?: string;
  /** How many seeded longer paths follow the tests that cover the model. */
  readonly runs?: Count;
}

export interface PartyTested extends Outcome<ConformanceResult> {
  readonly logs: readonly CaseLog[];
  /** The failure, as the content of a file for `schedule`. */
  readonly schedules: PartyResult['schedules'];
}

/** A name as on the command line, a function that makes the party, or one object, which is then never crashed. */
export type PartyTarget = string | CreateParty | PartyObject;

export const DEFAULT_RUNS = 20;

export async function testParty(input: PartyTarget, given: PartyOptions): Promise<PartyTested> {
  removeOldOutputsAndCheckOptions('testParty', given);
  refuseOverwriting(undefined, given);
  const saved = given.schedule === undefined ? undefined : savedFailureIn(given.schedule);
  if (saved !== undefined) refuseOptionsWithoutEffect(given, 'a saved failure', (name) => name === 'runs');
  /**
   * A model is code, and a failure file may come from anywhere. So the model that the file names is run only if the file lies in this project's `.finality`.
   */
  const isOwn = resolve(dirname(given.schedule ?? '')) === resolve(FAILURES_FOLDER);
  const options = { ...(saved && { as: saved.as, ...(isOwn && { system: saved.system }) }), ...given };
  /** A failure that was found under power cuts may not show without them. */
  const powerLoss = options.powerLoss === true || saved?.options === '--power-loss';
  const { seconds, responseTimeoutMs, jobs } = parseTestLimits(options);
  const runs = integerFrom('--runs', options.runs ?? DEFAULT_RUNS, 0, 1_000_000);
  const system = loadSystemOfOptions(options, saved?.system);
  const tested = testedRoleOf(system, options.as);
  const test = saved && replayable(tested, PARTY.testIn(saved), given.schedule);
  const role = PARTY.roleOf(tested);
  const naming = targetNamesOf(role, input as TargetInput, {});
  let opened: OpenRun | undefined;
  const open = (): OpenRun => {
    opened ??= openRecordOfTest(headerFor(naming, system, tested, runs, { ...options, powerLoss }), options, '');
    return opened;
  };
  return withTarget(role, input as TargetInput, { beforeLoading: open }, async (target, scratch, conceal) => {
    const run = open();
    const origin = { target: naming.shown, system: system.name, as: tested.name };
    const found = await runUntilSignalOrTimeout(options, seconds, ({ signal }) => {
      const party = new PARTY.Run(tested, {
        target,
        version: VERSION,
        responseTimeoutMs,
        dataDir: () => scratch.folder(),
        signal,
        origin,
        seed: system.limits.seed,
        runs,
        jobs,
        cutsPower: powerLoss,
        progress: (text) => options.onProgress?.(text),
      });
      return test === undefined ? party.suite() : party.replay(test);
    });
    const { schedules } = found;
    const logs = conceal(found.logs);
    if (run.isStored) for (const each of logs) writeOrPrintProblem(logPath(each.id), logText(each));
    const again = flagsAsOptionsField({ 'power-loss': powerLoss, 'call-timeout': options.callTimeout?.toString() });
    const result = { ...conceal(found.result), target: naming.shown, ...again };
    return { ...finishTest(run, { result, schedules }, options), logs, schedules };
  }).finally(() => opened?.close());
}

const savedFailureIn = (path: string) =>
  readDocumentOrThrow(path, { name: 'saved failure of a party', read: readerFromSchema(PARTY.failureSchema) });

function replayable(tested: TestedRole, test: PartyTest, path = ''): PartyTest {
  // `seats` are the parties that have the tested role in the model.
  if (tested.seats.some(({ id }) => id === test.party)) return test;
  throw badInput(`${path} is about the party "${test.party}", which the role ${tested.name} does not have`);
}

/** The model's files are among those of the record, so a change of the model makes the record stale. */
function headerFor(
  { name, shown, isInProcess }: TargetNames,
  system: GivenSystem,
  tested: TestedRole,
  runs: number,
  { sources = [], schedule, powerLoss = false }: PartyOptions,
): RunHeader {
  const own = filesOfTarget(name);
  const files = [...own.files, ...sources, ...system.files];
  const program = [...own.program, ...sources];
  const effort: Effort = {
    atLeast: { 'seeded paths': runs },
    with: [
      ...(tested.searched.isExhaustive ? ['a search of the whole model'] : []),
      ...(effortOfOptions('party', { powerLoss }).with ?? []),
    ],
  };
  const plan = {
    role: PARTY.name,
    target: shown,
    digest: digestOfAll(digestedFiles(files)),
    suite: PARTY.suite,
    level: 'MUST',
    system: system.name,
    as: tested.name,
    ...system.limits,
    only: schedule === undefined ? null : [schedule],
    ...(powerLoss && { powerLoss }),
    effort,
  };
  const ofSchedule = filesOfOptions(schedule === undefined ? {} : { schedule });
  return {
    ...headerOfTest({ files: [...files, ...ofSchedule], program }, plan, null, isInProcess ? 'in process' : 'unknown'),
    test: normalFormOfDefinition(system.definition, system.name),
  };
}
