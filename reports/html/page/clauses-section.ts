/**
 * Renders the table of the clauses that a run has tested, with the broken ones first. Beside each clause stand its checkers: the properties or lint
 * rules that check it, each with its verdict. A checker with an empty name is the clause's own check.
 */
import { countWithNoun, formatNumber } from '../../characters.ts';
import type { Check } from '../../check.ts';
import type { Cause } from '../../explanation/index.ts';
import { type MeaningOf, VERDICT_MARKS } from '../figure/index.ts';
import { html, inlineMarkdown, type Markup } from '../markup.ts';

/** Looks up the texts of the specification, of which a record stores only the ids. */
export interface DraftTexts {
  readonly meaningOf: MeaningOf;
  /** The clauses that a property judges, its own first. */
  readonly clausesOf: (property: string) => readonly string[];
}

interface Checker {
  readonly name: string;
  readonly verdict: Check['verdict'];
}

interface Row {
  readonly clause: string;
  readonly checkers: readonly Checker[];
}

/** These prefixes are those of the clauses of the two specifications: composite finality, and the delegation gate. Any other id is called a rule. */
const OF_A_DRAFT = /^(CEF|GATE)-/;

/** If several checks of one name differ, the worst one counts. */
const BADNESS: Readonly<Record<Check['verdict'], number>> = {
  violated: 3,
  'not judged': 2,
  'not exercised': 1,
  held: 0,
};

/**
 * A failure breaks the first clause of its evidence. Its property may check further clauses, which need not be broken. `inDoubt` has the rules
 * that a warning concerns.
 */
export function clausesSection(
  checks: readonly Check[],
  causes: readonly Cause[],
  { meaningOf, clausesOf }: DraftTexts,
  inDoubt: ReadonlySet<string>,
): Markup {
  const clauses = new Map<string, Map<string, Check['verdict']>>();
  const add = (clause: string, checker: string, { verdict }: Check) => {
    const checkers = clauses.get(clause) ?? new Map<string, Check['verdict']>();
    const before = checkers.get(checker);
    if (before === undefined || BADNESS[verdict] > BADNESS[before]) checkers.set(checker, verdict);
    clauses.set(clause, checkers);
  };
  for (const check of checks) {
    if (check.suite === 'clauses') add(check.name, '', check);
    else if (check.suite === 'lint')
      for (const { label, clauses: cited } of check.shows) for (const clause of cited) add(clause, label, check);
    else if (check.suite === 'properties' || check.suite === 'trace') {
      const [property = ''] = check.name.split(' ', 1);
      for (const clause of clausesOf(property)) add(clause, property, check);
    }
  }
  if (clauses.size === 0) return html``;
  const rows: readonly Row[] = [...clauses]
    .map(([clause, checkers]) => ({ clause, checkers: [...checkers].map(([name, verdict]) => ({ name, verdict })) }))
    .toSorted((a, b) => (a.clause < b.clause ? -1 : 1));
  const failures = causes.flatMap(({ example, others }) => [example, ...others]);
  const first = new Set(failures.map(({ evidence }) => evidence.clauses[0]));
  const broken = rows.filter(
    ({ clause, checkers }) =>
      first.has(clause) || checkers.some((each) => each.name === '' && each.verdict === 'violated'),
  );
  const rest = rows.filter((row) => !broken.includes(row));
  const kind = (broken.length > 0 ? broken : rows).every(({ clause }) => OF_A_DRAFT.test(clause))
    ? 'Clauses of the draft'
    : 'Rules';
  const table = (some: readonly Row[]) =>
    html`<table><thead><tr><th>clause</th><th>what it says</th><th>judged by</th></tr></thead><tbody>${some.map(
      ({ clause, checkers }) =>
        html`<tr><th>${clause}</th><td>${inlineMarkdown(meaningOf(clause))}</td><td>${checkers.map((checker) => verdictOf(checker, inDoubt.has(checker.name || clause)))}</td></tr>`,
    )}</tbody></table>`;
  return html`<section id="clauses"><h2>${broken.length > 0 ? `${kind} that are broken` : kind} <small>${formatNumber(broken.length || rows.length)}</small></h2>
${broken.length > 0 && table(broken)}${
  rest.length > 0 &&
  html`<details${broken.length === 0 && { markup: ' open' }}><summary>${
    broken.length > 0 ? `${countWithNoun(rest.length, 'more clause')} that this run judged` : 'What judges each'
  }</summary><p class="hint">A check that fails can judge several clauses, and not each of them needs to be broken.</p>${table(rest)}</details>`
}</section>`;
}

function verdictOf({ name, verdict }: Checker, hasWarning: boolean): Markup {
  if (verdict === 'held' && hasWarning) return html`<span class="not-judged">!${`\u00a0${name} has a warning`}</span> `;
  return html`<span class="${verdict.replace(' ', '-')}"><span role="img" aria-label="${verdict}">${VERDICT_MARKS[verdict]}</span>${`\u00a0${name === '' ? verdict : name}`}</span> `;
}
