/**
 * Defines `finality gate RUN… --policy FILE`, which decides whether the records of a pipeline meet the policy, and prints every reason. It also writes
 * policies and updates baselines. The decision itself is made by the pure code in `reports/policy`.
 */
import { existsSync, statSync } from 'node:fs';
import { Command } from 'commander';
import {
  baselineSchema,
  decideGate,
  decisionJson,
  decisionText,
  EMPTY_BASELINE,
  type InspectedRun,
  isMerged,
  policyOf,
  policySchema,
  type RecordWithPath,
  sanitizedLine,
  standingOf,
  updatedBaseline,
} from '../../reports/index.ts';
import { placedChecksOf, splitByPlace } from '../../reports/policy/baseline.ts';
import { isSuperseded } from '../../reports/policy/earlier-failures.ts';
import { withBugsOfRuns } from '../../reports/policy/known-bugs.ts';
import type { Policy } from '../../reports/policy/policy.ts';
import { droppedDemands, gapsOfPolicy } from '../../reports/policy/policy-gaps.ts';
import { exitCodeOfDecision } from '../../runs/exit-code.ts';
import { STDIN } from '../../runs/files.ts';
import { badInput, InputError, usageError } from '../../runs/input-error.ts';
import { jsonFrom } from '../../runs/inputs/documents.ts';
import { GivenRuns } from '../../runs/store/given-runs.ts';
import { refuseOverwritingOtherFiles, writeOrThrow } from '../../runs/store/results.ts';
import { runsFrom } from '../../runs/store/run-file.ts';
import { reportDecisionToCi, reportErrorToCi } from '../output/ci.ts';
import { print, printToStderr, terminalColours } from '../output/terminal.ts';

interface GateOptions {
  readonly policy?: string;
  readonly baseline?: string;
  readonly writePolicy?: string;
  readonly updateBaseline?: boolean;
  readonly reason?: string;
  readonly owner?: string;
  readonly expires?: string;
  readonly today?: string;
  readonly dryRun?: boolean;
  readonly summary?: string;
  readonly json?: boolean;
}

export function gateCommand(): Command {
  return new Command('gate')
    .argument('<runs...>', 'records of runs: files, folders of them, names under .finality/runs, or latest')
    .option('--policy <file>', 'the runs that must be there, with their facts and checks')
    .option('--write-policy <file>', 'write a policy that asks for exactly these runs, and judge nothing')
    .option('--dry-run', 'say what would be decided or written, write nothing, and exit 0')
    .option('--json', 'print the decision as JSON')
    .option('--summary <file>', 'write the decision and the runs as Markdown')
    .optionsGroup('Known failures:')
    .option('--baseline <file>', 'violations that are accepted, each with a reason, an owner and a last day')
    .option('--update-baseline', "add today's violations to the baseline, and remove what holds again")
    .option('--reason <text>', 'why the new entries are accepted')
    .option('--owner <name>', 'who answers for them')
    .option('--expires <date>', 'their last day, as 2027-01-31')
    .option('--today <date>', 'judge as on that day')
    .addHelpText(
      'after',
      `
The answer is no if
  - a required check is violated, and the baseline does not accept it;
  - a run that the policy asks for is missing, was killed or refused, or is of other code or another release;
  - something required was not exercised or not judged, or is no longer required;
  - a run is weaker than the policy asks for: less depth, more faults left out, other limits, fewer schedules run;
  - an entry of the baseline has expired, or its check holds again.

Give the tests the same files in FINALITY_GATE_POLICY and FINALITY_GATE_BASELINE. A failed test then exits with 0 only
if the baseline accepts its failures.

Only the same test of changed code takes a failure back; a repeat does not. If your CI system is not recognized, give each
pipeline a FINALITY_JOB of its own. docs/guides/ci-recipes.md has complete examples.

Exit codes: 0 yes; 1 no; 2 no, because something is missing; 64 usage; 65 unreadable.

Examples:
  finality test sink builtin:reference                        # a run, which leaves its record
  finality gate latest --write-policy finality-policy.json    # once
  finality gate latest --policy finality-policy.json          # in every pull request
  finality gate .finality/runs --policy finality-policy.json  # all records, not only the last one

Accept a failure for some time:
  finality gate latest --policy finality-policy.json --baseline finality-baseline.json --update-baseline \\
    --reason "the bank cannot release yet" --owner payments --expires 2027-03-31`,
    )
    .action(async (runs: readonly string[], options: GateOptions) => {
      try {
        process.exitCode = await gate(
          new GivenRuns(runsFrom(runs), options.writePolicy ?? options.policy ?? ''),
          options,
        );
      } catch (error) {
        if (error instanceof InputError) reportErrorToCi('The CI gate cannot decide', error);
        throw error;
      }
    });
}

async function gate(given: GivenRuns, options: GateOptions): Promise<number> {
  const { named: runs, job } = given;
  const { writePolicy, dryRun = false } = options;
  /** This refuses an output path at which a file exists that this tool has not written. */
  refuseOverwritingOtherFiles(options);
  if (writePolicy !== undefined) {
    await writePolicyOf(runs, writePolicy, dryRun);
    return 0;
  }
  const policy = policyFrom(options.policy);
  const baseline = baselineFrom(
    options,
    runs.filter((run) => standingOf(run, job).kind !== 'outdated' && run.otherRelease === undefined),
  );
  const today = dayFrom('--today', options.today ?? new Date().toISOString().slice(0, 10));
  const all = given.all();
  const decision = decideGate(policy, baseline, all, today, job);
  print(options.json === true ? decisionJson(decision) : decisionText(decision, terminalColours()));
  if (dryRun) return 0;
  /** The CI summary shows each run that a reason names, except a shard whose merged run is there too. */
  const judged = all.filter((run) => !isMerged(run, all) && decision.reasons.some((reason) => reason.run === run.path));
  reportDecisionToCi(decision, judged, options.summary);
  /** After a yes, this keeps the GitHub Action from failing the job because of these runs. */
  given.settle(decision);
  return exitCodeOfDecision(decision);
}

