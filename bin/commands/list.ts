/**
 * Defines `finality list WHAT`, which prints the project's tables, such as its properties, mutations and faults. Each `Listing` has `rows` for the text and
 * `data` for `--json`. A *family* is a built-in model other than the composite: the delegation gate, or sagas.
 */

import { Command } from 'commander';
import { BINDING_MUTATIONS } from '../../model/composite/binding-mutations.ts';
import { CLAIM_NAMES, CLAIMS } from '../../model/composite/claims.ts';
import { REFERENCE } from '../../model/composite/draft.ts';
import { MUTATIONS, mutationsOf } from '../../model/composite/mutations.ts';
import { RULE_NAMES, RULES, valuesOfRule } from '../../model/composite/rules.ts';
import { SWITCH_NAMES, SWITCHES } from '../../model/composite/switches.ts';
import { aliasOf } from '../../model/mutation-aliases.ts';
import { CLAUSES, EXPECTED_VERDICTS } from '../../model/registry/index.ts';
import type { Rule } from '../../model/rule.ts';
import { claimOf } from '../../properties/claims.ts';
import { DOCUMENT_MUTATIONS } from '../../properties/lint/document-mutations.ts';
import { ALL_PROPERTIES, PROPERTIES } from '../../properties/registry.ts';
import { tableText } from '../../reports/index.ts';
import { usageError } from '../../runs/input-error.ts';
import { allFamilies } from '../../runs/kinds/definitions.ts';
import { allLintRules } from '../../runs/kinds/index.ts';
import { allRoles } from '../../runs/roles.ts';
import { SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { FAULTS, whyNotSimulated } from '../../sims/composite/faults.ts';
import { allowItemSyntax } from '../../sims/systems/composite/model-checked/allow-option.ts';
import { WITNESSES } from '../../sims/systems/composite/witnesses.ts';
import { DELEGATION_FAULT_CLASSES, DELEGATION_SCENARIOS } from '../../sims/systems/delegation/scenario.ts';
import { print } from '../output/terminal.ts';

interface Listing {
  readonly about: string;
  readonly headings: readonly string[];
  readonly rows: () => readonly (readonly string[])[];
  readonly data: () => unknown;
}

const LISTINGS: Readonly<Record<string, Listing>> = {
  properties: {
    about: 'what is checked in every run',
    headings: ['id', 'rule', 'clauses', 'exercised when'],
    rows: () => ALL_PROPERTIES.map((each) => [each.id, each.rule, each.clauses.join(' '), each.exercisedWhen]),
    data: () =>
      ALL_PROPERTIES.map(({ id, rule, clauses, assumptions, kind, exercisedWhen, observes }) => ({
        id,
        rule,
        clauses,
        assumptions,
        kind,
        exercisedWhen,
        observes,
      })),
  },
  mutations: {
    about: 'wrong versions of the protocol, for --draft reference+ID',
    headings: ['id', 'rule changed', 'judged by', 'caught by', 'clauses'],
    rows: () =>
      mutations().map(({ id, title, judgedBy, caughtBy, clauses }) => [
        id,
        aliasOf(id) === undefined ? title : `${title} (alias: ${aliasOf(id)})`,
        judgedBy,
        caughtBy.join(' '),
        clauses.join(' '),
      ]),
    data: mutations,
  },
  switches: {
    about: 'what the draft leaves open, for --draft',
    headings: ['switch', 'values (reference first)', 'published', 'ambiguity', 'read by'],
    rows: () =>
      SWITCH_NAMES.map((name) => {
        const { values, published, ambiguity, readBy } = SWITCHES[name];
        return [name, values.join(' '), published, ambiguity, readBy];
      }),
    data: () => SWITCHES,
  },
  rules: {
    about: 'the decisions that a draft file can change',
    headings: ['rule', 'values (reference first)', 'changed by', 'of', 'write it under', 'what it decides'],
    rows: () =>
      rules().map(({ name, values, field, changedBy, of, about }) => [
        name,
        values.join(', '),
        changedBy.map(({ id }) => id).join(' '),
        of,
        field,
        about,
      ]),
    /** Families share names, so those of the delegation gate and of sagas have the prefix of their drafts. */
    data: () =>
      Object.fromEntries(
        rules().map(({ prefix, name, values, reference }) => [`${prefix}${name}`, { values, reference }]),
      ),
  },
  claims: {
    about: 'what a draft can claim',
    headings: ['claim of a draft', 'what it says', 'judged by'],
    rows: () => claims().map(({ claim, says, properties }) => [claim, says, properties.join(' ')]),
    data: claims,
  },
  cases: {
    about: 'the named cases of finality test, for --case',
    headings: ['case', 'role', 'what is done', 'clauses'],
    rows: () =>
      allRoles().flatMap(({ name, cases }) => cases.map((each) => [each.id, name, each.title, each.clauses.join(' ')])),
    data: () =>
      allRoles().flatMap(({ name, cases }) =>
        cases.map(({ id, title, clauses, hint }) => ({ id, role: name, title, clauses, hint })),
      ),
  },
  mutants: {
    about: 'built-in programs with one fault or one unusual design, for finality test ROLE TARGET',
    headings: ['role', 'target', 'what it does'],
    rows: () => mutants().map(({ role, target, does }) => [role, target, does]),
    data: mutants,
  },
  scenarios: {
    about: 'the scenarios of finality sim',
    headings: ['scenario', 'about', 'composites', 'log access'],
    rows: () => SCENARIOS.map((each) => [each.name, each.about, String(each.composites), each.logAccess]),
    data: () => SCENARIOS,
  },
  faults: {
    about: 'the faults of finality sim and finality verify',
    headings: ['fault', 'in finality sim', 'in finality verify', 'what happens'],
    rows: () => faults().map(({ name, about, sim, verify }) => [name, sim, verify, about]),
    data: faults,
  },
  'task-scenarios': {
    about: 'the scenarios for delegated tasks',
    headings: ['scenario of delegated tasks', 'about', 'tasks', 'weights, in 64ths'],
    rows: () =>
      DELEGATION_SCENARIOS.map(({ name, about, tasks, faults }) => [
        name,
        about,
        String(tasks),
        DELEGATION_FAULT_CLASSES.filter((each) => faults[each] > 0)
          .map((each) => `${each} ${faults[each]}`)
          .join(', '),
      ]),
    data: () => DELEGATION_SCENARIOS,
  },
  lint: {
    about: 'the rules of finality lint',
    headings: ['rule', 'level', 'clauses'],
    rows: () => lintRules().map((each) => [each.id, each.level, each.clauses.join(' ')]),
    data: lintRules,
  },
  witnesses: {
    about: 'the situations that a campaign counts',
    headings: ['counter', 'counts'],
    rows: () => WITNESSES.map((each) => [each.id, each.about]),
    data: () => WITNESSES.map(({ id, about }) => ({ id, about })),
  },
  clauses: {
    about: 'the requirements of the sources, by id',
    headings: ['id', 'level', 'role', 'statement'],
    rows: () => CLAUSES.map((each) => [each.id, each.level, each.role, each.statement]),
    data: () => CLAUSES,
  },
};

/**
 * Returns the field of a draft file that sets a rule. The readings of an ambiguity belong to the rule's switch, which has another name. The values in
 * `wrong` are bugs, and are set under `rules`.
 */
function fieldFor(rule: Rule): string {
  if (!('switch' in rule)) return 'rules';
  return `switches, as ${rule.switch.name}${rule.wrong === undefined ? '' : `; rules for ${rule.wrong.join(', ')}`}`;
}

function rules() {
  const ofComposites = RULE_NAMES.map((name) => ({
    name,
    prefix: '',
    of: 'composites',
    values: valuesOfRule(name),
    field: fieldFor(RULES[name]),
    reference: REFERENCE.rules[name],
    changedBy: mutationsOf(name),
    about: RULES[name].about,
  }));
  const ofOthers = allFamilies().flatMap(({ prefix, of, rules: table, mutations: all }) =>
    Object.entries(table).map(([name, { values, wrong = [], about }]) => ({
      name,
      prefix,
      of,
      values: [...values, ...wrong],
      field: fieldFor(table[name] as Rule),
      reference: values[0],
      changedBy: all.filter(({ change }) => name in change),
      about,
    })),
  );
  return [...ofComposites, ...ofOthers];
}

function mutants() {
  return allRoles().flatMap(({ name: role, mutants = [] }) =>
    mutants.map(({ name, does }) => ({ role, target: `builtin:${name}`, does })),
  );
}

const CONTENTS: Listing = {
  about: 'what can be listed',
  headings: ['finality list', 'prints'],
  rows: () => Object.entries(LISTINGS).map(([name, { about }]) => [name, about]),
  data: () => Object.entries(LISTINGS).map(([name, { about }]) => ({ name, about })),
};

/** A fault has a `weight` if the simulator draws it, and a `bound` if the model checker explores it. Otherwise its row says why not. */
function faults() {
  return FAULTS.map((row) => ({
    name: row.name,
    about: row.about,
    sim: 'weight' in row ? weightOf(row.weight) : whyNotSimulated(row),
    verify: 'bound' in row ? allowItemSyntax(row) : row.notExplored,
  }));
}

const weightOf = (weight: number): string => (weight === 0 ? 'only if named' : `weight ${weight}`);

/** Returns the lint rules of composites, and then those of workflows. */
function lintRules() {
  return allLintRules().map(({ id, level, clauses }) => ({ id, level, clauses }));
}

function claims() {
  return CLAIM_NAMES.map((claim) => ({
    claim,
    says: CLAIMS[claim],
    properties: PROPERTIES.flatMap(({ id }) => (claimOf(id) === claim ? [id] : [])),
  }));
}

/** Returns the mutations of composites, and then those of delegated tasks and sagas. */
function mutations() {
  return [
    ...ofComposites(),
    ...allFamilies()
      .flatMap(({ mutations }) => mutations)
      .map(({ id, title, caughtBy, clauses }) => ({
        id,
        title,
        judgedBy: 'simulator' as const,
        caughtBy,
        clauses,
      })),
  ];
}

/** `EXPECTED_VERDICTS` says for each mutation which engine tests it (`judgedBy`), and which checks must catch it. */
function ofComposites() {
  const known = [...MUTATIONS, ...BINDING_MUTATIONS, ...DOCUMENT_MUTATIONS];
  return EXPECTED_VERDICTS.map(({ id, judgedBy, caughtBy }) => {
    const own = known.find((each) => each.id === id);
    return {
      id,
      title: own?.title ?? '',
      judgedBy,
      caughtBy: caughtBy.map(({ by }) => by),
      clauses: own?.clauses ?? [],
    };
  });
}

export function listCommand(): Command {
  const names = Object.keys(LISTINGS).join(', ');
  return new Command('list')
    .argument('[what]', `${names}; without it, what each of them is`)
    .option('--json', 'print the data as JSON')
    .addHelpText(
      'after',
      '\nExit codes: 0 printed; 64 usage.\n\nExamples:\n  finality list properties\n  finality list scenarios --json\n',
    )
    .action((what: string | undefined, options: { readonly json?: boolean }) => {
      const listing = what === undefined ? CONTENTS : Object.hasOwn(LISTINGS, what) ? LISTINGS[what] : undefined;
      if (listing === undefined) throw usageError(`list: nothing is called "${what}"; use one of ${names}`);
      print(
        options.json === true ? JSON.stringify(listing.data(), null, 2) : tableText(listing.headings, listing.rows()),
      );
    });
}
