/** `finality compare A B`: whether the claims survive a change of a draft, and from which other rules it departs. */

import { setImmediate } from 'node:timers/promises';
import { Command } from 'commander';
import { type Draft, parseDraft } from '../../model/composite/draft.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import { remarksField } from '../../properties/results/remarks/index.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import { COMPOSITE_THEOREMS, type Theorem } from '../../properties/theorems.ts';
import { type RunHeader, withOptions } from '../../reports/index.ts';
import { classified, type PlanOf } from '../../reports/policy/plan-members.ts';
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
import type { Rereading } from '../../runs/authors/claims/repairs.ts';
import { compareInStages, type DraftChange, type Stages } from '../../runs/authors/comparison/comparison.ts';
import { compositeStages } from '../../runs/authors/comparison/composite-stages.ts';
import { failureFilesIn } from '../../runs/authors/comparison/failure-files.ts';
import { familyStages } from '../../runs/authors/comparison/family-stages.ts';
import type { ComparisonOptions, Pair } from '../../runs/authors/comparison/options.ts';
import { propertiesCheckedIn } from '../../runs/authors/search/setting.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { formOf } from '../../runs/fingerprints/test-form.ts';
import { acceptedFrom } from '../../runs/inputs/accepted.ts';
import { draftFrom, integerFrom } from '../../runs/inputs/documents.ts';
import { acceptsUntaken, compositeChange, focusOfChange } from '../../runs/inputs/drafts/draft-change.ts';
import { draftFromFile, isDraftFile } from '../../runs/inputs/drafts/draft-file.ts';
import {
  FILE_DETAILS,
  type FileWarnings,
  refuseIdleEdits,
  switchesNamedIn,
  withRemarks,
} from '../../runs/inputs/drafts/file-details.ts';
import { boundsFrom } from '../../runs/inputs/exploration.ts';
import { nameWith, type SettingOptions } from '../../runs/inputs/settings.ts';
import { COMPOSITE_KIND } from '../../runs/kinds/index.ts';
import { refuseIdle, refuseVectors } from '../../runs/library/given.ts';
import {
  underWarningRules,
  type WarningOptions,
  warningRulesFrom,
  withWarningRules as withRulesInPlan,
} from '../../runs/library/warning-rules.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { withoutNotices } from '../../runs/notices.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting, saveFailures } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import type { JobRunner } from '../../runs/workers/jobs.ts';
import { draftDigestOf } from '../../sims/run/campaign/stored-plan.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { isLeftOut } from '../../sims/systems/composite/required.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import {
  type Reporting,
  setOption,
  typed,
  withReporting,
  withWarningRules,
  withWorkers,
} from '../options/shared-options.ts';
import { tuneForShortSearches } from '../options/short-searches.ts';
import { conclude } from '../output/conclude.ts';
import { withRunner } from '../output/runner.ts';
import { note, paint, print } from '../output/terminal.ts';
import { firstAnswer } from './adapters.ts';
import { betterComparison } from './better-comparison.ts';
import type { VectorOptions } from './compare-vectors.ts';
import { comparedFamilies } from './compared-families.ts';

interface CompareOptions extends Reporting, WorkerOptions, SettingOptions, VectorOptions, WarningOptions {
  readonly children?: string;
  readonly on?: string;
  readonly allow?: string;
  readonly accept?: string;
  readonly maxStates: string;
}

const MAX_STATES = 200_000;

const OPTIONS_OF_SINK = ['yesSandbox', 'startCmd', 'killCmd', 'probe', 'callTimeout', 'sources'];

