/**
 * Holds the source of small programs that run outside the harness's process: preloads for Node and Python, a bridge from stdio to HTTP for MCP, and
 * the keeper of a network namespace. `environment.ts` and `network.ts` write them into the folder of a search. They are strings, so the compiler
 * does not check them.
 */

/**
 * Node refuses a socket for a request if data is waiting there. A mock answers a handshake of TLS so soon that its answer may be such data,
 * if the program has opened a tunnel through the proxy, as axios does. So the handshake does not count.
 */
const EARLY_HANDSHAKE = `
if (process.env.NODE_EXTRA_CA_CERTS) {
  const tls = require('node:tls');
  const { connect } = tls;
  tls.connect = function (...given) {
    const socket = connect.apply(this, given);
    const handle = socket._handle;
    if (handle?.hasPendingRead === undefined) return socket;
    handle.hasPendingRead = () => false;
    return socket.once('secureConnect', () => delete handle.hasPendingRead);
  };
}
`;

/** Preloaded into Node programs: a connection to any other machine goes to the harness, whatever agent makes it. */
export const NODE_PRELOAD = String.raw`
const { Socket } = require('node:net');
const port = Number(process.env.FINALITY_PROXY_PORT);
const direct = (process.env.FINALITY_DIRECT_HOSTS ?? '').toLowerCase().split(',');
const isLocal = (host) => !host || direct.includes(host.toLowerCase()) || /^(localhost|127\.[\d.]+|::1?|0\.0\.0\.0)$/.test(host);
const connect = Socket.prototype.connect;
Socket.prototype.connect = function (...given) {
  const args = Array.isArray(given[0]) ? given[0] : given;
  const [first, second] = args;
  if (first !== null && typeof first === 'object') {
    if (!first.path && !isLocal(first.host)) args[0] = { ...first, host: '127.0.0.1', port };
  } else if (typeof second === 'string' && !isLocal(second)) args.splice(0, 2, port, '127.0.0.1');
  return connect.apply(this, given);
};
${EARLY_HANDSHAKE}`;

/**
 * Python's `sitecustomize`. It patches two modules when the program imports them, and then makes way for the `sitecustomize` that the
 * installation may have.
 * - `ssl`: an SDK that loads a CA bundle of its own trusts the harness's authority too.
 * - `socketserver`: the standard server wakes twice a second to see whether `shutdown()` was called, and each wake costs a step of the
 *   clock. Here `shutdown()` wakes it instead. A server with its own `service_actions` keeps its poll.
 */
export const PYTHON_PRELOAD = `
import os, sys
folder = os.path.dirname(__file__)
sys.path[:] = [path for path in sys.path if path != folder]
authority = os.path.join(folder, 'ca.pem')

def trust_authority(ssl):
    load = ssl.SSLContext.load_verify_locations
    def load_both(self, *given, **named):
        load(self, *given, **named)
        load(self, authority)
    ssl.SSLContext.load_verify_locations = load_both

def stop_polling(socketserver):
    if not hasattr(socketserver, '_ServerSelector'):
        return
    base, shut_down = socketserver.BaseServer, socketserver.BaseServer.shutdown
    wakers, stopping = {}, set()
    class Selector(socketserver._ServerSelector):
        server = None
        def register(self, server, events, data=None):
            is_serving_forever = sys._getframe(1).f_code.co_name == 'serve_forever'
            if is_serving_forever and getattr(server.service_actions, '__func__', None) is base.service_actions:
                self.server = id(server)
                self.woken, wakers[self.server] = socketserver.socket.socketpair()
                super().register(self.woken, events)
            return super().register(server, events, data)
        def select(self, timeout=None):
            if self.server is None:
                return super().select(timeout)
            ready = super().select(timeout if self.server in stopping else None)
            return [each for each in ready if each[0].fileobj is not self.woken]
        def close(self):
            super().close()
            if self.server in wakers:
                wakers.pop(self.server).close()
                self.woken.close()
    def shutdown(self):
        stopping.add(id(self))
        try:
            wakers[id(self)].send(b'.')
        except (KeyError, OSError):
            pass
        shut_down(self)
        stopping.discard(id(self))
    socketserver._ServerSelector, base.shutdown = Selector, shutdown

patches = {}
if os.path.exists(authority):
    patches['ssl'] = trust_authority
if 'FINALITY_CLOCK' in os.environ:
    patches['socketserver'] = stop_polling

class PatchAfterImport:
    searching = set()
    def find_spec(self, name, path=None, target=None):
        if name not in patches or name in self.searching:
            return None
        from importlib.util import find_spec
        self.searching.add(name)
        try:
            spec = find_spec(name)
        finally:
            self.searching.discard(name)
        if spec is None:
            return None
        execute = spec.loader.exec_module
        def execute_and_patch(module):
            execute(module)
            if module.__name__ == name and name in patches:
                patches.pop(name)(module)
        spec.loader.exec_module = execute_and_patch
        return spec

for name in [name for name in patches if name in sys.modules]:
    patches.pop(name)(sys.modules[name])
sys.meta_path.insert(0, PatchAfterImport())
own = sys.modules.pop('sitecustomize')
try:
    import sitecustomize
except ImportError:
    sys.modules['sitecustomize'] = own
`;

