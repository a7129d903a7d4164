// A thread or a child process that removes each file whose path it is sent. It responds at its start, and after each. Model-written.
import { rmSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

const respond = () => (parentPort ? parentPort.postMessage('') : process.send(''));
(parentPort ?? process).on('message', (path) => {
  rmSync(path, { force: true });
  respond();
});
respond();
