/** `finality compare A B`: what a change of a draft breaks and repairs, with the shortest schedule of each difference. */

import { setImmediate } from 'node:timers/promises';
import { Command } from 'commander';
import type { Draft } from '../../model/composite/draft.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { comparisonText, withOptions } from '../../reports/index.ts';
import { EXIT } from '../../runs/exit-code.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { draftFrom, integerFrom } from '../../runs/inputs/documents.ts';
import { boundsFrom } from '../../runs/inputs/exploration.ts';
import { nameWith, type SettingOptions } from '../../runs/inputs/settings.ts';
import { refuseIdle } from '../../runs/library/given.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import type { ComparisonOptions } from '../../sims/authors/compared-scenes.ts';
import { compareDrafts, compareFamilyDrafts } from '../../sims/authors/comparison.ts';
import { losingProofs } from '../../sims/prover/lost-proofs.ts';
import type { Provable } from '../../sims/prover/proving.ts';
import { writtenIn } from '../../sims/run/plan.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/scene.ts';
import { defaultFaults, eachUpTo } from '../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../sims/systems/composite/proved/provable.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../sims/workers/jobs.ts';
import { type Reporting, setOption, typed, withReporting, withWorkers } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { withRunner } from '../output/runner.ts';
import { note, paint } from '../output/terminal.ts';
import { comparedSystems, compareSystems } from './compare-systems.ts';
import { comparedFamilies } from './compared-families.ts';

interface CompareOptions extends Reporting, WorkerOptions, SettingOptions {
  readonly children?: string;
  readonly on?: string;
  readonly allow?: string;
  readonly maxStates: string;
}

const MAX_STATES = 200_000;
const MAX_VIEWS = 1_000_000;

