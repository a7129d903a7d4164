import { expect, test } from 'vitest';
import { asStepInJob, waitsForWork } from '../../../../conformance/hooks/stores/opaque/write-signature.ts';

const command = (...parts: string[]): Buffer =>
  Buffer.from(`*${parts.length}\r\n${parts.map((part) => `$${part.length}\r\n${part}\r\n`).join('')}`);

test('the same write for another order has the same signature, and another write has another', () => {
  const signatureOf = (account: string, field: string, amount: string) =>
    asStepInJob(command('HINCRBY', `account:${account}`, field, amount), [account])?.signature;
  expect(signatureOf('alice', 'held', '-1901')).toBe(signatureOf('bob', 'held', '-25'));
  expect(signatureOf('alice', 'held', '1901')).not.toBe(signatureOf('alice', 'paid', '1901'));
});

test('a report gets the names of the commands, and nothing else of the bytes', () => {
  const bytes = Buffer.concat([command('multi'), command('set', 'token', 'secret'), command('exec')]);
  expect(asStepInJob(bytes, [])?.text).toBe('"MULTI, SET, EXEC" at Redis');
  expect(asStepInJob(Buffer.from('secret'), [])?.text).toBe('a write of 6 bytes to the store');
});

test('a login is no step of a job', () => {
  expect(asStepInJob(command('AUTH', 'secret'), [])).toBeUndefined();
});

test('only a blocking command waits for work', () => {
  const commands = [['BRPOP', 'jobs', '2'], ['XREADGROUP', 'BLOCK', '0'], ['XREADGROUP'], ['RPOP', 'jobs']];
  expect(commands.map((parts) => waitsForWork(command(...parts)))).toEqual([true, true, false, false]);
});
