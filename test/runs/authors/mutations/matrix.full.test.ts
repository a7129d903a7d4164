/** The matrix of the reference: the record against the registry, and against rows that are explored anew. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { examplesToMutate } from '../../../../bin/commands/mutation-table.ts';
import { machineOf } from '../../../../model/composite/machines.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import { EXPECTED_VERDICTS } from '../../../../model/registry/index.ts';
import type { MutationMatrixResult } from '../../../../properties/results/matrix-result.ts';
import { judgeControl } from '../../../../runs/authors/mutations/judge-control.ts';
import { matrixIds, mutationMatrix } from '../../../../runs/authors/mutations/matrix.ts';
import type { DraftWithSuffix } from '../../../../runs/authors/mutations/mutants.ts';
import { necessityOf } from '../../../../runs/authors/mutations/necessity.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { EXPLORED_DIFFERENCES } from '../../../../scripts/explored-differences.ts';
import { necessityPage, type RecordedMatrix } from '../../../../scripts/necessity-page.ts';
import { draftNamed, strictAct } from '../../../sims/act-fixture.ts';
import { composite, scenarioNamed } from '../../../sims/fixture.ts';

const fileOf = (name: string): string => readFileSync(new URL(`../../../../${name}`, import.meta.url), 'utf8');
const recorded = JSON.parse(fileOf('test/golden/necessity.json')) as RecordedMatrix;

const OPTIONS = {
  mostStates: 100_000,
  lanes: 1,
  stop: () => false,
  progress: () => {},
};
function matrixOf(
  ids: readonly string[],
  draftWith: DraftWithSuffix = (more) => draftNamed(`reference${more}`),
  options = OPTIONS,
): Promise<MutationMatrixResult> {
  return mutationMatrix(inThisThread(), draftWith, examplesToMutate('1'), ids, options);
}

describe('the recorded matrix', () => {
  it('is what docs/generated/necessity.md says, and every expectation that is not met is explained there', () => {
    expect(fileOf('docs/generated/necessity.md')).toBe(necessityPage(recorded));
    expect(fileOf('docs/generated/necessity.md')).not.toContain('NOT EXPLAINED');
  });

  it('has every row, each noticed by something and seen whole, and no control that somebody flags', () => {
    expect([
      ...recorded.rows.map(({ mutation }) => mutation),
      ...recorded.controls.map((each) => each.control),
    ]).toEqual(matrixIds());
    expect(recorded.rows.filter(({ outcome, bounded }) => outcome !== 'killed' || bounded !== null)).toEqual([]);
    expect(recorded.controls.filter(({ verdict }) => verdict !== 'held')).toEqual([]);
    expect(recorded.necessity).toEqual(necessityOf(recorded.rows));
  });

  it("has the registry's lengths, or those of a listed difference, wherever every schedule was seen", () => {
    for (const { mutation, judgedBy, falls } of recorded.rows) {
      if (judgedBy !== 'explorer') continue;
      for (const { by, steps } of EXPECTED_VERDICTS.find(({ id }) => id === mutation)?.caughtBy ?? []) {
        const fall = falls.find((each) => each.by === by);
        const listed = EXPLORED_DIFFERENCES.find((each) => each.id === mutation && each.by === by);
        if (fall === undefined || steps === null || by === 'T2') continue;
        expect(fall.steps, `${mutation} ${by}`).toBe(listed?.steps ?? steps);
      }
    }
  });

  it('is found again, row by row', async () => {
    const ids = ['M-02', 'M-13', 'M-23', 'N-10', 'N-12', 'N-13'];
    const { rows, controls, necessity } = await matrixOf(ids);
    expect(rows).toEqual(recorded.rows.filter(({ mutation }) => ids.includes(mutation)));
    expect(controls).toEqual(recorded.controls.filter(({ control }) => ids.includes(control)));
    expect(necessity).toBeNull();
  });
});

describe('a mutation that nothing notices', () => {
  it('is equivalent where the draft has the rule already, and says so', async () => {
    const { rows } = await matrixOf(['M-36'], (more) => draftNamed(`reference+drive_all=false${more}`));
    expect(rows).toMatchObject([{ outcome: 'equivalent', why: 'the draft is no other with it: driveAll is false' }]);
  });

  it('survives where a machine of the draft does not read the rule', async () => {
    const child = new MachineTable(machineOf(draftNamed('reference'), 'child')).toCompleteTable();
    const own: DraftWithSuffix = (more) => ({
      ...draftNamed(`reference${more}`),
      name: `own.ts${more}`,
      written: { from: 'reference', rules: [], machines: { child } },
    });
    const { rows } = await matrixOf(['M-13'], own);
    expect(rows).toMatchObject([{ outcome: 'survived', bounded: null, falls: [] }]);
  });

  it('is not judged where not every schedule was seen', async () => {
    const { rows } = await matrixOf(['M-37'], undefined, { ...OPTIONS, mostStates: 20 });
    expect(rows).toMatchObject([{ outcome: 'not judged', falls: [] }]);
    expect(rows[0]?.bounded).toMatch(/^every schedule of up to \d steps; Theorem 2 is not judged$/);
  });
});

describe('a matrix that is stopped', () => {
  it('keeps the rows that are done', async () => {
    let done = 0;
    const options = { ...OPTIONS, stop: () => done > 0, progress: () => void done++ };
    const { rows } = await matrixOf(['M-02', 'M-13', 'M-17'], undefined, options);
    expect(rows.map(({ mutation }) => mutation)).toEqual(['M-02']);
  });
});

describe('a control', () => {
  it('is flagged where what it shows is wrong', () => {
    const { flagged } = judgeControl(composite('reference+M-37'), {
      id: 'N-06',
      act: strictAct(),
      scenarios: [scenarioNamed('everything')],
    });
    expect(flagged).toContain('RCPT');
  });
});
