/**
 * Orders, folders, ports and database names are new in every run. `placeholderValueIn` gives their values for the file's placeholders.
 * `withoutRunSpecificValues` does the reverse, and takes them out of a text, so that reports and fault points read the same in every run.
 */

import { type Spec, variableOf } from '../../../conformance/harness/effects-file/spec.ts';
import { asText } from '../../../conformance/io/values.ts';
import { urlOf } from '../sandbox/environment.ts';
import type { Instance } from '../sandbox/instance.ts';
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

/** Returns the value of a placeholder, or undefined if the run has none. `name` has no braces, as in `order`, `database.url` or `bank.url`. */
export function placeholderValueIn({ spec, deployment, here, order }: RunNames, name: string): unknown {
  const { stores, site, dir, front } = deployment;
  const [, owner = '', part = ''] = /^([^.]+)\.(.+)$/.exec(name) ?? [];
  const store = stores.find(({ service }) => service.name === owner);
  if (store !== undefined) return store.value(part);
  if (part === 'url' && site.ports.has(owner)) return urlOf(site, owner);
  const [instance] = deployment.replicasOf(owner);
  if (instance !== undefined) return valueOfService(instance, part, deployment);
  if (name === 'schedule') return order;
  if (name.startsWith('env.')) return variableOf(spec, name.slice('env.'.length));
  return new Map<string, unknown>(Object.entries({ order, dir, here, port: front.host.port })).get(name);
}

function valueOfService({ service, dir, host: own }: Instance, part: string, { site }: Deployment): unknown {
  if (part === 'dir') return dir;
  if (service.kind !== 'server' || service.run === undefined) return part === 'port' ? own.port : undefined;
  const { host, port } = site.topology.relayAddressOf(service.name);
  return new Map<string, unknown>(Object.entries({ url: `http://${host}:${port}`, host, port })).get(part);
}

/** A shorter value, or a number, may be in a text by chance. */
const IDENTIFYING = /^(?!\d+$).{8}/;

/** Replaces each value that a set-up step has saved by `keep` with its name, as `{cart}`. */
export function withKeptNames(text: string, kept: Iterable<readonly [name: string, value: unknown]>): string {
  let named = text;
  for (const [name, value] of kept) {
    const spelling = asText(value) ?? '';
    if (!IDENTIFYING.test(spelling)) continue;
    named = named.replaceAll(spelling, `{${name}}`).replaceAll(encodeURIComponent(spelling), `{${name}}`);
  }
  return named;
}

/**
 * With the nonce `3fa9c01b7e`, the order `order-3fa9c01b7ea` becomes `order-1a`, and the id `charge_3fa9c01b7e_1` becomes
 * `charge_1`. The nonce is also removed from ids in capitals, such as those of the PayPal preset.
 */
export const withoutRunSpecificValues = ({ deployment, nonce }: RunNames, text: string): string =>
  text
    .replaceAll(deployment.dir, '{dir}')
    .replace(/finality_[\da-f]{20}_\d+/g, '{database.name}')
    .replace(/finality_[\da-f]{20}/g, '{database.user}')
    .replace(new RegExp(`${nonce.toUpperCase()}(?=[A-Z]{4,5}\\d)`, 'g'), '')
    .replaceAll(`_${nonce}`, '')
    .replaceAll(nonce, '1')
    .replace(/(?<=127\.0\.0\.1:)\d+/g, 'PORT');