export function compareCommand(): Command {
  const command = new Command('compare')
    .argument('<a>', 'the baseline, a draft or your own system: a name, a file, or a file in git (my-draft.ts@HEAD~1)')
    .argument('<b>', 'the changed one')
    .option('--children <n>', 'required children of a composite; 2 by default')
    .option(
      '--allow <list>',
      'the faults of one search, as for finality verify (default: one search for each kind of fault)',
    )
    .addOption(setOption())
    .option('--on <file>', 'for drafts of the gate or of sagas: your task or workflow, instead of one of each kind')
    .option(
      '--max-states <n>',
      'states to search for each kind of fault; an unfinished search is reported',
      String(MAX_STATES),
    );
  return withReporting(withWorkers(command))
    .addHelpText(
      'after',
      `
Both drafts are model-checked in several settings, each with one kind of fault. A counterexample is a shortest one, and is
shown beside what the other draft does with it. CLOSE and TB need a clock, so 4,000 seeded runs of each draft judge them.
\`finality draft init my-draft.ts --extends reference\` writes a draft to edit; docs/guides/authors.md has an example.
Unless --max-states is lowered, it also says which proofs of A are lost in B; \`finality prove\` makes that an exit code.
Two systems of your own are verified whole, each under its own faults. A property that B lacks is not judged.

Exit codes: 0 B has no new violation and no shorter one; 1 it has; 2 nothing was found, but not every schedule was
seen (--max-states); 64 usage; 65 a draft file that cannot be used; 70 our own fault; 130 interrupted.

Examples:
  finality compare reference reference+M-17
  finality compare reference ./my-draft.ts --max-states 2000    # a quick first look
  finality compare reference ./my-draft.ts --allow log-outage,child-crash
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
  readonly plan: object;
  /** Absent unless `prove` accepts both. */
  readonly provables?: readonly [Provable, Provable] | undefined;
  readonly search: (runner: JobRunner, options: ComparisonOptions) => Promise<ComparisonResult | undefined>;
}

/** As in `verify`, a dishonest coordinator acts without being named. */
function allowedFor(drafts: readonly [Draft, Draft], allow: string): CompositeBounds {
  const rogue = drafts.find(({ rules }) => rules.coordinator === 'rogue');
  return boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, rogue ?? drafts[0]);
}

function comparisonOf(a: string, b: string, children: number, options: CompareOptions): Comparison {
  const families = comparedFamilies(a, b, options.on, options.allow);
  if (families === undefined) {
    const read = [draftFrom(a), draftFrom(b)] as const;
    /** Beside a draft that needs the open engine, the other one runs there too. */
    const isOpen = read.some(({ open }) => open !== undefined);
    const withCharts = (draft: Draft, name: string) =>
      isOpen && draft.open === undefined && draft.written !== undefined ? draftFrom(name, undefined, true) : draft;
    const drafts = [withCharts(read[0], a), withCharts(read[1], b)] as const;
    const allowed = options.allow === undefined ? undefined : allowedFor(read, options.allow);
    const faultsOf = (draft: Draft) =>
      allowed === undefined ? defaultFaults(draft, 'atomic') : [eachUpTo(allowed, 1)];
    const provable = (draft: Draft): Provable => provableComposite(draft, plainAct(1), faultsOf(draft));
    return {
      provables: read.some(({ written }) => written?.isOpen) ? undefined : [provable(read[0]), provable(read[1])],
      drafts: drafts.map((draft) => ({ draft: draft.name, written: writtenIn(new CompositeSystem(draft)) })),
      plan: { children, ...(allowed && { bounds: allowed }) },
      search: (runner, how) => compareDrafts(runner, drafts, { ...how, allowed }),
    };
  }
  refuseIdle(options, 'drafts of the gate or of sagas', (option) => option === 'children');
  const { drafts, settings, provables } = families;
  return {
    provables,
    drafts: drafts.map((draft) => ({
      draft: draft.name,
      written: writtenIn({ sent: draft.written ? draft : draft.name }),
    })),
    plan: { settings },
    search: (runner, how) => compareFamilyDrafts(runner, drafts, settings, how),
  };
}

async function compare(a: string, b: string, options: CompareOptions, given: Partial<CompareOptions>): Promise<number> {
  const children = integerFrom('--children', options.children ?? 2, 1, 5);
  const mostStates = integerFrom('--max-states', options.maxStates, 1, 500_000_000);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const systems = comparedSystems(nameWith(a, given.set), nameWith(b, given.set), given);
  if (systems !== undefined)
    return compareSystems(systems, given.maxStates === undefined ? undefined : mostStates, options);
  refuseIdle(given, 'drafts', (option) => option === 'set');
  const { drafts, plan, search, provables } = comparisonOf(a, b, children, options);
  const files = [
    ...[b, a].flatMap((draft) => filesOfOptions({ draft })),
    ...(options.on === undefined ? [] : [options.on]),
  ];
  const run = new OpenRun(headerOf('comparison', files, { drafts, ...plan, mostStates }), options);
  const started = performance.now();
  const result = await withRunner(workers, async ({ runner, stop, show }) => {
    const compared = await search(runner, {
      children,
      mostStates,
      stop,
      pause: setImmediate,
      idle: (text) => note(`note: ${text}`),
      progress: (done, of) => show(`${done} of ${of} searches`),
    });
    if (compared === undefined || provables === undefined || mostStates < MAX_STATES) return compared;
    show('proofs');
    const slices = losingProofs(...provables, MAX_VIEWS);
    for (let slice = slices.next(); !stop(); slice = slices.next()) {
      if (slice.done === true) return { ...compared, lostProofs: slice.value };
      await setImmediate();
    }
    return undefined;
  });
  if (result === undefined) {
    note('interrupted: two drafts can be compared only once both have been seen');
    return EXIT.interrupted;
  }
  note(`compared in ${((performance.now() - started) / 1000).toFixed(1)} s`);
  const shown = {
    ...result,
    ...withOptions({ children: given.children, on: given.on, allow: given.allow, 'max-states': given.maxStates }),
  };
  return conclude(run, { kind: 'comparison', result: shown }, () => comparisonText(shown, paint()), options);
}
