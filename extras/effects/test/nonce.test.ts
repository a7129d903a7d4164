import { expect, test } from 'vitest';
import { newNonce } from '../../../extras/effects/drivers/nonce.ts';

/** About one in 110 random texts of ten hexadecimal digits has no letter. */
const NONCES = Array.from({ length: 5000 }, newNonce);

test('a nonce has ten hexadecimal digits', () => {
  expect(NONCES.filter((nonce) => !/^[\da-f]{10}$/.test(nonce))).toEqual([]);
});

test('a nonce differs from its form in capitals, by which the id of a provider is told from {schedule}', () => {
  expect(NONCES.filter((nonce) => nonce === nonce.toUpperCase())).toEqual([]);
});
