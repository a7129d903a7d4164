/**
 * Implements `compare(baseline, changed)`, which says whether a changed draft keeps its claims, such as atomicity, and which other rules it
 * violates (its *departures*). This file reads the options, opens the record, runs `compareDrafts` on worker threads, and reports each answer
 * as soon as it is known. Two user-defined systems are compared by the code of their own kind of model.
 */

import { setImmediate } from 'node:timers/promises';
import { PROPERTIES } from '../../properties/registry.ts';
import { remarksField } from '../../properties/results/remarks/index.ts';
import { flagsAsOptionsField, NO_COLOURS, type RunHeader, type TextColours } from '../../reports/index.ts';
import {
  changeLines,
  claimLine,
  claimNoteLines,
  claimRunLines,
  DISHONEST_COORDINATOR,
  departuresText,
  noCommitLines,
} from '../../reports/text/claims.ts';
import { withRemarkLines } from '../../reports/text/comparison.ts';
import { isLeftOut } from '../../sims/systems/composite/required.ts';
import { compareDrafts } from '../authors/comparison/comparison.ts';
import { failureFilesIn } from '../authors/comparison/failure-files.ts';
import type { ComparisonOptions } from '../authors/comparison/options.ts';
import { filesOfOptions } from '../fingerprints/asked-files.ts';
import { usageError } from '../input-error.ts';
import { acceptedFrom } from '../inputs/accepted.ts';
import { integerFrom } from '../inputs/documents.ts';
import { acceptsUntakenTransitions } from '../inputs/drafts/draft-change.ts';
import { isDraftFile, isUserModelFile } from '../inputs/drafts/draft-file.ts';
import { refuseEditsWithoutEffect } from '../inputs/drafts/file-details.ts';
import { nameWithParameters } from '../inputs/settings.ts';
import { modelKindOf } from '../kinds/index.ts';
import { notice } from '../notices.ts';
import type { OpenRun } from '../store/open-run.ts';
import { refuseOverwriting, saveFailures } from '../store/results.ts';
import { headerOf } from '../store/run-header.ts';
import { type CompareOptions, type Comparison, MAX_STATES } from './compare-options.ts';
import { type ComparedDrafts, comparedDrafts } from './compared-drafts.ts';
import { isPath, pathOf, refuseOptionsWithoutEffect } from './given.ts';
import { removeOldOutputsAndCheckOptions } from './option-names.ts';
import { finishRunAndReport, openRun } from './outcome.ts';
import { headerWithWarningRules, resultWithWarningRules, warningRulesFrom } from './warning-rules.ts';
import { withWorkerPool, workersFrom } from './work.ts';

/** These options apply only together with `sink`. */
const OPTIONS_OF_SINK = ['yesSandbox', 'startCmd', 'killCmd', 'probe', 'callTimeout', 'sources'];

export async function compare(
  baseline: string | URL,
  changed: string | URL,
  options: CompareOptions = {},
): Promise<Comparison> {
  if (!isPath(baseline) || !isPath(changed))
    throw usageError("compare takes two names or files: write compare('reference', 'my-change.ts')");
  removeOldOutputsAndCheckOptions('compare', options);
  const [a, b] = [pathOf(baseline), pathOf(changed)];
  const children = integerFrom('--children', options.children ?? 2, 1, 5);
  const mostStates = integerFrom('--max-states', options.maxStates ?? MAX_STATES, 1, 500_000_000);
  const mostWorkers = workersFrom(options);
  refuseOverwriting(undefined, options);
  if (options.sink === undefined)
    refuseOptionsWithoutEffect(options, 'a comparison without --sink', (option) => OPTIONS_OF_SINK.includes(option));

  const names = [nameWithParameters(a, options.set), nameWithParameters(b, options.set)] as const;
  const file = names.find(isUserModelFile);
  const ofFile = file === undefined ? undefined : await modelKindOf(file).searches();
  const ofSystems = ofFile?.ownComparison?.(names, options.maxStates === undefined ? undefined : mostStates, options);
  if (ofSystems !== undefined) return ofSystems;

  refuseOptionsWithoutEffect(options, 'drafts', (option) => option === 'set');
  const drafts = await comparedDrafts(a, b, children, options);
  /** A draft file whose edits have no effect is refused. */
  refuseEditsWithoutEffect(drafts.file);
  const workers = drafts.isSmall && options.workers === undefined ? 1 : mostWorkers;
  if (drafts.isSmall) options.onShortSearches?.();
  return compareReadDrafts(drafts, { a, b, children, mostStates, workers }, startingOnce(options));
}

/** The test of a sink and the searches each call `onStart`. The returned options pass only the first call on. */
function startingOnce(options: CompareOptions): CompareOptions {
  let hasStarted = false;
  const onStart = (): void => {
    if (!hasStarted) options.onStart?.();
    hasStarted = true;
  };
  return { ...options, onStart };
}

/** `a` names the baseline, and `b` the changed draft. */
interface ParsedArguments {
  readonly a: string;
  readonly b: string;
  readonly children: number;
  readonly mostStates: number;
  readonly workers: number;
}

