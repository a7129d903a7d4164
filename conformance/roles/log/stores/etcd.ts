/** etcd by its JSON gateway: one transaction that puts a new key, or returns what the key holds. */
import type { Held, Register } from '../decision-log.ts';
import type { Store } from './store.ts';

const LATE_MS = 5_000;

const encoded = (text: string): string => Buffer.from(text).toString('base64');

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
  port: 2379,
  mistakes: {
    serializable: 'reads what its node has, which a node that is cut off from the others does not notice',
    'get-then-put': 'reads the key, and puts it in a second request if it was empty',
  },
  async open(url, id, mistake) {
    const { origin, username, password } = url;
    const headers: Record<string, string> = { 'content-type': 'application/json' };
    const ask = async <T>(path: string, body: object): Promise<T> => {
      const signal = AbortSignal.timeout(LATE_MS);
      const response = await fetch(`${origin}/v3/${path}`, {
        method: 'POST',
        headers,
        body: JSON.stringify(body),
        signal,
      });
      const answer = (await response.json()) as T & { readonly error?: string };
      if (!response.ok) throw new Error(`etcd answers ${response.status}: ${answer.error ?? ''}`);
      return answer;
    };
    if (username !== '') {
      const user = { name: decodeURIComponent(username), password: decodeURIComponent(password) };
      headers.authorization = (await ask<{ readonly token: string }>('auth/authenticate', user)).token;
    }
    const prefix = `finality/${id}`;
    const keyOf = ({ compositeId, compositeDigest }: Register) =>
      encoded(`${prefix}/${compositeDigest}/${compositeId}`);
    const range = (register: Register) =>
      ask<Range>('kv/range', { key: keyOf(register), serializable: mistake === 'serializable' }).then(heldIn);
    const { version } = await ask<{ readonly version: string }>('maintenance/status', {});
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
          compare: [{ key, target: 'CREATE', result: 'EQUAL', create_revision: '0' }],
          success: [{ request_put: put }],
          failure: [{ request_range: { key } }],
        });
        if (succeeded === true) return { outcome: 'won' };
        const { value: found } = heldIn(responses?.[0]?.response_range);
        return { outcome: 'refused', ...(found === 'EMPTY' ? {} : { value: found }) };
      },
      read: range,
      /** `0` is the character after `/`. */
      remove: () => ask('kv/deleterange', { key: encoded(`${prefix}/`), range_end: encoded(`${prefix}0`) }),
      close: async () => {},
      async settings() {
        const { members = [] } = await ask<{ readonly members?: readonly object[] }>('cluster/member/list', {});
        return [
          { name: 'members', value: `${members.length}, which agree before a write is answered` },
          { name: 'fsync', value: 'before every answer, unless it was started with --unsafe-no-fsync' },
        ];
      },
    };
  },
};
