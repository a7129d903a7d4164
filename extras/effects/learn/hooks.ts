/** Finds the route at which a server takes webhooks, and gives it to a provider of the draft. */

import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { HttpPort } from '../drivers/client.ts';
import type { Session } from '../drivers/session.ts';
import type { Recording } from './exchange.ts';
import type { Guessed } from './guess.ts';
import type { LearnOptions } from './learner.ts';
import { MAILS } from './words.ts';

const MAX_FOLDERS = 12;
/** A handler that throws at an empty event may never answer. */
const PATIENCE_MS = 5_000;

/** The ends of the paths at which servers take the webhooks of these providers. */
export function usualHooks(names: readonly string[]): readonly string[] {
  const words = ['webhook', 'webhooks', 'hook', 'hooks'];
  const named = names.flatMap((name) =>
    words.flatMap((word) => [`${word}/${name}`, `${name}/${word}`, `${name}-${word}`]),
  );
  return [...named, ...words, 'webhooks/notifications'].map((path) => `/${path}`);
}

/** The paths to which the client has written, and those above them, as far as they have no id. The latest come first. */
export function foldersOf({ exchanges }: Recording): readonly string[] {
  const paths = exchanges.toReversed().flatMap(({ request: { method, url } }) => {
    const segments = method === 'GET' ? [] : (/^(\/(v\d+|[A-Za-z_-]+)(?=[/?]|$))*/.exec(url)?.[0].split('/') ?? []);
    return segments.map((_, index) => segments.slice(0, index + 1).join('/'));
  });
  return [...new Set(paths)].slice(0, MAX_FOLDERS);
}

/** The first path that the server answers otherwise than one in the same folder which it cannot have. No answer counts too. */
export async function probe(
  session: Session,
  folders: readonly string[],
  ends: readonly string[],
): Promise<string | undefined> {
  const { context, server } = session;
  const statusAt = async (path: string) => {
    await context.supervisor.ensureRunning();
    context.watchdog.watch(`the request POST ${path}`);
    const { answer, hangUp } = (await new HttpPort(context, server).prepare('POST', path, {}, {}))();
    const timer = setTimeout(hangUp, PATIENCE_MS);
    return (await answer.finally(() => clearTimeout(timer))).status;
  };
  for (const folder of folders) {
    const unknown = [404, 405, await statusAt(`${folder}/no-such-route`)];
    /** Every path there would take as long. */
    if (unknown.includes(null)) continue;
    for (const end of ends) if (!unknown.includes(await statusAt(`${folder}${end}`))) return `${folder}${end}`;
  }
  return undefined;
}

/** The route belongs to the provider that it names, or else to the first that is no mailer. */
export function withWebhook(
  providers: Guessed,
  path: string | undefined,
  { env = {}, passEnv = [] }: LearnOptions,
): Guessed {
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
