import { expect, test } from 'vitest';
import { BATCHES, namesHarmOf } from './batches.ts';
import { caughtBy, namesIn } from './caught-by.ts';

test.each(Object.entries(BATCHES))('each known fault of %s has a recorded schedule that shows its harm', (_, batch) => {
  const { folder, faults } = batch;
  expect(namesIn(folder).toSorted()).toEqual(faults.map(({ name }) => name).toSorted());
  expect(faults.filter((fault) => !namesHarmOf(fault, caughtBy(folder, fault.name).breaks))).toEqual([]);
});
