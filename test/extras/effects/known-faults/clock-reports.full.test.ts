/** Public bug reports as model-written programs with their real delays. test/corpus/effects/README.md has the sources. */
import { describe, expect, test } from 'vitest';
import type { EffectsTested } from '../../../../runs/extras/effects.ts';
import { KNOWN } from '../../../known.ts';
import { searchTest } from '../../../search.ts';
import { flat } from '../tested.ts';
import { CLOCK_REPORTS, faultIn } from './batches.ts';
import { replayerOf } from './replay.ts';

const { run, expectCaught, expectFound, expectTwinHolds } = replayerOf(CLOCK_REPORTS);

const CAUSES: Readonly<Record<string, RegExp>> = {
  E01: /Cause rollback read .*\(no row\).* then deduct ran "insert into taken/,
  E06: /Cause job recover sent POST \S+compensate .* 30 minutes passed Faults/,
  E08: /Cause webhook#2 payment.failed ran "update orders/,
};

describe.each([
  ['E01', 'a rollback overtakes its branch', /SAGA-LEAK.stock.*POST \/rollback.*POST \/deduct/],
  ['E03', "a node recovers its neighbour's transaction", /EFFECT-ACK.*neighbour/],
  ['E04', 'a reader forgets a hole that is a minute old', /EFFECT-ACK.projected.*61 seconds pass/],
  ['E06', 'a timeout undoes a finished saga', /SAGA-SUCCESS.*61 seconds pass.*30 minutes pass.*compensate/],
  ['E07', 'an expired ticket can still be paid', /EFFECT-BOOKS.pay.*61 minutes pass/],
  ['E08', 'an abandoned page cancels a paid order', /15 minutes pass.*payment.failed/],
  ['E10', 'a message becomes visible again', /SAGA-DOUBLE.row.*31 seconds pass/],
] as const)('effects/clock-reports/%s: %s', (name, _, trace) => {
  const fault = faultIn(CLOCK_REPORTS, name);

  function expectReport({ exitCode, text }: EffectsTested): void {
    expect(exitCode, text).toBe(1);
    expect(flat(text)).toMatch(trace);
    expect(flat(text)).toMatch(CAUSES[name] ?? / Cause /);
  }

  test('fails under its recorded schedule', KNOWN, async () => expectReport(await expectCaught(fault)));

  test('has a twin that holds under that schedule', () => expectTwinHolds(fault));

  searchTest('is found by the search', async () => expectReport(await expectFound(fault)));

  searchTest('is not held against the repaired twin by the search', async () => {
    const { exitCode, text } = await run(name, 'repaired', { jobs: 2 });
    expect(exitCode, text).toBe(0);
  });
});
