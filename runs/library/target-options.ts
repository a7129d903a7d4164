/**
 * Declares the options that say how a target is started, killed and observed. A failure cannot be repeated without them, so this file also
 * writes them back, without secrets: as flags for a command (`targetOptionsIn`), or as values for a regression test (`optionsToRepeat`).
 */

import { type HooksOptions, storesIn } from '../../conformance/harness/hooks-options.ts';
import { shellQuoted } from '../../reports/index.ts';
import { headerWithHiddenValue } from '../secrets.ts';

/** The options whose value is one string. */
const OPTIONS_WITH_STRING_VALUE = [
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

export type TargetOptions = HooksOptions & {
  /** A command that looks at the real system behind the target, if the target does not show its effects. */
  readonly probe?: string;
  /** The command that starts a target behind HTTP, or the store of a log. */
  readonly startCmd?: string;
  /** The command that kills what `startCmd` has started, as SIGKILL would. */
  readonly killCmd?: string;
  /** For a log: another node of its store, as `host:port`. */
  readonly standby?: string;
  /** For a log: the command that cuts the standby off from the other nodes. */
  readonly cutCmd?: string;
  /** For a log: the command that undoes `cutCmd`. */
  readonly healCmd?: string;
  /** For a log: the command that ends the primary, and lets the standby take over. */
  readonly failoverCmd?: string;
  /** For an agent: what the agent is told to do. The work must have an effect, and take some seconds. */
  readonly order?: string;
  /** For an agent: the file of the public key that verifies the agent's card, as a JWK or in PEM. */
  readonly cardKey?: string;
  /** For an agent: other origins to which the agent's card may send requests, joined by commas. */
  readonly allowOrigin?: string;
  /** For an agent: `warn` (the default) or `fail`, if a canceled task leaves an effect that is not undone. */
  readonly leftStanding?: string;
  /** Confirms that a target behind HTTP, or a `provider` or `database` on another machine, is no production system. */
  readonly yesSandbox?: boolean;
  /** With `true`, each kill is also a loss of power in the data folder. By default only those of one case are, and with `false` none. */
  readonly powerLoss?: boolean;
  /** `Name: value`, for every request to an agent. */
  readonly headers?: readonly string[];
};

/** Returns every command, URL and other string in the options that may hold a password. */
export const commandsIn = (options: TargetOptions): readonly string[] => {
  const { provider } = options;
  const ofStores = storesIn(options).flatMap(([, store]) => [store, Object(store).setup]);
  const ofHooks = [...ofStores, provider, Object(provider).run].filter((each) => typeof each === 'string');
  return [...OPTIONS_WITH_STRING_VALUE.flatMap((name) => options[name] ?? []), ...ofHooks];
};

/** Returns the options as flags for a shell, or undefined if there are none. Secrets are hidden before the quoting, so that the quotes stay whole. */
export function targetOptionsIn(options: TargetOptions, conceal = (text: string): string => text): string | undefined {
  const words = OPTIONS_WITH_STRING_VALUE.flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`${flagOf(name)} ${shellQuoted(conceal(value))}`];
  });
  const headers = (options.headers ?? []).map((line) => `--header ${shellQuoted(headerWithHiddenValue(line))}`);
  const switches = (['yesSandbox', 'powerLoss'] as const).filter((name) => options[name] === true).map(flagOf);
  const all = [...switches, ...words, ...headers];
  return all.length === 0 ? undefined : all.join(' ');
}

const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

const OPTIONS_OF_REGRESSION_TEST: readonly string[] = [
  ...OPTIONS_WITH_STRING_VALUE,
  'yesSandbox',
  'powerLoss',
  'level',
  'callTimeout',
  'workflow',
];

/** The options that a regression test needs too, as the library takes them, without secrets. */
export function optionsToRepeat(options: TargetOptions, conceal: (text: string) => string): Record<string, unknown> {
  const given = Object.entries(options).filter(
    ([name, value]) => OPTIONS_OF_REGRESSION_TEST.includes(name) && value !== undefined,
  );
  return {
    ...Object.fromEntries(given.map(([name, value]) => [name, typeof value === 'string' ? conceal(value) : value])),
    ...(options.headers && { headers: options.headers.map(headerWithHiddenValue) }),
  };
}
