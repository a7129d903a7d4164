/** Changes that an author of the draft would make: new timers, messages and votes are played by every engine. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { ComparisonResult, VerificationResult } from '../../properties/results/result.ts';
import { COMMAND } from '../command.ts';
import { sampleOf, searchTest, sizeOf } from '../search.ts';
import { spinOnExport } from '../sims/model-checker/models/spin.ts';
import { CHANGES, type Change } from './changes.ts';
import { draftOf, simulated, verified } from './verdicts.ts';

const pathOf = (name: string) => fileURLToPath(new URL(name, import.meta.url));

function finality(...args: readonly string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'finality-change-'));
  try {
    return spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function expectVerdicts({ falls, only }: Change, violated: readonly string[]): void {
  expect(violated).toEqual(only === true ? falls : expect.arrayContaining([...falls]));
}

const exampleOf = ({ file }: Change) => draftOf(`../../examples/drafts/${file}`);

test.each(CHANGES)('$file violates $falls in seeded runs', (change) => {
  const runs = change.falls.length === 0 ? sizeOf({ sample: 500, whole: 2_000 }) : 2_000;
  expectVerdicts(change, simulated(exampleOf(change), runs).violated);
});

/** The seeded runs above catch every wrong draft, so the search is a second opinion. Drafts with roles take minutes in it. */
test.each(sampleOf(CHANGES, 18))('$file gets the same verdicts from a search', async (change) => {
  const { rare = [], only, open: unexercised = [] } = change;
  const { violated, open } = await verified(exampleOf(change));
  expectVerdicts(change, violated);
  for (const id of rare) expect(violated).toContain(id);
  if (only === true) expect(open).toEqual(unexercised);
});

describe('a timer with a new name', () => {
  const [releases, alerts] = ['5-hold-escalation', '5b-escalation-alerts-only'].map((name) =>
    pathOf(`changes/${name}.mjs`),
  ) as [string, string];

  test('on which a child releases is shown by compare', () => {
    const { status, stdout } = finality('compare', 'reference', releases, '--max-states', '2000', '--json');
    expect(status).toBe(1);
    const { properties, schedules } = JSON.parse(stdout) as ComparisonResult;
    const broken = properties.filter(({ change }) => change === 'broken').map(({ property }) => property);
    expect(broken).toEqual(expect.arrayContaining(['I4', 'NO-TIMEOUT-RELEASE']));
    const shown = schedules.find(({ property }) => property === 'NO-TIMEOUT-RELEASE');
    expect(shown?.schedule.at(-1)?.text).toBe('child 1 RELEASES its reservation');
  });

  searchTest('that only alerts passes compare', () => {
    expect(finality('compare', 'reference', alerts).status).toBe(0);
  });

  test('that only alerts violates nothing in seeded runs', () => {
    expect(simulated(draftOf('changes/5b-escalation-alerts-only', 'mjs'), 2_000).violated).toEqual([]);
  });

  searchTest('gets the same verdicts from Spin', () => {
    const exported = (file: string) => finality('export', 'promela', '--draft', file, '--allow', 'log-outage').stdout;
    expect([releases, alerts].map((file) => spinOnExport(exported(file)).violated)).toEqual([true, false]);
  });
});

test('a new message needs no list of events: a lease is safe, and outlasts its bound', () => {
  expect(simulated(draftOf('changes/3-lease-extend', 'mjs'), 2_000).violated).toEqual(['TB']);
});

test.each(['endless-lease', 'sliding-deadline'])('%s renews its timers for ever, and never closes', (name) => {
  const { stdout } = finality(
    'verify',
    '--draft',
    pathOf(`changes/${name}.ts`),
    ...'--children 2 --allow none --liveness --json'.split(' '),
  );
  const { failures } = JSON.parse(stdout) as VerificationResult;
  expect(failures.find(({ property }) => property === 'T2')?.seen.join()).toMatch(
    /for ever: .*resend fires.*deliver EXTEND/,
  );
});

test('a new vote is played: a child that reserves and then takes no further part never posts', () => {
  expect(simulated(draftOf('changes/2-read-only-vote', 'mjs'), 500).violated).toContain('RCPT');
});
