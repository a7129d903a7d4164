/**
 * The section "Implementation Status" of an Internet-Draft, as in RFC 7942: ASCII text with 72 columns. A run does not
 * know everything that belongs there (the organization, the maturity), so these places contain visible placeholders.
 */

import { isWarning } from '../../properties/results/remarks/index.ts';
import { countWithNoun, sanitizedLine } from '../characters.ts';
import type { Check } from '../check.ts';
import { rulesNamedByRemarks, warningText } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import type { RunRecord } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { conclusionText } from '../text/conclusion.ts';
import { checksToReport, unpassedChecks } from './judged-checks.ts';

const WIDTH = 72;
const LISTED = 40;
const UNKNOWN = '(to be stated by its authors)';

/** From section 2.1 of RFC 7942, which asks for these words. */
const NOTE = 'RFC Editor: please remove this section and the reference to RFC 7942 before publication.';
const BOILERPLATE = [
  'This section records the status of known implementations of the protocol defined by this specification at the time of posting of this Internet-Draft, and is based on a proposal described in RFC 7942. The description of implementations in this section is intended to assist the IETF in its decision processes in progressing drafts to RFCs. Please note that the listing of any individual implementation here does not imply endorsement by the IETF. Furthermore, no effort has been spent to verify the information presented here that was supplied by IETF contributors. This is not intended as, and must not be construed to be, a catalog of available implementations or their features. Readers are advised to note that other implementations may exist.',
  'According to RFC 7942, "this will allow reviewers and working groups to assign due consideration to documents that have the benefit of running code, which may serve as evidence of valuable experimentation and feedback that have made the implemented protocols more mature. It is up to the individual working groups to use this information as they see fit".',
];

/** What was tested, by role. */
const ROLES: ReadonlyMap<string, string> = new Map([
  ['sink', 'A sink of composite acts'],
  ['hooks', 'The hooks of a sink whose protocol is the sink kit of composite-finality'],
  ['log', 'A decision log of composite acts'],
  ['system', 'A coordinator, sinks and a decision log of composite acts'],
  ['saga', 'An orchestrator of sagas'],
]);

/** Ends with a line break. */
export function implementationStatus(run: RunRecord): string {
  const { header } = run;
  const checks = checksToReport(run);
  const open = unpassedChecks(checks);
  const fact = (name: string): string | undefined => {
    const value = run.about.find((each) => each.name === name)?.value;
    return value === undefined || value === '' ? undefined : String(value);
  };
  /** The kind `conformance` is the test of a real program. Its facts `sink` and `sink version` name the program, whatever its role is. */
  const isRealProgram = header.kind === 'conformance';
  const name = isRealProgram
    ? [fact('sink') ?? '(no name)', fact('sink version') ?? ''].join(' ').trim()
    : `The model of composite-finality ${header.release}`;
  const description = isRealProgram
    ? `${ROLES.get(fact('role') ?? 'sink') ?? 'An implementation'}, tested from outside by composite-finality ${header.release}, suite ${fact('suite') ?? '(unknown)'}.`
    : 'An executable model of the protocol, not a product.';
  const revision =
    fact('requirements') ?? (isRealProgram ? UNKNOWN : `this draft, read as ${fact('draft') ?? 'its reference'}`);
  const cases = isRealProgram ? ` Judged by ${fact('cases judged') ?? 0} of ${fact('cases') ?? 0} cases.` : '';
  return `${[
    'Implementation Status',
    ...paragraph(NOTE),
    ...BOILERPLATE.flatMap(paragraph),
    ...paragraph(name),
    ...item('Organization', UNKNOWN),
    ...item('Description', description),
    ...item('Level of maturity', isRealProgram ? UNKNOWN : 'research'),
    ...item('Coverage', `${coverage(checks, rulesNamedByRemarks(remarksOfRun(run)))}${cases}`),
    ...item('Version compatibility', revision),
    ...item('Result', `${conclusionText(checks, remarksOfRun(run), shortRunCaveat([run]))}.`),
    ...remarksOfRun(run)
      .filter(isWarning)
      .flatMap((each) => item('Warning', warningText(each))),
    ...list('Violated', sentences(open.filter(({ verdict }) => verdict === 'violated'))),
    ...list('Could not be judged', sentences(open.filter(({ verdict }) => verdict !== 'violated'))),
    ...list(
      'Not seen',
      run.about.filter((each) => each.name === 'not seen').map(({ value }) => String(value)),
    ),
    ...item('Licensing', UNKNOWN),
    ...item('Contact', UNKNOWN),
  ].join('\n')}\n`;
}

const isClause = ({ suite }: Check): boolean => suite === 'clauses';

/** Readers of a draft know its clauses, so these are named; cases are only counted. */
function sentences(checks: readonly Check[]): readonly string[] {
  const named = checks.some(isClause) ? checks.filter((check) => check.suite !== 'cases') : checks;
  const others = checks.length - named.length;
  return [
    ...named.map(({ name, why }) => `${name}: ${why}`),
    ...(others === 0 ? [] : [`and ${countWithNoun(others, 'more check')} of the suite`]),
  ];
}

function coverage(checks: readonly Check[], inDoubt: ReadonlySet<string>): string {
  const clauses = checks.filter(isClause);
  const number = (verdict: Check['verdict'], of: readonly Check[]): number =>
    of.filter((check) => check.verdict === verdict).length;
  if (clauses.length === 0) return `${number('held', checks)} of ${countWithNoun(checks.length, 'check')} held.`;
  const warned = clauses.filter(({ name, verdict }) => verdict === 'held' && inDoubt.has(name)).length;
  return [
    `${number('held', clauses) - warned} of ${countWithNoun(clauses.length, 'clause')} kept`,
    ...(warned === 0 ? [] : [`${warned} with a warning`]),
    `${number('violated', clauses)} broken`,
    `${number('not judged', clauses)} that could not be judged`,
    `${number('not exercised', clauses)} that did not apply.`,
  ].join(', ');
}

const paragraph = (text: string): readonly string[] => ['', ...wrapped(text, '   ', '   ')];

const item = (name: string, text: string): readonly string[] => [
  '',
  ...wrapped(`${name}: ${text}`, '   *  ', '      '),
];

function list(name: string, texts: readonly string[]): readonly string[] {
  if (texts.length === 0) return [];
  const more = texts.length - LISTED;
  const shown = [...texts.slice(0, LISTED), ...(more > 0 ? [`${more} more`] : [])];
  return [...item(name, ''), ...shown.flatMap((text) => ['', ...wrapped(text, '      -  ', '         ')])];
}

/** Breaks lines between words, and inside a word that is longer than a line. */
function wrapped(text: string, first: string, rest: string): readonly string[] {
  const width = WIDTH - rest.length;
  const words = ascii(text)
    .split(' ')
    .flatMap((word) => word.match(new RegExp(`.{1,${width}}`, 'g')) ?? []);
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines.map((line, index) => `${index === 0 ? first : rest}${line}`);
}

/** An Internet-Draft should be ASCII, so other characters are written as code points. */
function ascii(text: string): string {
  return sanitizedLine(text).replace(/[^ -~]/gu, (character) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`);
}
