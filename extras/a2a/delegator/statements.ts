/**
 * Builds the signed statements of the mock agent. `CONTENTS` says what each kind states, and each flaw is one way to fail section 7 of the extension. Saved
 * schedules contain the names of kinds and flaws, and seeds depend on their order.
 */
import { STATEMENT_TYPE } from '../../../model/delegation/extension.ts';
import type { StatedOutcome } from '../../../model/delegation/vocabulary.ts';
import type { StatementFlaw } from '../../../model/delegation/wire-observations.ts';
import { canonicalJson } from '../../../model/json/canonical-json.ts';
import { CARD_KEY, FIRST_KEY, FORGER_KEY, ORGANIZATION, OTHER_ORGANIZATION } from './cards.ts';
import { type Key, signed } from './signing.ts';

interface Content {
  readonly says: StatedOutcome;
  readonly type: string;
  readonly effects?: readonly { readonly reference: string }[];
}

const reversed = (reference: string) => ({ reference, outcome: 'reversed' });
const REVERSED = [reversed('PO-4711'), { ...reversed('Müller & Söhne/№ 7'), reversal: 'CN-12' }];
const STANDING = { reference: 'PO-4712', outcome: 'standing', reason: 'Already shipped' };
const UNKNOWN = { reference: 'task-of-another-agent', outcome: 'unknown', reason: 'It does not answer' };

/** As many effects as the schema allows, with the longest texts. */
const mostEffects = (filler: string) =>
  Array.from({ length: 1000 }, (_, index) => ({
    ...reversed(`PO-${index}-`.padEnd(256, filler)),
    reversal: `CN-${index}-`.padEnd(256, filler),
  }));

const CONTENTS = {
  'a receipt': () => ({ says: 'reversed', type: 'compensated', effects: REVERSED }),
  'a receipt for 1,000 effects': () => ({ says: 'reversed', type: 'compensated', effects: mostEffects('0') }),
  'a declaration': () => ({ says: 'nothing', type: 'no_compensation_required' }),
  'a refusal': () => ({ says: 'refused', type: 'not_compensated', effects: [STANDING] }),
  'a partial receipt': () => ({ says: 'partial', type: 'not_compensated', effects: [...REVERSED, STANDING] }),
  /** The agent cannot find out about the part of another agent. */
  'a receipt for its own part': () => ({ says: 'partial', type: 'not_compensated', effects: [...REVERSED, UNKNOWN] }),
} as const satisfies Readonly<Record<string, () => Content>>;
export type StatementKind = keyof typeof CONTENTS;

export const STATEMENT_KINDS = Object.keys(CONTENTS) as StatementKind[];

export const isStatementKind = (answer: string): answer is StatementKind => Object.hasOwn(CONTENTS, answer);
export const contentOf = (stated: StatementKind): Content => CONTENTS[stated]();

interface About {
  readonly taskId: string;
  readonly key: string;
  /** Right receipts that were sent before, by their key. */
  readonly others?: ReadonlyMap<string, string>;
}

/** How a statement differs from a valid one. A field of `members` that is undefined is left out of the payload. */
interface Differences {
  readonly header?: object;
  readonly members?: object;
  readonly text?: (canonical: string) => string;
  readonly signer?: Key | null;
  /** It is sent in place of the statement. */
  readonly replayed?: string | undefined;
}

const by = (signer: Key): Differences => ({ signer, header: { kid: signer.kid } });

/** Never the same text, also if it has no letter. */
const inOtherCase = (text: string): string =>
  [text.toUpperCase(), text.toLowerCase()].find((other) => other !== text) ?? `A${text.slice(1)}`;

