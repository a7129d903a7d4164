// This is the checker's command. It reads a file of tables, prints the verdicts, and sets the exit code.
import { readFileSync, statSync } from 'node:fs';
import { check } from './check.ts';
import { DamagedFile } from './tables.ts';

const EXIT = { proved: 0, notProved: 2, usage: 64, badFile: 65 };
const MAX_FILE_MIB = 64;

function fail(exitCode: number, message: string): number {
  process.stderr.write(`${message}\n`);
  return exitCode;
}

function report(file: unknown): number {
  const { assumptions, claims } = check(file);
  for (const assumption of assumptions) process.stdout.write(`Assumed: ${assumption}\n`);
  for (const [claim, verdict] of Object.entries(claims)) {
    process.stdout.write(`${claim}: ${verdict.proved ? 'proved' : `not proved. ${verdict.reason}`}\n`);
  }
  return Object.values(claims).every((verdict) => verdict.proved) ? EXIT.proved : EXIT.notProved;
}

function main([path, ...surplus]: readonly string[]): number {
  if (path === undefined || path.startsWith('-') || surplus.length > 0) {
    return fail(
      EXIT.usage,
      'Usage: node checker.mjs TABLES.json\nWrite that file with "finality prove --tables FILE".',
    );
  }
  let file: unknown;
  try {
    if (statSync(path).size > MAX_FILE_MIB * 2 ** 20) throw new Error(`it has more than ${MAX_FILE_MIB} MiB`);
    file = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path)));
  } catch (error) {
    const cause = error instanceof Error ? error.message : String(error);
    const advice = 'Check the path, or write the file with "finality prove --tables FILE".';
    return fail(EXIT.badFile, `${path} cannot be read as JSON in UTF-8: ${cause}. ${advice}`);
  }
  try {
    return report(file);
  } catch (error) {
    if (error instanceof DamagedFile) return fail(EXIT.badFile, `${path} is damaged: ${error.message}`);
    throw error;
  }
}

process.exitCode = main(process.argv.slice(2));
