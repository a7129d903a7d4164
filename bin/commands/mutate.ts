/**
 * Defines `finality mutate`, which breaks one rule of a draft at a time and checks that some property notices. It has four modes: the model checker (the
 * default), `--omit`, `--simulate`, and a user's own FILE. The result is a *matrix* of mutations and the properties that catch them. A *control* (N-nn) is
 * a correct schedule that no property may flag. The option `lanes` is the number of jobs that run at once.
 */

import { Command, Option } from 'commander';
import { mutationMatrixText } from '../../reports/index.ts';
import { matrixIds, mutationMatrix } from '../../runs/authors/mutations/matrix.ts';
import { matrixOf } from '../../runs/authors/mutations/matrix-rows.ts';
import { type ChartsToMutate, compositeCharts, gateCharts } from '../../runs/authors/omissions/charts.ts';
import { OMISSION_PROPERTIES, omissionRows } from '../../runs/authors/omissions/omissions.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { usageError } from '../../runs/input-error.ts';
import { delegationFrom } from '../../runs/inputs/delegated-task.ts';
import { draftFrom, integerFrom, specialisedDraftFrom } from '../../runs/inputs/documents.ts';
import { taskExample } from '../../runs/inputs/examples.ts';
import { refuseOptionsWithoutEffect } from '../../runs/library/given.ts';
import { workersFrom } from '../../runs/library/work.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { draftDigestOf } from '../../sims/run/campaign/stored-plan.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { parseOnlyIds, uncoveredIdsLine } from '../options/row-ids.ts';
import { explicitOptions, withReportOptions, withWorkersOption } from '../options/shared-options.ts';
import { storeAndPrintReport } from '../output/conclude.ts';
import { withCommandWorkers } from '../output/runner.ts';
import { printToStderr, terminalColours } from '../output/terminal.ts';
import { askAdaptersOfExtras } from './adapters.ts';
import { examplesToMutate, type SimulationOptions, simulateMutations } from './mutation-table.ts';

interface MutateOptions extends SimulationOptions {
  readonly draft: string;
  readonly omit?: boolean;
  readonly simulate?: boolean;
  readonly maxStates: string;
}

const isOfSimulation = (option: string): boolean => ['runs', 'enough', 'seed', 'save', 'resume'].includes(option);

export function mutateCommand(): Command {
  const command = new Command('mutate')
    .argument('[file]', 'a system or protocol of your own: each of its pieces is left out once')
    .option('--draft <name>', 'reference or published, followed by +switch=value; or a draft file', 'reference')
    .option('--only <ids>', 'only these mutations and controls, joined by commas, for example M-17,N-04')
    .option(
      '--omit',
      'leave out one transition or output of a statechart at a time; --only takes the beginnings of names',
    )
    .addOption(
      new Option('--simulate', 'search with seeded runs, for what the registry expects of the reference').conflicts([
        'draft',
        'omit',
        'maxStates',
      ]),
    )
    .option('--max-states <n>', 'explore at most this many states of each mutation', '1000000');
  const simulation: readonly Option[] = [
    new Option('--runs <n>', 'a mutation survives if this many runs show nothing').default('60000'),
    new Option('--enough <n>', 'shrink this many failing runs of each property and keep the shortest').default('4'),
    new Option('--seed <text>', 'seed of all runs, or "random"').default('1'),
    new Option('--save', 'save every counterexample as a failure file'),
    new Option('--resume', 'continue a run with the same options that was killed'),
  ];
  for (const option of simulation) command.addOption(option.helpGroup('With --simulate:'));
  return withReportOptions(withWorkersOption(command))
    .addHelpText(
      'after',
      `
Without --omit and --simulate, every schedule of two children (three for M-58) is explored, and only that may go wrong which
the mutation needs in order to show. A property counts if the mutation violates it, and the draft without the mutation does
not, or only by a longer schedule. The correct schedules N-01 to N-14 run as well: no property may report a violation there.

--omit leaves out every piece of the statecharts once: an alert, a deadline, an answer. Seeded runs with faults look for a
property that notices. To try one piece: finality sim FILE --draft reference+omit=child.HOLD.entry/alert

A FILE loses each transition, branch and action once, and each \`when\`; a system also each guard and durable field. --only
takes the beginnings of names. To try one piece: finality verify FILE+omit=PIECE

--simulate judges the mutation table of docs/generated/mutations.md, M-62 to M-79 with a delegated task, and M-80 to
M-98 with sagas. Mutations that no schedule can
show are judged by vectors (digests, handles, receipts) or by the lint.

Exit codes: 0 every mutation is noticed, and no control is reported; 1 a mutation survives, or a control is reported; 2 not
every schedule was seen, or something was not exercised or not judged; 64 usage; 65 a draft file that cannot be used;
70 internal error; 130 interrupted: what is done is printed.

Examples:
  finality mutate
  finality mutate --only M-17,M-20
  finality mutate --draft ./my-draft.ts --json
  finality mutate --omit --only child.HOLD,head.COLLECTING
  finality mutate --simulate --only M-17,M-20 --save
  finality mutate examples/systems/two-phase.ts`,
    )
    .action(async (file: string | undefined, options: MutateOptions, command: Command) => {
      if (file !== undefined) {
        refuseOptionsWithoutEffect(
          explicitOptions(command),
          "a system or protocol of one's own",
          (option) => !OPTIONS_FOR_OWN_MODELS.includes(option),
        );
        const exitCode = await askAdaptersOfExtras('mutate', (mutateOwn) =>
          mutateOwn(file, options, 'maxStates' in explicitOptions(command)),
        );
        if (exitCode === undefined)
          throw usageError(
            `${file}: mutate takes a system or protocol of one's own as its FILE (.ts or .js); a draft is named by --draft`,
          );
        process.exitCode = exitCode;
        return;
      }
      if (options.simulate !== true)
        refuseOptionsWithoutEffect(explicitOptions(command), 'a search without --simulate', isOfSimulation);
      process.exitCode = await (options.simulate === true
        ? simulateMutations(options)
        : options.omit === true
          ? omit(options)
          : mutate(options));
    });
}

