/** The texts that signers make of one card. The specification and the official SDKs do not agree on it. */
import type { AgentCard } from '@a2a-js/sdk';
import canonicalize from 'canonicalize';
import { nativeImport } from '../../../conformance/io/libraries/native.ts';

export interface SignedText {
  readonly text: string;
  /** Who would not verify a signature over it. */
  readonly warning?: string;
}

type Members = Readonly<Record<string, unknown>>;

/** What section 8.4.1 keeps also if it is empty: the required members. */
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

/** In the order in which they are tried. */
export async function signedTexts(served: object): Promise<readonly SignedText[]> {
  const sdk = await nativeImport<typeof import('@a2a-js/sdk')>('@a2a-js/sdk');
  const { signatures: _, ...card } = served as Members;
  const bySdk = sdk.canonicalizeAgentCard(card as unknown as AgentCard);
  const known = sdk.AgentCard.toJSON(sdk.AgentCard.fromJSON(card)) as Members;
  const skills = (known.skills as readonly Members[] | undefined)?.map((skill, index) => ({
    ...picked((card.skills as readonly Members[])[index] ?? {}, KEPT_OF_SKILL),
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

const picked = (from: Members, names: readonly string[]): Members =>
  Object.fromEntries(names.filter((name) => name in from).map((name) => [name, from[name]]));

/** All numbers of a card are in free-form members, which protobuf reads as floats. */
const asPythonWrites = (json: string): string =>
  json
    .replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.e+-]*/g, (token) => (/^-?\d+$/.test(token) ? `${token}.0` : token))
    .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