/** Serves the tools at a URL over stdio. A call whose connection breaks gets the error of a closed connection. */
export const MCP_BRIDGE_SOURCE = String.raw`
const { request } = require('node:http');
let session = {};
// Some readers of lines, such as Node's and Python's, also end a line at these characters.
const escaped = (json) => json.replace(/[\x85\u2028\u2029]/g, (each) => '\\u' + each.charCodeAt(0).toString(16).padStart(4, '0'));
const say = (message) => process.stdout.write(escaped(JSON.stringify(message)) + '\n');
let unfinishedLine = '';
process.stdin.setEncoding('utf8').on('data', (part) => {
  const lines = (unfinishedLine + part).split('\n');
  unfinishedLine = lines.pop();
  lines.forEach(forward);
}).on('end', () => forward(unfinishedLine));
function forward(line) {
  if (line.trim() === '') return;
  const { id, method, params } = JSON.parse(line);
  const version = params?._meta?.['io.modelcontextprotocol/protocolVersion'];
  const routing = version && { 'mcp-protocol-version': version, 'mcp-method': method, ...(params.name && { 'mcp-name': params.name }) };
  const fail = (code, message) => id !== undefined && say({ jsonrpc: '2.0', id, error: { code, message } });
  const headers = { 'content-type': 'application/json', accept: 'application/json, text/event-stream', ...session, ...routing };
  const sent = request(process.argv[2], { method: 'POST', headers, agent: false }, (response) => {
    let text = '';
    if (response.headers['mcp-session-id']) session = { 'mcp-session-id': response.headers['mcp-session-id'] };
    response.setEncoding('utf8').on('data', (part) => (text += part));
    response.on('error', () => fail(-32000, 'Connection closed')).on('end', () => {
      if (response.statusCode > 299) return fail(-32603, 'HTTP ' + response.statusCode);
      for (const data of text.startsWith('{') ? [text] : text.match(/(?<=(?:^|[\r\n])data:)[^\r\n]*\S[^\r\n]*/g) ?? []) say(JSON.parse(data));
    });
  });
  sent.on('error', () => fail(-32000, 'Connection closed')).end(line);
}
`;

/**
 * Holds a namespace open, and hands the harness sockets that belong to it. It reports the names that programs look up,
 * and ends every process in the namespace when its input ends, as it does when the harness is gone. It cannot wait for
 * `disconnect`, which Node holds back for as long as a socket that was sent has not been taken.
 */
export const NAMESPACE_KEEPER_SOURCE = `
const fs = require('node:fs');
const net = require('node:net');
process.on('message', ({ id, listen, address = '127.0.0.1', connect }) => {
  const fail = (error) => process.send({ id, error: error.message });
  if (connect !== undefined) {
    const reach = (host, failed) => {
      const socket = net.connect(connect, host, () => process.send({ id }, socket)).pause().on('error', failed);
    };
    const linked = process.argv[3];
    reach('127.0.0.1', () => reach('::1', linked === undefined ? fail : () => reach(linked, fail)));
  } else {
    const server = net.createServer().on('error', fail);
    server.listen(listen, address, () => process.send({ id }, server, () => server.close()));
  }
});
const names = require('node:dgram').createSocket('udp4');
names.on('message', (query, from) => {
  const labels = [];
  for (let at = 12; query[at] > 0; at += query[at] + 1) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]));
  if (labels.length === 0) return;
  process.send({ lookedUp: labels.join('.') });
  query.writeUInt16BE(0x8183, 2);
  names.send(query, from.port, from.address);
});
names.bind(53, '127.0.0.1', () => process.send({ id: 0 }));
// A message may find the harness gone, and the processes below must still be ended.
process.on('error', () => {});
process.stdin.resume().on('close', () => {
  const own = fs.readlinkSync('/proc/self/ns/net');
  if (own === process.argv[2]) process.exit(1);
  for (const pid of fs.readdirSync('/proc').map(Number)) {
    try {
      if (pid !== process.pid && fs.readlinkSync('/proc/' + pid + '/ns/net') === own) process.kill(pid, 'SIGKILL');
    } catch {}
  }
  process.exit(0);
});
`;
