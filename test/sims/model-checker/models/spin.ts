/**
 * Spin on the Promela beside this file: the verifier is generated and compiled in a folder of its own, and counts every state
 * and every transition of M1. Needs `spin` and a C compiler (Debian: spin, gcc, libc6-dev).
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export interface SpinCount {
  readonly states: number;
  /** Spin counts the initial state as a transition; that one is left out here. */
  readonly transitions: number;
  /** Of the verifier's own run, without generating and compiling it. */
  readonly seconds: number;
  readonly processorSeconds: number;
  /** The processor time for generating and compiling the verifier. */
  readonly buildSeconds: number;
}

/** `isReduced`: with Spin's partial-order reduction, which is its default. */
export const spinOn = (children: number, isReduced = false): SpinCount =>
  spinOnFile(new URL(`m1_${children}.pml`, import.meta.url), children, isReduced, 26);

/** `children`: the file's `N`. `hashBits`: a table that is too large costs Spin time too. */
export function spinOnFile(file: URL, children: number, isReduced = false, hashBits = 22): SpinCount {
  const folder = mkdtempSync(join(tmpdir(), 'finality-spin-'));
  try {
    const name = 'model.pml';
    cpSync(fileURLToPath(file), join(folder, name));
    const compile = `cc -O2 -DSAFETY ${isReduced ? '' : '-DNOREDUCE'} -w -o pan pan.c`;
    const built = run(folder, 'sh', '-c', `spin -DN=${children} -a ${name} && ${compile} && times`);
    const started = process.hrtime.bigint();
    const out = run(folder, 'sh', '-c', `./pan -m1000000 -w${hashBits} && times`);
    const seconds = Number(process.hrtime.bigint() - started) / 1e9;
    if (!/errors: 0\b/.test(out)) throw new Error(`Spin found an error in ${name}:\n${out}`);
    return {
      states: numberBefore('states, stored', out),
      transitions: numberBefore('transitions (= stored+matched)', out) - 1,
      seconds,
      processorSeconds: secondsOfTimes(out),
      buildSeconds: secondsOfTimes(built),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** An export of ours: every state of it, and whether its property holds. */
export function spinOnExport(text: string): { readonly states: number; readonly violated: boolean } {
  const folder = mkdtempSync(join(tmpdir(), 'finality-spin-'));
  try {
    writeFileSync(join(folder, 'draft.pml'), text);
    const pan = (...options: readonly string[]) => {
      run(folder, 'spin', ...options, '-a', 'draft.pml');
      /** Compiling takes longer than searching, so the compiler is not asked to think. */
      run(folder, 'cc', '-O0', '-DSAFETY', '-DNOREDUCE', '-w', '-o', 'pan', 'pan.c');
      return run(folder, join(folder, 'pan'), '-m3000000', '-w22');
    };
    const all = pan('-DCOUNT');
    if (!/errors: 0\b/.test(all) || /max search depth too small/.test(all))
      throw new Error(`Spin has not counted every state:\n${all}`);
    return { states: numberBefore('states, stored', all), violated: /errors: [1-9]/.test(pan()) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function run(cwd: string, command: string, ...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  if (error !== undefined) throw new Error(`${command} cannot be run: ${error.message}`);
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} ends with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

/** The shell's `times` ends with the user and system time of its children, such as `0m31.2s 0m0.9s`. */
export function secondsOfTimes(out: string): number {
  const ofChildren = [...out.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return ofChildren.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

function numberBefore(words: string, out: string): number {
  const line = out.split('\n').find((each) => each.includes(words));
  const number = Number(line?.trim().split(/\s+/)[0]);
  if (!Number.isInteger(number)) throw new Error(`Spin says nothing of "${words}":\n${out}`);
  return number;
}
