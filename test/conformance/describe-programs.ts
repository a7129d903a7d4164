/** Tests a batch of `programs.ts`: each fault is caught by what has been seen to catch it, and no right design is blamed. */
import { describe, expect, test } from 'vitest';
import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import { KNOWN } from '../known.ts';
import { expectAdvised } from './advised.ts';
import { isLeftOut } from './left-out.ts';
import { CAUGHT_BY, type Catch, PROGRAMS, type Program, played } from './programs.ts';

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
    for (const program of faults)
      tests(`the fault ${program.name} is caught`, { ...KNOWN }, async () => {
        const caught = CAUGHT_BY.of(program) ?? expect.unreachable(program.what);
        const { exitCode, result, text } = await played(program, caught);
        const cases = [...result.cases, ...(result.random?.found ?? []).flatMap((each) => each.case ?? [])];
        const broken = cases.flatMap(({ failed }) => failed.map(({ clause }) => clause));
        expect([exitCode, broken], program.what).toEqual([1, expect.arrayContaining([caught.clause])]);
        expectAdvised(`${batch}/${program.name}`, cases);
        expectText?.(program, text);
      });

    for (const program of programs.filter(({ right }) => right)) {
      const expectPass = async (how: ConformanceOptions | Catch) => {
        const { ok, text } = await played(program, how);
        expect(ok, text).toBe(true);
      };
      const blamedOnce = CAUGHT_BY.of(program);
      if (blamedOnce !== undefined)
        test(`the design ${program.name} passes where it was once blamed`, KNOWN, () => expectPass(blamedOnce));
      if (forRight !== undefined)
        test(`the design ${program.name} is not blamed`, () => expectPass(forRight(program.name)));
    }
  });
}
