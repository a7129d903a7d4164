/** Effects files for the programs of `programs/`, and for the examples. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { HEAD } from '../tested.ts';

export const BASE = { ...HEAD, version: 2, cwd: fileURLToPath(new URL('programs', import.meta.url)) } as const;

export const served = (run: string, env: object) => ({
  ...BASE,
  serve: { run: `node ${run}`, port: 'env:PORT' },
  env,
  actions: { write: { call: 'POST /entries/{order}' } },
});

export const postgres = (columns = 'id text primary key') => ({
  database: { kind: 'postgres', env: 'STORE_URL', setup: `psql $STORE_URL -c "create table entry (${columns})"` },
  books: { entry: { sql: "select id from entry where id = '{order}'" } },
});

export const MARIADB =
  'mariadb --skip-ssl -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name}';

export const mysql = (columns = 'id varchar(99) primary key') => ({
  ...postgres(),
  database: { kind: 'mysql', env: 'STORE_URL', setup: `${MARIADB} -e "create table entry (${columns})"` },
});

export const redis = () => ({
  redis: { env: 'STORE_URL' },
  books: { entry: { run: 'redis-cli -u $STORE_URL keys entry:{order}', count: 'entry:' } },
});

/** The file of an example, with this style. `ports` replaces the usual port of its server. */
export function example(path: string, STYLE: string, ports: Readonly<Record<number, number>> = {}): object {
  const whole = fileURLToPath(new URL(`../../../../examples/${path}.effects.yaml`, import.meta.url));
  const file = parse(
    readFileSync(whole, 'utf8').replace(/\b\d{4,5}\b/g, (port) => String(ports[Number(port)] ?? port)),
  );
  return { ...file, cwd: dirname(whole), passEnv: [], env: { ...file.env, STYLE } };
}
