/** What a file is told that it cannot see. */
import { expect, it } from 'vitest';
import { NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { reportBlindSpots } from '../../../extras/effects/check/blind-spots.ts';
import { changesOf } from '../../../reports/policy/test-changes.ts';
import { normalFormOfFile } from '../../../runs/fingerprints/test-form.ts';
import { specOfOlder } from '../../../test/conformance/harness/effects-file/older-files.ts';

const pay = { call: 'POST /pay' };
const database = { kind: 'postgres' } as const;
const withJob = (claim: object) => ({ actions: { pay, job: { run: 'job', ...claim } } });

it.each<[Partial<OlderFile>, string[]]>([
  [{ database }, ['/services/database']],
  [{ database, books: { pay: 'GET /pay' } }, []],
  [{ database, always: { stock: { sql: 'select 0' } } }, []],
  [withJob({}), ['/actions/job/makes']],
  [withJob({ leaves: 'pay' }), []],
  [withJob({ undoes: 'pay' }), []],
])('%j is blind at %j', (members, places) => {
  const spec = specOfOlder({
    format: 'composite-finality/effects',
    version: 2,
    effects: { pay: { at: 'bank' } },
    actions: { pay },
    ...members,
  });
  const lookups = new NameLookupLog(spec);
  reportBlindSpots(spec, lookups);
  expect(lookups.all.missed.map(({ id }) => id)).toEqual(places);
});

it('a gate lets an action gain "leaves", and not lose it', () => {
  const formWith = (claim: object) => normalFormOfFile('effects', withJob(claim));
  expect(changesOf(formWith({}), formWith({ leaves: 'pay' }))).toEqual([]);
  expect(changesOf(formWith({ leaves: 'pay' }), formWith({}))).toEqual(['actions.job.leaves is gone']);
});
