/**
 * Puts values into a command as text. A value with special characters never becomes a part of the command: it is assigned to a
 * variable first, and the shell reads no syntax in what a variable holds. So a command whose quoting is misread still runs no value.
 */
import { CouldNotRun } from '../could-not-run.ts';
import { MARK, secondShellsIn } from './second-shells.ts';
import { shellWord, VALUE } from './shell.ts';

/** Here even a plain word could become syntax: the end of a here-document, a part of a name, an escape or a descriptor. */
const TOUCHY = /<<|(\$\w+|[\\~])\0|\0[<>]/;
const HERE_DOCUMENT = /^<<(-?)[ \t]*((?:'[^']*'|"[^"]*"|\\.|[^\s;&|<>()`\0])+)/;
const TOKEN = /^(\\?\0\d+\0|\\.|\$\(\(|\$\(|<<<|.)/s;
const END = 'FINALITY_END';
const CLOSERS: Readonly<Record<string, string>> = { '$((': '))', '$(': ')', '(': ')', '`': '`', '"': '"', "'": "'" };
/** With one of these, a value can end a quote, start a command or name other files. */
const SYNTAX = /[;&|<>()$`'"\\\n*?]/;

/** The first group of `placeholder` is its name. One that `values` does not know stays as it is. */
export function filledCommand(command: string, placeholder: RegExp, values: (name: string) => unknown): string {
  const texts: string[] = [];
  const names: string[] = [];
  /** No command has a NUL, so that marks the places of the values. */
  const marked = command.replace(placeholder, (whole, name: string) => {
    const value = values(name);
    if (value === undefined) return whole;
    if (String(value).includes('\0'))
      throw new CouldNotRun('target', `${whole} has a NUL character, which no command can be given`);
    names.push(whole);
    return `\0${texts.push(String(value)) - 1}\0`;
  });
  if (texts.some((text) => shellWord(text) !== text)) quoteForSecondShells(marked, texts, names);
  if (texts.every((text) => shellWord(text) === text && !TOUCHY.test(marked)))
    return marked.replace(MARK, (_, turn: string) => texts[Number(turn)] ?? '');
  return (
    texts.map((text, turn) => `${VALUE}${turn}=${shellWord(text)}; `).join('') +
    withValues(marked, (turn, inside) => reference(turn, texts[turn] ?? '', inside), [])
  );
}

/** No variable reaches a shell in a container or on another machine, so the text itself is quoted for its place in the script. */
function quoteForSecondShells(marked: string, texts: string[], names: readonly string[]): void {
  const refusal = (turn: number) =>
    new CouldNotRun(
      'target',
      `the value of ${names[turn]} has syntax of the shell, and a second shell may run it: give it apart, as an argument of its own, as in sh -c 'echo "$1"' sh ${names[turn]}`,
    );
  const { scripts, atRisk } = secondShellsIn(marked);
  /** A value that is a whole script is meant as one, so it is not quoted. */
  const wholeScripts = scripts.filter((script) => /^\0\d+\0$/.test(script));
  const unsafe = [...atRisk, ...wholeScripts.map((script) => Number(script.slice(1, -1)))].find((turn) =>
    SYNTAX.test(texts[turn] ?? ''),
  );
  if (unsafe !== undefined) throw refusal(unsafe);
  for (const script of scripts.filter((each) => !wholeScripts.includes(each))) {
    quoteForSecondShells(script, texts, names);
    const quote: Writer = (turn, inside = '') => {
      const [text = '', mark] = [texts[turn], /['"]/.test(inside) ? inside : ''];
      if (shellWord(text) === text) return '';
      if (/<<|`|\$\(\(|[\\$]\0|\$\{[^}]*\0/.test(script)) throw refusal(turn);
      texts[turn] = mark + shellWord(text) + mark;
      return '';
    };
    withValues(script, quote, []);
  }
}

type Writer = (turn: number, inside: string | undefined) => string;

/** `inside`: what closes the innermost construct. `${x+"$x"}` is one word both inside double quotes and outside. */
function reference(turn: number, text: string, inside: string | undefined): string {
  const word = `\${${VALUE}${turn}+"$${VALUE}${turn}"}`;
  if (inside === END) return `\${${VALUE}${turn}}`;
  if (inside !== '))') return inside === "'" ? `'${word}'` : word;
  if (/^[-+]?\d+$/.test(text)) return text;
  throw new CouldNotRun('target', 'a placeholder inside $((…)) got a value that is no whole number');
}

/** `open`: what closes each construct that is open. */
function withValues(marked: string, write: Writer, open: string[]): string {
  const documents: { readonly end: RegExp; readonly isQuoted: boolean }[] = [];
  let [done, rest, isNewWord] = ['', marked, true];
  const pass = (read: string, written = read) => {
    [done, rest, isNewWord] = [done + written, rest.slice(read.length), /^([\s;&|(]|\$\()$/.test(read)];
  };
  while (rest !== '') {
    const inside = open.at(-1);
    const isCode = !["'", '"', END, '))'].includes(inside ?? '');
    const [token = ''] = (inside === "'" ? /^(\0\d+\0|.)/s : TOKEN).exec(rest) ?? [];
    const [document, dash, word = ''] = (isCode && HERE_DOCUMENT.exec(rest)) || [];
    if (token.includes('\0')) {
      const turn = Number(token.replace(/\D/g, ''));
      pass(token, (token[0] === '\\' && !isCode ? '\\\\' : '') + write(turn, inside));
    } else if (document !== undefined) {
      const name = word.replace(/['"\\]/g, '').replace(/\W/g, '\\$&');
      documents.push({ end: new RegExp(`(?<=^|\n)${dash && '\t*'}${name}(?=\n|$)|$`), isQuoted: /['"\\]/.test(word) });
      pass(document, `<<${dash}${END}`);
    } else if (isCode && token === '\n' && documents[0] !== undefined) {
      const { end, isQuoted } = documents[0];
      const { index = 0, 0: last = '' } = end.exec(rest.slice(1)) ?? {};
      const body = rest.slice(0, index + 1);
      /** A quoted document expands nothing, so it becomes one that is not quoted, with its own text escaped. */
      const expanding = isQuoted ? body.replace(/[\\$`]/g, '\\$&') : body;
      pass(body + last, withValues(expanding, write, [END]) + (last && END));
      documents.shift();
    } else if (isCode && token === '#' && isNewWord) pass(rest.split(inside === '`' ? /[\n`]/ : '\n', 1)[0] ?? '', '');
    else if (isCode && isNewWord && /^case\s/.test(rest)) {
      open.push('esac');
      pass('case');
    } else if (inside !== undefined && inside !== END && rest.startsWith(inside)) pass(open.pop() ?? '');
    else {
      const closer = CLOSERS[token];
      if (closer !== undefined && (isCode || (inside !== "'" && /^[$`]/.test(token)))) open.push(closer);
      pass(token);
    }
  }
  return done;
}
