/**
 * A command that judges leaves a record as soon as it starts, before anything can refuse or end it: otherwise the record of an earlier run
 * would answer for it. Once its run has a record of its own, this one is removed.
 */
import { writeFileSync } from 'node:fs';
import type { Named, RunHeader, RunRecord } from '../../reports/index.ts';
/** Not by way of its index, which loads every report. */
import { runLines } from '../../reports/run/lines.ts';
import { writeWhole } from '../files.ts';
import { isFile, nameOfFile } from '../fingerprints/target-files.ts';
import { concealingArguments } from '../secrets.ts';
import { VERSION } from '../version.ts';
import { currentJob } from './job.ts';
import { commandOf, JUDGING_COMMANDS } from './judging-commands.ts';
import { nameOf, newRecord } from './new-record.ts';
import { remove } from './run-folders.ts';

/** What it names are parts, which are of no subject themselves. */
const ADDS_UP = /^(runs merge|campaign collect)$/;

/** Codes below say what a run came to. */
const LEAST_REFUSAL = 64;

let leaveToGate: (() => boolean) | undefined;
let started: { readonly path: string; readonly record: RunRecord } | undefined;

export function startCommand(args: readonly string[]): void {
  const command = commandOf(args);
  const about = [
    { name: 'command', value: command },
    { name: 'makes', value: JUDGING_COMMANDS[command] ?? '' },
    { name: 'subject', value: ADDS_UP.test(command) ? '' : subjectOf(args.slice(1)) },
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
    const { path, descriptor } = newRecord(nameOf(header));
    writeFileSync(descriptor, `${runLines(record).join('\n')}\n`);
    started = { path, record };
  } catch {
    /** The run says so itself when it cannot keep its record. */
  }
}

/** Returns what the record of the command says of it, which can be removed now. */
export function hasItsOwnRecord(): readonly Named[] | undefined {
  const about = started?.record.about;
  started = undefined;
  return about;
}

/** Its result is in a record now. `leave` hands that to the gate, and says whether a gate will read it. */
export function isRecorded(leave: () => boolean): void {
  leaveToGate = leave;
}

/**
 * `code`: what the command came to. Returns what the process exits with: under `FINALITY_GATED` a verdict does not end a script of a CI job,
 * because a later `finality gate` judges the record. Whatever left no record for the gate still ends it.
 */
export function endCommand(code: number): number {
  refuse(code);
  const isFailedVerdict = code !== 0 && code < LEAST_REFUSAL;
  return isFailedVerdict && leaveToGate?.() === true ? 0 : code;
}

function refuse(code: number): void {
  if (started === undefined) return;
  const { path, record } = started;
  started = undefined;
  if (code === 0) {
    remove(path);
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
  writeWhole(path, `${runLines(ended as RunRecord).join('\n')}\n`);
}

/** What the command is about: a target, or else the first file that it names, or its first word. */
function subjectOf(words: readonly string[]): string {
  const target = words.find((word) =>
    /^(stdio|module|builtin|https?|etcd|mysql|nats|postgres|redis|sqlite)[:+]/.test(word),
  );
  const file = words.find(isFile) ?? words.find((word) => !word.startsWith('-'));
  const conceal = concealingArguments(words, process.env);
  if (target !== undefined) return conceal.command(target);
  return file === undefined ? '' : isFile(file) ? nameOfFile(file) : nameOfFile(conceal(file));
}