async function writePolicyOf(runs: readonly InspectedRun[], path: string, dryRun: boolean): Promise<void> {
  /** A record of the kind `command` is the placeholder of a command that ended before it began a run. */
  const tests = runs.filter(({ record: { header } }) => header.kind !== 'command');
  /** A run that has stopped at a failure keeps its record, also once the repaired code has passed. */
  const current = tests.filter((run) => standingOf(run, run.record.header.job).kind !== 'outdated');
  const judging = tests.filter(
    (run) => run.record.end !== null || current.includes(run) || !isSuperseded(run, current),
  );
  if (judging.length === 0)
    throw badInput(
      'these records are of commands that were refused before they judged anything, so no policy can be made from them',
      'correct the command, and run it again',
    );
  refuseUnfinished(judging);
  for (const run of judging) {
    /** A run's standing says whether the gate counts it, or else why not. */
    const status = standingOf(run, run.record.header.job);
    if (status.kind !== 'counts') printToStderr(`the CI gate will not count this run: ${status.why}`);
  }
  const records = judging.map(({ record }) => record);
  // These runs have other files than those in the working folder or beside the policy.
  const elsewhere = judging.filter(({ otherFiles }) => otherFiles?.here.length !== 0).map(({ record }) => record);
  const derived = policyOf(
    records,
    elsewhere.filter(({ header }) => header.folder !== undefined),
  );
  const { roleNamed } = await import('../../runs/roles.ts');
  const hasSearch = (role: string): boolean => roleNamed(role)?.generator !== undefined;
  const gaps = [...gapsOfPolicy(derived, judging, hasSearch), ...droppedFrom(path, derived)];
  writeUnlessDryRun(path, derived, dryRun);
  for (const gap of gaps) printToStderr(sanitizedLine(gap));
  if (gaps.length > 0)
    printToStderr('If that is not meant, run all tests whole, and write the policy from all their records');
}

/** Says which demands of the policy in this file the new policy lacks. */
function droppedFrom(path: string, next: Policy): readonly string[] {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return [];
  try {
    return droppedDemands(jsonFrom(path, policySchema), next);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [`the old ${path} was no valid policy, so any of its demands may be dropped`];
  }
}

/** A policy made from an unfinished run would demand nothing, and so accept anything. */
function refuseUnfinished(runs: readonly RecordWithPath[]): void {
  const unfinished = runs.filter(({ record: { end } }) => end === null || end.conclusion === 'part');
  if (unfinished.length === 0) return;
  const problems = unfinished.map(({ path, record: { end } }) => {
    const [state, remedy] =
      end === null
        ? ['was killed, or is of a suite that was filtered', 'remove that file, and run the whole test']
        : ['is one shard', 'write the policy from the record that "finality runs merge" makes of all shards'];
    return { pointer: '', reason: `${path} ${state}, so no policy can be made from it`, remedy };
  });
  throw new InputError('', problems);
}

function policyFrom(path: string | undefined): Policy {
  const remedy = '--write-policy FILE makes one from these runs';
  if (path === undefined)
    throw usageError(`the CI gate needs --policy, because only a policy shows what did not run; ${remedy}`);
  if (path !== STDIN && !existsSync(path))
    throw new InputError(path, [{ pointer: '', reason: 'there is no such file', remedy }]);
  return jsonFrom(path, policySchema);
}

function baselineFrom(options: GateOptions, runs: readonly RecordWithPath[]) {
  const { baseline: path, updateBaseline, dryRun = false } = options;
  if (path === undefined) {
    if (updateBaseline !== true) return EMPTY_BASELINE;
    throw usageError('--update-baseline needs --baseline FILE');
  }
  if (updateBaseline !== true) return jsonFrom(path, baselineSchema);
  const { reason, owner, expires } = options;
  const records = runs.map(({ record }) => record);
  /** A check's *place* is the folder and the suite in which it ran. An entry of the baseline that names no place is split into one for each. */
  const checks = placedChecksOf(records);
  const before = splitByPlace(jsonFrom(path, baselineSchema, EMPTY_BASELINE), checks);
  const words = { reason: reason ?? '', owner: owner ?? '', expires: dayFrom('--expires', expires ?? '9999-12-31') };
  /** Each entry also lists the bugs that it excuses. */
  const after = withBugsOfRuns(updatedBaseline(before, checks, words), before, records);
  const isNew = after.accepted.some((each) => !before.accepted.includes(each));
  if (isNew && (!reason || !owner || !expires))
    throw usageError(
      '--update-baseline needs --reason, --owner and --expires: a known failure without them is a forgotten one',
    );
  writeUnlessDryRun(path, after, dryRun);
  return after;
}

function writeUnlessDryRun(path: string, content: object, dryRun: boolean): void {
  const text = `${JSON.stringify(content, null, 2)}\n`;
  if (dryRun) printToStderr(`${path} would be:\n${text}`);
  else {
    writeOrThrow(path, text);
    printToStderr(`${path} is written`);
  }
}

function dayFrom(option: string, text: string): string {
  const day = new Date(`${text}T00:00:00Z`);
  if (/^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(day.getTime()) && day.toISOString().startsWith(text)) return text;
  throw usageError(`${option} ${text}: not a day; say it as 2027-01-31`);
}
