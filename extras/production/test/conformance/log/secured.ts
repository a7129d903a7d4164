/** Stores as they are run: only over TLS with a client certificate, and with the password of an ordinary role. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../../../../test/free-port.ts';
import { PASSWORD, portOf, type Servers, type StartedBy } from './servers.ts';

const LOGIN = `app:${encodeURIComponent(PASSWORD)}`;

function urlOf(servers: Servers, scheme: string, plain: StartedBy, path = ''): string {
  const { ca, clientCert, clientKey } = servers.certificates;
  const tls = `sslmode=verify-full&sslrootcert=${ca}&sslcert=${clientCert}&sslkey=${clientKey}`;
  return `${scheme}://${LOGIN}@localhost:${portOf(plain)}${path}?${tls}`;
}

export async function securedPostgres(servers: Servers): Promise<StartedBy & { readonly data: string }> {
  const { ca, cert, key } = servers.certificates;
  const plain = await servers.postgres('ssl=on', `ssl_ca_file=${ca}`, `ssl_cert_file=${cert}`, `ssl_key_file=${key}`);
  const hba = join(plain.data, 'pg_hba.conf');
  writeFileSync(hba, 'hostssl all app 127.0.0.1/32 scram-sha-256 clientcert=verify-ca\n');
  appendFileSync(hba, 'local all app scram-sha-256\n');
  return { ...plain, url: urlOf(servers, 'postgresql', plain, '/postgres') };
}

/** `mysql`: MySQL with its default login, instead of MariaDB. */
export async function securedMysql(servers: Servers, flavor: 'mariadb' | 'mysql'): Promise<StartedBy> {
  const { ca, cert, key } = servers.certificates;
  const tls = [`--ssl-ca=${ca}`, `--ssl-cert=${cert}`, `--ssl-key=${key}`, '--require-secure-transport=ON'];
  const plain = await servers.mysql(flavor, tls, 'ALTER USER app REQUIRE X509;');
  return { ...plain, url: urlOf(servers, 'mysqls', plain, '/test') };
}

export async function securedRedis(servers: Servers, program = 'redis-server'): Promise<StartedBy> {
  const { ca, cert, key } = servers.certificates;
  const user = `--user app on '>${PASSWORD}' '~finality:*' +@all -@dangerous +info '+config|get' --user default off`;
  const tls = `--port 0 --tls-ca-cert-file ${ca} --tls-cert-file ${cert} --tls-key-file ${key}`;
  const plain = await servers.redis('--appendonly yes --appendfsync always', user, tls);
  const start = `${plain.start.replace('redis-server', program)} --tls-port ${portOf(plain)}`;
  return { start, url: urlOf(servers, 'rediss', plain) };
}

/** The first of its two endpoints is down. */
export async function securedEtcd(servers: Servers): Promise<StartedBy> {
  const { ca, cert, key } = servers.certificates;
  const made = await servers.etcd('--bcrypt-cost 4');
  const plain = { ...made, start: made.start.replace('$FINALITY_DATA_DIR', servers.folderFor('etcd')) };
  const { stop } = await servers.running(plain);
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const perm = { permType: 'READWRITE', key: base64('finality/'), range_end: base64('finality0') };
  for (const [path, body] of [
    ...['root', 'app'].flatMap((name) => [
      ['user/add', { name, password: PASSWORD }],
      ['role/add', { name }],
      ['user/grant', { user: name, role: name }],
    ]),
    ['role/grant', { name: 'app', perm }],
    ['enable', {}],
  ]) {
    const url = `http://127.0.0.1:${portOf(plain)}/v3/auth/${path}`;
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(await response.text());
  }
  await stop();
  const tls = `--client-cert-auth --trusted-ca-file ${ca} --cert-file ${cert} --key-file ${key}`;
  return {
    start: `${plain.start.replaceAll(`http://127.0.0.1:${portOf(plain)}`, `https://127.0.0.1:${portOf(plain)}`)} ${tls}`,
    url: urlOf(servers, 'etcd:https', plain).replace('@', `@localhost:${await freePort()},https://`),
  };
}

export async function securedNats(servers: Servers): Promise<StartedBy> {
  const { ca, cert, key } = servers.certificates;
  const tls = `--tlsverify --tlscacert ${ca} --tlscert ${cert} --tlskey ${key}`;
  const plain = await servers.nats(tls, `--user app --pass '${PASSWORD}'`);
  return { ...plain, url: urlOf(servers, 'nats', plain) };
}
