/**
 * Defines `finality explain ID`, which prints what a clause, an assumption, an ambiguity, a mutation, a control or a property says. A *control* (N-nn) is a
 * correct schedule that no property may flag. The texts come from the tables in `model/registry/`. `explained-ids.ts` explains warnings, cases and faults.
 */

import { Command } from 'commander';
import type { Role } from '../../conformance/harness/role.ts';
import { SWITCH_NAMES, SWITCHES } from '../../model/composite/switches.ts';
import { idOfAlias } from '../../model/mutation-aliases.ts';
import { nearestNameAdvice } from '../../model/nearest-name.ts';
import {
  AMBIGUITIES,
  ambiguity,
  CLAUSES,
  type Clause,
  clause,
  control,
  EXPECTED_VERDICTS,
  MUTATION_ROWS,
  mutationRow,
} from '../../model/registry/index.ts';
import { ASSUMPTIONS } from '../../properties/assumptions.ts';
import type { AssumptionId } from '../../properties/property.ts';
import { ALL_PROPERTIES, isPropertyId, property } from '../../properties/registry.ts';
import { usageError } from '../../runs/input-error.ts';
import { allFamilies } from '../../runs/kinds/definitions.ts';
import { allLintRules, familyDrafts, modelKinds } from '../../runs/kinds/index.ts';
import { coverageOf } from '../../runs/review/clause-coverage.ts';
import {
  commandShowing,
  knownViolationName,
  needsWitness,
  whyUnnoticed,
  witnessesOf,
} from '../../runs/review/clause-witnesses.ts';
import { roleRules } from '../../runs/role-rules.ts';
import { allRoles } from '../../runs/roles.ts';
import { type Explanation, labelledSection } from '../output/explanation.ts';
import { print } from '../output/terminal.ts';
import { explainIdOfReport, idsOfReports } from './explained-ids.ts';

export function explainCommand(): Command {
  return new Command('explain')
    .argument(
      '<id>',
      'id of a warning, case, rule, fault, clause, assumption, ambiguity, mutation, control, property or reason code',
    )
    .option('--json', 'print as JSON')
    .addHelpText(
      'after',
      '\nExit codes: 0 printed; 64 usage.\n\nExamples:\n  finality explain books-not-seen\n  finality explain hooks-time\n  finality explain CEF-TIM-06\n  finality explain M-20\n  finality explain NoSplit\n  finality explain A7\n',
    )
    .action((id: string, options: { readonly json?: boolean }) => {
      /** `test effects` names a check by its rule and its effect: SAGA-DOUBLE.charge. */
      const found = explain(id) ?? explain(id.replace(/\..*/, ''));
      if (found === undefined) {
        const near = CLAUSES.filter((each) => each.id.startsWith(id.toUpperCase().slice(0, 7))).slice(0, 8);
        const hint =
          near.length > 0
            ? `did you mean ${near.map((each) => each.id).join(', ')}?`
            : `${nearestNameAdvice(id, idsOfReports())}; see also \`finality list clauses\``;
        throw usageError(`explain: nothing has the id "${id}"; ${hint}`);
      }
      print(
        options.json === true
          ? JSON.stringify({ id: found.id, ...(found.data as object) }, null, 2)
          : found.lines.join('\n'),
      );
    });
}

const PARAPHRASE = 'This is a paraphrase, and not the wording of the source.';

function levelNote({ level }: Clause): readonly string[] {
  if (level === 'DEF') return ['DEF marks a definition.'];
  if (level === 'THM') return ['THM marks an assumption, an invariant, a theorem or a bound.'];
  return level.endsWith('*') ? ['The star means that the source states this without a keyword in capitals.'] : [];
}

function assumptionExplanation(id: AssumptionId): Explanation {
  const { statement, clause: source, droppedBy } = ASSUMPTIONS[id];
  const needing = ALL_PROPERTIES.filter(({ assumptions }) => assumptions.includes(id));
  const run = `finality verify --children 2 ${droppedBy}`;
  const lines = [
    `${id} (assumption): ${statement}`,
    source === null ? 'This assumption is ours: the Internet-Draft does not list it.' : `${PARAPHRASE} See ${source}.`,
    ...labelledSection(
      'assumed by',
      needing.map((each) => `${each.id}: ${each.rule}`),
    ),
    ...labelledSection('check the model without it', [run]),
  ];
  return { id, lines, data: { statement, clause: source, assumedBy: needing.map((each) => each.id), run } };
}

