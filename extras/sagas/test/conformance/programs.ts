/** The model-written orchestrators of all batches, as targets. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { QUICK_START } from '../../../../test/quick-start.ts';

export interface Program {
  /** `javascript-crashes/plain` */
  readonly name: string;
  readonly isRight: boolean;
  readonly target: string;
}

export const pathOf = (...parts: readonly string[]): string =>
  join(fileURLToPath(new URL('../corpus/saga', import.meta.url)), ...parts);

const readJson = <Value>(...parts: readonly string[]): Value => JSON.parse(readFileSync(pathOf(...parts), 'utf8'));

/** The batch `javascript-crashes` hands a saga with a deadline of a month to a person at once, also where its label says right. */
export const WITH_LONG_TIMERS = `--import '${fileURLToPath(new URL('long-timers.mjs', import.meta.url))}'`;

/** They follow version 0.1 of the contract, in real time. */
const IN_JAVASCRIPT = ['javascript-crashes', 'javascript-deadlines', 'javascript-retries'].flatMap((batch) => {
  const labels = readJson<Record<'right' | 'faulty', readonly { variant: string }[]>>(batch, 'expected.json');
  return [...labels.right, ...labels.faulty].map(
    (label): Program => ({
      name: `${batch}/${label.variant}`,
      isRight: labels.right.includes(label),
      target: `stdio:'${process.execPath}' ${QUICK_START} ${WITH_LONG_TIMERS} '${pathOf(batch, 'orchestrator.mjs')}' ${label.variant}`,
    }),
  );
});

/** They follow version 0.2, and all but one have the virtual clock. */
export const IN_PYTHON = ['python-futures', 'python-generators'].flatMap((batch) =>
  readJson<readonly { name: string; right: boolean }[]>(batch, 'programs.json').map(
    ({ name, right }): Program => ({
      name: `${batch}/${name}`,
      isRight: right,
      target: `stdio:python3 '${pathOf(batch, 'main.py')}' ${name}`,
    }),
  ),
);

export const PROGRAMS: readonly Program[] = [...IN_JAVASCRIPT, ...IN_PYTHON];
