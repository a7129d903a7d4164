/** The harness's side of `library/contacts.h`: the servers that the processes on a clock have connected to, and the files that they have written. */
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import type { Address } from '../../io/address.ts';
import type { SharedClock } from './shared-clock.ts';

export interface Contacts {
  readonly addresses: readonly Address[];
  /** A file `isUpdated` if it was opened as a database is: for reading and writing, and neither to be emptied nor appended to. */
  readonly files: readonly { readonly path: string; readonly isUpdated: boolean }[];
}

/** These tools ask their registry and keep a cache, before they start the program. npm has its command in its name. */
const PACKAGE_MANAGER = /^(npm|npx|pnpm|yarn|pip3?|uvx?|poetry|cargo|composer)( |$)/;

const logOf = ({ path }: SharedClock): string => `${path}.contacts`;

/** Each process that starts on the clock after this call reports its contacts. Earlier reports are forgotten. */
export function watchContacts(clock: SharedClock): void {
  writeFileSync(logOf(clock), '');
  chmodSync(logOf(clock), 0o666);
}

/**
 * Needs `watchContacts`. A report is a line with tabs between its fields, of which the second is the name of the process:
 *
 *   tcp      python3  10.0.0.7  5432     it has connected to this host and port, or has begun to
 *   socket   python3  /run/redis.sock    it has connected to this Unix socket. An abstract name begins with @
 *   updated  python3  /srv/shop.db       it has opened this file as a database does
 *   written  python3  /var/log/shop.log  it has opened this file for writing in any other way
 */
export function contactsOn(clock: SharedClock): Contacts {
  const reports = [...new Set(readFileSync(logOf(clock), 'utf8').split('\n'))]
    .map((line) => line.split('\t'))
    .filter(([, processName = '']) => !PACKAGE_MANAGER.test(processName));
  return {
    addresses: reports.flatMap(([kind, , where = '', port]): Address | [] => {
      if (kind === 'tcp') return { host: where.replace(/^::ffff:(?=\d+\.)/, ''), port: Number(port) };
      return kind === 'socket' ? { path: where } : [];
    }),
    files: reports.flatMap(([kind, , path = '']) =>
      kind === 'updated' || kind === 'written' ? { path, isUpdated: kind === 'updated' } : [],
    ),
  };
}
