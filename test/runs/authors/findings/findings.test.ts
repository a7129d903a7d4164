/** What becomes of a search. `findings.full.test.ts` runs the searches, and compares them with `docs/generated/findings.md`. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findingsText } from '../../../../reports/index.ts';
import { findings } from '../../../../runs/authors/findings/findings.ts';
import { UNSAFE_READINGS } from '../../../../runs/authors/findings/unsafe-readings.ts';
import type { SearchResult, ViolatingPath } from '../../../../runs/authors/search/search.ts';
import type { Job, JobResults, JobRunner, SearchJob } from '../../../../runs/workers/jobs.ts';

const path = { steps: [], trace: [], lastIndex: -1, length: 0 };
const violating = (...ids: readonly string[]): SearchResult => ({
  states: 1,
  upTo: null,
  exercised: [],
  hasReachedChange: false,
  violations: ids.map((property) => ({ property, path }) as ViolatingPath),
});

/** A runner whose searches come out as they are told. */
const runnerOf = (search: (job: SearchJob) => SearchResult): JobRunner => ({
  do: async <J extends Job>(job: J) => search(job as SearchJob) as JobResults[J['kind']],
  close: async () => {},
});
const options = { lanes: 3, stop: () => false, progress: () => {} };

describe('a finding', () => {
  it('is confirmed if all of it falls, and repaired if none of it does once every schedule was seen', async () => {
    const result = await findings(
      runnerOf(({ until }) => violating(...(until ?? []))),
      options,
    );
    expect(result?.findings.length).toBe(UNSAFE_READINGS.length + 1);
    expect(result?.findings.filter(({ confirmed, repair }) => !confirmed || repair.verdict !== 'held')).toEqual([]);
  });

  it('is not confirmed if a part of it does not fall, and the page says which', async () => {
    const result = await findings(
      runnerOf(({ until }) => violating(...(until ?? []).slice(1))),
      options,
    );
    expect(result?.findings.some(({ confirmed }) => confirmed)).toBe(false);
    expect(result?.findings.find(({ ambiguity }) => ambiguity === 'AMB-03')?.missing).toEqual(['I1']);
    expect(result === undefined ? '' : findingsText(result)).toContain('**Not confirmed**: I1 did not fall.');
  });

  it('has no repair if the repaired draft still falls, or was not seen to the end', async () => {
    const always = await findings(
      runnerOf(() => violating('T1', 'I1', 'I2')),
      options,
    );
    expect(always?.findings.find(({ ambiguity }) => ambiguity === 'AMB-03')?.repair.verdict).toBe('violated');
    const bounded = await findings(
      runnerOf(() => ({ ...violating(), upTo: 4 })),
      options,
    );
    expect(new Set(bounded?.findings.map(({ repair }) => repair.verdict))).toEqual(new Set(['not judged']));
  });

  it('is none if the search was interrupted', async () => {
    expect(
      await findings(
        runnerOf(() => violating()),
        { ...options, stop: () => true },
      ),
    ).toBeUndefined();
  });
});

it('what two readings violate together is new only where neither does alone', async () => {
  const pair = 'reference+decision_trust=relay+drive_all=false';
  const both = await findings(
    runnerOf(({ draft }) => (draft === pair ? violating('RCPT') : violating())),
    options,
  );
  expect(both?.neighbours.found.map(({ draft, property }) => [draft, property])).toEqual([[pair, 'RCPT']]);
  const alone = 'reference+drive_all=false';
  const one = await findings(
    runnerOf(({ draft }) => ([pair, alone].includes(String(draft)) ? violating('RCPT') : violating())),
    options,
  );
  expect(one?.neighbours.found).toEqual([]);
});

it('docs/generated/findings.md places every reading, as an issue or as a pitfall', () => {
  const page = readFileSync(new URL('../../../../docs/generated/findings.md', import.meta.url), 'utf8');
  const isPlaced = (id: string) => new RegExp(`^(### .* \\(${id}\\)|\\| ${id} \\|.* passed \\|)$`, 'm').test(page);
  expect(UNSAFE_READINGS.filter(({ ambiguity }) => !isPlaced(ambiguity))).toEqual([]);
  expect(page).not.toContain('Not confirmed');
});

it.each([
  ['AMB-03', /writes ABORT: lost, the log holds ABORT\n.*POSTS/],
  ['AMB-05', /REJECTED \(ACT_REFUSED\).*POSTS/s],
  ['AMB-07', /coordinator CRASHES/],
  ['AMB-14', /tries to write COMMIT\n.*revoked\n.*log records COMMIT/],
  ['AMB-22', /another list of children/],
])('the run of %s in docs/generated/findings.md shows what its issue is about', (ambiguity, steps) => {
  const page = readFileSync(new URL('../../../../docs/generated/findings.md', import.meta.url), 'utf8');
  expect(/```text\n[^`]+/.exec(page.slice(page.indexOf(`(${ambiguity})\n`)))?.[0]).toMatch(steps);
});
