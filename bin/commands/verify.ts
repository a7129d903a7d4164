/** `finality verify [FILE]`: every schedule of a composite act up to a bound, judged by every property. */
import { Command, Option } from 'commander';
import { verificationText } from '../../reports/index.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { usageError } from '../../runs/input-error.ts';
import { draftFrom, integerFrom } from '../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE } from '../../runs/inputs/examples.ts';
import { isProtocolFile, isSaga, isTask } from '../../runs/inputs/subject.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting, saveTraces } from '../../runs/store/results.ts';
import type { ClosureScope } from '../../sims/explorer/closure.ts';
import type { Order } from '../../sims/explorer/frontier.ts';
import { type VerificationOptions, verifying } from '../../sims/systems/composite/explored/verification.ts';
import { SAGA_MISHAPS } from '../../sims/systems/saga/bounds.ts';
import {
  ALLOWANCE_HELP,
  boundsFrom,
  type ExplorationOptions,
  exploredAct,
  refuseBesideTwoComposites,
  withExploration,
} from '../options/exploration-options.ts';
import { type Reporting, refuseIdle, withReporting } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { explored } from '../output/slices.ts';
import { note, paint } from '../output/terminal.ts';
import { verifyProtocol, verifySaga, verifyTask } from './verify-others.ts';

interface VerifyOptions extends ExplorationOptions, Reporting {
  readonly draft: string;
  readonly order: 'steps' | 'registry' | 'depth';
  readonly mostStates: string;
  readonly memory: string;
  readonly symmetry: boolean;
  readonly deadMessages: boolean;
  readonly packing: boolean;
  readonly liveness?: boolean;
  readonly closure: boolean;
  readonly runs: string;
  readonly without?: string;
}

/** Options that mean something for a delegated task. */
const FOR_TASKS = ['draft', 'mostStates', 'memory', 'liveness', 'closure', 'json', 'junit', 'html', 'events'];

/** Those for a saga. */
const FOR_SAGAS = [
  'draft',
  'allow',
  'mostStates',
  'memory',
  'closure',
  'despiteLint',
  'json',
  'junit',
  'html',
  'events',
];

/** Those for a protocol of one's own. */
const FOR_PROTOCOLS = [
  'children',
  'symmetry',
  'deadMessages',
  'mostStates',
  'memory',
  'json',
  'junit',
  'html',
  'events',
];

const ORDERS: Readonly<Record<VerifyOptions['order'], Order>> = {
  steps: 'breadth first',
  registry: 'registry steps',
  depth: 'depth first',
};
/** Each costs some kilobytes: it holds every step with everything that is said on it. */
const MOST_GRAPH_STATES = 400_000;

