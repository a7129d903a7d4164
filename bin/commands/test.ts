/** `finality test [ROLE] TARGET`: tests a real implementation; the harness plays all other parties. */
import { randomBytes } from 'node:crypto';
import { Command, Option } from 'commander';
import type { HttpCommands } from '../../conformance/process/targets/http.ts';
import { CannotStart } from '../../conformance/process/targets/target.ts';
import type { Transcript } from '../../conformance/process/transcript.ts';
import type { Role } from '../../conformance/role.ts';
import { targetNamed } from '../../conformance/runner/named-target.ts';
import type { TestPlan } from '../../conformance/runner/plan.ts';
import { runSuite } from '../../conformance/runner/suite.ts';
import { searched } from '../../conformance/search/result.ts';
import type { Schedules } from '../../conformance/search/schedules.ts';
import type { CaseResult, ConformanceLevel } from '../../properties/results/result.ts';
import type { Build } from '../../reports/index.ts';
import { EXIT } from '../../runs/exit.ts';
import { hasNoProgram, NO_PROGRAM } from '../../runs/fingerprints/absent-program.ts';
import { asked, digestOfAll, filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { filesOfCommand, filesOfTarget } from '../../runs/fingerprints/target-files.ts';
import { InputError, usageError } from '../../runs/input-error.ts';
import { durationFrom, filesOf, integerFrom, scheduleFrom, shardFrom } from '../../runs/inputs/documents.ts';
import { Scratch } from '../../runs/scratch.ts';
import { concealing } from '../../runs/secrets.ts';
import { failedBefore } from '../../runs/store/failed-before.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { Transcripts } from '../../runs/store/transcripts.ts';
import { takeStrayErrors } from '../../runs/stray-errors.ts';
import { VERSION } from '../../runs/version.ts';
import { ROLE_NAMES, roleIn } from '../options/role.ts';
import { type Reporting, withReporting } from '../options/shared-options.ts';
import { targetOptionsIn } from '../options/target-options.ts';
import { concludeTest } from '../output/conclude-test.ts';
import { onInterrupt } from '../output/interrupt.ts';
import { note, progressLine } from '../output/terminal.ts';

interface TestOptions extends Reporting {
  readonly case?: readonly string[];
  readonly sources?: readonly string[];
  readonly level: 'must' | 'should' | 'may';
  readonly patience: string;
  readonly jobs: string;
  readonly timeout?: string;
  readonly failFast?: boolean;
  readonly onlyFailed?: boolean;
  readonly verbose?: boolean;
  readonly probe?: string;
  readonly runs: string;
  readonly seed: string;
  readonly maxFailures: string;
  readonly schedule?: string;
  readonly killCmd?: string;
  readonly startCmd?: string;
  readonly standby?: string;
  readonly cutCmd?: string;
  readonly healCmd?: string;
  readonly failoverCmd?: string;
  readonly yesSandbox?: boolean;
  readonly order?: string;
  readonly header?: readonly string[];
  readonly cardKey?: string;
  readonly corpus?: string;
  readonly timeBudget?: string;
  readonly shard?: string;
}

const LEVELS: Readonly<Record<TestOptions['level'], ConformanceLevel>> = { must: 'MUST', should: 'SHOULD', may: 'MAY' };

export function testCommand(): Command {
  const command = new Command('test')
    .usage('[options] [role] <target>')
    .argument('[role]', `what the target is: ${ROLE_NAMES} (default: sink)`)
    .argument(
      '[target]',
      'stdio:"COMMAND", http://…, module:FILE, or builtin:reference; for a log also a store, such as redis:URL',
    )
    .option('--case <ids...>', 'only these cases; `finality list cases` names them all')
    .addOption(
      new Option('--only-failed', 'only the cases that did not hold in the last run against this target').conflicts([
        'case',
        'shard',
        'schedule',
      ]),
    )
    .option('--fail-fast', 'end at the first failure; the other cases count as not judged')
    .option('--verbose', "print the target's own log and all messages of every case that did not pass")
    .addOption(
      new Option('--level <level>', 'clauses that count: "should" adds SHOULD, "may" adds MAY as well')
        .choices(['must', 'should', 'may'])
        .default('must'),
    )
    .option('--timeout <s>', 'end after so many seconds; cases that are not done by then count as not judged')
    .option('--jobs <n>', 'cases that run at the same time, if the target can be started several times', '4')
    .option(
      '--patience <ms>',
      'how long to wait for an answer, in real time; ten times its callTimeoutMs if that is longer',
      '30000',
    )
    .optionsGroup('Random schedules, after the cases:')
    .option('--runs <n>', 'number of random schedules', '0')
    .option('--seed <text>', 'the same seed gives the same schedules', '1')
    .option('--schedule <file>', 'play only this schedule, which an earlier run kept')
    .option('--corpus <folder>', 'first play the schedules in this folder, in which the target failed before')
    .option('--max-failures <n>', 'stop after so many kinds of failure', '3')
    .option(
      '--time-budget <time>',
      'start no more schedules after this time, for example 90s or 10m; --runs still limits',
    )
    .optionsGroup('For a real system:')
    .option('--probe <command>', 'a program that looks at the real system behind the target, if that does not show it')
    .option('--yes-sandbox', 'needed for http: says that the target is no production system')
    .option('--start-cmd <command>', 'starts a target behind http, or the store of a log, with FINALITY_DATA_DIR')
    .option('--kill-cmd <command>', 'kills it, as SIGKILL would')
    .option('--standby <host:port>', 'another node of the store of a log, with --cut-cmd, --failover-cmd or both')
    .option('--cut-cmd <command>', 'cuts that node off from the others')
    .option('--heal-cmd <command>', 'ends what --cut-cmd did')
    .option('--failover-cmd <command>', 'ends the primary, and lets that node take over; the last thing that is tried')
    .optionsGroup('For an A2A agent:')
    .option('--order <text>', 'what it is told to do: work with an effect, which takes some seconds')
    .option('--header <lines...>', "for every request, such as 'Authorization: Bearer …'")
    .option('--card-key <file>', 'the public key that delegators verify its card with, as a JWK or in PEM')
    .optionsGroup('In CI:')
    .option('--sources <files...>', 'files and folders that the target consists of, if its command does not name them')
    .option('--shard <i/n>', 'do only part i of n; `finality runs merge` puts the parts together')
    .option('--resume', 'continue a run with the same options that was killed, if the target is unchanged');
  return withReporting(command)
    .addHelpText(
      'after',
      `
The target is your service, or an adapter in front of it. It speaks JSON-RPC, one message a line; this command plays all
others: coordinator, decision log, provider, clock and network. docs/vendors.md shows how to begin with a sink, and
docs/orchestrator-contract.md with an orchestrator of sagas. A decision log can be a store by its URL: see docs/logs.md.
An agent is an A2A agent by its URL, which needs no adapter: docs/a2a-agents.md says what is judged. A delegator hands tasks
to such agents: docs/delegator-contract.md.

Exit codes: 0 every clause that applies is kept; 1 one is broken; 2 something was not judged; 3 the target or its adapter could
not be used; 64 usage; 70 our own fault; 130 interrupted (Ctrl-C prints what was done so far).

Examples:
  finality init python                                          # writes sink.py, to start from
  finality test sink stdio:"python3 sink.py"                    # every case, in about a minute
  finality test sink stdio:"python3 sink.py" --case timer-log-empty
  finality test sink builtin:reference+releasesByTimer          # a sink that is wrong in one way
  finality test sink builtin:reference --runs 200 --seed mine
  finality test saga builtin:reference+newKeyEachTime           # an orchestrator of sagas that pays twice
  finality test agent builtin:reference                         # the A2A agent of examples/a2a
  finality test delegator builtin:reference                     # and the delegator
  finality test log redis:redis://127.0.0.1:7000 --start-cmd 'redis-server --port 7000 --dir "$FINALITY_DATA_DIR"'

With your own files:
  finality test sink stdio:"python3 sink.py" --schedule .finality/failures/sink-0a1b2c3d4e.json
  finality test sink stdio:"java -jar sink.jar" --probe "python3 look_at_the_bank.py"
  finality test sink http://127.0.0.1:8080/rpc --yes-sandbox --start-cmd ./up.sh --kill-cmd ./down.sh
  finality test agent http://127.0.0.1:4100 --yes-sandbox --order "Order 100 screws" --probe ./look.py`,
    )
    .action(async (first: string | undefined, second: string | undefined, options: TestOptions) => {
      const { role, rest } = roleIn([first, second], ['target']);
      process.exitCode = await test(role, rest[0] ?? '', options);
    });
}

async function test(role: Role, name: string, options: TestOptions): Promise<number> {
  const unknown = options.case?.find((id) => !role.cases.some((each) => each.id === id));
  if (unknown !== undefined)
    throw usageError(
      `--case ${unknown}: no such case for the role ${role.name}; \`finality list cases\` names them all`,
    );
  const conceal = concealing(name, process.env);
  const shown = conceal(name);
  if (/^https?:/.test(name) && options.yesSandbox !== true)
    throw usageError(
      `${shown}: the suite has real effects there, and many of them; say --yes-sandbox if that is what it is for`,
    );
  refuseOverwriting(undefined, options);
  const patienceMs = integerFrom('--patience', options.patience, 100, 600_000);
  const jobs = integerFrom('--jobs', options.jobs, 1, 64);
  const seconds = options.timeout === undefined ? undefined : integerFrom('--timeout', options.timeout, 1, 1_000_000);
  const budgetMs = options.timeBudget === undefined ? undefined : durationFrom('--time-budget', options.timeBudget);
  const shard = options.shard === undefined ? null : shardFrom(options.shard);
  if (shard !== null && budgetMs !== undefined)
    throw usageError(
      '--shard and --time-budget: parts that end by the clock do not add up to one run; say --runs instead',
    );
  refuseAbsent(options.sources ?? []);
  const { sources = [] } = options;
  const own = filesOfTarget(name, options.startCmd);
  const files = [
    ...own.files,
    ...sources,
    ...(options.cardKey === undefined ? [] : [options.cardKey]),
    ...filesOfCommand(options.probe ?? '').files,
  ];
  const build = own.isKnown || sources.length > 0 ? 'files' : 'unknown';
  const again = options.onlyFailed === true ? { case: failedBefore(role, shown) } : {};
  const plan = planOf(role, shown, digestOfAll(asked(files)), { ...options, ...again });
  const open = () =>
    new OpenRun(
      headerOf(
        'conformance',
        [...files, ...filesOfOptions(options)],
        { ...plan, probe: conceal(plan.probe) },
        shard,
        build,
      ),
      {
        ...options,
        resume: options.resume === true && canGoOn(role, shown, build),
      },
    );
  /** Before the record of the run begins: where no folder can be made, nothing has run. */
  const scratch = new Scratch();
  /** Loading a module runs the target's code: if that fails, it is the run that failed. */
  const early = name.startsWith('module:') ? open() : undefined;
  const target = await targetNamed(role, name, {
    ...(options.startCmd === undefined ? {} : { start: options.startCmd }),
    ...(options.killCmd === undefined ? {} : { kill: options.killCmd }),
    ...(options.order === undefined ? {} : { order: options.order }),
    ...(options.header === undefined ? {} : { headers: options.header }),
    ...(options.cardKey === undefined ? {} : { cardKey: options.cardKey }),
    ...standbyOf(options),
  });
  if (!target.ok) throw new InputError(shown, target.problems, EXIT.usage);
  const run = early ?? open();
  const end = new AbortController();
  let interrupted = false;
  const release = onInterrupt(() => {
    interrupted = true;
    end.abort('the run was interrupted');
  });
  const transcripts = new Transcripts(conceal);
  const restore = takeStrayErrors(target.value);
  const late = seconds === undefined ? undefined : endsAfter(seconds, end);
  const line = progressLine();
  const began = performance.now();
  let started = 0;
  let folders = 0;
  try {
    const suite = {
      target: { ...target.value, name: shown },
      version: VERSION,
      patienceMs,
      jobs,
      signal: end.signal,
      ...(plan.probe === null ? {} : { probe: plan.probe }),
      level: plan.level,
      ...(plan.only === null ? {} : { only: plan.only }),
      nonce: randomBytes(4).toString('hex'),
      dataDir: () => (target.value.needsFolder ? scratch.folder() : `memory-${++folders}`),
      started: ({ id }: { readonly id: string }) => line.show(`case ${++started}, ${id}`),
      heard: (id: string, transcript: Transcript) => transcripts.add(id, transcript),
      judged: ({ id, verdict }: CaseResult, ms: number) => {
        run.took(id, ms);
        if (options.failFast === true && verdict.verdict === 'failed') end.abort(`--fail-fast: ${id} had failed`);
      },
      journal: {
        recalled: (key: string) => run.recalled(key),
        keep: (key: string, value: unknown) => run.keep(key, conceal(value)),
      },
      ...(shard === null ? {} : { part: shard }),
    };
    const judged = await runSuite(role, suite);
    const random =
      plan.runs === 0 && plan.corpus.length === 0
        ? null
        : await searched(
            {
              ...plan,
              ...suite,
              ...(budgetMs === undefined ? {} : { isEnough: () => performance.now() - began > budgetMs }),
              schedules: schedulesOf(role),
              player: schedulesOf(role).player(suite),
              played: (index: number) => line.show(`run ${index}`),
            },
            shown,
          );
    line.done();
    const unseen = judged.sink === null && hasNoProgram(name) ? [...judged.unseen, NO_PROGRAM] : judged.unseen;
    const further = targetOptionsIn(options);
    const result = {
      ...judged,
      ...(further === undefined ? {} : { options: further }),
      unseen,
      random: random?.result ?? null,
    };
    if (interrupted) note('interrupted: what is printed covers only the cases that were done');
    const code = concludeTest(run, conceal({ result, schedules: random?.schedules ?? [] }), options, interrupted);
    transcripts.tell(options.verbose === true);
    return code;
  } finally {
    clearTimeout(late);
    release();
    restore();
    line.done();
    await target.value.end?.().catch((error: unknown) => {
      if (!(error instanceof CannotStart)) throw error;
      note(`${conceal(error.message)}. It may still run: end it by hand.`);
    });
    scratch.end();
  }
}

function standbyOf({ standby, cutCmd, healCmd, failoverCmd }: TestOptions): HttpCommands {
  const commands = { cut: cutCmd, heal: healCmd, failover: failoverCmd };
  const given = Object.fromEntries(Object.entries(commands).filter(([, command]) => command !== undefined));
  if (standby === undefined && Object.keys(given).length === 0) return {};
  if (standby !== undefined && /^.+:\d+$/.test(standby)) return { standby, ...given };
  throw usageError('--standby: --cut-cmd, --heal-cmd and --failover-cmd need it, as HOST:PORT');
}

const endsAfter = (seconds: number, end: AbortController): NodeJS.Timeout =>
  setTimeout(() => end.abort(`the ${seconds} s of --timeout were over`), 1000 * seconds);

/** A file that is misspelt could change without anybody noticing. */
function refuseAbsent(sources: readonly string[]): void {
  const absent = sources.filter((path) => asked([path]).length === 0);
  if (absent.length === 0) return;
  throw usageError(`--sources ${absent.join(' ')}: there is no such file that could be read`);
}

/** Cases that another build passed would count for this one. */
function canGoOn({ name }: Role, target: string, build: Build): boolean {
  if (build === 'files') return true;
  note(`--resume: nothing says that ${target} is still the same ${name}, so it begins anew; --sources can say it`);
  return false;
}

function schedulesOf({ name, schedules }: Role): Schedules {
  if (schedules !== undefined) return schedules;
  throw usageError(`--runs, --schedule and --corpus: there are no random schedules for a ${name}`);
}

/** `--schedule` plays that file and nothing else. */
function planOf(role: Role, target: string, digest: string | null, options: TestOptions): TestPlan {
  const { schedule } = options;
  const corpus =
    schedule !== undefined
      ? [scheduleFrom(schedule, schedulesOf(role))]
      : options.corpus === undefined
        ? []
        : filesOf(options.corpus).map((path) => scheduleFrom(path, schedulesOf(role)));
  const runs = schedule !== undefined ? 0 : integerFrom('--runs', options.runs, 0, 100_000_000);
  /** Refused before anything runs. */
  if (runs > 0) schedulesOf(role);
  return {
    role: role.name,
    target,
    digest,
    suite: role.suite,
    level: LEVELS[options.level],
    only: schedule !== undefined ? [] : options.case === undefined ? null : [...options.case],
    probe: options.probe ?? null,
    seed: options.seed,
    runs,
    mostFailures: integerFrom('--max-failures', options.maxFailures, 1, 100),
    corpus,
  };
}
