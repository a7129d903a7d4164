/**
 * Finds the mistakes in the description of a mocked provider that the schema cannot, such as a fault under `has` that could never be injected. `checks.ts`
 * calls `checkProvider` for each provider. `problem(isWrong, path, reason, remedy)` reports only if `isWrong` is true.
 */

import { PRESETS } from '../../mocks/presets/index.ts';
import { eventTypesOf, signingOf } from '../../mocks/webhooks.ts';
import { nearestNameSuffix } from '../lookups.ts';
import type { ReportProblemIf } from '../problem.ts';
import type { Signing } from '../provider-schema.ts';
import { type EffectSpec, routeOf, type Service, type Spec } from '../spec.ts';

export function checkProvider(service: Service, spec: Spec, problem: ReportProblemIf): void {
  const { name, has = [], key, upstream, effects } = service;
  const at = ['services', name];
  for (const member of ['routes', 'replies'] as const)
    for (const route of Object.keys(service[member] ?? {}))
      problem(
        !/^((GET|HEAD|POST|PUT|PATCH|DELETE) \/\S*|tool \S+)$/.test(route),
        [...at, member, route],
        'This is no route.',
        'Write "GET /prices" or "tool search".',
      );
  const routes = effects.flatMap((effect) => effect.routes);
  const isRouted = (verb: string) => routes.some((route) => route.verb === verb && route.unchecked !== true);
  for (const [index, fault] of has.entries()) {
    const lacks = (isSo: boolean, what: string) =>
      problem(isSo, [...at, 'has', index], `"${fault}" would never be tried.`, `Remove it, or ${what}.`);
    lacks(
      upstream !== undefined && !['error-stored', 'key-busy'].includes(fault),
      'let the mock answer: remove "upstream"',
    );
    lacks(
      key === undefined && ['error-stored', 'key-busy', 'key-forgotten'].includes(fault),
      'give the service a "key"',
    );
    const isOfAgents = PRESETS.a2a.providerFaults.includes(fault);
    lacks(isOfAgents && service.preset !== 'a2a', 'write "preset": "a2a"');
    lacks(!isOfAgents && service.preset === 'a2a', 'describe the agent without a preset');
    lacks(fault === 'search-lags' && !routes.some(({ lags }) => lags === true), 'give a "list" "lags": true');
    lacks(fault === 'refund-fails' && !isRouted('undo'), 'give an effect an "undo" that is not "unchecked"');
    lacks(fault === 'hold-expired' && !isRouted('commit'), 'give an effect a "commit"');
  }
  for (const member of service.preset === 'a2a' ? (['webhook', 'upstream'] as const) : [])
    problem(service[member] !== undefined, [...at, member], `The preset a2a has no "${member}".`, 'Remove it.');
  for (const effect of effects) checkMoney(effect, problem);
  checkWebhook(service, spec, problem);
}

function checkWebhook(service: Service, spec: Spec, problem: ReportProblemIf): void {
  const { name, webhook, upstream, preset } = service;
  if (webhook === undefined) return;
  const here = ['services', name, 'webhook'];
  problem(spec.kind !== 'serve', here, 'Only an HTTP server can take webhooks.', 'Remove it.');
  problem(upstream !== undefined, here, 'Only the mock sends webhooks.', 'Remove it, or "upstream".');
  problem(
    preset !== undefined && webhook.body !== undefined,
    [...here, 'body'],
    'A preset has its own events.',
    'Remove it.',
  );
  const known = [...new Set(eventTypesOf(service))];
  for (const [index, type] of (webhook.events ?? []).entries())
    problem(
      !known.includes(type),
      [...here, 'events', index],
      `The mock sends no "${type}"${nearestNameSuffix(type, known)}.`,
      `Write some of: ${known.join(', ')}.`,
    );
  checkSigning(signingOf(service), here, problem);
}

export function checkSigning(
  { signature = 'hmac', ...rest }: Signing,
  here: readonly string[],
  problem: ReportProblemIf,
): void {
  for (const member of signature === 'hmac' ? [] : (['header', 'prefix', 'encoding'] as const))
    problem(rest[member] !== undefined, [...here, member], `"${signature}" has a form of its own.`, 'Remove it.');
}

function checkMoney(effect: EffectSpec, problem: ReportProblemIf): void {
  const here = ['effects', effect.name];
  for (const member of ['currency', 'balance'] as const)
    problem(
      effect[member] !== undefined && effect.amount === undefined,
      [...here, member],
      'Nothing says where a request has its amount.',
      'Add "amount": "FIELD".',
    );
  problem(
    effect.harmlessHold === true && routeOf(effect, 'prepare') === undefined,
    [...here, 'harmlessHold'],
    'There is no "prepare".',
    'Add it, or remove this.',
  );
}
