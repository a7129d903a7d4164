/** `npm run bench -- party`: the whole suite of the bank over stdio, against `test sink` on the Python starter of hooks, in turns. */
import { cpSync } from 'node:fs';
import { loadavg } from 'node:os';
import { folder } from '../test/bin/folder.ts';

const ROUNDS = 3;
const PARTY = ['test', 'party', 'stdio:python3 bank.py', '--system', 'payment.ts', '--as', 'bank'];
const HOOKS = ['test', 'sink', 'hooks:python3 hooks.py'];

const { path, finality, remove } = folder();

function secondsOf(line: readonly string[]): number {
  const began = performance.now();
  const { code, out, err } = finality(line);
  if (code !== 0) throw new Error(`${line.join(' ')}: ${out}${err}`);
  return (performance.now() - began) / 1000;
}

try {
  cpSync(new URL('../examples/parties', import.meta.url), path, { recursive: true });
  finality(['init', 'hooks', 'python']);
  for (let round = 0; round < ROUNDS; round++) {
    const [party, hooks] = [secondsOf(PARTY), secondsOf(HOOKS)];
    const times = `the bank ${party.toFixed(1)} s, the hooks ${hooks.toFixed(1)} s`;
    process.stdout.write(`${times}: ratio ${(party / hooks).toFixed(2)}, load ${loadavg()[0]?.toFixed(1)}\n`);
  }
} finally {
  remove();
}
