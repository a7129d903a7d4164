/** Computes the texts that a signer may have made of one card, for card-key.ts to verify. The A2A specification and the official SDKs disagree on that text. */
import type { AgentCard } from '@a2a-js/sdk';
import canonicalize from 'canonicalize';
import { nativeImport } from '../../../conformance/io/libraries/native.ts';

export interface SignedText {
  readonly text: string;
  /** A warning that says which delegators would not verify a signature over this text. */
  readonly warning?: string;
}

type JsonObject = Readonly<Record<string, unknown>>;

/** Section 8.4.1 of A2A keeps these required fields even if they are empty. */
const KEPT_OF_CARD = [
  'name',
  'description',
  'version',
  'capabilities',
  'defaultInputModes',
  'defaultOutputModes',
  'skills',
];
const KEPT_OF_SKILL = ['id', 'name', 'description', 'tags'];

const NOT_BY_SDK =
  'the card is signed with fields that the JavaScript SDK drops, such as `"tags": []`, so a delegator on that SDK does not verify it';
const NOT_RFC_8785 =
  'the card is signed as the Python SDK up to 1.1.2 does it (`1.0` for 1, escapes beyond ASCII), which is not RFC 8785, so a delegator on another SDK does not verify it: update the SDK';

/** Returns the texts in the order in which they are tried. */
export async function signedTexts(served: object): Promise<readonly SignedText[]> {
  const sdk = await nativeImport<typeof import('@a2a-js/sdk')>('@a2a-js/sdk');
  const { signatures: _, ...card } = served as JsonObject;
  const bySdk = sdk.canonicalizeAgentCard(card as unknown as AgentCard);
  const known = sdk.AgentCard.toJSON(sdk.AgentCard.fromJSON(card)) as JsonObject;
  const skills = (known.skills as readonly JsonObject[] | undefined)?.map((skill, index) => ({
    ...picked((card.skills as readonly JsonObject[])[index] ?? {}, KEPT_OF_SKILL),
    ...skill,
  }));
  const bySpecification = { ...picked(card, KEPT_OF_CARD), ...known, ...(skills && { skills }) };
  return [
    { text: bySdk },
    { text: canonicalize(bySpecification) ?? '', warning: NOT_BY_SDK },
    { text: canonicalize(card) ?? '', warning: NOT_BY_SDK },
    { text: asPythonWrites(bySdk), warning: NOT_RFC_8785 },
  ];
}

const picked = (from: JsonObject, names: readonly string[]): JsonObject =>
  Object.fromEntries(names.filter((name) => name in from).map((name) => [name, from[name]]));

/** Rewrites JSON as Python's SDK writes it. All numbers of a card are in free-form fields, which protobuf reads as floats. */
const asPythonWrites = (json: string): string =>
  json
    .replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.e+-]*/g, (token) => (/^-?\d+$/.test(token) ? `${token}.0` : token))
    .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