function sourceOfRule(id: string): string {
  if (id.startsWith('EFFECT-')) return 'finality test effects';
  return id.startsWith('PARTY-') ? 'finality test party' : 'the adapter contract';
}

export function explain(text: string): Explanation | undefined {
  return explainIdOfSource(text) ?? explainIdOfReport(text);
}

function explainIdOfSource(text: string): Explanation | undefined {
  const id = isPropertyId(text) ? text : idOfAlias(text).toUpperCase();
  const statement = roleRules().get(id);
  if (statement !== undefined) {
    const cases = allRoles().flatMap((role) => casesOf(role, id));
    const lines = [`${id} (MUST, a rule of ${sourceOfRule(id)}): ${statement}`, ...labelledSection('judged by', cases)];
    return { id, lines, data: { level: 'MUST', statement, cases } };
  }
  if (isPropertyId(text)) {
    const { rule, clauses, assumptions, exercisedWhen, observes } = property(text);
    const caughtMutations = [
      ...EXPECTED_VERDICTS.filter(({ caughtBy }) => caughtBy.some(({ by }) => by === text)).map(
        ({ id: row }) => `${row} ${mutationRow(row)?.mutation ?? ''}`,
      ),
      ...allFamilies()
        .flatMap(({ mutations }) => mutations)
        .filter(({ caughtBy }) => caughtBy.some((by) => by === text))
        .map(({ id: row, title }) => `${row} ${title}`),
    ];
    const lines = [
      `${text}: ${rule}`,
      'This is the rule that we check, in our words.',
      `clauses: ${clauses.join(', ')}`,
      `exercised when ${exercisedWhen}`,
      `observes: ${observes.join(', ')}`,
      ...labelledSection(
        'assumes',
        assumptions.map((each) => `${each}: ${ASSUMPTIONS[each].statement}`),
      ),
      ...labelledSection('catches', caughtMutations),
    ];
    return { id: text, lines, data: { rule, clauses, assumptions, exercisedWhen, observes } };
  }
  const assumed = (Object.keys(ASSUMPTIONS) as AssumptionId[]).find((each) => each.toUpperCase() === id);
  if (assumed !== undefined) return assumptionExplanation(assumed);
  const builtIn = modelKinds()
    .flatMap(({ builtInProperties = [] }) => builtInProperties)
    .find((each) => each.id === id);
  if (builtIn !== undefined) return { id, lines: [`${id}: ${builtIn.rule}`], data: { rule: builtIn.rule } };
  const row = clause(id) ?? definitionOfCode(id);
  if (row !== undefined) return clauseExplanation(row);
  /** An ambiguity's field `tension` says what the source leaves open or contradicts. */
  const tension = ambiguity(id);
  if (tension !== undefined) {
    const switches = SWITCH_NAMES.filter((name) => SWITCHES[name].ambiguity === id).map((name) => {
      const { values, published, readBy } = SWITCHES[name];
      return `${name} = ${values.join(' | ')} (published: ${published}; read by ${readBy})`;
    });
    const lines = [
      `${id}: ${tension.tension}`,
      PARAPHRASE,
      ...labelledSection('our reading', [tension.recommendation]),
      ...labelledSection('clauses', [tension.clauses.join(', ')]),
      ...labelledSection('switches', switches),
    ];
    return { id, lines, data: tension };
  }
  const mutated = mutationRow(id);
  if (mutated !== undefined) {
    const lines = [
      `${id}: ${mutated.mutation}`,
      `breaks: ${mutated.breaksText}`,
      `caught by: ${mutated.caughtBy}`,
      `sketch of a run: ${mutated.schedule}`,
      howToRunMutation(id),
    ];
    return { id, lines, data: mutated };
  }
  const own = allFamilies()
    .flatMap(({ mutations }) => mutations)
    .find((each) => each.id === id);
  if (own !== undefined) return { id, lines: [`${id}: ${own.title}`, howToRunMutation(id)], data: own };
  const controlRow = control(id);
  if (controlRow === undefined) return undefined;
  return {
    id,
    lines: [`${id}: ${controlRow.schedule}`, `correct because: ${controlRow.why}`],
    data: controlRow,
  };
}

