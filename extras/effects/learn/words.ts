/**
 * Guesses what a request does from the words in its route or its fields, for the other files of this folder. Most patterns are matched against a request's
 * *word*, which is usually the last word of its path: `capture` commits a hold, `void` aborts one, and `refund` undoes an effect. A change of a pattern changes
 * the drafts, and the actions that are derived for every file with a `client`.
 */
import { leavesOf, valueAtJsonPointer } from '../../../conformance/io/values.ts';

export const COMMITS = /capture|commit|confirm|settle|consume(?!r)/i;
export const ABORTS = /cancel|void|abort|release|roll.?back|unfreeze/i;
export const UNDOES = /refund|revers|revoke|undo|delete|remove|unbook|restock/i;
export const READS = /^(get|list|read|find|search|lookup|check(?!out))|token$|login$|search$|completions$/i;

/** The field of a response that wraps its resource, as in `{ "data": { "id": … } }`. */
export const WRAPPER_FIELD = /^(data|result|payload|response|body|attributes)$/i;

/** Requests that move money, and those that take anything else which is scarce. */
export const PAYS =
  /pay(?!ment.?(method|source|option|link))|charge|checkout|purchase|buy|sale|transfer|top.?up|debit/i;
export const MAKES = new RegExp(`${PAYS.source}|booking|^book$|reserv|redeem|withdraw|deposit|subscri|place`, 'i');
/** Requests that only hold something until a commit or an abort. The `/authorize` of OAuth has such a name too. */
export const HOLDS =
  /^(create[_-]?)?((pre[_-]?)?authori[sz](e|ations?)|pre[_-]?auths?|holds?|try|prepare|freeze)([_-]\w+)?$/i;
/** Messages, of which an order may get several. */
export const MAILS = /mail|message|send|notif|sms|receipt/i;

export const LOGS_IN = /log.?[io]n|sign.?in|authenticate|^(auth|sessions?|(access.?)?tokens?)$/i;
export const REGISTERS = /register|sign.?up|^(create)?(users?|customers?|accounts?)$/i;
/** The page to which a provider sends the customer back. Its GET may complete the order. */
export const RETURN_PAGE_WORDS = /^(success|return|callback|complete)$/i;
export const WEBHOOK = /hook|\bipn\b/i;

export const PRODUCT_WORDS = /product|item|sku|variant|categor/i;
/** The ids that databases make: an ObjectId, a ULID or a CUID. */
export const ROW_ID = /^([\da-f]{24}|[0-7][\dA-HJKMNP-TV-Z]{25}|c[\da-z]{24})$/;

/** These words are states of an effect that is applied. */
export const APPLIED_STATE_WORDS =
  /^(paid|succe|captured|charged|complete|confirmed|settled|booked|reserved|done|true)/i;

/** Returns the last segment of a path that is no id. */
export const lastWord = (path: string): string =>
  path.split('/').findLast((word) => /^[A-Za-z]/.test(word)) ?? 'effect';

/** `create_intent` and `captureIntent` are about an `intent`. */
export const nounAfterVerb = (word: string): string =>
  word.replace(/^(create|new|capture|confirm|cancel|void|refund|get)([_-]|(?=[A-Z]))/, '');

export const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/(?<!s)s$/, '');

/** `cartId`, `cart_id` and `carts` are all about a `cart`. */
export const nounOf = (field: string): string =>
  singular(field.replace(/[_-](id|uuid|code|number)s?$|(Id|ID|Uuid|Code|Number)s?$/, '').toLowerCase());

/** Returns a name like `wanted` that the effects file allows, and that is not taken. */
export function freeName(wanted: string, taken: readonly string[]): string {
  const base =
    wanted
      .replace(/[^\w-]/g, '_')
      .replace(/^[^A-Za-z]+/, '')
      .slice(0, 30) || 'value';
  let name = base;
  for (let count = 2; taken.includes(name); count++) name = `${base}-${count}`;
  return name;
}

/** `billing.firstName` and `billing[first_name]` are both `billing first name`. */
export const wordsOfName = (name: string): string =>
  name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .replace(/[^A-Za-z\d]+/g, ' ')
    .trim()
    .toLowerCase();

const ASKS =
  /^(get|list|find|fetch|query|search|look ?up|calc(ulate)?|estimate|preview|suggest|autocomplete|check)\b(?! (in|out)\b)/;
const NAMES_ANSWER =
  /\b(prices?|pricing|quotes?|rates|totals|availability|search|look ?ups?|estimates?|calculat(e|ion|or)|preview|suggestions)$/;
const CHANGES = /\b(create|add|set|update|change|save|apply|accept|select|lock|and)\b/;

/** Whether a request with this word only asks, as for a price, although it may have a body. */
export function isLookUp(word: string): boolean {
  const words = wordsOfName(word);
  if (CHANGES.test(words)) return false;
  return ASKS.test(words) || (NAMES_ANSWER.test(words) && ![COMMITS, ABORTS, UNDOES].some((each) => each.test(word)));
}

/** The fields in which a request says what it asks for. */
const NAMES_ACTION = /(action|op|operation|command|cmd|verb|step|event|transition|decision|type|status|state)$/i;

export const NAMES_STATE = /(status|state)$/i;

/** Where a request goes. */
export interface Endpoint {
  readonly method: string;
  /** The last word of its path. */
  readonly last: string;
  /** Whether its path has the id of a resource. */
  readonly hasId: boolean;
}

/** Whether the last word of a path says that a request makes an order, a payment or the like. */
export const makesResource = (last: string): boolean => MAKES.test(last) || /^orders?$/.test(last);

/** `POST /appointments` adds a resource, whereas `POST /events` and `POST /status` are about one that exists. */
function addsToCollection({ method, last, hasId }: Endpoint): boolean {
  const noun = singular(last);
  return method === 'POST' && !hasId && noun !== last && ![last, noun].some((word) => NAMES_ACTION.test(word));
}

/** Whether this field of a body makes the request a hold, a commit, an abort or an undo, although the last word of its path does not say so. */
export function isActionInBody(endpoint: Endpoint, field: string, value: unknown): boolean {
  const { last } = endpoint;
  const decides = (word: string) => [HOLDS, COMMITS, ABORTS, UNDOES].some((words) => words.test(word));
  if (decides(last) || isLookUp(last)) return false;
  const isWord = typeof value === 'string' && /^[a-z][a-z_-]{2,29}$/i.test(value);
  /** A new order may begin in the state `confirmed`, and a new booking may be of the type `refundable`. */
  const describesNewResource = NAMES_STATE.test(field)
    ? makesResource(last) || addsToCollection(endpoint)
    : makesResource(last) && /type$/i.test(field);
  return isWord && decides(value) && NAMES_ACTION.test(field) && !describesNewResource;
}

/** Returns what a request does: the last word of its path, unless its method or its body says more. */
export function wordOf(endpoint: Endpoint, json: unknown): string {
  const { method, last } = endpoint;
  const said = ['/action', '/status', '/state']
    .map((at) => valueAtJsonPointer(json, at))
    .find((each) => typeof each === 'string' && /^[a-z_]{3,16}$/i.test(each));
  if (method === 'DELETE') return `delete-${last}`;
  const updates = method === 'PUT' || method === 'PATCH';
  if (updates && said !== undefined) return String(said);
  const [, action] =
    leavesOf(json).find(([field, value]) => !field.includes('.') && isActionInBody(endpoint, field, value)) ?? [];
  return action === undefined ? last : String(action).toLowerCase();
}
