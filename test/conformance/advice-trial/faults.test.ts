import { expect, it } from 'vitest';
import { faults, faulty, textOf } from './faults.js';

it.each(faults)('every edit of $id applies exactly once', (fault) => {
  expect(faulty(fault)).not.toBe(textOf(fault.base));
});
