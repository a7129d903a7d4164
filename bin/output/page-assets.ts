/** Style and script of pages: built with the package, and in a clone bundled from their sources each time. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type * as Esbuild from 'esbuild';
import type { PageAssets } from '../../reports/index.ts';

export function pageAssets(): PageAssets {
  const [script, style] = import.meta.url.endsWith('.ts') ? bundled() : built();
  return { script, style, scriptDigest: `sha256-${createHash('sha256').update(script).digest('base64')}` };
}

type Texts = readonly [script: string, style: string];

const built = (): Texts => [read('page/main.js'), read('page/style.css')];

function bundled(): Texts {
  /** A development dependency, which the package does not have. */
  const { buildSync }: typeof Esbuild = createRequire(import.meta.url)('esbuild');
  const options: Esbuild.BuildOptions = JSON.parse(read('../../reports/html/browser/bundle.json'));
  const { outputFiles = [] } = buildSync({ ...options, write: false, absWorkingDir: path('../..') });
  const textOf = (ending: string) => outputFiles.find((file) => file.path.endsWith(ending))?.text ?? '';
  return [textOf('.js'), textOf('.css')];
}

const path = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const read = (name: string): string => readFileSync(path(name), 'utf8');
