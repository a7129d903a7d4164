// For `node --test`: an ordinary test of market.mjs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { order, send } from './market-client.mjs';

test('a cart is paid', async () => assert.equal(await order('pay'), 'paid'));
test('a cart is cancelled', async () => assert.equal(await order('cancel'), 'cancelled'));
test('a payment is refunded', async () => assert.equal(await order('pay', 'refund'), 'refunded'));
test('an unknown cart cannot be paid', () => assert.rejects(send('POST', '/carts/99/pay')));
