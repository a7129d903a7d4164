/**
 * Collects what `finality draft show` prints for a draft of a *family*: the delegation gate, or sagas. That is its machines, and the switches, rules and
 * transitions in which it differs. A rule is listed only if no switch accounts for its value.
 */

import { editedTablesOf, type Family } from '../../model/family/family.ts';
import { parsedValueOrThrow } from '../../model/input.ts';
import type { ChartOrTable } from '../../model/machine/complete-table.ts';
import { ambiguity } from '../../model/registry/index.ts';
import { familyChange } from '../../runs/inputs/drafts/draft-change.ts';
import { familyDraftFrom } from '../../runs/inputs/drafts/family-draft.ts';
import { kindRecordedAs } from '../../runs/kinds/index.ts';

/** A family's machines depend on a document. They are shown for a task with one effect, or for the example workflow of an order. */
export function describeFamilyDraft(family: Family, name: string) {
  const act = kindRecordedAs(family.kind).drafts?.shownAct();
  const draft = familyDraftFrom(family, name, [act]);
  const { reference } = family;
  const table = Object.entries(family.rules);
  const switches = table.flatMap(([, rule]) => {
    if (!('switch' in rule)) return [];
    const { name: read, ambiguity: id } = rule.switch;
    const [value = '', usual = ''] = [draft.switches[read], reference.switches[read]];
    const clauses = ambiguity(id)?.clauses ?? [];
    return value === usual ? [] : [{ switch: read, value, reference: usual, ambiguity: id, clauses }];
  });
  const rules = table.flatMap(([rule, about]) => {
    const [value = '', usual = ''] = [draft.rules[rule], reference.rules[rule]];
    if (value === usual || ('switch' in about && draft.switches[about.switch.name] === value)) return [];
    const clauses = 'switch' in about ? (ambiguity(about.switch.ambiguity)?.clauses ?? []) : about.clauses;
    const mutations = family.mutations.filter(({ change }) => Object(change)[rule] === value).map(({ id }) => id);
    return [{ rule, value, reference: usual, mutations, clauses }];
  });
  const own = editedTablesOf(draft, family.cacheKeysOf(act)).machines;
  const sourceOf = (machine: string): ChartOrTable => own[machine] ?? family.uneditedMachineOf(draft, act, machine);
  const start = draft.written === undefined ? reference : parsedValueOrThrow(family.parse(draft.written.from));
  return {
    transitions: () => familyChange(family, [start, draft], [act]).transitions,
    name: draft.name,
    base: draft.base,
    written: draft.written,
    changes: { switches, rules, machines: Object.keys(own), omission: draft.omission?.name ?? null },
    sources: new Map(Object.keys(family.parties).map((machine) => [machine, sourceOf(machine)])),
  };
}