export function compareCommand(): Command {
  const command = new Command('compare')
    .argument('<a>', 'the first draft, or your own system: a name, a file, or a file in git (my-draft.ts@HEAD~1)')
    .argument('<b>', 'the changed one')
    .option('--children <n>', 'required children of a composite; 2 by default')
    .option(
      '--allow <list>',
      'only these faults, named as for verify (default: each kind alone, and the usual ones with those of the change)',
    )
    .option(
      '--accept <list>',
      'departures that you mean, which then do not set the exit code: ids of rules, or dishonest-coordinator',
    )
    .addOption(setOption())
    .option(
      '--on <file>',
      'for drafts of the delegation gate or of sagas: your task or workflow, instead of one of each kind',
    )
    .option(
      '--max-states <n>',
      'states to search for each kind of fault; an unfinished search is reported',
      String(MAX_STATES),
    );
  withWorkers(command)
    .optionsGroup('What a change of the child means for sinks:')
    .option('--vectors', 'also list test vectors: shortest scripts after which the children of A and B differ')
    .option(
      '--sink <target>',
      'also run those vectors on a whole sink: stdio:"COMMAND", http://…, module:FILE, or builtin:reference',
    )
    .option('--yes-sandbox', 'needed for a sink behind http: says that it is no production system')
    .option('--start-cmd <command>', 'starts a sink behind http, with FINALITY_DATA_DIR')
    .option('--kill-cmd <command>', 'kills that sink, as SIGKILL would')
    .option('--probe <command>', 'a program that looks at the real system behind the sink, as for finality test')
    .option('--call-timeout <ms>', 'how long to wait for a response of the sink, as for finality test')
    .option('--sources <files...>', 'files and folders that the sink consists of, if its command does not name them');
  return withReporting(withWarningRules(command), 'print the verdicts of both drafts, and a run for each difference')
    .addHelpText(
      'after',
      `
The report begins with the change, and a line for each claim: proved, passed within stated bounds, broken, or undecided.
Each is printed when it is known, and Ctrl-C keeps it. One run follows for a broken claim, beside what A does with it.
A change of reference that keeps Theorem 1 and NoSplit gets a line on the repairs of the Internet-Draft that those need.
Then both drafts are model-checked in all other rules, and each rule that B departs from gets a line.
The report ends with the clauses of the text to rewrite.
\`finality draft init my-draft.ts\` writes a draft to edit; docs/guides/spec-author.md has an example.
\`finality report latest --format markdown\` then prints the change, the claims and the run for a pull request.
Two systems of your own are verified whole, each under its own faults. A property that B lacks is not judged.
--vectors and --sink are only for drafts of composites. For each vector, a sink follows A, B, both or neither.

Exit codes: 0 B has no new violation and no shorter one; 1 it has; 2 a claim is undecided, as after --max-states or if a
written transition never ran, or there is a warning that is not accepted, such as a lost proof;
64 usage; 65 a draft file that cannot be used; 70 our own fault; 130 interrupted.
With --sink, also: 1 the sink does not follow B; 2 a vector was not judged, there is no vector, or the wire lacks a
message of B; 3 the sink cannot start.

Examples:
  finality compare reference reference+M-17
  finality compare reference ./my-draft.ts --accept TB
  finality compare reference ./my-draft.ts --allow log-outage,child-crash
  finality compare reference ./my-draft.ts --sink stdio:"python3 sink.py"
  finality compare gate-reference ./my-gate.ts --on examples/a2a/purchase.task.json
  finality compare ./my-draft.ts@HEAD ./my-draft.ts --children 3
  finality compare examples/systems/two-phase.ts examples/systems/two-phase-hasty.ts`,
    )
    .action(async (a: string, b: string, options: CompareOptions) => {
      process.exitCode = await compare(a, b, options, typed(command));
    });
}

interface Comparison {
  /** What the record says was asked. */
  readonly drafts: readonly object[];
  readonly plan: PlanOf<'comparison'>;
  /** The task or the workflow on which the drafts are compared. */
  readonly test?: TestForm;
  readonly change: DraftChange;
  /** Of the changed draft. */
  readonly file: FileWarnings | undefined;
  readonly better: ComparisonResult['betterComparison'];
  readonly theorems: readonly Theorem[];
  /** The ids of all properties that are compared. */
  readonly properties: readonly string[];
  /** The claims have warmed this thread up, and new threads would take longer for that than for the remaining searches. */
  readonly isSmall: boolean;
  /** Only drafts of composites have a child, and so can have vectors. */
  readonly composites?: Pair<Draft>;
  readonly stages: (runner: JobRunner, options: ComparisonOptions) => Stages;
}

