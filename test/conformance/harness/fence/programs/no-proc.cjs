// A preload that stands in for a system without /proc: the harness takes it for macOS, and no JavaScript finds a file there. Model-written.
const fs = require('node:fs');

const { platform } = process;
const isOfHarness = () => /\/(dist|\.built-[^/]*)\/(bin|library)\//.test(new Error().stack.split('\n')[3] ?? '');
Object.defineProperty(process, 'platform', { get: () => (isOfHarness() ? 'darwin' : platform) });
for (const name of ['readFileSync', 'readdirSync', 'readlinkSync', 'openSync', 'statSync', 'existsSync']) {
  const real = fs[name];
  fs[name] = (path, ...rest) => real(/^\/proc(\/|$)/.test(String(path)) ? `/no-such-folder${path}` : path, ...rest);
}
require('node:module').syncBuiltinESMExports();
