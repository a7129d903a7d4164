/** A sink that does nothing: it answers each line at once, so that what a call costs is the harness and the pipe. */
import { createInterface } from 'node:readline';

const GREETING = {
  protocolVersion: '0.1',
  sink: { name: 'echo', version: '1' },
  sinkId: 'echo',
  capabilities: { prepare: true, virtualClock: true, world: true },
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const { id, method } = JSON.parse(line);
  const result = method === 'initialize' ? GREETING : { state: 'NEVER_PREPARED' };
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result })}\n`);
});
