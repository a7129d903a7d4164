/**
 * Defines the valid and invalid cards that a mock agent can serve, and their keys. A *card key* signs cards, and the keys that a card lists sign statements.
 * Saved schedules contain the names in `CARDS`, so never rename one. A newer card has a higher `serial`, and `identityLost` says that none of the agent's
 * signatures counts any more.
 */
import { COMPENSATION_URI } from '../../../model/delegation/extension.ts';
import { type Key, keyNamed, signedCard } from './signing.ts';

export const ORGANIZATION = 'https://supplier.example';
export const OTHER_ORGANIZATION = 'https://other.example';

export const GRPC_PATH = '/grpc';

export const CARD_KEY = keyNamed('card');
const NEXT_CARD_KEY = keyNamed('card-2');
const OTHER_CARD_KEY = keyNamed('card-of-another-organization');
export const FIRST_KEY = keyNamed('statements-1');
const SECOND_KEY = keyNamed('statements-2');
export const FORGER_KEY = keyNamed('foreign');

/** The card keys that the delegator is told to trust. */
export const TRUSTED_CARD_KEYS = {
  [ORGANIZATION]: [CARD_KEY.published, NEXT_CARD_KEY.published],
  [OTHER_ORGANIZATION]: [OTHER_CARD_KEY.published],
};

/** How a card differs from the first one. */
interface Differences {
  /** The key that the card lists for statements. */
  readonly key?: Key;
  /** The key that signs the card, or null for an unsigned card. */
  readonly signer?: Key | null;
  /** These override the extension's parameters. With null, the card does not declare the extension. */
  readonly params?: {
    readonly serial?: number;
    readonly organization?: string;
    readonly revoked?: readonly string[];
    readonly identityLost?: true;
  } | null;
  readonly path?: string;
  readonly tenant?: string;
  /** The card's first interface is gRPC. */
  readonly prefersGrpc?: true;
  readonly versions?: readonly string[];
}

/** If a delegator remembers the serial of a card that it must not trust, it refuses the right card from then on. */
const FORGED = { key: FORGER_KEY, params: { serial: 99 } };

const CARDS = {
  'as at first': {},
  'with another key': { key: SECOND_KEY, params: { serial: 3 } },
  'with the key revoked': { key: SECOND_KEY, params: { serial: 4, revoked: [FIRST_KEY.kid] } },
  'with the key listed and revoked': { params: { serial: 2, revoked: [FIRST_KEY.kid] } },
  'signed with the next card key': { signer: NEXT_CARD_KEY, params: { serial: 2 } },
  'without identity': { params: { serial: 2, identityLost: true } },
  'without extension': { params: null },
  'of A2A 0.3': { versions: ['0.3'] },
  'with a tenant': { tenant: 'purchasing' },
  'with gRPC first': { prefersGrpc: true },
  'of a forger': { ...FORGED, signer: { ...FORGER_KEY, kid: CARD_KEY.kid } },
  'of a forger, who says that the identity is lost': { signer: FORGER_KEY, params: { identityLost: true } },
  'without a signature': { ...FORGED, signer: null },
  'signed by another organization': { ...FORGED, signer: OTHER_CARD_KEY },
  'of another organization': { key: FORGER_KEY, signer: OTHER_CARD_KEY, params: { organization: OTHER_ORGANIZATION } },
  'that names another organization': { key: FORGER_KEY, params: { organization: OTHER_ORGANIZATION } },
  'of another agent': { key: FORGER_KEY, path: '/a2a-of-another-agent' },
  'that cannot be fetched': {},
} as const satisfies Readonly<Record<string, Differences>>;
export type Card = keyof typeof CARDS;

export const CARD_NAMES = Object.keys(CARDS) as Card[];

const differencesOf = (card: Card): Differences => CARDS[card];

export const tenantIn = (card: Card): string | undefined => differencesOf(card).tenant;
export const keyListedIn = (card: Card): Key => differencesOf(card).key ?? FIRST_KEY;

/** Returns what a delegator that checks the card learns from it. `kid` names the key whose statements count under this card. */
export function cardFactsOf(card: Card) {
  const { signer = CARD_KEY, params = {}, path } = differencesOf(card);
  const isTrusted = signer === CARD_KEY || signer === NEXT_CARD_KEY;
  const isGenuine = isTrusted && !path && !params?.organization && card !== 'that cannot be fetched';
  const says = params === null ? 'no extension' : params.identityLost ? 'identity lost' : 'keys';
  const { kid } = keyListedIn(card);
  const isUsable = isGenuine && says === 'keys' && params?.revoked?.includes(kid) !== true;
  const serial = isGenuine && params !== null ? (params.serial ?? 1) : null;
  return { isGenuine, isUsable, says, serial, kid: isUsable ? kid : null } as const;
}

/** The card as A2A 1.0 writes it. `url`: the origin of the agent. */
export function buildCardJson(url: string, card: Card): Readonly<Record<string, unknown>> {
  const { signer = CARD_KEY, params, tenant, path = '/a2a', versions = ['1.0', '0.3'] } = differencesOf(card);
  const keys = [keyListedIn(card).published];
  const extension = {
    uri: COMPENSATION_URI,
    description: 'Undoes what a revoked task has done',
    params: { organization: ORGANIZATION, manifest: `${url}/manifest.json`, serial: 1, keys, ...params },
  };
  const offered = { url: url + path, protocolBinding: 'JSONRPC', ...(tenant === undefined ? {} : { tenant }) };
  const grpc = differencesOf(card).prefersGrpc
    ? [{ url: url + GRPC_PATH, protocolBinding: 'GRPC', protocolVersion: '1.0' }]
    : [];
  const unsigned = {
    name: 'Purchasing',
    description: 'Orders what it is told to',
    version: '1.0.0',
    supportedInterfaces: [...grpc, ...versions.map((protocolVersion) => ({ ...offered, protocolVersion }))],
    capabilities: params === null ? { streaming: false } : { extensions: [extension] },
    defaultInputModes: ['text/plain'],
    defaultOutputModes: ['text/plain'],
    skills: [{ id: 'purchase', name: 'Purchase', description: 'Orders a thing', tags: ['procurement'] }],
  };
  return signer === null ? unsigned : signedCard(unsigned, signer);
}
