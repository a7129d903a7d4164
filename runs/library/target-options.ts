/** The options that say how a target is started, killed and looked at: without them a run cannot be repeated. */

import { type HooksOptions, hooksOptionsIn } from '../../harness/hooks-options.ts';
import { quoted } from '../../reports/index.ts';
import { withoutValue } from '../secrets.ts';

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
  'allowOrigin',
  'leftStanding',
] as const;

export type TargetOptions = HooksOptions & { readonly [name in (typeof VALUED)[number]]?: string } & {
  /** Needed for a target behind HTTP: says that it is no production system. */
  readonly yesSandbox?: boolean;
  /** Each kill is also a loss of power in the data folder. */
  readonly powerLoss?: boolean;
  /** `Name: value`, for every request to an agent. */
  readonly headers?: readonly string[];
};

/** The texts that may hold a password. */
export const commandsIn = (options: TargetOptions): readonly string[] => {
  const { database, provider } = options;
  const ofHooks = [database, Object(database).setup, provider, Object(provider).run].filter(
    (each) => typeof each === 'string',
  );
  return [...VALUED.flatMap((name) => options[name] ?? []), ...ofHooks];
};

/** The flags that let the harness bring about more faults, or judge more. */
export const meansIn = (options: TargetOptions): readonly string[] => [
  ...VALUED.filter((name) => /Cmd$|^(standby|cardKey)$/.test(name) && options[name] !== undefined).map(flagOf),
  ...(options.powerLoss === true ? [flagOf('powerLoss')] : []),
  ...(options.leftStanding === 'fail' ? ['--left-standing fail'] : []),
  ...hooksOptionsIn(options).filter((name) => name !== 'replicas' || options.replicas !== 1),
  ...(typeof options.provider === 'object' ? ['a service that the test starts'] : []),
  ...(typeof options.database === 'object' ? ['a database server that the test starts'] : []),
];

/** As a shell reads them; undefined if there are none. Secrets are hidden first, so that the quotes stay whole. */
export function targetOptionsIn(options: TargetOptions, conceal = (text: string): string => text): string | undefined {
  const words = VALUED.flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`${flagOf(name)} ${quoted(conceal(value))}`];
  });
  const headers = (options.headers ?? []).map((line) => `--header ${quoted(withoutValue(line))}`);
  const switches = (['yesSandbox', 'powerLoss'] as const).filter((name) => options[name] === true).map(flagOf);
  const all = [...switches, ...words, ...headers];
  return all.length === 0 ? undefined : all.join(' ');
}

const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

const REPEATED: readonly string[] = [...VALUED, 'yesSandbox', 'powerLoss', 'level', 'callTimeout', 'workflow'];

/** The options that a regression test needs too, as the library takes them, without secrets. */
export function optionsToRepeat(options: TargetOptions, conceal: (text: string) => string): Record<string, unknown> {
  const given = Object.entries(options).filter(([name, value]) => REPEATED.includes(name) && value !== undefined);
  return {
    ...Object.fromEntries(given.map(([name, value]) => [name, typeof value === 'string' ? conceal(value) : value])),
    ...(options.headers && { headers: options.headers.map(withoutValue) }),
  };
}