/** As in `verify`, a dishonest coordinator acts without being named. */
function allowedFor(drafts: readonly [Draft, Draft], allow: string): CompositeBounds {
  const rogue = drafts.find(({ rules }) => rules.coordinator === 'rogue');
  return boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, rogue ?? drafts[0]);
}

/** `name`: as the author has given it. A file is run again, since its edits apply to the charts that the switches give. */
const rereadingOf = (name: string, draft: Draft): Rereading => ({
  namedSwitches: [...switchesNamedIn(name), ...(FILE_DETAILS.get(draft)?.namedSwitches ?? [])],
  withSuffix: (suffix) =>
    draft.written === undefined
      ? parseDraft(`${draft.name}${suffix}`)
      : withoutNotices(() => draftFromFile(`${name}${suffix}`)),
});

async function comparisonOf(a: string, b: string, children: number, options: CompareOptions): Promise<Comparison> {
  const families = await comparedFamilies(a, b, options.on, options.allow);
  if (families === undefined) {
    const read = [draftFrom(a), draftFrom(b)] as const;
    /** Beside a draft that needs the open engine, the other one runs there too. */
    const isOpen = read.some(({ open }) => open !== undefined);
    const withCharts = (draft: Draft, name: string) =>
      isOpen && draft.open === undefined && draft.written !== undefined ? draftFrom(name, undefined, true) : draft;
    const drafts = [withCharts(read[0], a), withCharts(read[1], b)] as const;
    const allowed = options.allow === undefined ? undefined : allowedFor(read, options.allow);
    const generic = isOpen ? await (await COMPOSITE_KIND.searches()).genericComparison?.() : undefined;
    const change = compositeChange(drafts);
    const focus = allowed === undefined ? focusOfChange(drafts, change) : [];
    return {
      composites: read,
      file: FILE_DETAILS.get(read[1]),
      change,
      better: betterComparison(drafts),
      isSmall: children <= 2 && allowed === undefined,
      theorems: Object.values(COMPOSITE_THEOREMS),
      properties: [
        ...PROPERTIES.map(({ id }) => id),
        ...read.flatMap(({ open }) => Object.keys(open?.properties ?? {})),
      ],
      drafts: drafts.map((draft) => ({ draft: draft.name, written: draftDigestOf(new CompositeSystem(draft)) })),
      plan: classified('comparison', { children, ...(allowed && { bounds: allowed }) }),
      stages: (runner, how) =>
        compositeStages(runner, drafts, { ...how, allowed, generic, focus }, rereadingOf(b, drafts[1])),
    };
  }
  refuseIdle(options, 'drafts of the delegation gate or of sagas', (option) => option === 'children');
  refuseVectors(options, 'drafts of the delegation gate or of sagas');
  const { drafts, settings, theorems, change } = families;
  const { task, plan: workflow } = Object(settings[0]);
  return {
    change,
    file: withRemarks(FILE_DETAILS.get(drafts[1]), families.remarks),
    better: betterComparison(drafts),
    isSmall: false,
    theorems,
    properties: settings.flatMap(propertiesCheckedIn).map(({ id }) => id),
    drafts: drafts.map((draft) => ({
      draft: draft.name,
      written: draftDigestOf({ sent: draft.written ? draft : draft.name }),
    })),
    plan: classified('comparison', { settings }),
    test: formOf({ '--on': options.on === undefined ? 'the built-in examples' : (task ?? workflow) }),
    stages: (runner, how) => familyStages(runner, families, how),
  };
}

