/**
 * Hides passwords, tokens and header values in the name of a target, in its commands and in its answers. Records and
 * reports are kept as artifacts and shown on pages of a CI system, which hides secrets only in its own log.
 */
import { decodeUrlPart } from '../model/lenient.ts';
import {
  HEADER_OPTION,
  patternOfSecret,
  SECRET_MASK,
  SHORT_SECRET_LENGTH,
  secretsOfHeader,
} from '../model/secret-forms.ts';

/** `PWD` is the working directory, and `pass` a verdict: only with something before them are they passwords. */
const NAME =
  '(?:[\\w.-]*(?:token|secret|passw(?:or)?d|passphrase|(?:api|access|private|secret|signing|encryption|hmac|master|auth)[_-]?key|credentials?)|\\w+_(?:pwd|pass))';
const VALUE = `(?:\\\\?"[^"\\n]*"|'[^'\\n]*'|[^\\s"'&,;)}\\]]+)`;
/** A quoted argument may contain what otherwise ends a command, and a backslash continues the command on the next line. */
const PIECE_OF_ARGUMENT = String.raw`\\\r?\n|'[^']{0,2000}'|"[^"]{0,2000}"|[^\n|;&'"]`;
/** The arguments of one command of a shell line. The first form is for a text whose quotes have no partners. */
const ARGUMENTS = String.raw`(?:[^\n|;&]{0,500}?|(?:${PIECE_OF_ARGUMENT}){0,500}?)\s`;
/** An option of curl, also at the end of a cluster such as `-sfu`, up to where its value begins. */
const optionOfCurl = (letters: string, long: string): string =>
  `\\b(?:curl|etcdctl)\\b${ARGUMENTS}(?:-[fgGiIkLsSv]*[${letters}]\\s*|--(?:${long})[\\s=]+)\\\\?["']?`;
const LOGIN_OPTION = optionOfCurl('uU', 'user|proxy-user');
/** `id=abc; key=def`, after `Cookie:` or curl's option. Without `=`, that option names a file. */
const COOKIES = new RegExp(
  `(\\b[Cc]ookie:\\s*|${optionOfCurl('b', 'cookie')})[\\w.-]+=[^\\s;"']+(?:;\\s*[\\w.-]+=[^\\s;"']+)*`,
  'g',
);

