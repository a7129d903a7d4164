/** What becomes of a search. `findings.full.test.ts` runs the searches, and compares them with `docs/generated/findings.md`. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findingsText } from '../../../reports/index.ts';
import { DEFECTS } from '../../../sims/authors/defects.ts';
import { findings } from '../../../sims/authors/findings.ts';
import type { Fallen, Scene } from '../../../sims/authors/scenes.ts';
import type { Job, JobResults, JobRunner, SceneJob } from '../../../sims/workers/jobs.ts';

const way = { steps: [], trace: [], at: -1, length: 0 };
const fallen = (...ids: readonly string[]): Scene => ({
  states: 1,
  upTo: null,
  exercised: [],
  cameUp: false,
  fallen: ids.map((property) => ({ property, way }) as Fallen),
});

/** A runner whose searches come out as they are told. */
const runnerOf = (scene: (job: SceneJob) => Scene): JobRunner => ({
  do: async <J extends Job>(job: J) => scene(job as SceneJob) as JobResults[J['kind']],
  close: async () => {},
});
const options = { lanes: 3, stop: () => false, progress: () => {} };

describe('a finding', () => {
  it('is confirmed if all of it falls, and repaired if none of it does once every schedule was seen', async () => {
    const result = await findings(
      runnerOf(({ until }) => fallen(...(until ?? []))),
      options,
    );
    expect(result?.findings.length).toBe(DEFECTS.length + 1);
    expect(result?.findings.filter(({ confirmed, repair }) => !confirmed || repair.verdict !== 'held')).toEqual([]);
  });

  it('is not confirmed if a part of it does not fall, and the page says which', async () => {
    const result = await findings(
      runnerOf(({ until }) => fallen(...(until ?? []).slice(1))),
      options,
    );
    expect(result?.findings.some(({ confirmed }) => confirmed)).toBe(false);
    expect(result?.findings.find(({ ambiguity }) => ambiguity === 'AMB-03')?.missing).toEqual(['I1']);
    expect(result === undefined ? '' : findingsText(result)).toContain('**Not confirmed**: I1 did not fall.');
  });

  it('has no repair if the repaired draft still falls, or was not seen to the end', async () => {
    const always = await findings(
      runnerOf(() => fallen('T1', 'I1', 'I2')),
      options,
    );
    expect(always?.findings.find(({ ambiguity }) => ambiguity === 'AMB-03')?.repair.verdict).toBe('violated');
    const bounded = await findings(
      runnerOf(() => ({ ...fallen(), upTo: 4 })),
      options,
    );
    expect(new Set(bounded?.findings.map(({ repair }) => repair.verdict))).toEqual(new Set(['not judged']));
  });

  it('is none if the search was interrupted', async () => {
    expect(
      await findings(
        runnerOf(() => fallen()),
        { ...options, stop: () => true },
      ),
    ).toBeUndefined();
  });
});

it('what two readings violate together is new only where neither does alone', async () => {
  const pair = 'reference+decision_trust=relay+drive_all=false';
  const both = await findings(
    runnerOf(({ draft }) => (draft === pair ? fallen('RCPT') : fallen())),
    options,
  );
  expect(both?.neighbours.found.map(({ draft, property }) => [draft, property])).toEqual([[pair, 'RCPT']]);
  const alone = 'reference+drive_all=false';
  const one = await findings(
    runnerOf(({ draft }) => ([pair, alone].includes(String(draft)) ? fallen('RCPT') : fallen())),
    options,
  );
  expect(one?.neighbours.found).toEqual([]);
});

it('docs/generated/findings.md has every defect, with as many steps as its search is held to', () => {
  const page = readFileSync(new URL('../../../docs/generated/findings.md', import.meta.url), 'utf8');
  for (const { ambiguity, draft, falls } of DEFECTS) {
    const steps = Object.entries(falls).map(([id, count]) => `${id} ${count}`);
    const row = page
      .split('\n')
      .find((line) => line.startsWith(`| ${ambiguity} | \`${draft}\` | ${steps.join(', ')} |`));
    expect(row, draft).toMatch(/\| passed \|$/);
  }
});

it.each([
  ['AMB-03', 'POSTS'],
  ['AMB-14', 'the log holds COMMIT from now on'],
  ['AMB-21', 'POSTS'],
])('each counterexample of %s in docs/generated/findings.md shows the step that breaks its rule', (ambiguity, step) => {
  const page = readFileSync(new URL('../../../docs/generated/findings.md', import.meta.url), 'utf8');
  const section = page.split('\n## ').find((each) => each.startsWith(ambiguity)) ?? '';
  const schedules = section.match(/```text\n[^`]+```/g) ?? [];
  expect(schedules.length).toBeGreaterThan(0);
  for (const schedule of schedules) expect(schedule).toContain(step);
});
