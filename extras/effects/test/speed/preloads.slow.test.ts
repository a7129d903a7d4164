/** What the harness loads into a program to make it cheaper must not change what the program does. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { PYTHON_PRELOAD } from '../../../../extras/effects/sandbox/scripts.ts';
import { tester } from '../tested.ts';

const { folder, written } = tester();

const SERVER = `
import importlib.util, threading
importlib.util.find_spec('socketserver')
import http.server, selectors, urllib.request
timeouts, select = set(), selectors.PollSelector.select
def noting(self, timeout=None):
    timeouts.add(timeout)
    return select(self, timeout)
selectors.PollSelector.select = noting
class Polling(http.server.HTTPServer):
    def service_actions(self): pass
for kind in (http.server.HTTPServer, Polling):
    server = kind(('127.0.0.1', 0), http.server.SimpleHTTPRequestHandler)
    for _ in range(2):
        thread = threading.Thread(target=server.serve_forever)
        timeouts.clear()
        thread.start()
        status = urllib.request.build_opener(urllib.request.ProxyHandler({})).open('http://127.0.0.1:%d' % server.server_port).status
        seen = set(timeouts)
        server.shutdown()
        thread.join()
        print(status, seen)
`;

test("Python's standard server polls only if it has service_actions, and can be shut down and started again", () => {
  written(PYTHON_PRELOAD, 'sitecustomize.py');
  const env = { ...process.env, PYTHONPATH: folder, FINALITY_CLOCK: 'set' };
  const { stdout, stderr } = spawnSync('python3', ['-B', '-c', SERVER], { cwd: folder, env, encoding: 'utf8' });
  expect(stdout, stderr).toBe('200 {None}\n200 {None}\n200 {0.5}\n200 {0.5}\n');
});