async function compare(a: string, b: string, options: CompareOptions, given: Partial<CompareOptions>): Promise<number> {
  const children = integerFrom('--children', options.children ?? 2, 1, 5);
  const mostStates = integerFrom('--max-states', options.maxStates, 1, 500_000_000);
  const mostWorkers = workersFrom(options);
  refuseOverwriting(undefined, options);
  if (given.sink === undefined)
    refuseIdle(given, 'a comparison without --sink', (option) => OPTIONS_OF_SINK.includes(option));
  const names = [nameWith(a, given.set), nameWith(b, given.set)] as const;
  const limit = given.maxStates === undefined ? undefined : mostStates;
  const exitCode = await firstAnswer('compare', (compareOwn) => compareOwn(names, given, limit, options));
  if (exitCode !== undefined) return exitCode;
  refuseIdle(given, 'drafts', (option) => option === 'set');
  const { drafts, plan, test, change, file, better, stages, theorems, properties, isSmall, composites } =
    await comparisonOf(a, b, children, options);
  refuseIdleEdits(file);
  if (isSmall) tuneForShortSearches();
  const workers = isSmall && options.workers === undefined ? 1 : mostWorkers;
  const acceptance =
    options.accept === undefined ? {} : { accepted: acceptedFrom(options.accept, properties, theorems) };
  const files = [
    ...[b, a].flatMap((draft) => filesOfOptions({ draft })),
    ...(options.on === undefined ? [] : [options.on]),
  ];
  const asked = { drafts, ...(isDraftFile(b) && { draftFile: b }), ...plan, ...acceptance, mostStates };
  const header = withRulesInPlan({ ...headerOf('comparison', files, asked), test }, warningRulesFrom(options, file));
  let opened: OpenRun | undefined;
  const openRecord = (begun: RunHeader): OpenRun => {
    opened ??= new OpenRun(begun, options);
    return opened;
  };
  /** The sink runs first, so that an author does not wait for the claims to learn that it cannot start. */
  const withVectors =
    composites !== undefined && (given.vectors === true || given.sink !== undefined)
      ? await (await import('./compare-vectors.ts')).compareVectors(composites, change, header, given, openRecord)
      : undefined;
  const run = openRecord(withVectors?.header ?? header);
  const started = performance.now();
  /** With `--json`, standard output has only the result. */
  const say = options.json === true ? note : print;
  const changes = changeLines(change.rules, change.transitions, options.verbose === true);
  if (options.json !== true && changes.length > 0) print(`${changes.join('\n')}\n`);
  const { compared, interrupted } = await withRunner(workers, async ({ runner, stop: isStopped, show }) => {
    const stop = (): boolean => withVectors?.interrupted === true || isStopped();
    const how: ComparisonOptions = {
      children,
      mostStates,
      trustsCoordinator: acceptance.accepted?.includes(DISHONEST_COORDINATOR) === true,
      hasChosenFaults: given.allow !== undefined,
      acceptsUntaken: acceptsUntaken(options, file),
      isGivenUp: (id) =>
        composites !== undefined && PROPERTIES.some((each) => each.id === id && isLeftOut(each, composites[1])),
      comparesProofs: mostStates >= MAX_STATES,
      lanes: workers,
      stop,
      show,
      pause: setImmediate,
      idle: (text) => note(`note: ${text}`),
      progress: (done, of) => show(`Checking the other rules in both drafts: ${done} of ${of} searches`),
      onNoCommit: () => say(noCommitLines(paint()).join('\n')),
      onAnswer: (answer) => say(claimLine(answer, theorems, paint())),
      onClaims: (answered) =>
        options.json !== true &&
        print(
          [
            ...claimNoteLines(answered, paint(), options.verbose === true),
            ...claimRunLines(answered, paint(), options.verbose === true),
            '',
            '',
          ].join('\n'),
        ),
    };
    return { compared: await compareInStages(stages(runner, how), change, how), interrupted: stop() };
  });
  if (!interrupted) note(`compared in ${((performance.now() - started) / 1000).toFixed(1)} s`);
  saveFailures(failureFilesIn(compared).map((failure) => ({ failure })));
  const { on, allow, accept } = given;
  const result = underWarningRules(
    {
      ...compared,
      ...remarksField([...(file?.remarks ?? []), ...(compared.remarks ?? [])]),
      ...(better && { betterComparison: better }),
      ...acceptance,
      ...withOptions({ children: given.children, on, allow, accept, 'max-states': given.maxStates }),
      ...withVectors?.result,
    },
    header,
  );
  const text = (): string =>
    withRemarkLines(
      [departuresText(result, paint(), options.verbose === true), ...(withVectors?.lines ?? [])].join('\n'),
      result,
      paint(),
    );
  return conclude(run, { kind: 'comparison', result, interrupted }, text, options);
}