export function verifyCommand(): Command {
  const subject = new Command('verify')
    .argument(
      '[file]',
      'composite document, delegated task (*.task.json) or workflow (*.workflow.json); default: the strict example',
    )
    .option('--draft <name>', 'reference or published, then +switch=value or +M-nn; or a file', 'reference');
  const command = withExploration(subject, 'usual')
    .addOption(
      new Option(
        '--order <by>',
        'look first at schedules with fewest steps, with fewest registry steps, or at the newest',
      )
        .choices(['steps', 'registry', 'depth'])
        .default('steps'),
    )
    .option('--most-states <n>', 'stop after this many states', '500000000')
    .option('--memory <MiB>', 'stop before the search needs more memory', '4096')
    .option('--no-symmetry', 'do not treat equal children as one')
    .option('--no-dead-messages', 'keep messages that no party can receive any more')
    .option('--no-packing', 'use a whole word for every number of a state')
    .option('--liveness', 'judge within these bounds whether the act always closes (for 1 or 2 children)')
    .option('--no-closure', 'do not judge whether the act always closes')
    .option('--runs <n>', 'seeded runs for properties that need a clock or the end of a run', '12000')
    .option('--without <ids>', 'drop assumptions of Theorem 2: A5, A6, A7, joined by commas');
  return withReporting(command)
    .addHelpText(
      'after',
      `
${ALLOWANCE_HELP}

The search is complete if it saw every reachable state. If it had to stop earlier, the result says why, and no property counts
as held. For every violated property the shortest schedule is printed, and kept as a trace under .finality/failures for
\`finality check\`. A message may arrive at any later time, any number of times, or never.

The search cannot judge ANSWER, CLOSE and TB, nor what the bounds leave no room for. Seeded runs judge these, and the result
gives their number, because they do not see every schedule. If the draft violates a property, the search may stop after
300,000 states.

Whether an act always closes (T2) is judged in small composites of one or two children, each with one kind of mishap.
--liveness judges it within the bounds of the search instead. If it was not judged, the last line says so.

A workflow has other names: ${SAGA_MISHAPS.join(', ')}. Its messages may be late, repeated or lost in any case.

Exit codes: 0 complete, and every required property held; 1 a property is violated, or the lint refuses the document;
2 not complete, or a required property was not exercised; 64 usage; 65 bad input; 70 internal error; 130 interrupted: what
was seen is printed.

Examples:
  finality verify --children 2
  finality verify examples/invoice-strict.composite.json --allow coordinator-crash=1,child-crash=1
  finality verify --children 2 --draft reference+M-20         # two timers and one lost CAS split an act
  finality verify --children 2 --draft published --json
  finality verify --children 2 --allow usual,stop,operator
  finality verify --children 2 --liveness --without A6        # a log that never comes back
  finality verify examples/a2a/purchase.task.json --draft gate-reference+M-78     # calls that are open at compensation
  finality verify examples/workflows/order-payment-shipment.workflow.json --allow restarts,changes`,
    )
    .action(async (file: string | undefined, options: VerifyOptions, command: Command) => {
      if (file !== undefined && isProtocolFile(file)) {
        refuseIdle(command, "a protocol of one's own", (option) => !FOR_PROTOCOLS.includes(option));
        process.exitCode = await verifyProtocol(file, options);
        return;
      }
      if (file !== undefined && isTask(file, options.draft)) {
        refuseIdle(command, 'a delegated task', (option) => !FOR_TASKS.includes(option));
        process.exitCode = await verifyTask(file, options);
        return;
      }
      if (file !== undefined && isSaga(file, options.draft)) {
        refuseIdle(command, 'a saga', (option) => !FOR_SAGAS.includes(option));
        process.exitCode = await verifySaga(file, options);
        return;
      }
      process.exitCode = await verify(file ?? STRICT_EXAMPLE, options);
    });
}

async function verify(file: string, options: VerifyOptions): Promise<number> {
  refuseOverwriting(file, options);
  const asked = draftFrom(options.draft);
  const { act, draft } = exploredAct(file, asked, options);
  const bounds = boundsFrom(options, draft);
  const settings: VerificationOptions = {
    order: ORDERS[options.order],
    symmetry: options.symmetry,
    deadMessages: options.deadMessages,
    packed: options.packing,
    mostStates: integerFrom('--most-states', options.mostStates, 1, 500_000_000),
    mostGraphStates: MOST_GRAPH_STATES,
    closure: closureFrom(options, bounds.composites),
    runs: integerFrom('--runs', options.runs, 0, 1_000_000),
    mostBytes: integerFrom('--memory', options.memory, 1, 1_000_000) * 2 ** 20,
  };
  const run = new OpenRun(
    headerOf('verification', [file, ...filesOfOptions(options)], { draft: draft.name, act, bounds, settings }),
    options,
  );
  const { result, traces, interrupted, withoutEffect } = await explored(verifying(draft, act, bounds, settings));
  if (withoutEffect !== undefined) note(`note: ${withoutEffect}`);
  const report = { kind: 'verification', result, interrupted } as const;
  const code = conclude(run, report, () => verificationText(result, paint()), options);
  saveTraces(traces);
  return code;
}

function closureFrom({ liveness, closure, without }: VerifyOptions, composites: number): ClosureScope {
  const isWithinBounds = liveness === true || without !== undefined;
  if (isWithinBounds && composites === 2) refuseBesideTwoComposites('--liveness');
  if (isWithinBounds && !closure)
    throw usageError('--no-closure beside --liveness or --without: leave one of them out');
  if (!isWithinBounds) return { kind: closure ? 'small' : 'left out' };
  const dropped = without === undefined ? [] : without.split(',').map((each) => each.trim());
  const unknown = dropped.find((each) => !['A5', 'A6', 'A7'].includes(each));
  if (unknown !== undefined)
    throw usageError(`--without ${without}: ${unknown} is none of A5, A6, A7 (--allow stop drops A4)`);
  const fairness = { A5: !dropped.includes('A5'), A6: !dropped.includes('A6'), A7: !dropped.includes('A7') };
  return { kind: 'within the bounds', fairness };
}
