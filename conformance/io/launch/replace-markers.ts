/**
 * Walks through a script as a shell would read it, and replaces each marker (`markers.ts`) by a text that depends on the quoting around
 * it. In `echo A "B $(cat C)" 'D'`, the contexts of A, B, C and D are `undefined`, `"`, `)` and `'`.
 *
 * The walk changes two more things, so that a variable can be expanded wherever a marker stood. It drops comments, and it rewrites each
 * here-document to an unquoted one that ends with `HERE_DOCUMENT_END`.
 */

export const HERE_DOCUMENT_END = 'FINALITY_END';

/** The innermost open construct, named by the text that closes it. `))` is arithmetic. At the top level the context is undefined. */
export type QuotingContext = "'" | '"' | '`' | ')' | '))' | 'esac' | typeof HERE_DOCUMENT_END | undefined;

/** Returns the text for the marker of the value with this index. */
export type Replacer = (index: number, context: QuotingContext) => string;

export const replaceMarkers = (script: string, replacer: Replacer): string => new Walk(script, replacer, []).run();

const CLOSERS: Readonly<Record<string, QuotingContext>> = {
  '$((': '))',
  '$(': ')',
  '(': ')',
  '`': '`',
  '"': '"',
  "'": "'",
};
/** In these contexts the shell reads text or numbers, so there is no comment, keyword or redirection. */
const WITHOUT_COMMANDS: readonly QuotingContext[] = ["'", '"', HERE_DOCUMENT_END, '))'];

/** A marker with the backslash before it, an escape, an operator of several characters, or any one character. */
const TOKEN = /^(\\?\0\d+\0|\\.|\$\(\(|\$\(|<<<|.)/s;
const TOKEN_IN_SINGLE_QUOTES = /^(\0\d+\0|.)/s;
const PRECEDES_WORD = /^([\s;&|(]|\$\()$/;
/** `<<EOF`, `<<'EOF'` or `<<-EOF`. The groups are the dash and the delimiter with its quotes. */
const HERE_DOCUMENT_OPERATOR = /^<<(-?)[ \t]*((?:'[^']*'|"[^"]*"|\\.|[^\s;&|<>()`\0])+)/;

interface HereDocument {
  /** Matches the line with the delimiter, or else the end of the script. */
  readonly end: RegExp;
  /** A quoted delimiter means that the shell expands nothing in the body. */
  readonly isQuoted: boolean;
}

class Walk {
  private unread: string;
  private output = '';
  private isAtWordStart = true;
  private readonly replacer: Replacer;
  /** The open constructs, with the innermost last. */
  private readonly contexts: QuotingContext[];
  /** The here-documents whose operator has been read. Their bodies follow the end of the line, in this order. */
  private readonly pendingDocuments: HereDocument[] = [];

  constructor(script: string, replacer: Replacer, contexts: QuotingContext[]) {
    this.unread = script;
    this.replacer = replacer;
    this.contexts = contexts;
  }

  run(): string {
    while (this.unread !== '') this.step();
    return this.output;
  }

  private step(): void {
    const context = this.contexts.at(-1);
    const isInCommands = !WITHOUT_COMMANDS.includes(context);
    const [token = ''] = (context === "'" ? TOKEN_IN_SINGLE_QUOTES : TOKEN).exec(this.unread) ?? [];
    if (token.includes('\0')) {
      /** A backslash before a marker must not escape the replacement. In text it is literal, so it is doubled. Elsewhere it is dropped. */
      const backslash = token.startsWith('\\') && !isInCommands ? '\\\\' : '';
      this.consume(token, backslash + this.replacer(Number(token.replace(/\D/g, '')), context));
      return;
    }
    if (isInCommands && this.readCommandSyntax(token, context)) return;
    /** The body of a here-document has a walk of its own, and nothing in the body closes it. */
    if (context !== undefined && context !== HERE_DOCUMENT_END && this.unread.startsWith(context)) {
      this.contexts.pop();
      this.consume(context);
      return;
    }
    /** A substitution opens anywhere except in single quotes. Quotes and parentheses open only among commands. */
    const opensSubstitution = context !== "'" && /^[$`]/.test(token);
    const closer = CLOSERS[token];
    if (closer !== undefined && (isInCommands || opensSubstitution)) this.contexts.push(closer);
    this.consume(token);
  }

  /** Reads a here-document's operator or body, a comment, or the keyword `case`. Returns false if none of them begins here. */
  private readCommandSyntax(token: string, context: QuotingContext): boolean {
    const operator = HERE_DOCUMENT_OPERATOR.exec(this.unread);
    const [pending] = this.pendingDocuments;
    if (operator !== null) this.readDocumentOperator(operator);
    else if (token === '\n' && pending !== undefined) this.readDocumentBody(pending);
    else if (token === '#' && this.isAtWordStart) {
      const [comment = ''] = this.unread.split(context === '`' ? /[\n`]/ : '\n', 1);
      this.consume(comment, '');
    } else if (this.isAtWordStart && /^case\s/.test(this.unread)) {
      /** Up to `esac`, a `)` ends a pattern, and must not close a `$(` around the `case`. */
      this.contexts.push('esac');
      this.consume('case');
    } else return false;
    return true;
  }

  private readDocumentOperator([operator, dash = '', delimiter = '']: RegExpExecArray): void {
    const escapedName = RegExp.escape(delimiter.replace(/['"\\]/g, ''));
    const indent = dash === '' ? '' : '\t*';
    const end = new RegExp(`(?<=^|\n)${indent}${escapedName}(?=\n|$)|$`);
    this.pendingDocuments.push({ end, isQuoted: /['"\\]/.test(delimiter) });
    this.consume(operator, `<<${dash}${HERE_DOCUMENT_END}`);
  }

  /** `unread` begins with the line break before the body. */
  private readDocumentBody({ end, isQuoted }: HereDocument): void {
    const { index = 0, 0: endLine = '' } = end.exec(this.unread.slice(1)) ?? {};
    const body = this.unread.slice(0, index + 1);
    /** The new document is unquoted, so the text of a quoted one is escaped to stay literal. */
    const unquotedBody = isQuoted ? body.replace(/[\\$`]/g, '\\$&') : body;
    const newBody = new Walk(unquotedBody, this.replacer, [HERE_DOCUMENT_END]).run();
    this.consume(body + endLine, endLine === '' ? newBody : newBody + HERE_DOCUMENT_END);
    this.pendingDocuments.shift();
  }

  /** Takes `read` from the front of the script, and appends `written` to the output. */
  private consume(read: string, written = read): void {
    this.unread = this.unread.slice(read.length);
    this.output += written;
    this.isAtWordStart = PRECEDES_WORD.test(read);
  }
}
