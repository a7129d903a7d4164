import { expect, test } from 'vitest';
import { blamedIn } from '../run.ts';
import { testColumn } from './column.ts';
import { openRoute } from './routes.ts';

testColumn('grpc');

test('the lost update fails with two replicas, as the line under `Not tested` advises', async () => {
  const wallet = await openRoute('grpc');
  const { result, text } = await wallet.run('lost-update', 'module', {
    replicas: 2,
    cases: ['hooks-reserve-statements'],
  });
  expect(blamedIn(result), text).toEqual(['reserve hooks/wrong-balance']);
});
