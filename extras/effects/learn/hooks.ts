/**
 * Finds the route at which the user's server takes webhooks, by sending empty requests to likely paths, and adds it as `webhook` to a provider of the draft.
 * `server.ts` calls it. A *folder* here is the beginning of a path, such as `/api/v1`.
 */

import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { HttpPort } from '../drivers/client.ts';
import type { ClientSession } from '../drivers/session.ts';
import type { Recording } from './exchange.ts';
import type { GuessedProviders } from './guess.ts';
import type { LearnOptions } from './learner.ts';
import { MAILS } from './words.ts';

const MAX_FOLDERS = 12;
/** A handler that throws at an empty event may never answer. */
const PROBE_TIMEOUT_MS = 5_000;

/** Returns the usual ends of the paths at which servers take the webhooks of these providers. */
export function usualWebhookPaths(names: readonly string[]): readonly string[] {
  const words = ['webhook', 'webhooks', 'hook', 'hooks'];
  const named = names.flatMap((name) =>
    words.flatMap((word) => [`${word}/${name}`, `${name}/${word}`, `${name}-${word}`]),
  );
  return [...named, ...words, 'webhooks/notifications'].map((path) => `/${path}`);
}

/** Returns the paths to which the client has written, and those above them, as far as they have no id. The latest come first. */
export function pathPrefixesOf({ exchanges }: Recording): readonly string[] {
  const paths = exchanges.toReversed().flatMap(({ request: { method, url } }) => {
    const segments = method === 'GET' ? [] : (/^(\/(v\d+|[A-Za-z_-]+)(?=[/?]|$))*/.exec(url)?.[0].split('/') ?? []);
    return segments.map((_, index) => segments.slice(0, index + 1).join('/'));
  });
  return [...new Set(paths)].slice(0, MAX_FOLDERS);
}

/** Returns the first path to which the server responds differently than to a made-up path in the same folder. No response counts as different too. */
export async function probeForWebhookPath(
  session: ClientSession,
  folders: readonly string[],
  ends: readonly string[],
): Promise<string | undefined> {
  const { context, server } = session;
  const statusAt = async (path: string) => {
    await context.supervisor.ensureRunning();
    context.watchdog.startTimeLimit(`the request POST ${path}`);
    const { answer, hangUp } = (await new HttpPort(context, server).prepare('POST', path, {}, {}))();
    const timer = setTimeout(hangUp, PROBE_TIMEOUT_MS);
    return (await answer.finally(() => clearTimeout(timer))).status;
  };
  for (const folder of folders) {
    const unknown = [404, 405, await statusAt(`${folder}/no-such-route`)];
    /** If the made-up path got no response, every path in this folder would take as long. */
    if (unknown.includes(null)) continue;
    for (const end of ends) if (!unknown.includes(await statusAt(`${folder}${end}`))) return `${folder}${end}`;
  }
  return undefined;
}

/** Gives the route to the provider that it names, or else to the first that is no mailer. */
export function withWebhook(
  providers: GuessedProviders,
  path: string | undefined,
  { env = {}, passEnv = [] }: LearnOptions,
): GuessedProviders {
  const { services, effects, guessed } = providers;
  const names = Object.entries(effects).flatMap(([name, { at = '' }]) =>
    MAILS.test(name) || services[at]?.upstream ? [] : at,
  );
  const name = names.find((each) => path?.includes(services[each]?.preset ?? each)) ?? names[0];
  if (name === undefined) return providers;
  const unfound = 'the server takes no webhooks, so none is sent; if it has a route for them, name that with --webhook';
  if (path === undefined) return { ...providers, guessed: [...guessed, unfound] };
  const { preset } = services[name] ?? {};
  const own = preset && PRESETS[preset].webhooks;
  const variable =
    [...Object.keys(env), ...passEnv].find((each) => /HOOK|HMAC|SIGN/.test(each)) ??
    own?.variable ??
    `${name}_WEBHOOK_SECRET`.toUpperCase().replace(/\W/g, '_');
  const webhook = { to: `POST ${path}`, secret: `env:${variable}` };
  const form = own === undefined ? '; give it the "body" and "signature" of the real ones' : '';
  const notes = [
    `${name} sends webhooks to ${webhook.to}, and the server has their secret in ${variable}${form}`,
    ...(own?.onlyIfListed ?? []).map((type) => `the server does not take ${type}; if it does, list it under "events"`),
  ];
  const all = { ...services, [name]: { ...services[name], webhook } };
  return { effects, services: all, guessed: [...guessed, ...notes] };
}
