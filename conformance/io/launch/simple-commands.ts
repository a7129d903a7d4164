/**
 * Splits a shell's script into simple commands and their words. It reads just enough to tell which program gets which text.
 * `echo "a $(date)" | sh >log` gives three commands, in this order:
 *
 * | Words          | Other fields       |
 * | -------------- | ------------------ |
 * | `date`         | `isSubstituted`    |
 * | `echo`, `a $_` | `isPiped`          |
 * | `sh`           | `outputs` is `log` |
 */

export interface SimpleCommand {
  /** The command's words, without quotes and redirections. A substitution stands as `$_`. */
  readonly words: readonly Word[];
  /** Its here-documents and here-strings. */
  readonly inputs: readonly string[];
  /** The files that its output is redirected to. */
  readonly outputs: readonly string[];
  /** True if the command stands in `$(…)` or in backticks, so what it prints becomes a part of another command. */
  readonly isSubstituted: boolean;
  /** True if the command's output goes into a pipe. */
  readonly isPiped: boolean;
}

export interface Word {
  readonly text: string;
  /** The shell puts a variable or the output of a command into it. */
  readonly expands: boolean;
}

/** Spaces, continued lines or a comment. */
const BLANK = /^(?:[ \t]|\\\n)+|^#[^\n]*/;
/** An operator such as `2>`, `>>`, `<<-` or `<<<`, without the word after it. */
const REDIRECTION = /^\d*(?:<<<|<<-?|[<>]&|>>|>\||[<>](?!\())/;
/** What ends a simple command. bash's `<(` and `>(` are among these, since another command begins there. */
const SEPARATOR = /^(?:\|\||&&|[<>]\(|[;&|()\n])/;
/** The rest of `$((1 + 2))`, after its `$(`. */
const ARITHMETIC = /^\((?:[^()]|\([^()]*\))*\)\)/;
const WORD_END = /^[\s;&|<>()]/;
/**
 * The next piece of a word: a string in single quotes, an escape, `$(`, or any one character. A backslash before a marker (`\0N\0`) is
 * no escape. It stays in the word, so that `filled-command.ts` sees that it would act on the value.
 */
const TOKEN = /^(?:'[^']*'|\\[^\0]|\$\(|.)/s;
/** Inside double quotes, a single quote is an ordinary character, and only five characters can be escaped. */
const TOKEN_IN_DOUBLE_QUOTES = /^(?:\\["\\$`\n]|\$\(|.)/s;
/** The script after an opening backtick, with the closing one if there is any. */
const REST_OF_BACKTICKS = /^(?:\\.|[^`\\])*`?/s;
const ESCAPE_IN_BACKTICKS = /\\(["\\$`])/g;

/** Stands for a separator after the last command. */
const END_OF_SCRIPT = 'end of script';

export function simpleCommandsOf(script: string): readonly SimpleCommand[] {
  const reader = new Reader(script, []);
  reader.readCommands(false);
  return reader.commands;
}

class Reader {
  readonly commands: SimpleCommand[];
  /** The part of the script that is not read yet. */
  private rest: string;
  /** The here-documents whose text begins after this line. The text is added to `inputs`, whose command has been pushed by then. */
  private readonly documents: { readonly end: string; readonly inputs: string[] }[] = [];

  constructor(script: string, commands: SimpleCommand[]) {
    this.rest = script;
    this.commands = commands;
  }

  /** To the end of the script or, if it `isSubstituted`, to the parenthesis that closes the substitution. */
  readCommands(isSubstituted: boolean): void {
    let words: Word[] = [];
    let inputs: string[] = [];
    let outputs: string[] = [];
    /** A `)` closes the substitution only if it closes no subshell, and ends no pattern of a `case … in a) … esac`. */
    let openParentheses = 0;
    let openCases = 0;
    for (;;) {
      if (this.take(BLANK) !== undefined) continue;
      const redirection = this.take(REDIRECTION);
      if (redirection !== undefined) {
        this.readRedirection(redirection, inputs, outputs);
        continue;
      }
      const separator = this.rest === '' ? END_OF_SCRIPT : this.take(SEPARATOR);
      const isAtWord = separator === undefined;
      if (isAtWord) {
        const word = this.readWord();
        if (words.length === 0 && word.text === 'case') openCases++;
        if (words.length === 0 && word.text === 'esac') openCases--;
        words.push(word);
        continue;
      }
      this.commands.push({ words, inputs, outputs, isSubstituted, isPiped: separator === '|' });
      words = [];
      inputs = [];
      outputs = [];
      if (separator === '\n') this.readDocuments();
      if (separator.endsWith('(')) openParentheses++;
      const closesSubstitution = separator === ')' && openParentheses === 0 && openCases === 0 && isSubstituted;
      if (separator === END_OF_SCRIPT || closesSubstitution) return;
      if (separator === ')' && openParentheses > 0) openParentheses--;
    }
  }

  /** Removes the match from the start of `rest`, and returns it. Undefined if the pattern does not match. */
  private take(pattern: RegExp): string | undefined {
    const [found] = pattern.exec(this.rest) ?? [];
    this.rest = this.rest.slice(found?.length ?? 0);
    return found;
  }

  private readRedirection(operator: string, inputs: string[], outputs: string[]): void {
    this.take(/^[ \t]+/);
    const text = this.rest === '' || WORD_END.test(this.rest) ? '' : this.readWord().text;
    if (operator.endsWith('<<<')) inputs.push(text);
    else if (operator.includes('<<')) this.documents.push({ end: text, inputs });
    else if (operator.includes('>')) outputs.push(text);
  }

  private readDocuments(): void {
    for (const { end, inputs } of this.documents.splice(0)) {
      const lines = this.rest.split('\n');
      const found = lines.findIndex((line) => line.replace(/^\t+/, '') === end);
      const length = found < 0 ? lines.length : found;
      inputs.push(lines.slice(0, length).join('\n'));
      this.rest = lines.slice(length + 1).join('\n');
    }
  }

  /** Always takes at least one character, so that the reader advances. */
  private readWord(): Word {
    let text = '';
    let expands = false;
    let isInDoubleQuotes = false;
    do {
      const token = this.take(isInDoubleQuotes ? TOKEN_IN_DOUBLE_QUOTES : TOKEN) ?? '';
      if (token === '"') {
        isInDoubleQuotes = !isInDoubleQuotes;
      } else if (token === '$(' || token === '`') {
        this.readSubstitution(token);
        text += '$_';
        expands = true;
      } else {
        text += unquoted(token);
        if (token === '$') expands = true;
      }
    } while (this.rest !== '' && (isInDoubleQuotes || !WORD_END.test(this.rest)));
    return { text, expands };
  }

  private readSubstitution(opening: string): void {
    if (opening === '$(') {
      /** In arithmetic, `<<` begins no here-document. */
      if (this.take(ARITHMETIC) !== undefined) return;
      this.readCommands(true);
      return;
    }
    const escaped = (this.take(REST_OF_BACKTICKS) ?? '').replace(/`$/, '');
    new Reader(escaped.replace(ESCAPE_IN_BACKTICKS, '$1'), this.commands).readCommands(true);
  }
}

/** The text that a token adds to its word. The token is one character, a string in single quotes, or an escape. */
function unquoted(token: string): string {
  const isOneCharacter = token.length === 1;
  if (isOneCharacter) return token;
  const isSingleQuoted = token.startsWith("'");
  if (isSingleQuoted) return token.slice(1, -1);
  const continuesLine = token === '\\\n';
  return continuesLine ? '' : token.slice(1);
}
