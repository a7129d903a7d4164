/** Explains the ids that a test's report prints, for `finality explain`: warnings and notes (`REMARKS`), cases, and faults. */
import { POWER_FAULTS } from '../../conformance/harness/power/faults.ts';
import { FAULT_NAMES, type FaultKind, faultNamed } from '../../conformance/harness/search/faults.ts';
import { clause } from '../../model/registry/index.ts';
import { REMARK_ADVICE } from '../../properties/results/remarks/advice/index.ts';
import { nameInId, REMARKS } from '../../properties/results/remarks/index.ts';
import { wrapped } from '../../reports/text/layout.ts';
import { WARNINGS_OF_EDITS_WITHOUT_EFFECT } from '../../runs/inputs/drafts/file-details.ts';
import { roleRules } from '../../runs/role-rules.ts';
import { allRoles } from '../../runs/roles.ts';
import { FAULTS as MODEL_FAULTS } from '../../sims/composite/faults.ts';
import { type Explanation, labelledSection } from '../output/explanation.ts';

type FaultTable = Readonly<Record<string, Pick<FaultKind, 'text'>>>;

/** The tables of faults, by the command that injects them. One name may be in several tables. */
const faultTables = (): Readonly<Record<string, FaultTable>> => ({
  'test effects': Object.fromEntries(FAULT_NAMES.map((name) => [name, faultNamed(name)])),
  ...Object.fromEntries(allRoles().map(({ name, faults = {} }) => [`test ${name}`, faults])),
  'test --power-loss': POWER_FAULTS,
  'sim, verify, compare and prove': Object.fromEntries(MODEL_FAULTS.map(({ name, about }) => [name, { text: about }])),
});

export const idsOfReports = (): readonly string[] => [
  ...Object.keys(REMARKS),
  ...allRoles().flatMap(({ cases }) => cases.map(({ id }) => id)),
  ...Object.values(faultTables()).flatMap(Object.keys),
];

/** An id may have several meanings, such as a case of two roles, or a case that is named after its fault. */
export function explainIdOfReport(id: string): Explanation | undefined {
  const [remark, cases, faults] = [remarkNamed(id), casesNamed(id), faultsNamed(id)];
  const sections = [remark ?? [], cases, faults].flat();
  if (sections.length === 0) return undefined;
  const lines = sections.flatMap((section, index) => [...(index === 0 ? [] : ['']), ...section.lines]);
  return { id, lines, data: { meanings: sections.map(({ data }) => data) } };
}

type Section = Omit<Explanation, 'id'>;

function remarkNamed(id: string): Section | undefined {
  const found = Object.entries(REMARKS).find(([name]) => name === nameInId(id));
  if (found === undefined) return undefined;
  const [name, { kind, meaning }] = found;
  const advice = REMARK_ADVICE[name];
  /** An edit of a machine that has no effect makes the draft unusable, so its warning cannot be accepted. */
  const canBeAccepted = kind === 'warning' && !WARNINGS_OF_EDITS_WITHOUT_EFFECT.includes(name);
  const acceptance = `Write acceptWarnings: ["${id}"] into the test's options or its file, or give --accept-warnings ${id}`;
  const paragraph = (label: string, text: string | undefined) =>
    labelledSection(label, text === undefined ? [] : wrapped(text));
  const lines = [
    `${name} (${kind}): ${meaning}`,
    ...paragraph('what was tried', advice?.tried),
    ...paragraph('why it matters', advice?.why),
    ...paragraph('to repair it', advice?.repair),
    ...labelledSection('to accept it', canBeAccepted ? [acceptance] : []),
  ];
  return { lines, data: { kind, meaning, ...advice } };
}

const statementOf = (rule: string): string | undefined =>
  roleRules().get(rule) ?? clause(rule)?.statement.replaceAll('**', '');

function casesNamed(id: string): readonly Section[] {
  return allRoles().flatMap((role) =>
    role.cases
      .filter((each) => each.id === id)
      .map(({ title, clauses, hint }) => {
        const rules = clauses.map((rule) => [rule, statementOf(rule) ?? []].flat().join(': '));
        const lines = [
          `${id} (a case of the suite for the role ${role.name}): ${title}`,
          ...labelledSection('it checks', rules),
          ...labelledSection('the usual repair', [hint]),
          ...labelledSection('to run it alone', [`give --case ${id}, or the option cases: ['${id}']`]),
        ];
        return { lines, data: { kind: 'case', role: role.name, title, clauses, hint } };
      }),
  );
}

function faultsNamed(name: string): readonly Section[] {
  const uses = Object.entries(faultTables()).flatMap(([command, table]) =>
    Object.hasOwn(table, name) ? [{ command, text: table[name]?.text }] : [],
  );
  if (uses.length === 0) return [];
  const lines = [
    `${name} (a fault): a run injects it, since it can happen in production. A right program keeps every rule under it.`,
    ...labelledSection(
      'what happens',
      uses.map(({ command, text }) => `in ${command}: ${text}`),
    ),
  ];
  return [{ lines, data: { kind: 'fault', uses } }];
}
