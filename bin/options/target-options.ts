/** The options that say how a target is started, killed and looked at: without them a run cannot be repeated. */
import { quoted } from '../../reports/index.ts';

const VALUED = [
  'probe',
  'startCmd',
  'killCmd',
  'standby',
  'cutCmd',
  'healCmd',
  'failoverCmd',
  'order',
  'cardKey',
] as const;

export type TargetOptions = { readonly [name in (typeof VALUED)[number]]?: string } & {
  readonly yesSandbox?: boolean;
  readonly header?: readonly string[];
};

/** As a shell reads them; undefined if there are none. */
export function targetOptionsIn(options: TargetOptions): string | undefined {
  const words = VALUED.flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`${flagOf(name)} ${quoted(value)}`];
  });
  const headers = (options.header ?? []).map((line) => `--header ${quoted(line)}`);
  const all = [...(options.yesSandbox === true ? ['--yes-sandbox'] : []), ...words, ...headers];
  return all.length === 0 ? undefined : all.join(' ');
}

const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
