/**
 * The placeholder: a record that a command writes as soon as it starts, before it can be refused or killed. Without it,
 * a gate would take the record of an earlier run for this command's result. A process runs one command, so the state is
 * the module's.
 *
 * 1. `startCommand` writes the placeholder.
 * 2. `handOverPlaceholder` is called when the run opens its own record. The caller removes the placeholder.
 * 3. `setGateEffect` is called when that record is complete.
 * 4. `endCommand` closes a placeholder that was never handed over, and returns the exit code.
 */
import { closeSync } from 'node:fs';
import type { RunFact, RunHeader, RunRecord } from '../../reports/index.ts';
/** The format is imported directly, since the index of `reports/run` would load every report. */
import { runLines } from '../../reports/run/lines.ts';
import { EXIT } from '../exit.ts';
import { writeAtomically } from '../files.ts';
import { isFile, pathForRecord } from '../fingerprints/target-files.ts';
import { notice } from '../notices.ts';
import { secretHiderForArguments } from '../secrets.ts';
import { VERSION } from '../version.ts';
import type { GateEffectOnExitCode } from './gating.ts';
import { currentJob } from './job.ts';
import { commandOf, JUDGING_COMMANDS } from './judging-commands.ts';
import { newRecord, recordNameOf } from './new-record.ts';
import { removeRecordWithEnvelope } from './run-folders.ts';

/** These commands name shards, and no subject of their own. */
const MERGES_SHARDS = /^(runs merge|campaign collect)$/;

/** A lower exit code reports the result of a run. From this one on, the command was refused or has failed. */
const MIN_ERROR_CODE = 64;

let rulingOfRun: (() => GateEffectOnExitCode) | undefined;
let placeholder: { readonly path: string; readonly record: RunRecord } | undefined;

export function startCommand(args: readonly string[]): void {
  const command = commandOf(args);
  // A record's `about` lists named facts. Those of a placeholder identify its command.
  const about = [
    { name: 'command', value: command },
    /** The kind of record that the command would have written. */
    { name: 'makes', value: JUDGING_COMMANDS[command] ?? '' },
    { name: 'subject', value: MERGES_SHARDS.test(command) ? '' : subjectOf(args.slice(1)) },
  ];
  const header: RunHeader = {
    kind: 'command',
    release: VERSION,
    job: currentJob(),
    artifact: null,
    files: [],
    build: 'files',
    plan: about,
    shard: null,
  };
  const record = { header, units: [], about, checks: [], end: null };
  try {
    const { path, descriptor } = newRecord(recordNameOf(header), `${runLines(record).join('\n')}\n`);
    closeSync(descriptor);
    placeholder = { path, record };
  } catch {
    /** The run says so itself when it cannot keep its record. */
  }
}

/** Forgets the placeholder, and returns the fields that identify it. Undefined if there is none. */
export function handOverPlaceholder(): readonly RunFact[] | undefined {
  const about = placeholder?.record.about;
  placeholder = undefined;
  return about;
}

/** Registers the function that `endCommand` asks what a CI gate means for the exit code. */
export function setGateEffect(ruling: () => GateEffectOnExitCode): void {
  rulingOfRun = ruling;
}

/** `code`: what the command came to. Returns what the process exits with, which differs only if a CI gate will judge the record. */
export function endCommand(code: number): number {
  closePlaceholder(code);
  const ruling = code < MIN_ERROR_CODE ? rulingOfRun?.() : undefined;
  switch (ruling?.kind) {
    case 'accepted by the baseline':
      notice('The baseline accepts these failures, so the command exits with 0.');
      return EXIT.held;
    case 'left to the gate':
      return EXIT.held;
    case 'refused':
      notice(ruling.why);
      return code === EXIT.held ? EXIT.violated : code;
    default:
      return code;
  }
}

/** After a success without a run, the placeholder is removed. After an error, it becomes an inconclusive record. */
function closePlaceholder(code: number): void {
  if (placeholder === undefined) return;
  const { path, record } = placeholder;
  placeholder = undefined;
  if (code === 0) {
    removeRecordWithEnvelope(path);
    return;
  }
  const why = `the command was refused or failed with exit code ${code}, before it judged anything`;
  const check = {
    suite: 'run',
    subject: 'run',
    name: 'it began',
    required: true,
    verdict: 'not judged',
    why,
    shows: [],
  };
  const ended = { ...record, checks: [check], end: { conclusion: 'inconclusive', exitCode: code } } as const;
  writeAtomically(path, `${runLines(ended as RunRecord).join('\n')}\n`);
}

/** What the command is about: a target, or else the first file that it names, or its first word. */
function subjectOf(words: readonly string[]): string {
  const target = words.find((word) =>
    /^(stdio|module|builtin|https?|etcd|mysql|nats|postgres|redis|sqlite)[:+]/.test(word),
  );
  const file = words.find(isFile) ?? words.find((word) => !word.startsWith('-'));
  const conceal = secretHiderForArguments(words, process.env);
  if (target !== undefined) return conceal.command(target);
  return file === undefined ? '' : isFile(file) ? pathForRecord(file) : pathForRecord(conceal(file));
}
