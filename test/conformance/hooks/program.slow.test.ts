import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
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

test('a command is not started at a port at which another process listens', async () => {
  const other = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const program = new Program(() => ({ command: 'sleep 60', kind: 'program' }), port);
  onTestFinished(() => program.kill());
  await expect(program.url()).rejects.toThrow(`another process listens at 127.0.0.1:${port}`);
});

test('a kill at the very beginning of a start leaves no process', async () => {
  const program = new Program(() => ({ command: 'sleep 60', kind: 'peer' }));
  onTestFinished(() => program.kill());
  const starting = program.url();
  await program.kill();
  await expect(starting).rejects.toThrow('killed before it had started');
  expect(program.pid).toBeUndefined();
});
