// Builds `dist/`, or the folder that is named, from scratch. tsc compiles the library and its declarations. The command
// is bundled, because a hundred small files take twice as long to start; it is in `bin/`, together with the files that
// it starts as threads and processes. `--command`: build only the command and the built-in sink, which takes a second,
// for tests that start them.
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { pruneDeclarations } from './prune-declarations.mjs';

const [folder = 'dist', ...asked] = process.argv.slice(2);
const isForTests = asked.includes('--command');
const { dependencies, peerDependencies, exports } = JSON.parse(readFileSync('package.json', 'utf8'));
const BUNDLED = ['fast-check', 'lossless-json', 'xstate', 'zod'];

rmSync(folder, { recursive: true, force: true });
if (!isForTests) {
  const compile = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json', '--outDir', folder];
  execFileSync(process.execPath, compile, { stdio: 'inherit' });
  rmSync(join(folder, 'bin'), { recursive: true });
  pruneDeclarations(folder, exports);
}
const options = {
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node20',
  external: Object.keys({ ...dependencies, ...peerDependencies }).filter((name) => !BUNDLED.includes(name)),
  /** Keeps names, so that stack traces are readable. */
  minifySyntax: true,
  minifyWhitespace: true,
  logLevel: 'warning',
};
await build({
  ...options,
  entryPoints: [
    'bin/finality.ts',
    'runs/inputs/drafts/reading.ts',
    'sims/workers/worker.ts',
    'conformance/log/stores/sqlite-process.ts',
  ],
  outdir: join(folder, 'bin'),
  entryNames: '[name]',
});
/** It starts after every kill of a module, so it is one small file. */
await build({ ...options, entryPoints: ['harness/process/modules/module-host.ts'], outdir: join(folder, 'bin') });
/** The example programs that are built in. The SDKs of A2A and MCP are peers, and optional. */
await build({
  ...options,
  entryPoints: {
    'a2a-agent': 'examples/a2a/agent/main.ts',
    'a2a-agent-probe': 'examples/a2a/agent/probe.ts',
    'a2a-delegator': 'examples/a2a/delegator/adapter-process.ts',
    coordinator: 'examples/coordinator/main.ts',
    'log-server': 'examples/coordinator/log-server.ts',
    'demo-bank': 'examples/demo/bank.mts',
    'demo-hotel': 'examples/demo/hotel.mts',
    'demo-probe': 'examples/demo/probe.mts',
  },
  outdir: join(folder, 'bin'),
});
/** Style and script of the pages that are reports. */
const page = JSON.parse(readFileSync('reports/html/browser/bundle.json', 'utf8'));
await build({ ...page, outdir: join(folder, 'bin', 'page') });
cpSync('effects/clock/library', join(folder, 'bin', 'clock'), { recursive: true });
cpSync('io/power/supervisor', join(folder, 'bin', 'supervisor'), { recursive: true });
if (isForTests)
  await build({
    ...options,
    entryPoints: ['conformance/sink/builtin.ts', 'harness/process/targets/in-process.ts'],
    outdir: join(folder, 'conformance'),
    entryNames: '[name]',
  });
chmodSync(join(folder, 'bin', 'finality.js'), 0o755);
