/**
 * Works out the host names of each service, and finds them in texts such as `postgres://db:5432/shop`. The other files of this folder use that to see which
 * service calls which, and at which port.
 */
import { name as nameSchema } from '../../../../conformance/harness/effects-file/parts.ts';
import { RESERVED_SERVICE_NAMES } from '../../../../conformance/harness/effects-file/reader/system-checks.ts';
import { hostName } from '../../../../conformance/harness/effects-file/system-schema.ts';
import type { Container } from './container.ts';
import type { Project } from './project.ts';

/** A new name for a service is cut to this length before a suffix is added. */
const LONGEST_STEM = 28;

/** This matches the name of a variable whose whole value may be a host name. In any other, such as `DB_USER=postgres`, an equal word is no host name. */
const HOST_VARIABLE = /host|addr|server|broker|endpoint|ur[il]|service$|nodes?$/i;

/** Finds a host name in a URL, before a port, or after `host=` or `-h`. */
function patternOf(host: string): RegExp {
  const name = RegExp.escape(host);
  const afterSign = String.raw`(?<=//|@|\b(?:host|server)=|\s(?:-h|--host) )${name}(?![\w.@-]|:[^\s/@,]*@)`;
  const beforePort = String.raw`(?<![\w./-])${name}(?=:\d+(?![\w@]))`;
  return new RegExp(`${afterSign}|${beforePort}`, 'gi');
}

export const namesHost = (text: string, host: string, variable = ''): boolean =>
  (text === host && HOST_VARIABLE.test(variable)) || patternOf(host).test(text);

export const hostsOf = ({ name, aliases }: Container): readonly string[] => [name, ...aliases];

export const callsHost = ({ env, words }: Container, callee: Container): boolean =>
  hostsOf(callee).some(
    (host) =>
      namesHost(words.join(' '), host) || Object.entries(env).some(([name, value]) => namesHost(value, host, name)),
  );

/** Returns the ports that follow a host name in a text. */
export const portsAfter = (text: string, host: string): readonly number[] =>
  [...text.matchAll(patternOf(host))].flatMap(({ 0: name, index }) => {
    const port = /^:(\d+)/.exec(text.slice(index + name.length))?.[1];
    return port === undefined ? [] : Number(port);
  });

/** Gives each container its aliases. A name that an effects file does not allow, such as `wallet.api`, becomes one of them. */
export function withHostNames(containers: readonly Container[], { guess }: Project): readonly Container[] {
  const isAllowed = (name: string) =>
    nameSchema.safeParse(name).success && !RESERVED_SERVICE_NAMES.includes(name.toLowerCase());
  /** A host name has no case, and belongs to the first container that has it. */
  const owners = new Map<string, Container>();
  const claim = (host: string, container: Container): boolean => {
    if (!owners.has(host.toLowerCase())) owners.set(host.toLowerCase(), container);
    return owners.get(host.toLowerCase()) === container;
  };
  for (const container of containers) claim(container.name, container);
  return containers.map((container) => {
    const isFree = (name: string) => isAllowed(name) && claim(name, container);
    const name = isFree(container.name) ? container.name : freeNameLike(container.name, isFree);
    const hosts = new Map(
      [container.name, ...aliasesOf(container, containers)].map((host) => [host.toLowerCase(), host]),
    );
    hosts.delete(name.toLowerCase());
    const aliases = [...hosts.values()].filter((host) => {
      const isUsable = hostName.safeParse(host).success && !/^localhost$/i.test(host) && claim(host, container);
      if (!isUsable)
        guess(`${name}: the host name "${host}" is taken or not valid. Let the others call it as ${name}.`);
      return isUsable;
    });
    return { ...container, name, aliases };
  });
}

export function ownAliasesOf(written: Container['written']): readonly string[] {
  const networks = Array.isArray(written.networks) ? [] : Object.values(written.networks ?? {});
  const aliases = [written.container_name, written.hostname, ...networks.flatMap((network) => network?.aliases ?? [])];
  return aliases.flatMap((alias) => alias || []);
}

function aliasesOf({ name, written }: Container, all: readonly Container[]): readonly string[] {
  const links = all.flatMap((other) => other.written.links ?? []).map((link) => link.split(':'));
  return [...ownAliasesOf(written), ...links.flatMap(([target, alias]) => (target === name && alias) || [])];
}

function freeNameLike(refused: string, isFree: (name: string) => boolean): string {
  const plain = refused.replace(/[^\w-]/g, '-').slice(0, LONGEST_STEM);
  const stem = /^[A-Za-z]/.test(plain) ? plain : `s-${plain}`;
  let name = isFree(stem) ? stem : `${stem}-service`;
  for (let count = 2; !isFree(name); count += 1) name = `${stem}-service${count}`;
  return name;
}
