/** The command in a folder of one test, with its output on one line. */
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { folder } from '../../../bin/folder.ts';

export const inRepository = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
export const program = (name: string): string => inRepository(`test/conformance/harness/power/programs/${name}`);
export const ledger = (way: string): string => `hooks:stdio:python3 ${program('ledger.py')} ${way}`;

/** The one case of hooks that kills them after each step. */
export const RESTARTS = ['--case', 'hooks-restarts'] as const;

export function user() {
  const own = folder();
  onTestFinished(own.remove);
  const run = (...words: readonly string[]) => {
    const { code, out, err } = own.finality(words);
    return { code, text: `${out}${err}`.replace(/\s+/g, ' ') };
  };
  return { ...own, run };
}
