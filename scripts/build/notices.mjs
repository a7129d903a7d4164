// Writes THIRD-PARTY-NOTICES.txt for build.mjs, with the licence of each package of which a bundle has code. The build fails on a licence that is not
// permissive.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { write } from './shared.mjs';

/** These licences ask only for a notice. */
const PERMISSIVE = /^(MIT|ISC|0BSD|BSD-[23]-Clause|Apache-2\.0)$/;
const PACKAGE_FOLDER = /^.*node_modules\/(@[^/]+\/)?[^/]+/;

function noticeOf(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  if (!PERMISSIVE.test(license)) throw new Error(`${name} cannot be bundled under its licence ${license}`);
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice|copying|copyright)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  const withoutText = `By ${author?.name ?? author}. The package names this licence, and has no text of it.`;
  return `== ${name} ${version} (${license}) ==\n\n${texts.join('\n\n') || withoutText}\n`;
}

/** `results` are the results of esbuild, with their metafiles. */
export function writeNotices(folder, results) {
  const outputs = results.flatMap(({ metafile }) => Object.values(metafile.outputs));
  const sources = outputs.flatMap(({ inputs }) => Object.keys(inputs));
  const packages = new Set(sources.flatMap((path) => PACKAGE_FOLDER.exec(path)?.[0] ?? []));
  const notices = [...new Set([...packages].map(noticeOf))].sort();
  const heading = 'The files in this folder contain code of these packages, under these licences.\n';
  write(join(folder, 'THIRD-PARTY-NOTICES.txt'), [heading, ...notices].join('\n'));
}
