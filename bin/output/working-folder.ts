/** A job that is canceled may remove the working folder under a command, which can then neither read its inputs nor keep its results. */
import { EXIT } from '../../runs/exit.ts';
import { isWorkingFolderGone, WORKING_FOLDER_GONE } from '../../runs/files.ts';
import { printToStderr } from './terminal.ts';

const LOOK_EVERY_MS = 500;

export function exitIfWorkingFolderIsGone(): void {
  if (!isWorkingFolderGone()) return;
  printToStderr(`${WORKING_FOLDER_GONE}, so the command cannot write its files: run it again in a folder that exists`);
  process.exit(EXIT.badInput);
}

/** Not for a server, which may well outlive the folder in which it was started. */
export function watchWorkingFolder(): void {
  setInterval(exitIfWorkingFolderIsGone, LOOK_EVERY_MS).unref();
}
