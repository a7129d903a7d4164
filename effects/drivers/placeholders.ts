/**
 * Orders, folders, ports and database names are new in every run. `valueIn` gives their values for the file's placeholders.
 * `scrubbedIn` does the reverse, and takes them out of a text, so that reports and fault points read the same in every run.
 */
import { type Spec, variableOf } from '../file/spec.ts';
import { urlOf } from '../sandbox/environment.ts';
import type { Deployment } from './deployment.ts';

interface RunNames {
  readonly spec: Spec;
  readonly deployment: Deployment;
  /** The folder of the effects file. */
  readonly here: string;
  readonly order: string;
  /** The random part of the run's names and ids. */
  readonly nonce: string;
}

/**
 * `name` is a placeholder without its braces, such as `order`, `database.url` or `bank.url`. Undefined if the run has no such
 * value.
 */
export function valueIn({ spec, deployment: { stores, site, dir }, here, order }: RunNames, name: string): unknown {
  const store = stores.find(({ member }) => name.startsWith(`${member}.`));
  if (store !== undefined) return store.value(name);
  const service = name.endsWith('.url') ? name.slice(0, -'.url'.length) : undefined;
  if (service !== undefined && site.ports.has(service)) return urlOf(site, service);
  if (name === 'schedule' && spec.version > 1) return order;
  if (name.startsWith('env.') && spec.version > 1) return variableOf(spec, name.slice('env.'.length));
  return new Map<string, unknown>(Object.entries({ order, dir, here, port: site.programPort })).get(name);
}

/**
 * With the nonce `3fa9c01b7e`, the order `order-3fa9c01b7ea` becomes `order-1a`, and the id `charge_3fa9c01b7e_1` becomes
 * `charge_1`. The nonce is also removed from ids in capitals, such as those of the PayPal preset.
 */
export const scrubbedIn = ({ deployment, nonce }: RunNames, text: string): string =>
  text
    .replaceAll(deployment.dir, '{dir}')
    .replace(/finality_[\da-f]{20}_\d+/g, '{database.name}')
    .replace(/finality_[\da-f]{20}/g, '{database.user}')
    .replace(new RegExp(`${nonce.toUpperCase()}(?=[A-Z]{4,5}\\d)`, 'g'), '')
    .replaceAll(`_${nonce}`, '')
    .replaceAll(nonce, '1')
    .replace(/(?<=127\.0\.0\.1:)\d+/g, 'PORT');
