/**
 * Computes what one draft changes in another: its transitions, rules and switches. `compare` reports these changes, and all searches choose their faults by
 * them. An *outline* is the list of a chart's transitions as text. A draft's `open` has the charts and roles that only the generic engine runs.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import { faultsOfChange } from '../../../model/composite/faults-of-change.ts';
import {
  builtInMachine,
  type ChartName,
  EDITABLE_CHART_NAMES,
  kindOfChart,
  MACHINE_BUILDERS,
} from '../../../model/composite/machines.ts';
import { RULES } from '../../../model/composite/rules.ts';
import { SWITCH_NAMES, SWITCHES } from '../../../model/composite/switches.ts';
import { withTables } from '../../../model/composite/tables-for-proof.ts';
import type { Family, FamilyDraft } from '../../../model/family/family.ts';
import { type OutlinedTransition, type Outlines, outlineOf, wholeOutline } from '../../../model/machine/outline.ts';
import { outlineChanges } from '../../../model/machine/outline-changes.ts';
import { ambiguity } from '../../../model/registry/index.ts';
import type { RuleTable } from '../../../model/rule.ts';
import type { ChangedRule } from '../../../properties/results/result.ts';
import { faultsNotCoveredByUsual } from '../../../sims/systems/composite/proved/faults.ts';
import type { DraftChange } from '../../authors/comparison/comparison.ts';
import { needsGenericEngine } from '../../authors/comparison/composite-settings.ts';
import type { Pair } from '../../authors/comparison/options.ts';
import type { VerifiedChange } from '../../authors/verification/change.ts';
import { type WarningOptions, warningRulesFrom } from '../../library/warning-rules.ts';
import { FILE_DETAILS_BY_DRAFT, trackEditedTransitionsOf } from './file-details.ts';

const editedIn = (draft: object): Outlines => FILE_DETAILS_BY_DRAFT.get(draft)?.outlines ?? {};

function changedRules(
  table: RuleTable,
  [before, now]: Pair<Pick<FamilyDraft, 'rules' | 'switches'>>,
): readonly ChangedRule[] {
  const switches = SWITCH_NAMES.map((name) => {
    const { about, ambiguity: id } = SWITCHES[name];
    return {
      name,
      about,
      clauses: ambiguity(id)?.clauses ?? [],
      formerValue: before.switches[name] ?? '',
      value: now.switches[name] ?? '',
    };
  });
  const rules = Object.entries(table).flatMap(([name, rule]) => {
    const followsItsSwitch =
      'switch' in rule && [before, now].every((each) => each.rules[name] === each.switches[rule.switch.name]);
    if (followsItsSwitch) return [];
    const clauses = 'switch' in rule ? (ambiguity(rule.switch.ambiguity)?.clauses ?? []) : rule.clauses;
    return [{ name, about: rule.about, clauses, formerValue: before.rules[name] ?? '', value: now.rules[name] ?? '' }];
  });
  return [...switches, ...rules].filter(({ formerValue, value }) => formerValue !== value);
}

/** A first or last child without a chart of its own has that of all children. */
function outlineOfChart(draft: Draft, chart: ChartName, hasTables: boolean): readonly OutlinedTransition[] {
  const kind = kindOfChart(chart);
  if (hasTables) return editedIn(draft)[chart] ?? editedIn(draft)[kind] ?? outlineOf(builtInMachine(draft, kind));
  const { machine } = draft.open?.charts[chart] ?? draft.open?.charts[kind] ?? builtInMachine(draft, kind);
  return wholeOutline(machine, MACHINE_BUILDERS[kind](draft.rules).machine);
}

export function compositeChange(drafts: Pair<Draft>): DraftChange {
  const [before, now] = drafts;
  const mayDiffer = (chart: ChartName): boolean => {
    const kind = kindOfChart(chart);
    const isEdited = drafts.some((draft) => chart in { ...editedIn(draft), ...draft.open?.charts });
    return isEdited || (chart === kind && builtInMachine(before, kind) !== builtInMachine(now, kind));
  };
  const outlinesOf = (draft: Draft): Outlines =>
    Object.fromEntries([
      ...EDITABLE_CHART_NAMES.filter(mayDiffer).map((chart) => [
        chart,
        outlineOfChart(draft, chart, !needsGenericEngine(drafts)),
      ]),
      ...Object.entries(draft.open?.roles ?? {}).map(([role, { machine }]) => [role, wholeOutline(machine)]),
    ]);
  return {
    transitions: outlineChanges(outlinesOf(before), outlinesOf(now)),
    rules: changedRules(RULES, drafts),
    unreachable: now.written?.unreachable,
  };
}

/**
 * Does the same for drafts of delegated tasks or sagas. `acts` are the tasks or workflows for which both drafts were read, and `family.given` builds the
 * unedited machine for one of them.
 */
export function familyChange(family: Family, drafts: Pair<FamilyDraft>, acts: readonly unknown[]): DraftChange {
  const rules = changedRules(family.rules, drafts);
  const mayDiffer = (machine: string): boolean =>
    rules.length > 0 || drafts.some((draft) => machine in editedIn(draft) || draft.omission !== undefined);
  const outlinesOf = (draft: FamilyDraft): Outlines =>
    Object.fromEntries(
      Object.keys(family.parties)
        .filter(mayDiffer)
        .map((machine) => [
          machine,
          editedIn(draft)[machine] ?? acts.flatMap((act) => outlineOf(family.uneditedMachineOf(draft, act, machine))),
        ]),
    );
  return {
    transitions: outlineChanges(outlinesOf(drafts[0]), outlinesOf(drafts[1])),
    rules,
    unreachable: FILE_DETAILS_BY_DRAFT.get(drafts[1])?.unreachable,
  };
}

/** Returns the faults whose events a changed transition handles, and which a search does not have by default. */
export const unusualFaultsOfChange = (
  drafts: Pair<Draft>,
  { transitions }: DraftChange = compositeChange(drafts),
): readonly string[] =>
  faultsNotCoveredByUsual(faultsOfChange(withTables(drafts[0]), withTables(drafts[1]), transitions));

/** What `verify` and `prove` must know of the transitions that the draft's file has written. */
export function changeOf(draft: Draft | FamilyDraft, options: WarningOptions, hasChosenFaults = false): VerifiedChange {
  return {
    written: trackEditedTransitionsOf(draft),
    hasChosenFaults,
    mayLeaveUntaken: hasChosenFaults || acceptsUntakenTransitions(options, FILE_DETAILS_BY_DRAFT.get(draft)),
  };
}

export const acceptsUntakenTransitions = (options: WarningOptions, file: WarningOptions | undefined): boolean =>
  warningRulesFrom(options, file).accepted.includes('never-ran');
