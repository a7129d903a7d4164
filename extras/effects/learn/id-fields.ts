/**
 * Guesses from field names where an id travels between two operations of an OpenAPI document, for `id-makers.ts`. For example, `POST /capture` has no parameter
 * in its path, and its field `transactionId` names what the response to `POST /authorize` has called `transaction_id`. Names are compared as lower-case words
 * (`wordsOfName`), so both are "transaction id".
 */
import { HOLDS, MAKES, wordsOfName } from './words.ts';

type Leaves = readonly (readonly [name: string, example: unknown])[];

/** The dotted names of one id: in the later request, and in the response that gives it if the document shows that. */
export interface IdFields {
  readonly sent: string;
  readonly given: string | undefined;
}

const NAMES_AN_ID = /\b(id|xid|uuid|ref|reference|token|code|number)$/;
/** A field with such a name is about a party or the request itself, or is no id at all. */
const NAMES_ANOTHER =
  /\b(merchant|account|customer|user|client|terminal|store|shop|tenant|app|request|trace|correlation|idempotency|currency|reason|status|card|access)\b/;
const NAMES_AN_ORDER =
  /^(id|ref|reference)$|\b(auth\w*|transaction|txn?|payment|charge|hold|reservation|booking|branch|original|parent|psp)\b/;

const IN_A_LIST = /(^|\.)\d+(\.|$)/;

const lastNameOf = (name: string): string => wordsOfName(name.split('.').at(-1) ?? '');

/** Whether the name says what kind of resource the id is for. A name as plain as `id`, or that of a party, says too little about who makes the id. */
export function namesOneKindOfId(name: string): boolean {
  const words = wordsOfName(name);
  return words.includes(' ') && NAMES_AN_ID.test(words) && !NAMES_ANOTHER.test(words);
}

/** Returns the field that has the id of this name. `reservation_id` is found as `reservationId`, `data.reservationId` or `reservation.id`. */
export function fieldNamed(name: string, fields: Leaves): string | undefined {
  const words = wordsOfName(name);
  const endsWithTheWords = (field: string): boolean =>
    [1, 2].some((parts) => wordsOfName(field.split('.').slice(-parts).join(' ')) === words);
  return fields.map(([field]) => field).find((field) => !IN_A_LIST.test(field) && endsWithTheWords(field));
}

/** Verbs that say that an operation makes something new, without saying what. */
const CREATES = /^(create|new|add|issue|lock|open|start|begin|init|initiate|generate)$/;
/** Words are compared by this many first letters, which makes `reserve` and `reservation` one word. */
const STEM_LENGTH = 5;

/**
 * Returns the field in which an operation gives an id that the operation itself makes. Most ids of a response name resources that were there before, as the
 * `orderId` of a shipment does. So `action`, the operation's word, must name the id's resource, as `reserve` does for `reservationId`. If the word only says
 * that something is made, the id must be the response's main one.
 */
export function fieldOfNewId(name: string, action: string, response: () => Leaves): string | undefined {
  const actionWords = wordsOfName(action).split(' ');
  const nouns = actionWords.filter((word) => !CREATES.test(word));
  const stems = wordsOfName(name)
    .split(' ')
    .slice(0, -1)
    .map((word) => word.slice(0, STEM_LENGTH));
  const namesTheResource = nouns.length > 0 && nouns.every((noun) => stems.some((stem) => noun.startsWith(stem)));
  const makesSomething = nouns.length < actionWords.length || HOLDS.test(action) || MAKES.test(action);
  if (!namesTheResource && !makesSomething) return undefined;
  const field = fieldNamed(name, response());
  return namesTheResource || field === mainIdOf(response()) ? field : undefined;
}

/** Returns the field `id`, or else the first id that names no party. */
function mainIdOf(response: Leaves): string | undefined {
  const ids = response
    .map(([field]) => field)
    .filter((field) => NAMES_AN_ID.test(lastNameOf(field)) && !NAMES_ANOTHER.test(wordsOfName(field)));
  return ids.find((field) => /^(data\.)?id$/.test(field)) ?? ids[0];
}

/**
 * Finds the id that links two requests. `later` has the fields of the later request, `first` those of the order's first request, and `response` those of an
 * earlier response.
 */
export function idFieldsIn(later: Leaves, first: Leaves, response: Leaves): IdFields | undefined {
  /** A field of both requests is the client's own name for the order. */
  const isClientsOwn = (name: string) => first.some(([each]) => each === name);
  const mayBeId = (name: string) => NAMES_AN_ID.test(lastNameOf(name)) || NAMES_AN_ORDER.test(lastNameOf(name));
  const idsIn = (leaves: Leaves) =>
    leaves.filter(([name]) => mayBeId(name) && !NAMES_ANOTHER.test(wordsOfName(name)) && !IN_A_LIST.test(name));
  const candidates = idsIn(later).filter(([name]) => !isClientsOwn(name));
  const pairs = candidates.flatMap(([sent, example]) =>
    idsIn(response).map(([given, shown]) => ({ sent, given, hasSameExample: example === shown })),
  );
  const pair =
    pairs.find(({ hasSameExample }) => hasSameExample) ??
    pairs.find(({ sent, given }) => lastNameOf(sent) === lastNameOf(given));
  if (pair !== undefined) return { sent: pair.sent, given: pair.given };
  const isIdOfOrder = (name: string) => NAMES_AN_ID.test(lastNameOf(name)) && NAMES_AN_ORDER.test(wordsOfName(name));
  const [sent] = candidates.find(([name]) => isIdOfOrder(name)) ?? [];
  return sent === undefined ? undefined : { sent, given: undefined };
}
