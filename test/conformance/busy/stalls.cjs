// Plays a busy machine: the process stands still after it has started a child, and after a child has ended.
const processes = require('node:child_process');
const { spawn } = processes;
const stall = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);

processes.spawn = (...args) => {
  const child = spawn(...args);
  stall();
  return child.on('exit', () => setImmediate(stall));
};
require('node:module').syncBuiltinESMExports();
