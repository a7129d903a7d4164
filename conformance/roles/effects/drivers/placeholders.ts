/** What is new in every run: the values of placeholders, and a text without them. */
import { type Spec, variableOf } from '../file/spec.ts';
import { urlOf } from '../sandbox/environment.ts';
import type { Deployment } from './deployment.ts';

interface Named {
  readonly spec: Spec;
  readonly deployment: Deployment;
  readonly here: string;
  readonly order: string;
  readonly nonce: string;
}

export function valueIn({ spec, deployment: { stores, site, dir }, here, order }: Named, name: string): unknown {
  const store = stores.find(({ member }) => name.startsWith(`${member}.`));
  if (store !== undefined) return store.value(name);
  if (name.endsWith('.url') && site.ports.has(name.slice(0, -4))) return urlOf(site, name.slice(0, -4));
  if (name === 'schedule' && spec.version > 1) return order;
  if (name.startsWith('env.') && spec.version > 1) return variableOf(spec, name.slice(4));
  return new Map<string, unknown>(Object.entries({ order, dir, here, port: site.programPort })).get(name);
}

export const scrubbedIn = ({ deployment, nonce }: Named, text: string): string =>
  text
    .replaceAll(deployment.dir, '{dir}')
    .replace(/finality_[\da-f]{20}_\d+/g, '{database.name}')
    .replace(/finality_[\da-f]{20}/g, '{database.user}')
    .replace(new RegExp(`${nonce.toUpperCase()}(?=[A-Z]{4,5}\\d)`, 'g'), '')
    .replaceAll(`_${nonce}`, '')
    .replaceAll(nonce, '1')
    .replace(/(?<=127\.0\.0\.1:)\d+/g, 'PORT');