async function compareReadDrafts(
  drafts: ComparedDrafts,
  asked: ParsedArguments,
  options: CompareOptions,
): Promise<Comparison> {
  // `file` has the warnings of the changed draft's file, and `better` is another comparison that the report recommends.
  const { change, file, better, composites } = drafts;
  const { children, mostStates, workers } = asked;
  const { on, allow, accept } = options;
  const acceptance = accept === undefined ? {} : { accepted: acceptedFrom(accept, drafts.properties, drafts.theorems) };
  const header = headerFor(drafts, asked, acceptance, options);
  let opened: OpenRun | undefined;
  const openRecord = (begun: RunHeader): OpenRun => {
    opened ??= openRun(begun, options);
    return opened;
  };
  // The sink runs first, so that an author does not wait for the claims to learn that it cannot start.
  const withVectors =
    composites !== undefined && (options.vectors === true || options.sink !== undefined)
      ? await (await import('./compare-vectors.ts')).compareVectors(composites, change, header, options, openRecord)
      : undefined;
  const run = openRecord(withVectors?.header ?? header);

  const started = performance.now();
  const early = earlyReport(drafts, options);
  const compared = await withWorkerPool(workers, options, ({ runner, stop, show }) => {
    const how: ComparisonOptions = {
      children,
      mostStates,
      trustsCoordinator: acceptance.accepted?.includes(DISHONEST_COORDINATOR) === true,
      hasChosenFaults: allow !== undefined,
      acceptsUntaken: acceptsUntakenTransitions(options, file),
      // The author gives a property up by leaving it out of the draft's list of claims.
      isGivenUp: (id) =>
        composites !== undefined && PROPERTIES.some((each) => each.id === id && isLeftOut(each, composites[1])),
      comparesProofs: mostStates >= MAX_STATES,
      // So many searches run at once.
      lanes: workers,
      stop,
      show,
      pause: setImmediate,
      // This is called if no search has taken a changed transition.
      idle: (text) => notice(`note: ${text}`),
      progress: (done, of) => show(`Checking the other rules in one draft: ${done} of ${of} searches`),
      ...early.listeners,
    };
    return compareDrafts(drafts.checks(runner, how), change, how);
  });
  const interrupted = options.signal?.aborted === true;
  if (!interrupted) notice(`compared in ${((performance.now() - started) / 1000).toFixed(1)} s`);

  const failures = failureFilesIn(compared);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const sizes = { children: options.children?.toString(), 'max-states': options.maxStates?.toString() };
  const result = resultWithWarningRules(
    {
      ...compared,
      ...remarksField([...(file?.remarks ?? []), ...(compared.remarks ?? [])]),
      ...(better && { betterComparison: better }),
      ...acceptance,
      ...flagsAsOptionsField({ children: sizes.children, on, allow, accept, 'max-states': sizes['max-states'] }),
      ...withVectors?.result,
    },
    header,
  );
  const text = (paint: TextColours, isVerbose: boolean): string => {
    const lines = [...early.kept, departuresText(result, paint, isVerbose), ...(withVectors?.lines(paint) ?? [])];
    return withRemarkLines(lines.join('\n'), result, paint);
  };
  return { ...finishRunAndReport(run, { kind: 'comparison', result, interrupted }, text, options), failures };
}

function headerFor(
  { drafts, plan, test, file }: ComparedDrafts,
  { a, b, mostStates }: ParsedArguments,
  acceptance: object,
  options: CompareOptions,
): RunHeader {
  const files = [
    ...[b, a].flatMap((draft) => filesOfOptions({ draft })),
    ...(options.on === undefined ? [] : [options.on]),
  ];
  const asked = { drafts, ...(isDraftFile(b) && { draftFile: b }), ...plan, ...acceptance, mostStates };
  return headerWithWarningRules({ ...headerOf('comparison', files, asked), test }, warningRulesFrom(options, file));
}

/**
 * Sends the description of the change to `onText` at once, and returns listeners that send each later part. Without `onText`, `kept` collects
 * the parts.
 */
function earlyReport(
  { change, theorems }: ComparedDrafts,
  { onText, paint = NO_COLOURS, verbose = false }: CompareOptions,
) {
  const kept: string[] = [];
  const emit: NonNullable<CompareOptions['onText']> = onText ?? ((text) => kept.push(text.replace(/\n$/, '')));
  const changes = changeLines(change.rules, change.transitions, verbose, paint);
  if (changes.length > 0) emit(`${changes.join('\n')}\n`, 'change');
  const listeners: Pick<ComparisonOptions, 'onNoCommit' | 'onAnswer' | 'onClaims'> = {
    onNoCommit: () => emit(noCommitLines(paint).join('\n'), 'answer'),
    onAnswer: (answer) => emit(claimLine(answer, theorems, paint), 'answer'),
    onClaims: (answered) =>
      emit(
        [...claimNoteLines(answered, paint, verbose), ...claimRunLines(answered, paint, verbose), '', ''].join('\n'),
        'run',
      ),
  };
  return { kept, listeners };
}
