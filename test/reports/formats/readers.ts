/** Reads every format back as its readers do: what a person or a tool would take a run for. */
import { marked, type Token } from 'marked';
import type { Conclusion } from '../../../reports/checks.ts';
import { type Element, parseXml } from '../xml.ts';

/** What came back: the verdict, and how many checks are red. */
export interface Read {
  readonly conclusion: Conclusion;
  readonly violated: number;
  readonly unjudged: number;
}

const concluded = (violated: number, unjudged: number): Read => ({
  conclusion: violated > 0 ? 'violated' : unjudged > 0 ? 'inconclusive' : 'held',
  violated,
  unjudged,
});

export function readJunit(source: string): Read & { readonly passed: number } {
  const root = parseXml(source);
  const cases = root.children.flatMap(({ children }) => children.filter(({ name }) => name === 'testcase'));
  const having = (name: string): readonly Element[] => cases.filter(({ children }) => children[0]?.name === name);
  const passed = cases.filter(({ children }) => children.length === 0).length;
  return { ...concluded(having('failure').length, having('error').length), passed };
}

interface CtrfTest {
  readonly status: string;
  readonly rawStatus: string;
}

/** Its status alone says red or green; the verdict stands beside it. */
export function readCtrf(source: string): Read & { readonly passed: number } {
  const { results } = JSON.parse(source) as { readonly results: { readonly tests: readonly CtrfTest[] } };
  const failed = results.tests.filter(({ status }) => status === 'failed');
  const violated = failed.filter(({ rawStatus }) => rawStatus === 'violated').length;
  const passed = results.tests.filter(({ status }) => status === 'passed').length;
  return { ...concluded(violated, failed.length - violated), passed };
}

interface Sarif {
  readonly runs: readonly {
    readonly results: readonly { readonly level: string }[];
    readonly invocations: readonly {
      readonly executionSuccessful: boolean;
      readonly toolExecutionNotifications: readonly { readonly level: string }[];
    }[];
  }[];
}

export function readSarif(source: string): Conclusion {
  const [run] = (JSON.parse(source) as Sarif).runs;
  const [invocation] = run?.invocations ?? [];
  if (run === undefined || invocation === undefined) throw new Error('no run');
  if (run.results.some(({ level }) => level === 'error')) return 'violated';
  /** A notification of the level "warning" is a warning of the run, which may still pass. */
  const hasError = invocation.toolExecutionNotifications.some(({ level }) => level !== 'warning');
  return invocation.executionSuccessful && !hasError ? 'held' : 'inconclusive';
}

/** A workflow command as the runner of GitHub Actions takes it apart. */
export interface Command {
  readonly kind: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly message: string;
}

export function readCommands(source: string): readonly Command[] {
  if (!source.endsWith('\n')) throw new Error('the last command has no end');
  return source
    .slice(0, -1)
    .split('\n')
    .map((line) => {
      const [, kind = '', properties = '', message = ''] = /^::(\w+) (.*?)::(.*)$/.exec(line) ?? [];
      if (kind === '') throw new Error(`no command: ${line}`);
      const pairs = properties.split(',').map((pair): [string, string] => {
        const at = pair.indexOf('=');
        return [pair.slice(0, at), unescaped(pair.slice(at + 1))];
      });
      return { kind, properties: Object.fromEntries(pairs), message: unescaped(message) };
    });
}

const unescaped = (text: string): string =>
  text
    .replaceAll('%2C', ',')
    .replaceAll('%3A', ':')
    .replaceAll('%0A', '\n')
    .replaceAll('%0D', '\r')
    .replaceAll('%25', '%');

/** Every piece of a Markdown document, those inside others too. */
export function tokensOf(source: string): readonly Token[] {
  const tokens: Token[] = [];
  marked.walkTokens(marked.lexer(source), (token) => {
    tokens.push(token);
  });
  return tokens;
}
