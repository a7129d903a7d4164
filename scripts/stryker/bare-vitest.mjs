// Takes the place of `vitest` in the bundle that runs for each mutant, because starting Vitest takes ten times as long
// as these tests do. A test runs where it is declared, so it must be synchronous, and the first failure ends the process.
export { expect } from 'vitest';

export function test(name, body) {
  if (body() instanceof Promise) throw new Error(`"${name}" is asynchronous, which the tests for Stryker must not be`);
}

test.each = (rows) => (name, body) => {
  for (const row of rows) test(name, () => (rows.every(Array.isArray) ? body(...row) : body(row)));
};

export { test as describe, test as it };