const OPTIONS_FOR_OWN_MODELS = ['only', 'maxStates', 'json', 'junit', 'html', 'events'];

/** Together these tasks reach every transition of the delegation gate: approvals, delegates, the atomic call, and a shared coordinator. */
const GATE_EXAMPLES = ['purchase', 'transfers', 'hotel', 'report-upload'] as const;

async function omit(options: MutateOptions): Promise<number> {
  refuseOverwriting(undefined, options);
  const draft = draftFrom(options.draft);
  if (draft.written !== undefined)
    throw usageError('--omit: the charts of a draft file are tables by now; name the draft that it starts from');
  const workers = workersFrom(options);
  const beginnings = options.only?.split(',').map((each) => each.trim().replace(/^omit=/, ''));
  const only = (omission: string) => beginnings?.some((each) => omission.startsWith(each)) ?? true;
  /** The composite has two required children and one optional child. */
  const plan = { act: plainAct(2, 1), scenarios: MAIN_SCENARIOS, seed: '1' };
  const tasks = GATE_EXAMPLES.map((example) => delegationFrom(taskExample(example)));
  const run = new OpenRun(headerOf('matrix', [], { draft: draft.name, omissions: beginnings ?? 'all', plan }), options);
  const { result, interrupted } = await withCommandWorkers(workers, async ({ runner, stop, show }) => {
    const progress = (done: number, of: number) => show(`${done} of ${of} omissions`);
    const rowsOf = (charts: ChartsToMutate) =>
      omissionRows(runner, charts, { only, lanes: workers + 1, stop, progress });
    const draftWith = (more: string) => draftFrom(`${draft.name}${more}`);
    const rows = [...(await rowsOf(compositeCharts(draftWith, plan))), ...(await rowsOf(gateCharts(tasks)))];
    const result = matrixOf(draft.name, OMISSION_PROPERTIES, rows);
    return { result, interrupted: stop() };
  });
  if (result.rows.length === 0 && !interrupted)
    throw usageError(
      `--only ${options.only}: no chart has a piece of that name; \`finality mutate --omit --only child\` names those of the child`,
    );
  const report = { kind: 'matrix', result, interrupted } as const;
  return storeAndPrintReport(run, report, () => mutationMatrixText(result, terminalColours()), options);
}

async function mutate(options: MutateOptions): Promise<number> {
  const ids = parseOnlyIds(options.only, matrixIds());
  const mostStates = integerFrom('--max-states', options.maxStates, 1, 500_000_000);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const draft = specialisedDraftFrom(options.draft);
  const examples = examplesToMutate('1');
  /** `draftWith` appends a suffix such as `+M-17` to this name. For a draft file the name is its path, since its machines are made anew for every mutation. */
  const named = draft.written === undefined ? draft.name : options.draft;
  const known = new Map([['', draft]]);
  const draftWith = (more: string) => {
    const made = known.get(more) ?? draftFrom(`${named}${more}`);
    known.set(more, made);
    return made;
  };
  const asked = { draft: draft.name, written: draftDigestOf(new CompositeSystem(draft)), ids, mostStates };
  const run = new OpenRun(headerOf('matrix', filesOfOptions(options), asked), options);
  const started = performance.now();
  const { result, interrupted } = await withCommandWorkers(workers, async ({ runner, stop, show }) => {
    const result = await mutationMatrix(runner, draftWith, examples, ids, {
      mostStates,
      lanes: workers + 1,
      stop,
      progress: (done, of) => show(`${done} of ${of} rows`),
    });
    return { result, interrupted: stop() };
  });
  if (interrupted)
    printToStderr(`interrupted: ${result.rows.length + result.controls.length} of ${ids.length} rows are judged`);
  else printToStderr(`judged in ${((performance.now() - started) / 1000).toFixed(1)} s`);
  const report = { kind: 'matrix', result, interrupted } as const;
  const text = () =>
    [
      mutationMatrixText(result, terminalColours()),
      ...(options.only === undefined ? [uncoveredIdsLine('finality mutate')] : []),
    ].join('\n');
  return storeAndPrintReport(run, report, text, options);
}
