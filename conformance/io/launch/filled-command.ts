/**
 * Fills the placeholders of a user's shell command with values, such that the shell runs no value as code.
 *
 * If all values are plain words (only letters, digits and `_:./@=-`), they are pasted in. Otherwise each value is assigned to a variable
 * first, and the shell reads no syntax in what a variable holds. So this shell runs no value even if the command's quoting is misread.
 * With `v` for `finality_value_0`:
 *
 * | Command               | Value | Result                             |
 * | --------------------- | ----- | ---------------------------------- |
 * | `pay {x}`             | `A-1` | `pay A-1`                          |
 * | `pay {x}`             | `a;b` | `v='a;b'; pay ${v+"$v"}`           |
 * | `pay 'to {x}'`        | `a;b` | `v='a;b'; pay 'to '${v+"$v"}''`    |
 * | `ssh host "pay {x}"`  | `a;b` | the same, but `v` holds `'a;b'` with its quotes, for the second shell |
 * | `echo pay {x} \| sh`  | `a;b` | refused, since the value's place in the second shell's script is unknown |
 */
import { CouldNotRun } from '../could-not-run.ts';
import { patternAlternatives } from './any-of.ts';
import { MARKER, markerIndexesIn, markerOf } from './markers.ts';
import { HERE_DOCUMENT_END, type QuotingContext, replaceMarkers } from './replace-markers.ts';
import { secondShellsIn } from './second-shells.ts';
import { shellWord, VALUE_VARIABLE_PREFIX } from './shell.ts';

/** In such a command even a plain word could become syntax. In these patterns, `\0` is either end of a marker (`\0N\0`). */
const UNSAFE_TO_PASTE_INTO = new RegExp(
  patternAlternatives(
    /<</, // `cat <<END`: the value `END` could end the here-document.
    /\$\w+\0/, // `$HOME{x}`: the value would lengthen the variable's name.
    /[\\~]\0/, // `\{x}`, `~{x}`: the value would be escaped, or name a user's home.
    /\0[<>]/, // `{x}>file`: the value `2` would be a file descriptor.
  ),
);
/** In such a script of a second shell, quotes may not protect a value. */
const UNSAFE_TO_QUOTE_IN = new RegExp(
  patternAlternatives(
    /<</, // In a here-document, quotes are ordinary text.
    /`/, // A backtick in the value ends the substitution, even inside quotes.
    /\$\(\(/, // Arithmetic evaluates quoted text too.
    /[\\$]\0/, // `\{x}`, `${x}`: the opening quote would be escaped, or become bash's `$'`.
    /\$\{[^}]*\0/, // `${NAME:-{x}}`: shells differ in how they read quotes there.
  ),
);
/** With one of these characters, a value can end a quote, start a command or name other files. */
const SHELL_SYNTAX = /[;&|<>()$`'"\\\n*?]/;
const ONLY_A_MARKER = /^\0\d+\0$/;

/** `shellWord` quotes a text for the shell, and returns a plain word as it is. */
const isPlainWord = (text: string): boolean => shellWord(text) === text;

/** The first group of `placeholder` is its name. A placeholder that `values` does not know stays as it is. */
export function filledCommand(command: string, placeholder: RegExp, values: (name: string) => unknown): string {
  /** The values as texts, and the placeholders that they fill. A marker's index points into both lists. */
  const givenTexts: string[] = [];
  const placeholders: string[] = [];
  const marked = command.replace(placeholder, (whole, name: string) => {
    const value = values(name);
    if (value === undefined) return whole;
    if (String(value).includes('\0'))
      throw new CouldNotRun('target', `${whole} has a NUL character, which no command can be given`);
    placeholders.push(whole);
    givenTexts.push(String(value));
    return markerOf(givenTexts.length - 1);
  });
  const texts = givenTexts.every(isPlainWord) ? givenTexts : quoteForSecondShells(marked, givenTexts, placeholders);
  const canPaste = (text: string): boolean => isPlainWord(text) && !UNSAFE_TO_PASTE_INTO.test(marked);
  if (texts.every(canPaste)) return marked.replace(MARKER, (_, index: string) => texts[Number(index)] ?? '');
  const assignments = texts.map((text, index) => `${VALUE_VARIABLE_PREFIX}${index}=${shellWord(text)}; `).join('');
  return assignments + replaceMarkers(marked, (index, context) => referenceTo(index, texts[index] ?? '', context));
}

/**
 * Returns the texts, quoted for every further shell that `marked` starts. No variable reaches a shell in a container or on another
 * machine, so the text itself must be safe at its place in that shell's script. Throws if a text cannot be made safe.
 */
function quoteForSecondShells(
  marked: string,
  texts: readonly string[],
  placeholders: readonly string[],
): readonly string[] {
  const refusal = (index: number) =>
    new CouldNotRun(
      'target',
      `the value of ${placeholders[index]} has syntax of the shell, and a second shell may run it: give it apart, as an argument of its own, as in sh -c 'echo "$1"' sh ${placeholders[index]}`,
    );
  const { scripts, atRisk } = secondShellsIn(marked);
  /** A value that is a whole script, as in `sh -c {x}`, is meant to be run. It cannot be quoted, so it must have no syntax either. */
  const wholeScripts = scripts.filter((script) => ONLY_A_MARKER.test(script));
  const unsafe = [...atRisk, ...wholeScripts.flatMap(markerIndexesIn)].find((index) =>
    SHELL_SYNTAX.test(texts[index] ?? ''),
  );
  if (unsafe !== undefined) throw refusal(unsafe);
  let quoted = texts;
  for (const script of scripts.filter((each) => !wholeScripts.includes(each))) {
    /** Each shell removes one layer of quotes, and the innermost shell reads last. So its layer is put on first. */
    quoted = quoteForSecondShells(script, quoted, placeholders);
    for (const { index, context } of markersIn(script)) {
      const text = quoted[index] ?? '';
      if (isPlainWord(text)) continue;
      if (UNSAFE_TO_QUOTE_IN.test(script)) throw refusal(index);
      /** An open quote of the script is closed before the value, and opened again after it. */
      const openQuote = context === "'" || context === '"' ? context : '';
      quoted = quoted.with(index, openQuote + shellWord(text) + openQuote);
    }
  }
  return quoted;
}

interface Marker {
  readonly index: number;
  readonly context: QuotingContext;
}

function markersIn(script: string): readonly Marker[] {
  const markers: Marker[] = [];
  replaceMarkers(script, (index, context) => {
    markers.push({ index, context });
    return '';
  });
  return markers;
}

/** Returns what expands to the value. `context` is the innermost construct around the marker, named by the text that closes it. */
function referenceTo(index: number, text: string, context: QuotingContext): string {
  const variable = `${VALUE_VARIABLE_PREFIX}${index}`;
  const isInHereDocument = context === HERE_DOCUMENT_END;
  const isInArithmetic = context === '))';
  /** A here-document splits no words, and would keep quotes as text. */
  if (isInHereDocument) return `\${${variable}}`;
  if (isInArithmetic) {
    /** Arithmetic evaluates even what a variable holds, so only a number may go there. */
    if (/^[-+]?\d+$/.test(text)) return text;
    throw new CouldNotRun('target', 'a placeholder inside $((…)) got a value that is no whole number');
  }
  /** `${v+"$v"}` is exactly one word, both inside double quotes and outside. Single quotes are closed around it. */
  const word = `\${${variable}+"$${variable}"}`;
  return context === "'" ? `'${word}'` : word;
}
