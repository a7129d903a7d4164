/** Parses the card of the agent under test into what a delegator needs, and checks that a later card is a legal successor of an earlier one. */

import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { COMPENSATION_URI, type ExtensionParams, extensionParamsSchema } from '../../../model/delegation/extension.ts';
import { parseJsonOrUndefined } from '../../../model/lenient.ts';
import { type Address, addressIn } from './a2a-client.ts';

export interface Card {
  readonly name: string;
  readonly version: string;
  readonly address: Address;
  /** True if the agent supports streaming, so that a response can begin before the work is done. */
  readonly streams: boolean;
  readonly isSigned: boolean;
  readonly served: unknown;
  /** The whole card without its signatures, by which a change is detected. */
  readonly content: object;
  /** Undefined if the card does not declare the compensation extension. */
  readonly extension: Declared | undefined;
}

export type Declared =
  { readonly isRight: true; readonly params: ExtensionParams } | { readonly isRight: false; readonly why: string };

const shortText = z.string().min(1).max(128);
const cardSchema = z.looseObject({
  name: shortText.catch('an agent without a name'),
  version: shortText.catch('0'),
  capabilities: z
    .looseObject({
      streaming: z.boolean().nullish().catch(false),
      extensions: z.array(z.unknown()).nullish().catch([]),
    })
    .nullish()
    .catch(null),
  signatures: z.array(z.unknown()).nullish().catch([]),
});
const headerSchema = z.object({ alg: z.string(), kid: z.string() });

/** `base` is the URL that the user gave: either that of the card itself, or the prefix of the well-known path. */
export const cardUrl = (base: string): string =>
  new URL(base).pathname.endsWith('.json') ? base : `${base.replace(/\/+$/, '')}/.well-known/agent-card.json`;

export function readCard(value: unknown): Card {
  const read = cardSchema.safeParse(value);
  if (!read.success) throw new CouldNotRun('target', 'its card is no JSON object');
  const { name, version, capabilities, signatures } = read.data;
  const address = addressIn(read.data);
  if (address === undefined)
    throw new CouldNotRun(
      'target',
      'its card names no interface with JSON-RPC of A2A 1.0 or 0.3, in supportedInterfaces or in url',
    );
  const found = (capabilities?.extensions ?? []).find(
    (each) => (Object(each) as { readonly uri?: unknown }).uri === COMPENSATION_URI,
  );
  return {
    name,
    version,
    address,
    streams: capabilities?.streaming === true,
    content: { ...read.data, signatures: [] },
    served: value,
    isSigned: (signatures ?? []).some(isSignature),
    extension: found === undefined ? undefined : parseDeclaration((found as { readonly params?: unknown }).params),
  };
}

/** Why `later` must not follow `earlier` (section 1 of the extension); undefined if it may. */
export function whyIllegalSuccessor(earlier: Card, later: Card): string | undefined {
  if (earlier.extension?.isRight !== true) return undefined;
  if (later.extension?.isRight !== true) return later.extension?.why ?? 'the extension is not declared any more';
  const [before, now] = [earlier.extension.params, later.extension.params];
  const reused = now.keys.find(({ kid, x }) => before.keys.some((each) => each.kid === kid && each.x !== x));
  if (reused !== undefined) return `the kid ${reused.kid} names another key than before`;
  if (now.serial < before.serial) return `the serial has fallen from ${before.serial} to ${now.serial}`;
  const hasChanged = now.serial === before.serial && !isDeepStrictEqual(later.content, earlier.content);
  return hasChanged ? `the card has changed, and its serial is still ${now.serial}` : undefined;
}

function parseDeclaration(params: unknown): Declared {
  const read = extensionParamsSchema.safeParse(params);
  if (read.success) return { isRight: true, params: read.data };
  const [issue] = read.error.issues;
  return { isRight: false, why: `params of the extension are wrong at "${issue?.path.join('.')}": ${issue?.message}` };
}

/** Checks only the form of a signature. Verifying it needs the key of `--card-key`. */
function isSignature(value: unknown): boolean {
  const { protected: header, signature } = Object(value) as Readonly<Record<string, unknown>>;
  if (typeof header !== 'string' || typeof signature !== 'string' || signature === '') return false;
  return headerSchema.safeParse(parseJsonOrUndefined(Buffer.from(header, 'base64url').toString('utf8'))).success;
}
