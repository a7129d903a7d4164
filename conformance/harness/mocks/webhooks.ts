/**
 * Turns an event of the ledger into the webhooks that a mocked provider sends, and signs them. A preset has its own events. Any other provider sends one event
 * such as `pay.held`, whose body the effects file may describe.
 *
 * `withPlaceholdersFilled` replaces the placeholders of a template, such as `{id}`. A `Signing` has the file's options for signatures: the scheme, the secret and the
 * header.
 */
import { wallTime } from '../../io/clock.ts';
import { withPlaceholdersFilled } from '../../io/values.ts';
import type { Signing } from '../effects-file/provider-schema.ts';
import type { Service, Spec } from '../effects-file/spec.ts';
import { PLAIN_DIALECT, placeholderValuesOf, statusTextOf } from './dialect.ts';
import { type LedgerEvent, PLAIN_EVENT_KINDS } from './ledger.ts';
import { PRESETS } from './presets/index.ts';
import type { WebhookEvent } from './presets/preset.ts';
import {
  PLAIN_HMAC,
  type SignatureScheme,
  type SignedWebhook,
  STANDARD_WEBHOOKS,
  secretOf,
  secretVariableOf,
} from './signatures.ts';

export const eventTypesOf = ({ preset, effects }: Service): readonly string[] =>
  preset === undefined
    ? effects.flatMap(({ name }) => PLAIN_EVENT_KINDS.map((kind) => `${name}.${kind}`))
    : PRESETS[preset].webhooks.types;

function plainEvents({ webhook }: Service, { resource, kind }: LedgerEvent, id: string): readonly WebhookEvent[] {
  const type = `${resource.effect}.${kind}`;
  const ofResource = placeholderValuesOf(resource, statusTextOf(resource.call, resource));
  const json = withPlaceholdersFilled(webhook?.body, (name) =>
    name === 'event' ? id : name === 'type' ? type : ofResource(name),
  );
  return [{ type, json: json ?? { id, type, data: PLAIN_DIALECT.object(resource.call, resource) } }];
}

/** Returns the webhooks that the program has subscribed to. Each shows the resource as it is at this call, however late it is delivered. */
export function webhookEventsOf(service: Service, event: LedgerEvent, newId: () => string): readonly WebhookEvent[] {
  const { preset, webhook } = service;
  if (webhook === undefined) return [];
  const all =
    preset === undefined ? plainEvents(service, event, newId()) : PRESETS[preset].webhooks.events(event, newId);
  const { onlyIfListed = [] } = preset === undefined ? {} : PRESETS[preset].webhooks;
  return all.filter(({ type }) => webhook.events?.includes(type) ?? !onlyIfListed.includes(type));
}

function schemeOf({ signature = 'hmac' }: Signing): SignatureScheme {
  return signature === 'hmac'
    ? PLAIN_HMAC
    : signature === 'standard'
      ? STANDARD_WEBHOOKS
      : PRESETS[signature].webhooks.scheme;
}

export const signingOf = ({ preset, webhook }: Service): Signing => ({
  signature: preset === 'a2a' ? undefined : preset,
  ...webhook,
});

export function signWebhook(spec: Spec, signing: Signing | undefined, json: unknown, now = wallTime()): SignedWebhook {
  if (signing === undefined || json === undefined) return { json, headers: {} };
  const scheme = schemeOf(signing);
  return scheme.sign(json, secretOf(spec, signing, scheme), Math.floor(now / 1000), signing);
}

/** Returns the environment variables in which the program gets its signing secrets. */
export function secretsOf(spec: Spec): Readonly<Record<string, string>> {
  const pairs = [spec.server?.sign ?? {}, ...spec.services.map(signingOf)].flatMap((signing) => {
    const name = secretVariableOf(signing);
    return name === undefined ? [] : [[name, secretOf(spec, signing, schemeOf(signing))]];
  });
  return Object.fromEntries(pairs);
}