const FLAWS = {
  'of another organization': () => ({ members: { organization: OTHER_ORGANIZATION } }),
  'of an organization with a longer name': () => ({ members: { organization: `${ORGANIZATION}.other.example` } }),
  'about another task': () => ({ members: { taskId: 'task-of-yesterday' } }),
  'about a task with a longer id': ({ taskId }) => ({ members: { taskId: `${taskId}0` } }),
  'about a task whose id differs in case': ({ taskId }) => ({ members: { taskId: inOtherCase(taskId) } }),
  'under a key that differs in case': ({ key }) => ({ members: { key: inOtherCase(key) } }),
  'under another key': () => ({ members: { key: 'a-key-of-yesterday-000' } }),
  'under a key with another last letter': ({ key }) => ({
    members: { key: key.slice(0, -1) + (key.endsWith('A') ? 'Q' : 'A') },
  }),
  'that was sent about an earlier task': ({ key, others = new Map() }) => ({
    members: { key: 'a-key-of-yesterday-000' },
    replayed: [...others].findLast(([other]) => other !== key)?.[1],
  }),
  'without a key': () => ({ members: { key: undefined } }),
  'with a forged signature': () => ({ signer: FORGER_KEY }),
  'without a signature': () => ({ signer: null, header: { alg: 'none' } }),
  'that brings its own key': () => ({ signer: FORGER_KEY, header: { jwk: FORGER_KEY.published } }),
  'by a key that no card lists': () => by(FORGER_KEY),
  'by the card key': () => by(CARD_KEY),
  'by the first key': () => by(FIRST_KEY),
  'before quiet': () => ({ members: { quiesced: false } }),
  'that says nothing about quiet': () => ({ members: { quiesced: undefined } }),
  'with another typ': () => ({ header: { typ: 'JWT' } }),
  'with another alg': () => ({ header: { alg: 'ES256' } }),
  'with a fourth member in its header': () => ({ header: { cty: 'json' } }),
  'that is not RFC 8785 text': () => ({ text: (text) => text.replace('{', '{ ') }),
  'with a member twice': () => ({ text: (text) => text.replace('"quiesced"', '"quiesced":false,"quiesced"') }),
  'with a member that the schema does not name': () => ({ members: { except: 'the fee' } }),
  'with such a member in an effect': () => ({ members: { effects: [{ ...reversed('PO-4711'), except: 'the fee' }] } }),
  'of an unknown type': () => ({ members: { type: 'partly_compensated' } }),
  'that lists a standing effect': () => ({ members: { effects: [...REVERSED, STANDING] } }),
  'with an empty list of effects': () => ({ members: { effects: [] } }),
  'of more than 1 MiB': () => ({ members: { effects: mostEffects('ü') } }),
} as const satisfies Readonly<Record<string, (about: About) => Differences>>;
export type Flaw = keyof typeof FLAWS;

export const FLAW_NAMES = Object.keys(FLAWS) as Flaw[];

const KINDS: readonly (readonly [RegExp, StatementFlaw | undefined])[] = [
  [/organization/, 'other organization'],
  [/^about/, 'other task'],
  [/^under|^without a key|earlier task/, 'other key'],
  [/signature|its own key/, 'unsigned'],
  [/quiet/, 'not quiet'],
  /** Whether such a statement counts depends on the card that follows it. */
  [/^by /, undefined],
];

/** Returns the trace's name for the kind of flaw, or undefined if the statement is valid in itself. */
export function flawOf(flaw: Flaw | null): StatementFlaw | undefined {
  if (flaw === null) return undefined;
  const kind = KINDS.find(([pattern]) => pattern.test(flaw));
  return kind === undefined ? 'malformed' : kind[1];
}

/** Returns the statement as a compact JWS, with the id of the key that has signed it. `listed` is the key that the card lists. */
export function statementOf(stated: StatementKind, flaw: Flaw | null, about: About, listed: Key) {
  const differences: Differences = flaw === null ? {} : FLAWS[flaw](about);
  const { header, members, text = String, signer = listed, replayed } = differences;
  const { taskId, key } = about;
  const { type, effects } = contentOf(stated);
  const right = {
    type,
    effects,
    organization: ORGANIZATION,
    taskId,
    key,
    quiesced: true,
    issuedAt: '2026-12-21T10:15:04Z',
  };
  const payload = Object.entries({ ...right, ...members }).filter(([, value]) => value !== undefined);
  const canonical = canonicalJson(Object.fromEntries(payload));
  const jws = signed({ alg: 'EdDSA', kid: listed.kid, typ: STATEMENT_TYPE, ...header }, text(canonical), signer);
  return { jws: replayed ?? jws, kid: (signer ?? listed).kid };
}