/** The clause that defines a reason code such as EF-048 begins with that code. */
const definitionOfCode = (code: string): Clause | undefined =>
  CLAUSES.find(({ id, statement }) => id.startsWith('CEF-COD-') && statement.startsWith(`**${code}**`));

const casesOf = ({ cases }: Role, id: string): readonly string[] =>
  cases.filter(({ clauses }) => clauses.includes(id)).map((each) => `${each.id}: ${each.title}`);

function howToRunMutation(id: string): string {
  const drafts = familyDrafts().find(({ family }) => family.mutations.some((each) => each.id === id));
  if (drafts !== undefined)
    return `run it: finality sim FILE${drafts.extension} --draft ${drafts.family.reference.name}+${id}`;
  const table = `finality mutate --simulate --only ${id}`;
  const judge = EXPECTED_VERDICTS.find((each) => each.id === id)?.judgedBy;
  if (judge === undefined) return 'of a later part: nothing here can run it yet';
  return judge === 'simulator'
    ? `run it: ${table}, or finality sim FILE --draft reference+${id}`
    : `run it: ${table} (judged by ${judge})`;
}

function clauseExplanation(row: Clause): Explanation {
  const { id } = row;
  const names = (clauses: readonly string[]) => clauses.includes(id);
  const { vectors, withoutCheck } = coverageOf(id);
  const cases = allRoles().map((role) => ({ role: role.name, titles: casesOf(role, id) }));
  const isMustClause = needsWitness(id);
  /** A witness is a known way to violate the clause (`breach`), with the checks that catch it (`by`). */
  const witnesses = isMustClause ? witnessesOf(id) : [];
  const why = isMustClause ? whyUnnoticed(id) : undefined;
  /** For a MUST, only the properties that are known to catch its violation are listed. For other clauses, all properties that cite it are. */
  const properties = ALL_PROPERTIES.filter((each) =>
    isMustClause ? witnesses.some(({ by }) => by.includes(each.id)) : names(each.clauses),
  );
  const lines = [
    `${id} (${row.level}, ${row.role}): ${row.statement.replaceAll('**', '')}`,
    PARAPHRASE,
    ...levelNote(row),
    ...labelledSection(
      'noticed when it is not kept',
      witnesses.map(({ breach, by }) => `${knownViolationName(breach)}: ${by.join(', ')} (${commandShowing(breach)})`),
    ),
    ...labelledSection('nothing notices its omission', why === undefined ? [] : [why]),
    ...labelledSection(
      'properties',
      properties.map((each) => `${each.id}: ${each.rule}`),
    ),
    ...labelledSection(
      'lint rules',
      allLintRules()
        .filter((each) => names(each.clauses))
        .map((each) => `${each.id} (${each.level})`),
    ),
    ...labelledSection('vectors', vectors),
    ...cases.flatMap(({ role, titles }) => labelledSection(`cases at a real ${role}`, titles)),
    ...labelledSection(
      'not checked',
      cases.some(({ titles }) => titles.length > 0) || withoutCheck === undefined || isMustClause
        ? []
        : [`${withoutCheck.kind}: ${withoutCheck.why}`],
    ),
    ...labelledSection(
      'mutations that break it',
      MUTATION_ROWS.filter((each) => names(each.breaks)).map((each) => `${each.id} ${each.mutation}`),
    ),
    ...labelledSection(
      'ambiguities about it',
      AMBIGUITIES.filter((each) => names(each.clauses)).map(
        (each) => `${each.id}: ${each.tension} Our reading: ${each.recommendation}`,
      ),
    ),
  ];
  const noticed = witnesses.map(({ breach, by }) => ({
    breach: knownViolationName(breach),
    by,
    run: commandShowing(breach),
  }));
  return {
    id,
    lines,
    data: isMustClause ? { ...row, noticed, ...(why === undefined ? {} : { unnoticed: why }) } : row,
  };
}
