/** In Compose a service has many host names. In an effects file it has one, so the others are replaced where they are used. */
import { name as nameSchema } from '../../file/parts.ts';
import { RESERVED } from '../../reader/system-checks.ts';
import type { Container } from './container.ts';
import { mapValues, type Project } from './project.ts';

const LONGEST_STEM = 28;

/** A variable whose whole value may be a host name. In any other, such as `DB_USER=postgres`, an equal word is none. */
const HOST_VARIABLE = /host|addr|server|broker|endpoint|ur[il]|service$|nodes?$/i;

/** Finds a host name in a URL, before a port, or after `host=` or `-h`. */
function patternOf(host: string): RegExp {
  const name = host.replace(/\W/g, '\\$&');
  const afterSign = String.raw`(?<=//|@|\b(?:host|server)=|\s(?:-h|--host) )${name}(?![\w.@-]|:[^\s/@,]*@)`;
  const beforePort = String.raw`(?<![\w./-])${name}(?=:\d+(?![\w@]))`;
  return new RegExp(`${afterSign}|${beforePort}`, 'gi');
}

export const namesHost = (text: string, host: string, variable = ''): boolean =>
  (text === host && HOST_VARIABLE.test(variable)) || patternOf(host).test(text);

export const callsHost = ({ env, words }: Container, host: string): boolean =>
  namesHost(words.join(' '), host) || Object.entries(env).some(([name, value]) => namesHost(value, host, name));

/** The ports that follow a host name in a text. */
export const portsAfter = (text: string, host: string): readonly number[] =>
  [...text.matchAll(patternOf(host))].flatMap(({ 0: name, index }) => {
    const port = /^:(\d+)/.exec(text.slice(index + name.length))?.[1];
    return port === undefined ? [] : Number(port);
  });

export class HostNames {
  /** The name in the draft, by each host name of the Compose file. */
  private readonly byHost = new Map<string, string>();

  constructor(containers: readonly Container[], { guess }: Project) {
    const isValid = (name: string) => nameSchema.safeParse(name).success;
    const taken = new Set(RESERVED.map((name) => name.toLowerCase()));
    const isFree = (name: string) => isValid(name) && !taken.has(name.toLowerCase());
    const keep = (host: string, name: string) => {
      this.byHost.set(host, name);
      taken.add(name.toLowerCase());
    };
    for (const { name } of containers) if (isFree(name)) keep(name, name);
    for (const container of containers.filter(({ name }) => !this.byHost.has(name))) {
      const name = aliasesOf(container, containers).find(isFree) ?? freeNameLike(container.name, isFree);
      keep(container.name, name);
      guess(
        `${name}: an effects file does not allow its name "${container.name}", so it was renamed, also in variables and commands. Change that host name where your code has it.`,
      );
    }
    for (const container of containers) {
      const name = this.of(container.name);
      const aliases = aliasesOf(container, containers).filter((alias) => alias !== name && !this.byHost.has(alias));
      for (const alias of aliases) this.byHost.set(alias, name);
      if (aliases.length > 0)
        guess(
          `${name}: it is no longer reached as ${aliases.join(' or ')}, so variables and commands now say ${name}. If your code has such a host name, give that name to the service.`,
        );
    }
  }

  of(host: string): string {
    return this.byHost.get(host) ?? host;
  }

  /** The host names that have changed, each with its new name. */
  get changes(): readonly (readonly [host: string, name: string])[] {
    return [...this.byHost].filter(([host, name]) => host !== name);
  }

  /** The container, with the names of the draft in its variables and its command. */
  renamed(container: Container): Container {
    const inText = (text: string, variable: string): string => {
      if (HOST_VARIABLE.test(variable) && this.byHost.has(text)) return this.of(text);
      return this.changes.reduce((now, [host, name]) => now.replace(patternOf(host), name), text);
    };
    const { name, env, words } = container;
    const variableAt = (index: number) => (words[index - 1] ?? '').replace(/^-h$/, 'host');
    const renamedWords = words.map((word, index) => inText(word, variableAt(index)));
    return { ...container, name: this.of(name), env: mapValues(env, inText), words: renamedWords };
  }
}

function aliasesOf({ name, written }: Container, all: readonly Container[]): readonly string[] {
  const networks = Array.isArray(written.networks) ? [] : Object.values(written.networks ?? {});
  const links = all.flatMap((other) => other.written.links ?? []).map((link) => link.split(':'));
  const aliases = [
    written.container_name,
    written.hostname,
    ...networks.flatMap((network) => network?.aliases ?? []),
    ...links.map(([target, alias]) => (target === name ? alias : undefined)),
  ];
  return [...new Set(aliases.flatMap((alias) => alias || []))];
}

function freeNameLike(refused: string, isFree: (name: string) => boolean): string {
  const plain = refused.replace(/[^\w-]/g, '-').slice(0, LONGEST_STEM);
  const stem = /^[A-Za-z]/.test(plain) ? plain : `s-${plain}`;
  let name = isFree(stem) ? stem : `${stem}-service`;
  for (let count = 2; !isFree(name); count += 1) name = `${stem}-service${count}`;
  return name;
}
