// Charges once through the proxy, as the package https-proxy-agent does. It stalls after its first message of TLS, as on a busy machine.
const http = require('node:http');
const tls = require('node:tls');

const UNKNOWN = 75;
const { hostname, port } = new URL(process.env.HTTPS_PROXY);

http
  .request({ hostname, port, method: 'CONNECT', path: 'bank.test:443' })
  .on('connect', (_, socket) => {
    const createConnection = () => {
      const secured = tls.connect({ socket, servername: 'bank.test' });
      for (const until = performance.now() + 300; performance.now() < until;);
      return secured;
    };
    const headers = { host: 'bank.test', 'idempotency-key': 'the only charge' };
    const charge = { method: 'POST', path: '/charges', headers, createConnection };
    http
      .request(charge, (response) => response.resume().on('end', () => process.exit(0)))
      .on('error', () => process.exit(UNKNOWN))
      .end();
  })
  .end();
