/** On the user's server: no other database changes, a copy equals its template, and nothing is left. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DatabaseServer } from '../../../../../conformance/harness/stores/server.ts';
import { prefixOf } from '../../../../../conformance/harness/stores/tenancy.ts';
import { KINDS, usersServer } from '../../../../../extras/effects/test/database/servers.ts';
import { fileOf, flat, HEAD, only, tester } from '../../../../../extras/effects/test/tested.ts';

const { tested, written } = tester();
const SERVERS = { postgres: await usersServer('postgres'), mysql: await usersServer('mysql') };
const TABLE = 'create table if not exists credits (id varchar(40) primary key);';
const WEAKER = 'the guard of your other databases was weaker';
const DIALECTS = {
  postgres: {
    client: 'psql -q {database.url}',
    credit: "insert into credits values ('{order}') on conflict do nothing",
    needsMore: 'set session_replication_role = replica;',
    harms:
      'alter database shop set work_mem = 99; drop database if exists shop with (force); create database shop;\n\\connect shop\n',
    computed: "do $$ begin execute 'alter data' || 'base sh' || 'op set work_mem = 99'; end $$;",
    clerk: (password: string) =>
      `create role clerk login createdb password '${password}'; alter database shop owner to clerk`,
    setting: {
      read: 'show statement_timeout',
      change: "alter role all set statement_timeout = '1h'",
      hidden: "do $$ begin execute replace('alter r#le all set lock_timeout = 999999', '#', 'o'); end $$",
      undo: 'alter role all reset all',
    },
    withTls: 'select 1 / count(*) from pg_stat_ssl where ssl and pid = pg_backend_pid()',
  },
  mysql: {
    client:
      'mariadb --no-defaults --skip-ssl -f -h{database.host} -P{database.port} -u{database.user} -p{database.password}',
    credit: "insert ignore into credits values ('{order}')",
    needsMore: 'set sql_log_bin = 0;',
    harms:
      'delete from `shop` . credits; /*!40000 drop database shop */;\ndelimiter //\ndo 1; use shop; drop table credits//\ndelimiter ;\n',
    computed: "execute immediate concat('delete from sh', 'op.credits');",
    clerk: (password: string) => `create user clerk identified by '${password}'; grant all on *.* to clerk`,
    setting: {
      read: 'select @@global.max_statement_time',
      change: 'set @a = 1, global max_statement_time = 3600',
      hidden: "execute immediate replace('set gl#bal max_statement_time = 999', '#', 'o')",
      undo: 'set global max_statement_time = 0',
    },
    withTls:
      "select (select 1 union select 2 from information_schema.session_status where variable_name = 'ssl_cipher' and variable_value = '')",
  },
};

