import { expect, test } from 'vitest';
import { freePort } from '../../../conformance/io/free-port.ts';

test('programs that have not begun to listen never get the same port', async () => {
  const ports: number[] = [];
  while (ports.length < 1_000) ports.push(...(await Promise.all(Array.from({ length: 20 }, freePort))));
  expect(new Set(ports).size).toBe(ports.length);
});

test('a process that lives long does not run out of ports', async () => {
  const moreThanThereAre = 13_000;
  for (let starts = 0; starts < moreThanThereAre; starts++) expect(await freePort()).toBeGreaterThanOrEqual(20_000);
});
