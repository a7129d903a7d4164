/** Serves a module's coordinator as the contract's page says for a URL: node over-http.mjs MODULE PORT */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

const { createCoordinator } = await import(pathToFileURL(process.argv[2]).href);
let [coordinator, urls, open] = [undefined, undefined, 0];

async function call(method, params) {
  open++;
  try {
    const { url } = method.startsWith('log.') ? urls.log : urls.world;
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
    const { result, error } = await response.json();
    if (error !== undefined) throw error;
    return result;
  } finally {
    open--;
  }
}

createServer(async (request, response) => {
  const { id, method, params } = await json(request).catch(() => ({}));
  if (method === 'initialize') {
    urls = params;
    coordinator = createCoordinator({
      dataDir: params.dataDir,
      call,
      notify: (...args) => call(...args).catch(() => {}),
    });
  }
  const answer = await coordinator?.handle(method, params).then(
    (result) => ({ result: method === 'clock.advance' ? { ...result, open } : result }),
    ({ code = -32011, message }) => ({ error: { code, message } }),
  );
  response.end(JSON.stringify({ jsonrpc: '2.0', id, ...answer }), () => method === 'shutdown' && process.exit(0));
}).listen(Number(process.argv[3]), '127.0.0.1');
