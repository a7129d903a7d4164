/** The library uses the XState of the user's project, and only the command has a copy of its own. Here that is the newest one allowed. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pathInPackage } from '../../../runs/inputs/examples.ts';

const project = mkdtempSync(join(tmpdir(), 'finality-xstate-'));
const xstate = join(project, 'node_modules', 'xstate');
const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

const PROGRAM = `
import { always, defineDraft, defineSystem, verify } from 'composite-finality';
import { coordinator } from 'composite-finality/machines';
import { assign, createMachine } from 'xstate';
import { toDirectedGraph } from 'xstate/graph';

const bounds = { children: 2, allow: 'none', runs: 0, closure: false, proofs: false };
const verdictOn = async (draft) => {
  const { result } = await verify('examples/invoice-strict.composite.json', { draft, ...bounds });
  return result.properties.find(({ property }) => property === 'T1').verdict;
};
const releasing = ({ redraw }) =>
  redraw(({ PREPARED }) => void (PREPARED.states.waiting.on['TIMER.reservation'] = '#child.RELEASE_DUE'));
const count = { guard: ({ context }) => context.ticks < 3, actions: assign({ ticks: ({ context }) => context.ticks + 1 }) };
const counter = defineSystem({
  roles: { counter: { machine: createMachine({ context: { ticks: 0 }, on: { TICK: count } }), spontaneous: [{ type: 'TICK' }] } },
  properties: { small: always(({ counter: [{ context }] }) => context.ticks < 3) },
});
console.log(
  await verdictOn('reference'),
  await verdictOn(defineDraft({ extends: 'reference', machines: { child: releasing } })),
  (await verify(counter, { runs: 0 })).result.properties[0].verdict,
  toDirectedGraph(coordinator).children.length > 1,
);`;

beforeAll(() => {
  const root = pathInPackage('.');
  const { dependencies } = manifestIn(root);
  writeFileSync(join(project, 'package.json'), '{}');
  execFileSync('npm', ['install', '--no-audit', '--no-fund', `xstate@${dependencies.xstate}`], { cwd: project });
  cpSync(join(root, 'package.json'), join(project, 'package.json'));
  const build = "import('./scripts/build/bundle.mjs').then(({ buildBundle }) => buildBundle(process.argv[1]))";
  execFileSync(process.execPath, ['-e', build, join(project, 'dist')], { cwd: root });
  symlinkSync(join(root, 'examples'), join(project, 'examples'));
  for (const name of Object.keys(dependencies).filter((each) => each !== 'xstate')) {
    const link = join(project, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), link);
  }
  writeFileSync(join(project, 'program.mjs'), PROGRAM);
}, 600_000);
afterAll(() => rmSync(project, { recursive: true, force: true }));

const runProgram = () => spawnSync(process.execPath, ['program.mjs'], { cwd: project, encoding: 'utf8' });

test('the engines and the exported machines work with the newest XState', () => {
  const { stdout, stderr } = runProgram();
  expect(stdout, stderr).toBe('held violated violated true\n');
});

test('an XState that lacks a private field is refused by its number', () => {
  for (const name of readdirSync(join(xstate, 'dist')).filter((each) => /\.m?js$/.test(each))) {
    const file = join(xstate, 'dist', name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(/\b_nodes\b/g, '_activeNodes'));
  }
  expect(runProgram().stderr).toContain(
    `xstate ${manifestIn(xstate).version} cannot be used, because it lacks snapshot._nodes`,
  );
});
