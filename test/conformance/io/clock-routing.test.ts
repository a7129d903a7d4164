import fs from 'node:fs';
import { createClock } from '@sinonjs/fake-timers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { installClockRouters, runOnClock } from '../../../conformance/io/clock-routing.ts';

test('a replacement of fs.close reads the real clock, and the callback reads that of the caller', async () => {
  const readings: number[] = [];
  const { close } = fs;
  const replacement = vi.spyOn(fs, 'close').mockImplementation((file, callback) =>
    close(file, (error) => {
      readings.push(Date.now());
      callback?.(error);
    }),
  );
  const unroute = installClockRouters();
  onTestFinished(() => {
    unroute();
    replacement.mockRestore();
  });

  const file = fs.openSync(import.meta.filename, 'r');
  const closed = () => new Promise((resolve) => fs.close(file, () => resolve(Date.now())));
  expect(await runOnClock(createClock(7), closed)).toBe(7);
  expect(readings).toEqual([expect.toSatisfy((time) => time > Date.UTC(2020, 0))]);
});
