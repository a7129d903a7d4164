/**
 * Returns the script and the style sheet of the HTML reports, and the script's digest for the page's Content Security Policy. An installed package has them
 * prebuilt. In a clone they are bundled from their sources at each call.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as Esbuild from 'esbuild';
import { builtFile, IS_SOURCE, pathInPackage } from '../conformance/io/package-files.ts';
import type { PageAssets } from '../reports/index.ts';

export function pageAssets(): PageAssets {
  const [script, style] = IS_SOURCE ? bundled() : built();
  return { script, style, scriptDigest: `sha256-${hash('sha256', script, 'base64')}` };
}

type Texts = readonly [script: string, style: string];

const built = (): Texts => [read(builtFile('page/main.js')), read(builtFile('page/style.css'))];

function bundled(): Texts {
  /** A development dependency, which the package does not have. */
  const { buildSync }: typeof Esbuild = createRequire(import.meta.url)('esbuild');
  const options: Esbuild.BuildOptions = JSON.parse(read(pathInPackage('reports/html/browser/bundle.json')));
  const { outputFiles = [] } = buildSync({ ...options, write: false, absWorkingDir: pathInPackage('') });
  const textOf = (ending: string) => outputFiles.find((file) => file.path.endsWith(ending))?.text ?? '';
  return [textOf('.js'), textOf('.css')];
}

const read = (path: string): string => readFileSync(path, 'utf8');
