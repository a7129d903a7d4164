/**
 * Runs `finality compare` for two systems that the user has written with `defineSystem`. They have no claims and no prover, so each is verified completely,
 * and the verdicts are compared. This file reads the systems and writes the record; `compared-systems.ts` compares them.
 */

import type { ComparisonResult } from '../../../properties/results/result.ts';
import { comparisonText, flagsAsOptionsField, type TextColours } from '../../../reports/index.ts';
import { withRemarkLines } from '../../../reports/text/comparison.ts';
import { failureFilesIn } from '../../../runs/authors/comparison/failure-files.ts';
import type { Pair } from '../../../runs/authors/comparison/options.ts';
import { filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { orThrow, usageError } from '../../../runs/input-error.ts';
import { isUserModelFile } from '../../../runs/inputs/drafts/draft-file.ts';
import type { CompareOptions, Comparison } from '../../../runs/library/compare-options.ts';
import { refuseOptionsWithoutEffect, refuseVectors } from '../../../runs/library/given.ts';
import { finishRunAndReport, openRun } from '../../../runs/library/outcome.ts';
import {
  headerWithWarningRules,
  resultWithWarningRules,
  warningRulesFrom,
} from '../../../runs/library/warning-rules.ts';
import { runWithProgressAndAbort } from '../../../runs/library/work.ts';
import { notice } from '../../../runs/notices.ts';
import { saveFailures } from '../../../runs/store/results.ts';
import { headerOf } from '../../../runs/store/run-header.ts';
import type { GenericSystem } from '../../../sims/generic/system.ts';
import { comparisonOfSystems } from './compared-systems.ts';
import { genericSystemOf, loadUserModel, systemDefinitionIn } from './own-system.ts';
import { normalFormOfSystem } from './system-form.ts';

/** The default of `--max-states`. It is high, since a system has only one search. */
const MAX_STATES = 50_000_000;

export function ownComparison(
  [a, b]: Pair<string>,
  mostStates: number | undefined,
  options: CompareOptions,
): Promise<Comparison> | undefined {
  const systems = comparedSystems(a, b, options);
  if (systems === undefined) return undefined;
  refuseOptionsWithoutEffect(options, 'systems of your own', (option) => option === 'accept');
  refuseVectors(options, 'systems of your own');
  return compareSystems(systems, mostStates, options);
}

/** Reads both systems. It returns undefined if neither name is a system, and throws if only one is. */
function comparedSystems(a: string, b: string, options: object): Pair<GenericSystem> | undefined {
  const [first, second] = [a, b].map((name) => {
    const own = systemDefinitionIn(name);
    return own && orThrow(name, genericSystemOf(own, own.more));
  });
  if (first === undefined && second === undefined) return undefined;
  if (first === undefined || second === undefined) {
    const other = first === undefined ? a : b;
    /** If the file cannot be read, this call throws the reason. */
    if (isUserModelFile(other)) loadUserModel(other);
    throw usageError(`${other} is no system of one's own: compare two systems, or two drafts`);
  }
  refuseOptionsWithoutEffect(options, "systems of one's own", (option) => ['children', 'on', 'allow'].includes(option));
  return [first, second];
}

async function compareSystems(
  systems: Pair<GenericSystem>,
  asked: number | undefined,
  options: CompareOptions,
): Promise<Comparison> {
  const mostStates = asked ?? MAX_STATES;
  const files = systems.toReversed().flatMap(({ name }) => filesOfOptions({ draft: name }));
  const drafts = systems.map(({ name, sent }) => ({ draft: name, written: sent.digest }));
  const test = normalFormOfSystem(systems[1]);
  const header = headerWithWarningRules(
    { ...headerOf('comparison', files, { drafts, mostStates }), test },
    warningRulesFrom(options),
  );
  const run = openRun(header, options);
  const limits = { symmetry: true, mostStates, mostBytes: 2 ** 32, refusesHiddenState: true };
  const { value, seconds } = await runWithProgressAndAbort(
    (control) => comparisonOfSystems(systems, limits, control),
    ({ states }) => `${states} states`,
    options,
  );
  const interrupted = value === undefined;
  if (!interrupted) notice(`compared in ${seconds.toFixed(1)} s`);
  const compared = value ?? nothingCompared(systems);
  const failures = failureFilesIn(compared);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const result = resultWithWarningRules(
    { ...compared, ...flagsAsOptionsField({ 'max-states': asked?.toString() }) },
    header,
  );
  const text = (paint: TextColours): string =>
    interrupted
      ? 'interrupted: two systems can be compared only once both have been seen'
      : withRemarkLines(comparisonText(result, paint), result, paint);
  return { ...finishRunAndReport(run, { kind: 'comparison', result, interrupted }, text, options), failures };
}

const nothingCompared = ([first, second]: Pair<GenericSystem>): ComparisonResult => ({
  drafts: [first.name, second.name],
  children: 0,
  settings: [],
  properties: [],
  schedules: [],
});
