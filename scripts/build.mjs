// Builds `dist/`, or the folder that is named, from scratch. scripts/README.md says what is in it.
// `--command`: leave out the declarations and CommonJS, and add the built-in sink. That takes a second, for tests that start them.
import { rmSync } from 'node:fs';
import { buildBundle, writeCommonJs } from './build/bundle.mjs';
import { buildChecker } from './build/checker.mjs';
import { writeDeclarations } from './build/declarations.mjs';
import { writeNotices } from './build/notices.mjs';
import { buildPrograms, buildSinkForTests } from './build/programs.mjs';

const [folder = 'dist', ...asked] = process.argv.slice(2);

rmSync(folder, { recursive: true, force: true });
await buildChecker(folder);
if (asked.includes('--command'))
  await Promise.all([buildBundle(folder), buildPrograms(folder), buildSinkForTests(folder)]);
else {
  const [bundle, programs] = await Promise.all([buildBundle(folder), buildPrograms(folder), writeDeclarations(folder)]);
  await writeCommonJs(folder, bundle);
  writeNotices(folder, [bundle, ...programs]);
}
