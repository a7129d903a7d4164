/** The parts of a header that are secret, and the spellings in which a secret may turn up in a text. */

export const HIDDEN = '***';

/** A header in a command, as curl takes it. */
export const HEADER_OPTION = /(?<=\s(?:-H|--header)[\s=]*(["']))[\w-]+:.*?(?=\1)/g;

/** A shorter value is part of many unrelated words, so it is hidden only as a word of its own. */
export const SHORT = 6;

/** The value, the token after its scheme, each part of a list such as a cookie, and the login behind `Basic`. */
export function secretsOfHeader(line: string): readonly string[] {
  const value = line.replace(/^[\w-]+:/, '').trim();
  const token = value.replace(/^[A-Za-z][\w-]*\s+/, '');
  const parts = token.split(/[;,]\s*/).map((part) => part.replace(/^[\w.-]+=(?=[^=])/, '').replace(/^"(.*)"$/, '$1'));
  const login = /^basic\s/i.test(value) ? Buffer.from(token, 'base64').toString() : '';
  return [value, token, ...parts, login, login.slice(login.indexOf(':') + 1)];
}

export function patternOf(secret: string): RegExp {
  const body = (text: string): string => [...text].map(spellingsOf).join('');
  if (secret.length < SHORT)
    return new RegExp(`(?<=^|[^\\w.-]|%[\\dA-Fa-f]{2}|\\\\[nrt]|\\s-p)${body(secret)}(?![\\w-]|\\.\\w)`, 'g');
  /** A password such as `postgres` is also the scheme, the user and the database of a URL, which must stay. */
  if (/^[a-z]{1,10}$/.test(secret)) return new RegExp(`(?<!/)${body(secret)}(?![a-z:]*://)`, 'g');
  /** A message that is cut off may end within a token. */
  const start = /^[\w+=.~-]{12}(?=[\w+/=.~-]{8,}$)/.exec(secret)?.[0];
  return new RegExp(start === undefined ? body(secret) : `${body(start)}[\\w+/=.~%\\\\-]*`, 'g');
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  ' ': '\\+',
};

/** One character as it is, or as URLs, JSON (also nested), HTML and shells escape it. */
function spellingsOf(character: string): string {
  if (/[A-Za-z\d]/.test(character)) return character;
  const hex = (value: number, width: number): string => value.toString(16).padStart(width, '0');
  const eitherCase = (digits: string): string => digits.replace(/[a-f]/g, (each) => `[${each}${each.toUpperCase()}]`);
  const units = character.split('').map((unit) => hex(unit.charCodeAt(0), 4));
  const point = character.codePointAt(0) ?? 0;
  const spellings = [
    `\\\\{0,3}${units.map((unit) => `\\u${unit}`).join('')}`,
    [...Buffer.from(character)].map((byte) => `%(?:25)?${eitherCase(hex(byte, 2))}`).join(''),
    units.map((unit) => `\\\\{1,4}u${eitherCase(unit)}`).join(''),
    `&#(?:0*${point}|x${eitherCase(hex(point, 2))});`,
    ENTITIES[character] ?? (character === "'" ? `'\\\\''` : []),
  ];
  return `(?:${spellings.flat().join('|')})`;
}
