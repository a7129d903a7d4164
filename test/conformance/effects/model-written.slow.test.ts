/** The programs of the blind trial: each fault is caught by the schedule that first caught it, which its right design holds. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sample } from '../../level.ts';
import { failedIn, fileOf, tester } from './tested.ts';

interface Caught {
  readonly broke?: string;
  readonly steps?: readonly object[];
}

const FOLDER = fileURLToPath(new URL('model-written', import.meta.url));
const firstRun: Record<string, Record<string, Caught>> = JSON.parse(
  readFileSync(join(FOLDER, 'first-run.json'), 'utf8'),
);

/** What the first run missed. */
const CAUGHT_SINCE: Readonly<Record<string, Caught>> = {
  'any-tool-error-is-no': {
    broke: 'SAGA-LEAK.flight',
    steps: [
      { at: 'flight.do#1', fault: 'reply-lost' },
      { at: 'flight.do#2', fault: 'throttled' },
    ],
  },
};

/** Where the usual advice for the broken rule would not repair the fault. */
const CAUSES: Readonly<Record<string, string>> = {
  'conflict-is-failure': 'the refusal of a repeat',
  'last-answer-decides': 'the refusal of a repeat',
  'declined-capture-closes': 'its commit was refused',
  'recovery-gives-up': 'a call that had taken effect got no clear answer',
  'void-toggles': 'a repeat of a finished request',
};

const faults = Object.entries(firstRun).flatMap(([program, variants]) =>
  Object.entries(variants)
    .filter(([variant]) => variant !== 'right')
    .map(([variant, caught]) => ({ program, variant, ...(CAUGHT_SINCE[variant] ?? caught) })),
);
const { tested, written } = tester();

test.each(sample(faults, 11))('$program with $variant breaks $broke', async ({ program, variant, broke, steps }) => {
  const file = fileOf('program', join(FOLDER, program));
  const failure = { format: 'composite-finality/effects-failure', version: 1, target: program, breaks: [broke], steps };
  const schedule = written(failure, `${variant}.json`);
  const played = (VARIANT: string) => tested({ ...file, passEnv: [], env: { ...file.env, VARIANT } }, { schedule });
  const [faulty, right] = [await played(variant), await played('right')];
  expect(failedIn(faulty.result)).toContain(broke);
  expect(faulty.text.split('\n').slice(0, 10).join('\n')).toMatch(/^FAIL {2}\S.*^ {2}Cause {3}\S.*^ {2}Fix {5}\S/ms);
  expect(faulty.text).toContain(`  Cause   ${CAUSES[variant] ?? ''}`);
  if (variant === 'requeued-as-new')
    expect(faulty.text.match(/^>.* TAKES EFFECT/gm)?.map((line) => line.includes('north'))).toEqual([true, true]);
  expect(failedIn(right.result)).toEqual([]);
  expect(right.text.split('\n').length).toBeLessThanOrEqual(12);
});
