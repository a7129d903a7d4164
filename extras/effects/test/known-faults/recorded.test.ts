/**
 * Every known fault and every twin, judged from its recording. `npm run generate -- outcomes` rewrites the outcomes and the reports,
 * as `npm test -- --update` does, unless a fault would be missed or a right program would fail.
 */
import { describe, expect, test } from 'vitest';
import { inCorpus } from '../../../../test/corpus.ts';
import { KNOWN } from '../../../../test/known.ts';
import {
  gainedWarnings,
  objectionTo,
  outcomeOf,
  outcomesOf,
  pathOfOutcomes,
  textOfOutcomes,
} from '../../../../test/outcomes.ts';
import { BATCHES, namesHarmOf, pathOfBatch } from './batches.ts';
import { caughtBy, namesIn } from './caught-by.ts';
import { judgedProgram } from './judged.ts';
import { programsOf } from './programs.ts';

describe.each(Object.entries(BATCHES))('the batch %s', (_, batch) => {
  const path = pathOfBatch(batch);
  const judgedPrograms = () =>
    Array.fromAsync(programsOf(batch), async (program) => ({
      ...program,
      ...(await judgedProgram(batch, program.id)),
    }));

  test('has a schedule for each known fault, which shows its harm', () => {
    const { folder, faults } = batch;
    expect(namesIn(folder).toSorted()).toEqual(faults.map(({ name }) => name).toSorted());
    expect(faults.filter((fault) => !namesHarmOf(fault, caughtBy(folder, fault.name).breaks))).toEqual([]);
  });

  test('has the outcomes of its table, and its reports', KNOWN, async () => {
    const programs = await judgedPrograms();
    const before = outcomesOf(path);
    const outcomes = new Map(programs.map(({ id, result }) => [id, outcomeOf(result)]));
    const objections = programs.flatMap(({ id, result, mustFail }) => {
      const objection = objectionTo(outcomeOf(result), before[id], mustFail);
      return objection === undefined ? [] : [`${path}/${id}: ${objection}`];
    });
    expect(objections).toEqual([]);

    for (const { id, result } of programs.filter(({ mustFail }) => mustFail.length === 0))
      for (const warning of gainedWarnings(outcomeOf(result), before[id]))
        process.stderr.write(`The right program ${path}/${id} gains the warning ${warning}.\n`);
    await expect(textOfOutcomes(outcomes)).toMatchFileSnapshot(pathOfOutcomes(path));
    const reports = programs.map(({ id, text }) => `== ${id}\n${text.trimEnd()}\n`);
    await expect(reports.join('\n')).toMatchFileSnapshot(inCorpus(`${path}/reports.txt`));
  });
});
