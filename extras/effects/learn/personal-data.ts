/**
 * Makes up replacements for personal data, for `templates.ts`. A browser's recording has the name and the address of whoever made it, and a draft is meant to
 * be committed. So it gets made-up values of the same form, which the server should still accept. A field is recognized by its path as lower-case words:
 * `billing.firstName` is "billing first name".
 */
import { wordsOfName } from './words.ts';

/** A field inside one of these is about a person. */
const OF_PERSON =
  /\b(address(es)?|addr|shipping|billing|delivery|ship to|bill to|recipient|customer|contact|buyer|payer|guest|passenger|travell?er|holder|owner|person|profile|user)s?\b/;
const EMAIL = /[\w.+-]{1,64}@(?!example\.test\b)[\w-]+(\.[\w-]+)*\.[A-Za-z]{2,}/g;

/** Replaces each digit and letter, and keeps the length, the punctuation and the country code. */
const blanked = (text: string): string =>
  text.replace(/^(\+\d\d)|(\d)|\p{L}/gu, (_, countryCode, digit) => countryCode ?? (digit ? '1' : 'A'));

interface Kind {
  /** Matches the end of a field's path, written in words. */
  readonly field: RegExp;
  /** The same, for a field that is personal only inside a person or an address. */
  readonly fieldOfPerson?: RegExp;
  madeUp(text: string): string;
}

const KINDS: readonly Kind[] = [
  { field: /\be ?mail( address)?$/, madeUp: () => 'ann@example.test' },
  { field: /\bip( address)?$/, madeUp: () => '192.0.2.1' },
  { field: /\b(first ?name|given ?name|middle ?name|forename|fname)$/, madeUp: () => 'Ann' },
  { field: /\b(last ?name|family ?name|surname|lname)$/, madeUp: () => 'Example' },
  { field: /\b(full ?name|(card ?)?holder|name on card)$/, fieldOfPerson: /\bname$/, madeUp: () => 'Ann Example' },
  {
    field: /\b(street( name)?|address|addr)( ?line)?( ?\d)?$/,
    fieldOfPerson: /\b(line|lines|road|formatted)( ?\d)?$/,
    madeUp: () => '1 Example Street',
  },
  { field: /\b(city|town|locality|suburb)$/, fieldOfPerson: /\b(district|county)$/, madeUp: () => 'Exampleton' },
  {
    field: /\b(company|organi[sz]ation) name$/,
    fieldOfPerson: /\b(company|organi[sz]ation)$/,
    madeUp: () => 'Example',
  },
  {
    field: /\b(dob|birth ?(day|date)|of birth)$/,
    madeUp: (text) => text.replace(/\d+/g, ({ length }) => (length === 4 ? '1990' : '1'.padStart(length, '0'))),
  },
  { field: /\b(lat|lng|lon|latitude|longitude)$/, madeUp: () => '0' },
  {
    field:
      /\b((tele|mobile |cell)?phone|mobile|tel|fax|zip|post(al)? ?code|house (number|no)|street number|apartment|ssn|passport|(tax|vat|national) (id|number))( ?(number|no|code))?$/,
    fieldOfPerson: /\b(house|flat|apt|floor|suite|building|postal|address number)$/,
    madeUp: blanked,
  },
];

/** Returns what stands in a draft for the value at this path of a request, or undefined if the value is not personal. */
export function madeUpFor(path: string, text: string): string | undefined {
  const words = wordsOfName(path);
  const isOfPerson =
    OF_PERSON.test(words) && !/\b(method|option|rate|product|item|plan|carrier|user name)s?\b/.test(words);
  const kind = KINDS.find(
    ({ field, fieldOfPerson }) => field.test(words) || (isOfPerson && fieldOfPerson?.test(words)),
  );
  /** A flag, or the id of a stored address, tells nothing about a person. */
  const isNoData =
    /^(true|false|on|off)$/.test(text) ||
    (/\baddr(ess)?$/.test(words) && !/\s/.test(text) && /\d/.test(text) && !/[@.:]/.test(text));
  if (kind !== undefined && !isNoData) return kind.madeUp(text);
  const withoutEmails = text.replace(EMAIL, 'ann@example.test');
  return withoutEmails === text ? undefined : withoutEmails;
}
