/**
 * Implements the decision log on etcd, through its JSON gateway, which takes keys and values in base64. A write is one transaction that puts a new key, or
 * returns what the key holds. The suite tests `write` and `read`, also with a `mistake`. Production uses `lasting`, which checks the log's identity in the
 * same transaction. The layout of the keys is that of users' stored data.
 */

import { sleep } from '../../../conformance/io/clock.ts';
import type { Held, Register, Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { EtcdGateway } from './etcd-gateway.ts';
import {
  checkedSetting,
  closingOnError,
  IDENTITY_REGISTER,
  messageOf,
  type Store,
  unreadableSetting,
} from './store.ts';

const encoded = (text: string): string => Buffer.from(text).toString('base64');
const isNew = (key: string): object => ({ key, target: 'CREATE', result: 'EQUAL', create_revision: '0' });

interface Range {
  readonly kvs?: readonly { readonly value: string }[];
}
interface Txn {
  readonly succeeded?: boolean;
  readonly responses?: readonly { readonly response_range?: Range }[];
}

const heldIn = (range: Range | undefined): Held => {
  const [first] = range?.kvs ?? [];
  return first === undefined ? { value: 'EMPTY' } : (JSON.parse(Buffer.from(first.value, 'base64').toString()) as Held);
};

export const ETCD: Store = {
  title: 'etcd',
  schemes: ['etcd', 'etcds'],
  port: 2379,
  transports: ['disable'],
  mistakes: {
    serializable: 'reads what its node has, which a node that is cut off from the others does not notice',
    'get-then-put': 'reads the key, and puts it in a second request if it was empty',
  },
  async open(connection, id, mistake) {
    const gateway = new EtcdGateway(connection);
    const ask = <T>(path: string, body: object) => gateway.ask<T>(path, body);
    const prefix = `finality/${id}`;
    const keyOf = ({ compositeId, compositeDigest }: Register) =>
      encoded(`${prefix}/${compositeDigest}/${compositeId}`);
    const range = (register: Register) =>
      ask<Range>('kv/range', { key: keyOf(register), serializable: mistake === 'serializable' }).then(heldIn);
    const version = await closingOnError(
      () => gateway.close(),
      async () => {
        /** This read shows that the node has a quorum, and that the user may read there. */
        await ask('kv/range', { key: encoded(`${prefix}/`) });
        return (JSON.parse(await gateway.get('version')) as { readonly etcdserver: string }).etcdserver;
      },
    );
    return {
      version,
      namespace: `the keys ${prefix}/*`,
      async write(register, value, { name }) {
        const key = keyOf(register);
        const put = { key, value: encoded(JSON.stringify({ value, writer: name })) };
        if (mistake === 'get-then-put') {
          const { value: before } = await range(register);
          if (before !== 'EMPTY') return { outcome: 'refused', value: before };
          await ask('kv/put', put);
          return { outcome: 'won' };
        }
        const { succeeded, responses } = await ask<Txn>('kv/txn', {
          compare: [isNew(key)],
          success: [{ request_put: put }],
          failure: [{ request_range: { key } }],
        });
        if (succeeded === true) return { outcome: 'won' };
        const { value: found } = heldIn(responses?.[0]?.response_range);
        return { outcome: 'refused', ...(found === 'EMPTY' ? {} : { value: found }) };
      },
      read: range,
      lasting: {
        async read(register) {
          const success = [register, IDENTITY_REGISTER].map((each) => ({ request_range: { key: keyOf(each) } }));
          const { responses: [own, named] = [] } = await ask<Txn>('kv/txn', { success });
          return { held: heldIn(own?.response_range), identity: heldIn(named?.response_range).writer };
        },
        async write(register, entry, identity) {
          const key = keyOf(register);
          const named = encoded(JSON.stringify({ value: 'ABORT', writer: identity }));
          const isSame = { key: keyOf(IDENTITY_REGISTER), target: 'VALUE', result: 'EQUAL', value: named };
          const compare = [isNew(key), identity === undefined ? isNew(isSame.key) : isSame];
          const success = [{ request_put: { key, value: encoded(JSON.stringify(entry)) } }];
          return (await ask<Txn>('kv/txn', { compare, success })).succeeded === true;
        },
      },
      /** `0` is the character after `/`. */
      remove: () => ask('kv/deleterange', { key: encoded(`${prefix}/`), range_end: encoded(`${prefix}0`) }),
      close: async () => gateway.close(),
      settings: async () => [await fsyncOf(gateway, encoded(`${prefix}/probe`))],
    };
  },
};

/** The metrics are polled, since a follower may confirm a write that the others have synced before it has. */
const POLLS = 10;
const POLL_MS = 100;

/** `--unsafe-no-fsync` is shown nowhere, but the count of syncs in the metrics stands still during a write. */
async function fsyncOf(gateway: EtcdGateway, key: string): Promise<Setting> {
  const syncs = async () => {
    const [, count] = /^etcd_disk_wal_fsync_duration_seconds_count (\S+)/m.exec(await gateway.get('metrics')) ?? [];
    if (count === undefined) throw new Error('its metrics do not count syncs');
    return Number(count);
  };
  try {
    const before = await syncs();
    await gateway.ask('kv/put', { key, value: '' });
    for (let look = 0; look < POLLS; look++, await sleep(POLL_MS))
      if ((await syncs()) > before) return { name: 'fsync', value: 'this node syncs its writes' };
  } catch (error) {
    return unreadableSetting('fsync', messageOf(error), 'name a node that serves /metrics at its client port');
  }
  return checkedSetting(
    'fsync',
    'off',
    true,
    'a power failure can lose every decision',
    'start etcd without --unsafe-no-fsync',
  );
}