describe.each(KINDS)('on %s', (kind) => {
  const [users, { client, credit, needsMore, harms, computed, clerk, withTls, setting }] = [
    SERVERS[kind],
    DIALECTS[kind],
  ];
  const database = { kind, server: 'env:TEST_SERVER' };
  const send = (sql: string) => `${client.replace(' -f', '')} ${kind === 'mysql' ? '-e' : '-c'} "${sql}"`;

  /** Tests a right script. Whatever it ends with, `shop` is as it was. */
  async function harmless(setup: string, url = users.url(), changes: object = {}, login: object = {}) {
    vi.stubEnv('TEST_SERVER', url);
    const before = users.dump('shop');
    const { exitCode, text } = await tested({
      ...HEAD,
      version: 2,
      run: `${send(credit)} || exit 75`,
      database: { ...database, ...login, setup: `${client} < ${written(setup + TABLE, 'setup.sql')} || true` },
      effects: { credit: { list: { sql: "select id from credits where id = '{order}'" } } },
      ...only('reply-lost'),
      ...changes,
    });
    expect(users.dump('shop')).toBe(before);
    expect(await users.leftovers()).toEqual([]);
    expect(text).not.toContain(users.password);
    return { text: flat(text), ending: [exitCode, flat(text).includes(WEAKER) ? 'by text' : 'by login'] };
  }

  const widely = (setup: string, url = users.url(), changes: object = {}) =>
    harmless(setup, url, changes, { useServerLogin: true });

  function guest(login: object = {}): DatabaseServer {
    vi.stubEnv('TEST_SERVER', users.url());
    const server = new DatabaseServer({ ...database, ...login }, users.parent);
    onTestFinished(() => server.close());
    return server;
  }

  it('the server refuses a setup that reaches another database, also by a computed name', async () => {
    const { ending, text } = await harmless(harms + computed);
    expect(ending, text).toEqual([0, 'by login']);
    expect(text).toContain('it reaches the database shop');
  });

  it('a setup that needs more rights ends the test, which names the statement and the ways out', async () => {
    const { ending, text } = await harmless(needsMore + harms + computed);
    expect(ending, text).toEqual([2, 'by login']);
    expect(text).toMatch(
      /the statement `set (session_replication_role|sql_log_bin) = .*` needs more than rights on the copy/,
    );
    expect(text).toMatch(/remove "server".*"useServerLogin": true/);
  });

  it('a program that needs more rights gets none either', async () => {
    const run = `${send(needsMore)}; ${send(computed.replaceAll('$', '\\$'))}; ${send(credit)} || exit 75`;
    const { ending, text } = await harmless('', users.url(), { run });
    expect([ending, text]).toEqual([[2, 'by login'], expect.stringContaining('needs more than rights on the copy')]);
  });

  it('a program that logs in as the user by itself is stopped at its first statement', async () => {
    const asUser = `${kind}://${users.user}:${users.password}@{database.host}:{database.port}/{database.name}`;
    const run = send(computed.replaceAll('$', '\\$'))
      .replace('{database.url}', asUser)
      .replace('{database.user}', users.user)
      .replace('{database.password}', users.password);
    const { ending, text } = await harmless('', users.url(), { run });
    expect([ending[0], text]).toEqual([2, expect.stringContaining('did not log in as {database.user}')]);
  });

  it('with useServerLogin, a setup gets more rights, under the weaker guard', async () => {
    const { ending, text } = await widely(needsMore + harms);
    expect(ending, text).toEqual([0, 'by text']);
  });

  if (kind === 'postgres')
    it('row security hides no more from the login than from the user', async () => {
      const { ending, text } = await harmless(
        `${TABLE} alter table credits enable row level security, force row level security;`,
      );
      expect(ending, text).toEqual([0, 'by login']);
    });

  if (kind === 'mysql')
    it('with useServerLogin, a program may read the catalog', async () => {
      const run = `${send(`select 1 from mysql.time_zone; ${credit}`)} || exit 75`;
      const { ending, text } = await widely('', users.url(), { run });
      expect(ending, text).toEqual([0, 'by text']);
    });

  it('a setup may make its own login, also again, but not change one that was there before', async () => {
    users.run('create user app', 'shop');
    const rename = kind === 'mysql' ? 'rename user app to gone;' : 'alter user app rename to gone;';
    const setup = `drop user if exists tester; create user tester; ${rename}`;
    const [first, second] = [await widely(setup), await widely(setup)];
    expect(first.text).toContain('your server changed during the run, and stays so: the login tester was added');
    for (const { ending, text } of [first, second]) {
      expect(ending, text).toEqual([0, 'by text']);
      expect(text.match(/reaches the login \w+/g)).toEqual(['reaches the login app']);
    }

    users.run('grant select on credits to tester', 'shop');
    expect((await widely(`${needsMore} drop user tester;`)).text).toContain('reaches the login tester');
    users.run('revoke select on credits from tester', 'shop');
  });

  it('a setting for all logins is refused', async () => {
    const before = await users.rows(setting.read);
    const { ending, text } = await widely(`${needsMore} ${setting.change};`);
    expect([ending, await users.rows(setting.read)], text).toEqual([[0, 'by text'], before]);
    expect(text).toContain('a statement was refused');
    expect(text).not.toContain('your server changed');
  });

  it('a change that no text shows is reported, also if the program makes it', async () => {
    onTestFinished(() => void users.run(setting.undo, 'shop'));
    const run = `${send(`${setting.hidden}; ${credit}`.replaceAll('$', '\\$'))} || exit 75`;
    const { text } = await widely(needsMore, users.url(), { run });
    expect(text).toMatch(/your server changed during the run, and stays so: the setting \w+ .*was (added|changed)/);
  });

  it('a user who can make no login must ask for the weaker guard', async () => {
    users.run(clerk(users.password), 'shop');
    const unasked = await harmless(harms, users.url('shop', 'clerk'));
    expect([unasked.ending[0], unasked.text]).toEqual([2, expect.stringContaining('could not make a login')]);
    const { ending, text } = await widely(harms, users.url('shop', 'clerk'));
    expect(ending, text).toEqual([0, 'by text']);
  });

  it('a user who is no superuser, but can make a login, gets the strong guard', async () => {
    const rights = {
      postgres: `create role chief login createdb createrole password '${users.password}'`,
      mysql: `create user chief identified by '${users.password}'; grant create user on *.* to chief; grant all on \`%\`.* to chief with grant option`,
    };
    users.run(rights[kind], 'shop');
    const { ending, text } = await harmless(harms + computed, users.url('shop', 'chief'));
    expect(ending, text).toEqual([0, 'by login']);
  });

  const harm = kind === 'mysql' ? "insert into shop.credits values ('d')" : 'alter database shop set work_mem = 99';
  it.each([
    ['a program', '', { run: send(harm) }],
    ['a query of the file', '', { effects: { credit: { list: { sql: harm } } } }],
    ['a query under the weaker guard', needsMore, { effects: { credit: { list: { sql: harm } } } }],
  ])('%s that writes to another database is not judged', async (_, setup, changes) => {
    const { ending, text } = await (setup === '' ? harmless : widely)(setup, users.url(), changes);
    expect([ending[0], text]).toEqual([2, expect.stringContaining('it reaches the database shop')]);
  });

  it('?host= names a socket, and a parameter without effect is named', async () => {
    const { ending, text } = await harmless(
      '',
      `${kind}://${users.user}:${users.password}@/shop?host=${users.socket}&port=${users.port}&pool=3`,
    );
    expect(ending, text).toEqual([0, 'by login']);
    expect(text).toContain('had no effect: pool');
  });

  it.each([
    ['require', 0],
    ['prefer', 0],
    ['verify-ca&sslrootcert=FILE', 0],
    ['verify-full&sslrootcert=FILE&host=localhost', 0],
    ['verify-full&sslrootcert=FILE', 2],
    ['verify-ca', 2],
    ['requier', 2],
    ['disable', 1],
  ])('with ?sslmode=%s, a program that needs TLS at the server ends with %i', async (mode, exitCode) => {
    const url = `${users.url()}?sslmode=${mode.replace('FILE', users.certificate)}`;
    const { ending, text } = await harmless('', url, { run: `${send(`${credit}; ${withTls}`)} || exit 75` });
    expect(ending[0], text).toBe(exitCode);
  });

  it('a copy has the dump of what the setup left', async () => {
    const server = guest({ useServerLogin: true });
    let left = '';
    const copy = await server.copyOfFirst(async (template) => {
      users.run(readFileSync(new URL(`${kind}.sql`, import.meta.url), 'utf8'), template);
      left = users.dump(template);
    });
    expect(left).toMatch(/trigger/i);
    expect(users.dump(copy)).toBe(left);
  });

  it('what the setup has set decides the verdict, and a view of a view is there', async () => {
    const views =
      'create view m as select id from credits; create view a as select id from m; create view z as select id from m;';
    const { ending, text } =
      kind === 'mysql'
        ? await harmless(
            `${TABLE}${views} create table cents (n smallint); create procedure pay() insert into cents values (90000);`,
            users.url(),
            { run: send(`call pay(); ${credit}`) },
          )
        : await harmless('alter database :DBNAME set default_transaction_read_only = on;');
    expect(ending, text).toEqual([1, 'by login']);
    expect(text).toMatch(/1264|25006|read-only/);
  });

  it('a server is reused, and meets its rivals, under the login of the harness', async () => {
    vi.stubEnv('TEST_SERVER', users.url());
    const wallet = fileOf('wallet');
    const { exitCode, text } = await tested({
      ...wallet,
      env: { STYLE: 'mark-in-transaction' },
      database: { ...wallet.database, ...database },
      limits: { settleMs: 50, rivalMs: 20_000 },
      ...only('rival'),
    });
    expect([exitCode, flat(text).includes(WEAKER)], text).toEqual([0, false]);
  });

  it('removes what a dead search left, but nothing of a living one and no name that only looks alike', async () => {
    await guest().copy(async () => {});
    const [dead, alike] = [prefixOf('0'.repeat(12)), `finality_${'0'.repeat(20)}_1`];
    await users.rows(`create database ${alike}`);
    onTestFinished(async () => void (await users.rows(`drop database ${alike}`)));
    const before = await users.leftovers();
    users.run(`create database ${dead}_1; create user ${dead}`, 'shop');
    const next = guest();
    await next.account();
    await next.close();
    expect((await users.leftovers()).sort()).toEqual(before.sort());
  });
});

it.each([
  ['mysql', 'select 1000000000000000001 as id, count(*) as n'],
  ['postgres', `select '1000000000000000001'::jsonb as id, '1'::json as n`],
] as const)('a long integer from %s keeps its digits', async (kind, query) => {
  expect(JSON.stringify(await SERVERS[kind].rows(query))).toBe('[{"id":"1000000000000000001","n":1}]');
});
