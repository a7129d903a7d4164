/** The weaker guard, on a server that has the databases `shop` and `mysql` beside `copy`. */
import { expect, it } from 'vitest';
import { trespassIn } from '../../../../conformance/roles/effects/database/trespass.ts';

const REFUSED = {
  mysql: [
    'USE`shop`',
    'do 1; use shop',
    'drop schema if exists shop',
    'create or replace database shop',
    '/*!40000 DROP DATABASE IF EXISTS `shop`*/',
    'truncate shop/**/.credits',
    'delete from "shop".credits',
    'rename table a to shop.a',
    'update shop, shop.credits set a = 1',
    'insert into shop.credits select * from shop',
    'select shop.clear() from shop',
    "set @s = 'delete from shop.credits'",
    "set @s = concat('drop database ', @name)",
    'delete from mysql.user',
    "drop user if exists tester, 'app'@'%'",
    "grant all on copy.* to 'app'@'%' identified by 'x'",
    'revoke all on *.* from app',
    'set global read_only = 1',
  ],
  postgres: [
    'DROP /* it */ DATABASE "shop"',
    'revoke all on database copy, shop from public',
    'alter database copy rename to other',
    "do $$ begin execute format('alter database %I set a.b = 1', 'shop'); end $$",
    "select dblink_exec('dbname=shop', 'truncate credits')",
    "select pg_terminate_backend(pid) from pg_stat_activity where datname = 'shop'",
    'drop owned by boss',
    "alter role app password 'test'",
    'alter role tester in database shop set a.b = 1',
    'revoke staff from app',
    "copy a to program 'dropdb shop'",
    'alter system set fsync = off',
  ],
};
const PASSED = {
  mysql: [
    'use `copy`',
    'alter database character set latin1',
    'select shop.id, shop.name from shop where shop.id = 1',
    'update `shop` set a = 1, `shop`.`b` = 2',
    "insert into notes values ('ann@shop.test; use shop; drop database shop') -- shop.credits",
    'select * from workshop.a use index (b)',
    'select 1 from mysql.time_zone',
  ],
  postgres: [
    'create table shop.credits ()',
    'drop schema shop',
    "do $$ begin raise 'not found in database for %', 1; raise 'error on database write'; end $$",
    "alter role tester password 'app'",
    'alter role app in database copy set a.b = 1',
    'revoke all on credits from app',
    'alter database copy set a.b = 1',
    "do $$ begin execute format('alter database %I set a.b = 1', current_database()); end $$",
    'select * from program',
  ],
};

it.each(['mysql', 'postgres'] as const)('in %s it refuses what reaches beyond the copy, and only that', (kind) => {
  const isRefused = (sql: string) => trespassIn(sql, kind, 'copy', ['shop', 'mysql'], ['app']) !== undefined;
  expect([...REFUSED[kind], ...PASSED[kind]].filter(isRefused)).toEqual(REFUSED[kind]);
});