/** Each pattern keeps its first group and hides what follows. */
const LOGINS_IN_URLS: readonly RegExp[] = [
  /** `https://user:password@host`. A user alone is no secret, unless it is as long as a token, has an empty password, or is NATS's token. */
  /([a-z][a-z\d+.-]{0,31}:\/\/)[^\s/?#"':]*:[^\s/?#"]+(?=@)/gi,
  /(https?:\/\/)[^\s/?#@"':]{16,}:?(?=@)/gi,
  /(https?:\/\/)[^\s/?#@"':]+:(?=@)/gi,
  /((?:nats|tls):\/\/)[^\s/?#@"':]+:?(?=@)/gi,
];
/** An object, as a report prints it. Its own fields say whether they are secret. */
const OBJECT = '\\{\\w+: ';
const NAMED_VALUE = new RegExp(`(\\b${NAME}\\\\?["']?\\s*[=:]\\s*)(?!${OBJECT})${VALUE}`, 'gi');
/** These tell a secret by the word before it. */
const AFTER_A_NAME: readonly RegExp[] = [
  /(\bauthorization\\?["']?\s*[:=]\s*\\?["']?(?:(?:basic|bearer|digest|token)\s+)?)[^\s"',;]+/gi,
  /(\b(?:bearer|basic)\s+)[\w.~+/=-]{8,}/gi,
  /** In the query of a URL also short names. */
  /([?&](?:key|sig|signature|x-amz-signature|auth|code|pwd|pass|session(?:[_-]?id)?)=)[^\s&#"']+/gi,
  NAMED_VALUE,
  /** `Pwd` of a connection string, which has other pairs beside it. */
  /(;\s*pwd\s*=\s*|\bpwd\s*=\s*(?=[^\s;]+;\s*\w[\w ]*=))(?:\{[^}\n]*\}|[^\s;"']+)/gi,
  /** Oracle's `user/password@host:port/service`. */
  /(\bjdbc:oracle:\w+:[\w$#]+\/|(?<![\w/.-])\w+\/(?=[^\s/@]+@[\w.-]+:\d+\/))[^\s@]+(?=@)/gi,
  new RegExp(`(--?${NAME}\\s+)${VALUE}`, 'gi'),
  /** The password options of the programs that start, kill and probe stores. */
  new RegExp(`(--(?:requirepass|masterauth|pass|auth)[\\s=]+)${VALUE}`, 'g'),
  new RegExp(`(\\b(?:redis|valkey)-cli\\b${ARGUMENTS}-a\\s+)${VALUE}`, 'g'),
  new RegExp(`(\\b(?:mysql|mariadb)[\\w-]*(?=\\s)${ARGUMENTS}-p)${VALUE}`, 'g'),
  /** Many APIs take their key as the user, with an empty password or a dummy. */
  new RegExp(`(${LOGIN_OPTION})(?:[^\\s:"']{16,}|[^\\s:"']+(?=:[xX]?(?:[\\s"']|$)))`, 'g'),
  new RegExp(`(${LOGIN_OPTION}[^\\s:]*:)[^\\s"']+`, 'g'),
  new RegExp(`(\\b(?:https?|xh)\\s(?:${ARGUMENTS})?-a\\s+|--oauth2-bearer[\\s=]+)${VALUE}`, 'g'),
  COOKIES,
];
const KNOWN_FORMS: readonly RegExp[] = [
  /** Tokens that are recognized by their shape: GitHub, GitLab, Slack, AWS, JSON Web Tokens. */
  /()\b(?:gh[pousr]_\w{20,}|github_pat_\w{20,}|glpat-[\w-]{16,}|xox[abprs]-[\w-]{10,}|AKIA[A-Z\d]{16}|eyJ[\w-]{8,}\.[\w-]+\.[\w-]+)/g,
  /** Stripe, Shopify, Square, SendGrid, OpenAI and Anthropic, Google, npm, Hugging Face. */
  /()\b(?:[sr]k_(?:org_)?(?:live|test)_\w{4,}|whsec_[\w+/=]{6,}|shp(?:at|ss|ca)_\w{16,}|sq0(?:atp|csp)-[\w-]{16,}|SG\.[\w-]{16,}\.[\w-]{16,}|sk-(?=[\w-]*\d)[\w-]{20,}|AIza[\w-]{30,}|(?:npm|hf)_[A-Za-z\d]{30,})/g,
  /(hooks\.slack\.com\/services\/|discord(?:app)?\.com\/api\/webhooks\/)[\w/-]+/g,
  /(-----BEGIN [A-Z ]*PRIVATE KEY-----)[\s\S]*?(?=-----END|$)/g,
];
const PATTERNS: readonly RegExp[] = [...LOGINS_IN_URLS, ...AFTER_A_NAME, ...KNOWN_FORMS];
const BEARER_TOKEN = /(\bbearer\s+)(?=\S*\d)[\w.~+/=-]{8,}/gi;
/** A line break or a tab in a text that is quoted as JSON. Its letter would seem to belong to the next word. */
const ESCAPED_SPACE = /(\\[nrt])/;
const SECRET_NAME = new RegExp(`^${NAME}$`, 'i');
/** A word anywhere in the name of a variable: `SECRET_KEY_BASE`, `STRIPE_KEY_2`. */
const SECRET_WORD =
  /(?:^|_)(?:\w*(?:secret|token|passw(?:or)?d|apikey)s?|keys?|pass|pw|auth|credentials?|creds|salt|pepper|hmac|signature|cookie|pat|pin)\d*(?:_|$)/;
/** With such an end, the variable says where a secret is or how it is used: `TOKEN_URL`, `KEY_HEADER`. */
const ABOUT_A_SECRET = /_(?:ur[il]|endpoint|host|file|path|dir|sock|header|field|name|type|mode|ttl|ms|seconds)$/;
/** A long run of letters and digits, as keys in hexadecimal or base64 have, or a UUID. */
const RANDOM = /^(?![./~])(?=.*\d)(?=.*[A-Za-z])(?:\S*[A-Za-z\d+=]{20}\S*|[\dA-Fa-f]{8}-[\dA-Fa-f-]{27})$/;
const QUOTED = String.raw`\{(?:[^}]|\}\})*\}|"[^"]*"|'(?:\\.|[^'\\])*'`;
const PAIR = new RegExp(String.raw`(?<=^|[\s,&?])([\w.-]+)\s*=\s*(${QUOTED}|[^\s,&]+)`, 'g');
/** Here names and values may have spaces. */
const PAIR_UP_TO_SEMICOLON = new RegExp(String.raw`(?<=^|[;:?])([\w .-]+)=\s*(${QUOTED}|[^;]+)`, 'g');
/** `user:password@tcp(host)/db` of Go, and `user/password@host:port/service` of Oracle. */
const LOGIN_WITHOUT_SCHEME = /^[\w.-]+(?::(.+)@(?:tcp|unix)\(|\/([^\s/]+)@(?:\/\/)?[\w.-]+[:/])/;
/** A variable that is set before a command. */
const ASSIGNMENT = /(?<=^|[\s:])([A-Z_][A-Z\d_]*)=(?:"([^"]*)"|'([^']*)'|([^\s"';&|$]+))/g;

const REFERENCE = /^\$\{?(\w+)\}?$/;

/** These fields hold the harness's own words. A secret that equals such a word, such as `failed`, must not change a result. */
const OWN_WORDS = new Set(
  'id verdict fault role level kind clock clause clauses property suite requirements profile cases kept format title rule'.split(
    ' ',
  ),
);

/** A longer run of letters is taken for a key. */
const LONGEST_WORD = 15;

export type Variable = readonly [name: string, value: string | undefined];

export interface SecretHider {
  /** Hides the secrets in every string of a value, such as a result. */
  <Value>(value: Value): Value;
  /** A target or command that was given. Short secrets are hidden by their place only, so that the rest can be run again. */
  readonly command: (text: string) => string;
  /** A message of the harness that may quote what was given. Its own examples of secrets stay. */
  readonly quoted: (text: string) => string;
}

/** Turns a header into `Name: ***`. The scheme of an `Authorization` stays. A line that is no header is hidden completely. */
export const headerWithHiddenValue = (header: string): string =>
  `${/^(?:authorization:\s*(?:basic|bearer|digest|token) +|[\w-]+:\s*)/i.exec(header)?.[0] ?? ''}${SECRET_MASK}`;

/**
 * Hides what looks like a secret, and every value that `given` (targets and commands), `headers` or the environment say
 * is one, wherever and however encoded it appears. `declared`: the variables that a file hands to its program. Their
 * values also count if they only look random. `logged`: all values that the texts can quote, if those are known.
 */
export function createSecretHider(
  given: string | readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  headers: readonly string[] = [],
  declared: readonly Variable[] = [],
  logged?: LoggedValues,
): SecretHider {
  const texts = [given, declared.map(([, value = '']) => value)].flat();
  const assigned = texts.flatMap((text) =>
    [...text.matchAll(ASSIGNMENT)].map(([, name = '', ...values]): Variable => [name, values.join('')]),
  );
  const ofVariables = [
    ...[...Object.entries(environment), ...assigned, ...declared].flatMap(secretsOfVariable),
    ...declared.flatMap(([, value = '']) =>
      (RANDOM.test(value) && !value.includes('://') ? [value] : secretsIn(value)).flatMap(formsOf),
    ),
  ];
  const lines = [...headers, ...texts.flatMap((text) => [...(text.match(HEADER_OPTION) ?? []), ...cookiesIn(text)])];
  const logins = texts.flatMap(loginsIn);
  const found = [...texts.flatMap(secretsIn), ...logins.flatMap(secretsOfLogin), ...lines.flatMap(secretsOfHeader)];
  /** In `curl -u $MERCHANT:`, the secret is the value of that variable, whatever its name. */
  const variables = { ...environment, ...Object.fromEntries([...assigned, ...declared]) };
  const referenced = found.flatMap((each) => variables[REFERENCE.exec(each)?.[1] ?? ''] ?? []);
  const secrets = [...new Set([...found, ...referenced, ...ofVariables].flatMap((each) => [each, decodeUrlPart(each)]))]
    .filter((each) => each.trim() !== '' && each !== SECRET_MASK)
    .sort((a, b) => b.length - a.length);
  const [all, long] = [secrets, secrets.filter(({ length }) => length >= SHORT_SECRET_LENGTH)].map((each) =>
    each.map(patternOfSecret),
  );
  const byValue = (text: string, patterns: readonly RegExp[] = []): string =>
    patterns.reduce(
      (now, pattern) => now.replace(pattern, SECRET_MASK),
      logins.reduce((now, { password }) => now.replaceAll(`:${password}@`, `:${SECRET_MASK}@`), text),
    );
  const byShape = (text: string): string => withoutMatches(text, PATTERNS, logged);
  return Object.assign(
    inEveryText((text) => byShape(byValue(text, all))),
    {
      command: (text: string) => byShape(byValue(text.replace(HEADER_OPTION, headerWithHiddenValue), long)),
      quoted: (text: string) => byValue(text, all),
    },
  );
}

/**
 * For a trace or a journal, which consists of names, such as `reset-password:17` for a saga or `issue-token` for a step. An
 * operator has to read and use those. So only what is a secret by its own form is hidden, and no plain word.
 */
export function secretHiderThatKeepsNames(environment: NodeJS.ProcessEnv): <Value>(value: Value) => Value {
  const isPlainWord = (text: string): boolean => /^[a-z _-]*$/i.test(text) && text.length <= LONGEST_WORD;
  const secrets = Object.entries(environment)
    .flatMap(secretsOfVariable)
    .filter((secret) => secret.length >= SHORT_SECRET_LENGTH && !isPlainWord(secret))
    .sort((a, b) => b.length - a.length)
    .map(patternOfSecret);
  const byValue = (text: string): string => secrets.reduce((now, pattern) => now.replace(pattern, SECRET_MASK), text);
  return inEveryText((text) => withoutMatches(byValue(text), [...LOGINS_IN_URLS, BEARER_TOKEN, ...KNOWN_FORMS]));
}

/** A report may quote, escape or shorten a value, but it keeps its beginning. */
const beginningOf = (value: string): string => /[a-z\d]{1,3}/i.exec(value)?.[0] ?? '';
const MAY_NAME_A_SECRET = /token|secret|pass|pwd|key|credential/i;
const NO_SECRET = /^(?:[{[]|(?:true|false|null|-?\d{1,3})$)/;

/**
 * The values that a log has under the name of a secret. A model may have a field such as `token`, and in a sentence about it the
 * next word is hidden only if it is one of these.
 */
export class LoggedValues {
  private readonly beginnings = new Set<string>();

  add(record: unknown): void {
    const text = JSON.stringify(record, (_, value: unknown) => (typeof value === 'bigint' ? `${value}` : value));
    if (!MAY_NAME_A_SECRET.test(text)) return;
    for (const [whole, name = ''] of text.matchAll(NAMED_VALUE)) {
      const value = whole.slice(name.length);
      const isField = name.endsWith('":');
      if (!isField || !NO_SECRET.test(value)) this.beginnings.add(beginningOf(value));
    }
  }

  /** A quoted string is a value, wherever it comes from. */
  has(word: string): boolean {
    return /^\\?["']/.test(word) || this.beginnings.has(beginningOf(word));
  }
}

function withoutMatches(text: string, patterns: readonly RegExp[], logged?: LoggedValues): string {
  const without = (part: string, pattern: RegExp): string =>
    part.replace(pattern, (whole, kept: string) => {
      const isOwnWord = pattern === NAMED_VALUE && logged?.has(whole.slice(kept.length)) === false;
      return isOwnWord ? whole : `${kept}${SECRET_MASK}`;
    });
  const hidden = (part: string): string => patterns.reduce(without, part);
  const lines = hidden(text).split(ESCAPED_SPACE);
  return lines.length === 1 ? lines.join('') : lines.map(hidden).join('');
}

function inEveryText(hide: (text: string) => string): <Value>(value: Value) => Value {
  const deep = (value: unknown, key = ''): unknown => {
    if (typeof value === 'string') return OWN_WORDS.has(key) && isOwn(key, value) ? value : hide(value);
    if (Array.isArray(value)) return value.map((each) => deep(each, key));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, deep(each, name)]));
  };
  return <Value>(value: Value) => deep(value) as Value;
}

/** An `id` may also be one that the target chose: only those of cases and clauses are spared. */
const isOwn = (key: string, value: string): boolean =>
  key !== 'id' || /^(?:[a-z\d]+|[A-Z\d]+)(?:-[a-zA-Z\d]+)*$/.test(value);

/** For messages about a command line that could not be parsed. */
export function secretHiderForArguments(words: readonly string[], environment: NodeJS.ProcessEnv): SecretHider {
  let option = '';
  const headers = words.flatMap((word) => {
    if (word.startsWith('-')) option = word;
    if (!/^(--head|-H)/.test(option)) return [];
    return word.startsWith('-') ? (/=(.*)/s.exec(word)?.[1] ?? []) : word;
  });
  return createSecretHider(words, environment, headers);
}

interface Login {
  readonly user: string;
  readonly password: string;
}

/** Also of a URL that is mistyped, or whose password has `/`, `#`, `@` or a space in it: all before the last `@` counts. */
function loginsIn(text: string): readonly Login[] {
  const isOneAddress = /^[\w+.-]*(?::|\/\/)/.test(text) && !/^(?:stdio|module|builtin|sqlite):|^[\w-]+: /.test(text);
  const words = isOneAddress ? [text] : text.split(/[\s"']+/).filter((word) => /\w(?::\/|\/\/)/.test(word));
  return words.flatMap((word) => {
    const login = word.slice(0, Math.max(0, word.lastIndexOf('@')));
    const scheme = /^(?:[^/]*:\/\/+|[\w+.=-]*(?::[a-z]+)?(?::\/|\/\/))/.exec(login)?.[0] ?? '';
    const [, user = '', password = ''] = /^([^:]*):(.+)$/s.exec(login.slice(scheme.length)) ?? [];
    /** `http://host:8080/@name` has a port and a path. A store's URL has an `@` after its port only in a parameter. */
    const isPort = /^(?:postgres|mysql|mariadb|redis|valkey|etcd|nats)/.test(scheme)
      ? /^\d{2,5}[/?].*=/
      : /^\d{2,5}[/?]/;
    return password === '' || isPort.test(password) ? [] : [{ user, password }];
  });
}

/** A client sends a login as the base64 of Basic authentication. */
const secretsOfLogin = ({ user, password }: Login): readonly string[] => [
  password,
  btoaOf(`${decodeUrlPart(user)}:${decodeUrlPart(password)}`),
];

/** What the patterns would hide, as it may stand alone in an error message. Logins are found by `loginsIn`. */
const secretsIn = (text: string): readonly string[] =>
  PATTERNS.slice(1).flatMap((pattern) =>
    [...text.matchAll(pattern)].map(([whole, kept = '']) => whole.slice(kept.length).replace(/^["']|["':]$/g, '')),
  );

const cookiesIn = (text: string): readonly string[] =>
  [...text.matchAll(COOKIES)].map(([whole, kept = '']) => `Cookie: ${whole.slice(kept.length)}`);

function secretsOfVariable([name, value = '']: Variable): readonly string[] {
  const logins = value.includes('://') ? loginsIn(value).flatMap(secretsOfLogin) : [];
  const parts = [...logins, ...secretsOfConnectionString(value).flatMap(formsOf)];
  return isSecret(name, value) ? [...formsOf(value), ...parts] : parts;
}

/** Each pair of `Server=db;Pwd=…`, `host=db password=…` or a URL's query is judged as a variable of that name is. */
function secretsOfConnectionString(text: string): readonly string[] {
  const pairs = [...text.matchAll(text.includes(';') ? PAIR_UP_TO_SEMICOLON : PAIR)];
  const values = pairs.flatMap(([, name = '', written = '']) => {
    const value = written.trim().replace(/^\{(.*)\}$|^"(.*)"$|^'(.*)'$/s, '$1$2$3');
    const word = name.trim().replaceAll(' ', '_');
    return isSecret(/^(pwd|pass|psw)$/i.test(word) ? 'password' : word, value) ? [value] : [];
  });
  return [...values, ...(LOGIN_WITHOUT_SCHEME.exec(text)?.slice(1).filter(Boolean) ?? [])];
}

function isSecret(name: string, value: string): boolean {
  /** A short value, such as `1`, is more likely a switch than a secret, unless it is a password. */
  if (SECRET_NAME.test(name)) return value.length >= (/pass|pwd/i.test(name) ? 3 : SHORT_SECRET_LENGTH);
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_').toLowerCase();
  /** Such a name may also be that of a setting, whose value is a plain word, a number or a path. */
  const isSetting = value.length < SHORT_SECRET_LENGTH || /^(?:[a-z]{1,11}|\d{1,7}|[.~]?\/[\w./-]*\.\w+)$/.test(value);
  return SECRET_WORD.test(words) && !ABOUT_A_SECRET.test(words) && !isSetting;
}

/** The value; each long line or item of it; and its base64, also as the user of Basic authentication. */
function formsOf(value: string): readonly string[] {
  const parts = value.split(/[\s,"]+|\\n/).filter((part) => part.length >= 16 && !part.includes('://'));
  return [value, ...parts, ...(value.length < SHORT_SECRET_LENGTH ? [] : [btoaOf(value), btoaOf(`${value}:`)])];
}

const btoaOf = (text: string): string => Buffer.from(text).toString('base64').replace(/=+$/, '');
