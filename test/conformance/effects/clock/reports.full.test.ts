/** Public bug reports as model-written programs with their real delays; reports/README.md has the sources. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { flat, only, tester } from '../tested.ts';
import { fileAt, HERE, twin } from './files.ts';

const { tested } = tester();

const CAUSES: Readonly<Record<string, RegExp>> = {
  E01: /Cause rollback read .*\(no row\).* then deduct ran "insert into taken/,
  E06: /Cause job recover sent POST \S+compensate .* 31 minutes passed Faults/,
  E08: /Cause webhook#2 payment.failed ran "update orders/,
};

describe.each([
  ['E01', 'a rollback overtakes its branch', 'overtaken', /SAGA-LEAK.stock.*POST \/rollback.*POST \/deduct/],
  ['E03', "a node recovers its neighbour's transaction", 'rival', /EFFECT-ACK.*neighbour/],
  ['E04', 'a reader forgets a hole that is a minute old', 'rival', /EFFECT-ACK.projected.*61 seconds pass/],
  ['E06', 'a timeout undoes a finished saga', 'time-passes', /SAGA-SUCCESS.*31 minutes pass.*compensate/],
  ['E07', 'an expired ticket can still be paid', 'time-passes', /EFFECT-BOOKS.pay.*61 minutes pass/],
  ['E08', 'an abandoned page cancels a paid order', 'time-passes', /15 minutes pass.*payment.failed/],
  ['E10', 'a message becomes visible again', 'time-passes', /SAGA-DOUBLE.row.*31 seconds pass/],
] as const)('%s: %s', (name, _, fault, story) => {
  const file = { ...fileAt(join(HERE, `reports/${name}.yaml`)), ...only(fault, 'time-passes') };

  it('is found', async () => {
    const { exitCode, text } = await tested(twin(file, false), { jobs: 2, failFast: true });
    expect(exitCode, text).toBe(1);
    expect(flat(text)).toMatch(story);
    expect(flat(text)).toMatch(CAUSES[name] ?? / Cause /);
  });

  it('is not held against the repaired twin', async () => {
    const { exitCode, text } = await tested(twin(file, true), { jobs: 2 });
    expect(exitCode, text).toBe(0);
  });
});
