/** How a replica of MariaDB follows its primary. It replays the binary log from the start, so it needs no backup, which would lock the primary's tables. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { DatabaseAccount, Replication } from './engine.ts';

/** With rows in the log, every isolation level can write. Without the trust, a function could not be created unless it is declared deterministic. */
export const PRIMARY_SETTINGS = ['--log-bin=log', '--binlog-format=row', '--log-bin-trust-function-creators'];
/** The primary serves only one replica with each id. A jump of the clock must not end the connection between them. */
export const replicaSettings = (id: number): readonly string[] => [
  `--server-id=${id}`,
  '--read-only',
  '--relay-log=relay',
  '--slave-net-timeout=31536000',
];

/** A replica reaches its primary only by TCP, and the primary has only a socket. So this opens a port that leads there. */
export async function portTo({ address }: DatabaseAccount): Promise<{ readonly port: number; close(): void }> {
  const listener = createServer({ noDelay: true }, (near) => {
    const far = connect(address).unref();
    near.unref().pipe(far).pipe(near);
    near.on('error', () => far.destroy());
    far.on('error', () => near.destroy());
  });
  await once(listener.unref().listen(0, '127.0.0.1'), 'listening');
  return { port: (listener.address() as AddressInfo).port, close: () => listener.close() };
}

/** The statements for the first start of a replica. The program logs in as `root`, who could write there with the revoked rights. */
export const statementsToFollow = (port: number, { user, password }: DatabaseAccount): readonly string[] => [
  `change master to master_host = '127.0.0.1', master_port = ${port}, master_user = '${user}', master_password = '${password}', master_ssl = 0, master_use_gtid = slave_pos, master_heartbeat_period = 0`,
  'start slave',
  'revoke super, read_only admin on *.* from root@localhost',
];

export const MYSQL_REPLICATION: Replication = {
  positionOf: async (primary) => String((await primary.rows('select @@gtid_binlog_pos as position'))[0]?.position),
  async isCatchingUp(replica, position) {
    const [waited] = await replica.rows(`select master_gtid_wait('${position}', 0.05) as result`);
    if (Number(waited?.result) === 0) return false;
    const [{ Last_SQL_Error: error } = {}] = await replica.rows('show slave status');
    if (error) throw new CouldNotRun('harness', `its replay has stopped: ${error}`);
    /** A client may keep a shared lock on the replica for as long as its call is paused. */
    const [{ Status: status } = {}] = await replica.rows('show engine innodb status');
    return !String(status).includes('TRX HAS BEEN WAITING');
  },
  pause: 'stop slave sql_thread',
  resume: 'start slave sql_thread',
};
