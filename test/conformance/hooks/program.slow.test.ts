import { expect, onTestFinished, test } from 'vitest';
import { Program } from '../../../conformance/kit/hooks/program.ts';

test('a start that fails before there is a process is tried again by the next call', async () => {
  let starts = 0;
  const program = new Program(() => {
    if (++starts === 1) throw new Error('no descriptor is free');
    return { command: 'cat', kind: 'peer' };
  });
  onTestFinished(() => program.kill());
  await expect(program.url()).rejects.toThrow('no descriptor is free');
  await Promise.all([program.url(), program.url()]);
  expect(starts).toBe(2);
});

test('hooks over stdio that have run before, and now end at once, leave the call unknown', async () => {
  const commands = ['cat', 'exit 1'];
  const program = new Program(() => ({ command: commands.shift() ?? '', kind: 'peer' }));
  await program.url();
  await program.kill();
  const call = Object({ reservationId: 'hold', idempotencyKey: 'post', compositeId: 'order', childId: 'bank' });
  const heard = await program.overStdio('post', call, new AbortController().signal);
  expect(heard).toEqual({ outcome: 'unknown', why: 'it exited with code 1' });
});
