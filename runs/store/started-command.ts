/**
 * A command that judges leaves a record as soon as it starts, before anything can refuse or end it: otherwise the record of an earlier run
 * would answer for it. Once its run has a record of its own, this one is removed.
 */
import { writeFileSync } from 'node:fs';
import type { Named, RunHeader, RunRecord } from '../../reports/index.ts';
/** Not by way of its index, which loads every report. */
import { runLines } from '../../reports/run/lines.ts';
import { EXIT } from '../exit.ts';
import { writeWhole } from '../files.ts';
import { isFile, nameOfFile } from '../fingerprints/target-files.ts';
import { notice } from '../notices.ts';
import { concealingArguments } from '../secrets.ts';
import { VERSION } from '../version.ts';
import type { Ruling } from './gating.ts';
import { currentJob } from './job.ts';
import { commandOf, JUDGING_COMMANDS } from './judging-commands.ts';
import { nameOf, newRecord } from './new-record.ts';
import { remove } from './run-folders.ts';

/** What it names are parts, which are of no subject themselves. */
const ADDS_UP = /^(runs merge|campaign collect)$/;

/** Codes below say what a run came to. */
const LEAST_REFUSAL = 64;

let rulingOfRun: (() => Ruling) | undefined;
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

/** The result of the command is in a record now. */
export function isRecorded(ruling: () => Ruling): void {
  rulingOfRun = ruling;
}

/** `code`: what the command came to. Returns what the process exits with, which differs only if a CI gate will judge the record. */
export function endCommand(code: number): number {
  refuse(code);
  const ruling = code < LEAST_REFUSAL ? rulingOfRun?.() : undefined;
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
