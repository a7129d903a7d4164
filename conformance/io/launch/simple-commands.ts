/** The simple commands of a shell's script, with their words. It reads just enough to tell which program gets which text. */

export interface SimpleCommand {
  /** Without quotes and redirections. A substitution stands as `$_`. */
  readonly words: readonly Word[];
  /** Its here-documents and here-strings. */
  readonly inputs: readonly string[];
  /** The files that its output is redirected to. */
  readonly outputs: readonly string[];
  /** It stands in `$(…)` or in backticks, so what it prints becomes a part of another command. */
  readonly isSubstituted: boolean;
  /** What it prints goes into a pipe. */
  readonly isPiped: boolean;
}

export interface Word {
  readonly text: string;
  /** The shell puts a variable or the output of a command into it. */
  readonly expands: boolean;
}

const BLANK = /^(?:[ \t]|\\\n)+|^#[^\n]*/;
const REDIRECTION = /^\d*(?:<<<|<<-?|[<>]&|>>|>\||[<>](?!\())/;
const SEPARATOR = /^(?:\|\||&&|[<>]\(|[;&|()\n])/;
const ARITHMETIC = /^\((?:[^()]|\([^()]*\))*\)\)/;
const WORD_END = /^[\s;&|<>()]/;

export function simpleCommandsOf(script: string): readonly SimpleCommand[] {
  const reader = new Reader(script, []);
  reader.readCommands(false);
  return reader.commands;
}

class Reader {
  readonly commands: SimpleCommand[];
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
    let [openParentheses, openCases] = [0, 0];
    for (;;) {
      if (this.take(BLANK) !== undefined) continue;
      const redirection = this.take(REDIRECTION);
      if (redirection !== undefined) {
        this.readRedirection(redirection, inputs, outputs);
        continue;
      }
      const separator = this.rest === '' ? '' : this.take(SEPARATOR);
      if (separator === undefined) {
        const word = this.readWord();
        if (words.length === 0 && word.text === 'case') openCases++;
        if (words.length === 0 && word.text === 'esac') openCases--;
        words.push(word);
        continue;
      }
      this.commands.push({ words, inputs, outputs, isSubstituted, isPiped: separator === '|' });
      [words, inputs, outputs] = [[], [], []];
      if (separator === '\n') this.readDocuments();
      if (separator.endsWith('(')) openParentheses++;
      const isLast = separator === ')' && openParentheses === 0 && openCases === 0 && isSubstituted;
      if (separator === '' || isLast) return;
      if (separator === ')' && openParentheses > 0) openParentheses--;
    }
  }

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
    let [text, expands, isInQuotes] = ['', false, false];
    do {
      const token = this.take(isInQuotes ? /^(?:\\["\\$`\n]|\$\(|.)/s : /^(?:'[^']*'|\\[^\0]|\$\(|.)/s) ?? '';
      if (token === '"') isInQuotes = !isInQuotes;
      else if (token === '$(' || token === '`') {
        this.readSubstitution(token);
        [text, expands] = [`${text}$_`, true];
      } else if (token.length === 1) [text, expands] = [text + token, expands || token === '$'];
      else if (token !== '\\\n') text += token.startsWith("'") ? token.slice(1, -1) : token.slice(1);
    } while (this.rest !== '' && (isInQuotes || !WORD_END.test(this.rest)));
    return { text, expands };
  }

  private readSubstitution(opening: string): void {
    if (opening === '$(') {
      /** In arithmetic, `<<` begins no here-document. */
      if (this.take(ARITHMETIC) !== undefined) return;
      this.readCommands(true);
      return;
    }
    const script = this.take(/^(?:\\.|[^`\\])*`?/s) ?? '';
    new Reader(script.replace(/`$/, '').replace(/\\(["\\$`])/g, '$1'), this.commands).readCommands(true);
  }
}
