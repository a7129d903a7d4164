/**
 * Keeps secrets out of a draft. A secret becomes a *token* as soon as it is read, so no later step can copy it. At the end, each
 * token becomes a made-up password, or a reference to a variable under `passEnv`.
 */

/** Whether a value is a secret by what reports hide, such as the form of a provider's key. */
export type LooksSecret = (name: string, value: string) => boolean;

export const MADE_UP_PASSWORD = 'made-up-password';

/** A token has only letters and digits, so that it needs no quotes in a command or a URL. */
const TOKEN = /FINALITYSECRET(\d+)X/g;

export const withoutTokens = (text: string): string => text.replace(TOKEN, '');

const CREDENTIAL =
  /secret|token|passw(?:or)?d|passphrase|apikey|credential|requirepass|_pwd|auth$|(?<!by|com)pass$|mnemonic|seed_?(?:phrase|words)/;
const CREDENTIAL_WORD = /(?:^|_)(?:keys?|pass|pw|salt|pepper|creds)\d*(?:_|$)/;
/** Such a name says where a secret is or how it is used, or it is the key of a message. */
const SETTING =
  /_(?:ur[il]|endpoint|host|port|file|path|dir|header|name|type|mode|ttl|ms|seconds|minutes|hours|days|length|prefix|expires_in|expiry|expiration|lifetime)$|(?:routing|binding|partition)_?key/;

const wordsOf = (name: string): string => name.replace(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_').toLowerCase();

export function isCredential(name: string, value: string): boolean {
  const words = wordsOf(name);
  const isSwitch = /^(?:true|false|yes|no|on|off)$/i.test(value);
  return (CREDENTIAL.test(words) || CREDENTIAL_WORD.test(words)) && !SETTING.test(words) && !isSwitch;
}

export type Span = readonly [start: number, end: number];

/**
 * In each pattern, the group `secret` matches a secret. If there is a group `name`, that must be the name of a credential. In order, they find the password of
 * a URL, the token of a NATS URL, a token in a URL's path, the password of a Go MySQL address, `name=value`, and `--name value`.
 */
const SECRET_PLACES: readonly RegExp[] = [
  /:\/\/[^\s/:]*:(?!\d{1,5}(?:[/,;\s]|$))(?<secret>(?:(?!:\/\/).)+)@/dg,
  /\b(?:nats|tls):\/\/(?<secret>[^\s/:@]+)@/dg,
  /\bhttps?:\/\/\S+\/(?<secret>(?=[\w-]*\d)(?=[\w-]*[a-zA-Z])[\w-]{24,})(?=[/?\s]|$)/dg,
  /^[\w.-]+:(?<secret>.+)@tcp\(/dg,
  /(?<![\w.-])(?<name>[\w.-]+) ?=(?=(?<secret>"[^"]*"|'[^']*'|[^;]+(?=;)|[^\s;&,]+))/dg,
  /(?<![\w-])--?(?<name>[\w.-]+)\s+(?=(?<secret>"[^"]*"|'[^']*'|[^\s-]\S*))/dg,
];

/** Returns where a string has a password: in a URL, in a connection string, or after an option. */
export function secretSpansIn(text: string): readonly Span[] {
  const matches = SECRET_PLACES.flatMap((pattern) => [...text.matchAll(pattern)]);
  return matches.flatMap(({ groups, indices }) => {
    const [name, secret = ''] = [groups?.name, groups?.secret];
    const span = indices?.groups?.secret;
    const isSecret = name === undefined || /^pwd$/i.test(name) || isCredential(name, secret);
    return span !== undefined && isSecret ? [span] : [];
  });
}

export interface Secret {
  /** The variable that held it. */
  readonly name: string;
  /** Undefined if the variable is not set. */
  readonly value: string | undefined;
  /** A `part` is the password within the variable's value. A `setting` is hidden only because of where it comes from. */
  readonly sort: 'whole' | 'part' | 'setting';
}

export class Secrets {
  private readonly all: Secret[] = [];
  private readonly looksSecret: LooksSecret;

  constructor(looksSecret: LooksSecret) {
    this.looksSecret = looksSecret;
  }

  tokenFor(name: string, value: string | undefined, sort: Secret['sort'] = 'whole'): string {
    if (value === '' || (value !== undefined && value.replace(TOKEN, '') === '')) return value;
    return `FINALITYSECRET${this.all.push({ name, value: value && this.revealed(value), sort }) - 1}X`;
  }

  /** Returns the value of a variable, with a token for the whole of it or for each password in it. */
  withTokensForSecrets(name: string, value: string): string {
    if (isCredential(name, value)) return this.tokenFor(name, value);
    let [text, rest, position] = ['', '', 0];
    for (const [start, end] of secretSpansIn(value).toSorted(([a], [b]) => a - b)) {
      if (end <= position) continue;
      const before = value.slice(position, start);
      text += before + this.tokenFor(name, value.slice(Math.max(start, position), end), 'part');
      rest += before.replace(/[\w.-]*[ =]*$/, '');
      position = end;
    }
    const tail = value.slice(position);
    // `rest` is the value without the passwords that were found and without their names. If it still looks secret, the whole value is hidden.
    const withoutPasswords = (rest + tail).replace(TOKEN, '').replace(/:@/g, '@');
    const isSecret = this.looksSecret(SETTING.test(wordsOf(name)) ? 'VALUE' : name, withoutPasswords);
    return isSecret ? this.tokenFor(name, value) : text + tail;
  }

  secretsIn(text: string): readonly Secret[] {
    return [...text.matchAll(TOKEN)].flatMap(([, index]) => this.all[Number(index)] ?? []);
  }

  withTokensReplaced(text: string, replacement: (secret: Secret) => string): string {
    return text.replace(TOKEN, (token, index: string) => {
      const secret = this.all[Number(index)];
      return secret === undefined ? token : replacement(secret);
    });
  }

  private revealed(text: string): string {
    return this.withTokensReplaced(text, ({ value = '' }) => value);
  }
}
