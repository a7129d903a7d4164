/**
 * The file of one record while its run writes it. `begin` or `resume` opens it, `append` adds lines until `close`, and
 * `replace` puts the complete record in its place. A failed write is reported once, and does not stop the run.
 *
 * `saveRecordBeforeOverwrite` copies an earlier failed or killed record into the store, so that the gate still sees it.
 */
import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { headerLine, type RunHeader } from '../../reports/index.ts';
import { createNewFile, fileErrorText, makeFolder, writeAtomically } from '../files.ts';
import { notice } from '../notices.ts';
import { newRecord, recordNameOf } from './new-record.ts';
import { saveRecordBeforeOverwrite } from './other-records.ts';
import { RUNS_FOLDER } from './run-folders.ts';

export class RecordFile {
  /** Empty as long as the record has no file. */
  path: string;
  /** True if the user has chosen the path, with `--events`. */
  readonly isChosen: boolean;
  /** True after a failed write, until `replace` succeeds. */
  hasFailed = false;
  /** Defined while lines can be appended. */
  private descriptor: number | undefined;

  constructor(chosenPath: string | undefined) {
    this.path = chosenPath ?? '';
    this.isChosen = chosenPath !== undefined;
  }

  /** Creates the file with its header. If that fails, it throws and leaves no file. */
  begin(header: RunHeader): void {
    const firstLine = `${headerLine(header)}\n`;
    if (this.isChosen) {
      makeFolder(dirname(this.path));
      saveRecordBeforeOverwrite(this.path);
      /** An old file is removed and not truncated, since the process that began it may still be writing. */
      rmSync(this.path, { force: true });
      this.descriptor = createNewFile(this.path, firstLine);
    } else {
      const { path, descriptor } = newRecord(recordNameOf(header), firstLine);
      this.path = path;
      this.descriptor = descriptor;
      if (!path.startsWith(RUNS_FOLDER))
        notice(`${RUNS_FOLDER} cannot be written by this user, so the record of this run goes to ${path}`);
    }
  }

  /** Writes the record of a killed run anew, since half a line at its end would spoil the next line. Throws if that fails. */
  resume(path: string, lines: readonly string[]): void {
    this.path = path;
    const written = writeAtomically(path, lines.map((line) => `${line}\n`).join(''));
    if (!written.ok) throw new Error(written.problems[0]?.reason);
    this.descriptor = openSync(path, 'a');
  }

  /** Builds and writes the line only if the file is open. */
  append(line: () => string): void {
    if (this.descriptor === undefined) return;
    try {
      writeFileSync(this.descriptor, `${line()}\n`);
    } catch (error) {
      this.fail(`cannot write ${this.path}: ${fileErrorText(error)}`);
    }
  }

  /** Replaces all that the file holds, and returns whether that has worked. */
  replace(text: string): boolean {
    const written = writeAtomically(this.path, text);
    if (written.ok) this.hasFailed = false;
    else this.fail(written.problems[0]?.reason ?? '');
    return written.ok;
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  fail(reason: string): void {
    this.close();
    if (!this.hasFailed) notice(`the record of this run is not kept: ${reason}`);
    this.hasFailed = true;
  }
}
