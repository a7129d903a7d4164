/**
 * Implements `replay`, which runs the saved failure of a model again, under the current machines or under another draft. A failure file has
 * one of two forms: a path of steps that a search has found, or the recorded choices (`tape`) of a simulated run.
 */

import { type InputProblem, type Parsed, parsed, refused } from '../../model/input.ts';
import type { Observation } from '../../model/observation.ts';
import type { ReplayResult } from '../../properties/results/result.ts';
import { NO_COLOURS, recordedText, replayText } from '../../reports/index.ts';
import { replaySavedPath } from '../../sims/model-checker/explorer/replay.ts';
import { failureFields } from '../../sims/run/failures/failure.ts';
import { checkReplay, replayResult } from '../../sims/run/failures/replay.ts';
import { traceLines } from '../../sims/run/observations/trace-lines.ts';
import { runWithChoices } from '../../sims/run/run.ts';
import type { System } from '../../sims/system.ts';
import { filesOfOptions } from '../fingerprints/asked-files.ts';
import { InputError } from '../input-error.ts';
import { isDraftFile } from '../inputs/drafts/draft-file.ts';
import { failureJson } from '../inputs/failure-input.ts';
import { isSavedPathFile, readSavedPathWithModel, type SystemFinder } from '../inputs/read-walk.ts';
import { draftOf, systemFrom, withRecordedProfile } from '../inputs/recorded-system.ts';
import { readAnyFailure, systemNamed } from '../kinds/engines.ts';
import { refuseOverwriting } from '../store/results.ts';
import { headerOf } from '../store/run-header.ts';
import { type Input, isPath, pathOf, resolveDraftInput } from './given.ts';
import { removeOldOutputsAndCheckOptions } from './option-names.ts';
import { type AbortAndProgressOptions, finishRunAndReport, type Outcome, openRun, type RunOptions } from './outcome.ts';

export interface ReplayOptions extends Omit<RunOptions, keyof AbortAndProgressOptions | 'resume'> {
  /** Another draft; needed if the failure was found in a draft or protocol of one's own. */
  readonly draft?: Input;
  /** The text has every event that a party receives, and what follows from it, not only registry steps. */
  readonly full?: boolean;
}

export interface Replayed extends Outcome<ReplayResult> {
  /** The whole run, as the lines of a trace. */
  readonly trace: readonly string[];
}

/** `failure`: an id under `.finality/failures`, a path, or one of the `failures` of `simulate`. */
export async function replay(failure: Input, options: ReplayOptions = {}): Promise<Replayed> {
  removeOldOutputsAndCheckOptions('replay', options);
  refuseOverwriting(undefined, options);
  const { path, json } = isPath(failure) ? failureJson(pathOf(failure)) : { path: undefined, json: parsed(failure) };
  const draft = options.draft === undefined ? undefined : resolveDraftInput(options.draft);
  const rerun = json.ok ? await rerunFailure(json.value, draft) : json;
  if (!rerun.ok) throw cannotReplay(path ?? 'the failure', rerun.problems, json.ok ? json.value : undefined);
  const { system, trace } = rerun.value;
  const isNamedByPath = isPath(failure) && pathOf(failure) === path;
  const result = { ...rerun.value.result, ...(isNamedByPath && { file: path }) };
  const draftFiles = filesOfOptions({ draft: draft?.definition === undefined ? (draft?.name ?? '') : '' });
  const files = [...(path === undefined ? [] : [path]), ...draftFiles];
  const run = openRun(headerOf('replay', files, { failure: result.id, draft: draftOf(system).name }), options);
  const outcome = finishRunAndReport(
    run,
    { kind: 'replay', result },
    (paint, isVerbose) => replayText(result, paint, options.full === true, isVerbose),
    options,
  );
  return { ...outcome, trace: traceLines(draftOf(system), trace) };
}

interface Rerun {
  readonly system: System;
  readonly result: ReplayResult;
  readonly trace: readonly Observation[];
}

async function rerunFailure(
  value: unknown,
  draft: ReturnType<typeof resolveDraftInput> | undefined,
): Promise<Parsed<Rerun>> {
  let asked: System | undefined;
  /** A failure file may come from anywhere, so a draft file that it names runs only if the caller names it too. */
  const named: SystemFinder = (recorded, kind) => {
    asked = draft === undefined ? undefined : systemFrom(draft.name, kind, draft.definition, [], recorded);
    if (!isDraftFile(recorded)) return systemNamed(recorded);
    if (asked !== undefined) return parsed(asked);
    return refused('/draft', `it was found in the draft file ${recorded}`, `name it: --draft ${recorded}`);
  };
  /** Returns the recorded model, under the caller's draft if there is one. */
  const chosen = (recorded: System): System => (asked === undefined ? recorded : withRecordedProfile(asked, recorded));
  if (isSavedPathFile(value)) {
    const read = await readSavedPathWithModel(value, (recorded, kind) => {
      const system = named(recorded, kind);
      return system.ok ? parsed(chosen(system.value)) : system;
    });
    if (!read.ok) return read;
    const { value: savedPath } = read;
    // A path of the generic engine (`open`) replays itself. Any other path is replayed in the state space `explorable`.
    const rerun = 'open' in savedPath ? savedPath.replayed() : replaySavedPath(savedPath.explorable, savedPath.saved);
    return parsed({ ...rerun, system: savedPath.system });
  }
  const read = readAnyFailure(value, named);
  if (!read.ok) return read;
  const { failure } = read.value;
  const system = chosen(read.value.system);
  const run = runWithChoices(system, failure.act, failure.scenario, failure.tape);
  return parsed({
    system,
    result: replayResult(failure, system, run, checkReplay(failure, system, run)),
    trace: run.trace,
  });
}

/** A failure that cannot be replayed is shown as its file has it, unless it only needs its draft to be named. */
function cannotReplay(path: string, problems: readonly InputProblem[], file: unknown): InputError {
  const recorded = failureFields.recorded.safeParse(Object(file).recorded);
  const shown =
    recorded.success && problems[0]?.pointer !== '/draft' ? `\n\n${recordedText(recorded.data, NO_COLOURS)}` : '';
  const error = new InputError(path, problems);
  error.message = `CANNOT REPLAY\n${error.message}${shown}`;
  return error;
}
