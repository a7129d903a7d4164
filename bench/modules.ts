/**
 * `npm run bench -- modules [BUILT_CHECKOUT]`: the default run on the starters in TypeScript, as a function and as a module,
 * beside release 170d170e. That ran both in its own process, and took hooks only as a module. Run `npm run build` first.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { buildOfCommit } from './support/builds.ts';

const RUN = `
const [root, role, target] = process.argv.slice(2);
const { runConformance } = await import(root + '/dist/index.js');
const load = async () => (await import('jiti')).createJiti(import.meta.url, { fsCache: false }).import(target);
const { createHooks, createSink } = target.includes(':') ? {} : await load();
const { ok, text } = await runConformance(role, createHooks ?? createSink ?? target);
if (!ok) throw new Error(text);`;

const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));

function secondsOf(root: string, role: string, target: string): { readonly wall: number; readonly processor: number } {
  const timed = ['-c', 'TIMEFORMAT="%R %U %S"; time "$@"', 'bash', process.execPath, 'run.mjs', root, role, target];
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
  const { status, stderr } = spawnSync('bash', timed, { cwd: work, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  const [wall = 0, user = 0, system = 0] = stderr.trim().split(/\s/).slice(-3).map(Number);
  return { wall, processor: user + system };
}

try {
  const release = buildOfCommit('170d170e', work, process.argv[2]).root;
  /** That release knows only the spelling `lookUp`, so the hooks get both. */
  const withReleasedNames = readFileSync('starters/hooks/module/hooks.ts', 'utf8')
    .replace(/lookup(:.*)/, 'lookup$1 lookUp$1')
    .replaceAll('({ key', '({ reservationId: key');
  writeFileSync(join(work, 'hooks.ts'), withReleasedNames);
  writeFileSync(join(work, 'run.mjs'), RUN);
  copyFileSync('starters/sink.ts', join(work, 'sink.ts'));
  symlinkSync(resolve('node_modules'), join(work, 'node_modules'));
  for (const [role, module] of Object.entries({ hooks: 'hooks:module:hooks.ts', sink: 'module:sink.ts' })) {
    const before = secondsOf(release, role, module);
    for (const [kind, target] of Object.entries({ function: `./${role}.ts`, module })) {
      const now = secondsOf(resolve(), role, target);
      const ratios = (['wall', 'processor'] as const).map(
        (time) =>
          `${time} ${now[time].toFixed(1)} s / ${before[time].toFixed(1)} s = ${(now[time] / before[time]).toFixed(2)}`,
      );
      process.stdout.write(`${role} as a ${kind}: ${ratios.join(', ')}, load ${loadavg()[0]?.toFixed(1)}\n`);
    }
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
