/** Tests a batch of `programs.ts`: each fault is caught by what has been seen to catch it, and no right design is blamed. */
import { describe, expect, test } from 'vitest';
import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import { expectAdvised } from './advised.ts';
import { isLeftOut } from './left-out.ts';
import { CAUGHT_BY, PROGRAMS, type Program, played } from './programs.ts';

interface Tried {
  /** What a right design is tried with; absent: another file tries them. */
  readonly forRight?: (name: string) => ConformanceOptions;
  /** Checks what is printed about a fault. */
  readonly expectText?: (program: Program, text: string) => void;
}

export function describePrograms(batch: string, { forRight, expectText }: Tried = {}): void {
  const programs = PROGRAMS.filter((each) => each.batch === batch);
  const faults = programs.filter(({ name, right }) => !right && !isLeftOut(batch, name));

  describe(batch, () => {
    /** Sagas mostly wait. The races of the others need the cores, and so does a cancel that must meet an agent inside a call. */
    const tests = batch.startsWith('saga') ? test.concurrent : test;
    tests.each(faults)('the fault $name is caught', async (program) => {
      const caught = CAUGHT_BY.of(program) ?? expect.unreachable(program.what);
      const { exitCode, result, text } = await played(program, caught);
      const cases = [...result.cases, ...(result.random?.found ?? []).flatMap((each) => each.case ?? [])];
      const broken = cases.flatMap(({ failed }) => failed.map(({ clause }) => clause));
      expect([exitCode, broken], program.what).toEqual([1, expect.arrayContaining([caught.clause])]);
      expectAdvised(`${batch}/${program.name}`, cases);
      expectText?.(program, text);
    });

    if (forRight === undefined) return;
    test.each(programs.filter(({ right }) => right))('the design $name is not blamed', async (program) => {
      const blamedOnce = CAUGHT_BY.of(program);
      const outcomes = [
        await played(program, forRight(program.name)),
        ...(blamedOnce === undefined ? [] : [await played(program, blamedOnce)]),
      ];
      expect(outcomes.filter(({ ok }) => !ok).map(({ text }) => text)).toEqual([]);
    });
  });
}
