/**
 * Passwords and tokens in the name of a target, in its answers and in its last words. Records and reports are kept as artifacts and shown on
 * pages of a CI system, which hides secrets only in its own log.
 */

const HIDDEN = '***';

/** `PWD` is the working directory, and `pass` a verdict: only with something before them are they passwords. */
const NAME =
  '(?:[\\w.-]*(?:token|secret|passw(?:or)?d|passphrase|api[_-]?key|access[_-]?key|private[_-]?key|credentials?)|\\w+_(?:pwd|pass))';
const VALUE = `(?:"[^"\\n]*"|'[^'\\n]*'|[^\\s"'&,;)}\\]]+)`;

/** Each keeps its first group and hides what follows. */
const PATTERNS: readonly RegExp[] = [
  /** `https://user:password@host`, and a token in the place of the user. */
  /([a-z][a-z\d+.-]*:\/\/)[^\s/?#@"']+(?=@)/gi,
  /(\bauthorization["']?\s*[:=]\s*["']?(?:(?:basic|bearer|digest|token)\s+)?)[^\s"',;]+/gi,
  /(\b(?:bearer|basic)\s+)[\w.~+/=-]{8,}/gi,
  /** In the query of a URL also short names. */
  /([?&](?:key|sig|signature|x-amz-signature|auth|code|pwd|pass|session(?:[_-]?id)?)=)[^\s&#"']+/gi,
  new RegExp(`(\\b${NAME}["']?\\s*[=:]\\s*)${VALUE}`, 'gi'),
  new RegExp(`(--?${NAME}\\s+)${VALUE}`, 'gi'),
  /** Tokens that are recognized by their shape: GitHub, GitLab, Slack, AWS, JSON Web Tokens. */
  /()\b(?:gh[pousr]_\w{20,}|github_pat_\w{20,}|glpat-[\w-]{16,}|xox[abprs]-[\w-]{10,}|AKIA[A-Z\d]{16}|eyJ[\w-]{8,}\.[\w-]+\.[\w-]+)/g,
  /(-----BEGIN [A-Z ]*PRIVATE KEY-----)[\s\S]*?(?=-----END|$)/g,
];
const SECRET_NAME = new RegExp(`^${NAME}$`, 'i');
/** A shorter value stands in many texts that have nothing to do with it. */
const SHORTEST = 6;

export type Conceal = <Value>(value: Value) => Value;

/** Hides what looks like a secret, and every value that the target's name or the environment says is one, wherever it appears. */
export function concealing(target: string, environment: Readonly<Record<string, string | undefined>>): Conceal {
  const values = [...secretsIn(target), ...secretsOf(environment)]
    .filter((value) => value.length >= SHORTEST)
    .sort((a, b) => b.length - a.length);
  const text = (given: string): string =>
    PATTERNS.reduce(
      (now, pattern) => now.replace(pattern, (_, kept: string) => `${kept}${HIDDEN}`),
      values.reduce((now, value) => now.replaceAll(value, HIDDEN), given),
    );
  const all = (value: unknown): unknown => {
    if (typeof value === 'string') return text(value);
    if (Array.isArray(value)) return value.map(all);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, all(each)]));
  };
  return <Value>(value: Value) => all(value) as Value;
}

/** What the patterns would hide, as it may stand alone in an error message: the password of `user:password@`, also percent-decoded. */
function secretsIn(target: string): readonly string[] {
  return PATTERNS.flatMap((pattern) =>
    [...target.matchAll(pattern)].flatMap(([whole, kept = '']) => {
      const hidden = whole.slice(kept.length).replace(/^["']|["']$/g, '');
      const password = /:\/\/$/.test(kept) ? hidden.slice(hidden.indexOf(':') + 1) : hidden;
      return [password, decoded(password)];
    }),
  );
}

const secretsOf = (environment: Readonly<Record<string, string | undefined>>): readonly string[] =>
  Object.entries(environment).flatMap(([name, value]) =>
    value !== undefined && SECRET_NAME.test(name) ? [value] : [],
  );

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
