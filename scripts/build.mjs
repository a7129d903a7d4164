// Builds `dist/`, or the folder that is named, from scratch. scripts/README.md says what is in it.
// `--command`: build only the command, the checker and the built-in sink, which takes a second, for tests that start them.
import { rmSync } from 'node:fs';
import { buildChecker } from './build/checker.mjs';
import { buildCommand, buildSinkForTests } from './build/command.mjs';
import { writeDeclarations } from './build/declarations.mjs';
import { buildLibrary } from './build/library.mjs';
import { writeNotices } from './build/notices.mjs';

const [folder = 'dist', ...asked] = process.argv.slice(2);

rmSync(folder, { recursive: true, force: true });
await buildChecker(folder);
if (asked.includes('--command')) await Promise.all([buildCommand(folder), buildSinkForTests(folder)]);
else {
  const [ofCommand, ofLibrary] = await Promise.all([
    buildCommand(folder, { metafile: true }),
    buildLibrary(folder),
    writeDeclarations(folder),
  ]);
  writeNotices(folder, [...ofCommand, ofLibrary]);
}
