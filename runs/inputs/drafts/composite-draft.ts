/**
 * Compiles the definition of a composite's draft. Edited machines become tables for the specialised engines. Added roles, properties and `within` stay
 * functions for the generic engine, in the field `open`. Functions cannot leave the process that reads the file, so the caller must then run the file again
 * itself.
 *
 * A *fold* is a condition on all children that the coordinator waits for. `unreachable` lists the handlers that the author declares never to run, `starts` has
 * the initial states of a first or last child with its own machine, and `unchecked` has the mistakes that keep a handler from being checked. `within` bounds
 * the states that are searched.
 */

import type { Duration } from '../../../model/composite/draft.ts';
import {
  type CompiledFileChanges,
  type DraftDefinition,
  draftOf,
  foldsOfDefinition,
  readDefinition,
} from '../../../model/composite/draft-definition.ts';
import { runChartEdits } from '../../../model/composite/edited-charts.ts';
import { type CompiledCharts, compileCharts } from '../../../model/composite/edited-tables.ts';
import { checkedNames } from '../../../model/composite/generic-name-checks.ts';
import { type GenericPart, namesReceiver } from '../../../model/composite/generic-part.ts';
import {
  EDITABLE_CHART_NAMES,
  type EditedTables,
  kindOfChart,
  MACHINE_BUILDERS,
} from '../../../model/composite/machines.ts';
import { isMisspeltTag } from '../../../model/composite/output-checks.ts';
import type { InputProblem } from '../../../model/input.ts';
import { NameRefused } from '../../../model/machine/chart-names.ts';
import type { Outlines } from '../../../model/machine/outline.ts';
import { surplusArgumentNotes } from '../../../model/machine/redraws.ts';
import { refuseUnknownNameInUnreachable } from '../../../model/machine/unreachable.ts';
import type { ModelNote } from '../../../model/model-note.ts';
import { TIMERS } from '../../../model/names.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { PROPERTY_IDS } from '../../../properties/property.ts';
import { FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { compositeModel } from '../../../sims/systems/open-composite/model.ts';

export interface CompiledCompositeDraft {
  readonly definition: Pick<
    DraftDefinition,
    'extends' | 'switches' | 'rules' | 'claims' | 'failOnWarnings' | 'acceptWarnings'
  >;
  readonly machines: EditedTables;
  readonly outlines: Outlines;
  readonly added: CompiledFileChanges;
  /** Warnings about parts of the file that have no effect. */
  readonly notes: readonly ModelNote[];
  /** This is present only if the file has run in the process that needs the draft. */
  readonly open?: GenericPart;
}

/** The draft has functions that the generic engine needs, so the caller must run the file itself. */
export interface DraftWithFunctions {
  readonly isOpenDraft: true;
}

export interface DraftContext {
  readonly path: string;
  /** The suffixes after the file's name, such as `M-17` in `./my-draft.ts+M-17`. */
  readonly more: readonly string[];
  /** Receives the current place of the work, so that an endless loop in the definition can be located. */
  readonly say: (line: string) => void;
  /** Returns the file's digest. It is present only if the file has run in the process that needs the draft. */
  readonly digest?: () => string;
  /** The draft will run on the generic engine, even if the specialised ones could run it. */
  readonly keepsCharts?: boolean;
}

/** Throws what the definition's own code throws, and `MachineRefused`. */
export function compileCompositeDraft(
  value: unknown,
  { path, more, say, digest, keepsCharts = false }: DraftContext,
): CompiledCompositeDraft | DraftWithFunctions | { readonly problems: readonly InputProblem[] } {
  const read = readDefinition(value);
  if (!read.ok) return read;
  const {
    machines: changes = {},
    roles = {},
    properties = {},
    network,
    faults,
    ordered,
    within,
    unreachable,
    ...definition
  } = read.value;
  const without = draftOf(definition, {}, path, more);
  if (!without.ok) return without;
  const { rules } = without.value;
  const ofFile = draftOf(definition, {}, path);
  const { charts, notes } = runChartEdits(changes, rules, ofFile.ok ? ofFile.value.rules : rules, say);
  const machines = Object.entries({ ...charts, ...roles }).map(([name, { machine }]) => [name, machine] as const);
  refuseUnknownNameInUnreachable(unreachable, machines);
  const namesReceivers = EDITABLE_CHART_NAMES.some(
    (name) => charts[name] !== undefined && namesReceiver(charts[name], MACHINE_BUILDERS[kindOfChart(name)](rules)),
  );
  const hasRoles = namesReceivers || Object.keys(roles).length > 0;
  const ids = Object.keys(properties);
  const unused = Object.entries({ network, faults, ordered }).find(([, said]) => said !== undefined && !hasRoles)?.[0];
  if (unused !== undefined)
    throw new NameRefused(
      unused,
      `/${unused} is for the roles of a file, and it has none`,
      "--allow and --faults choose the composite's own faults",
    );
  const taken = ids.find((id) => (PROPERTY_IDS as readonly string[]).includes(id));
  if (taken !== undefined)
    throw new NameRefused(taken, `the composite has a property ${taken} already`, 'give yours another name');
  const isOpen = hasRoles || ids.length > 0 || within !== undefined;
  if (isOpen && digest === undefined) return { isOpenDraft: true };
  const open = { charts, roles, properties, network, faults, within, ...(ordered && { ordered }) } as GenericPart;
  const folds = foldsOfDefinition(definition);
  const checkContext = { rules, folds, unreachable, say, readsTag: (tag: string) => isOpen && !isMisspeltTag(tag) };
  const isSpecialised = !hasRoles && within === undefined;
  const closed: CompiledCharts = isSpecialised
    ? compileCharts(charts, checkContext)
    : { machines: {}, ...checkedNames(open, checkContext, Object.keys(definition.timers ?? {})) };
  const timers = durationsOf(closed.timers, definition.timers ?? {});
  const { unchecked = [] } = closed;
  const added: CompiledFileChanges = {
    ...(Object.keys(timers).length > 0 && { timers }),
    ...(folds.length > 0 && { folds }),
    ...(closed.starts !== undefined && { starts: closed.starts }),
    ...(isOpen && digest !== undefined && { digest: digest() }),
    ...(!isSpecialised && { isOpen: true }),
    ...(unreachable !== undefined && { unreachable }),
    ...(unchecked.length > 0 && { unchecked }),
  };
  const answer = {
    definition,
    machines: closed.machines,
    outlines: closed.outlines ?? {},
    added,
    notes: [...notes, ...closed.notes, ...surplusArgumentNotes([roles, properties])],
  };
  if (!isOpen && !keepsCharts) return answer;
  const draft = draftOf(definition, closed.machines, path, more, added);
  /** This call builds the parties of the added roles, and throws if a role is wrong. */
  if (draft.ok) compositeModel({ ...draft.value, open }, { act: plainAct(2), bounds: FAULT_FREE, mode: 'run' });
  return { ...answer, open };
}

/** The length of an added timer for which the file gives none: half a TTL. */
const USUAL_DURATION: Duration = { ttls: 0.5 };

function durationsOf(started: readonly string[], timers: Readonly<Record<string, Duration>>): Record<string, Duration> {
  const unused = Object.keys(timers).find((name) => !started.includes(name));
  if (unused === undefined) return Object.fromEntries(started.map((name) => [name, timers[name] ?? USUAL_DURATION]));
  if ((TIMERS as readonly string[]).includes(unused))
    throw new NameRefused(
      unused,
      `/timers: the length of "${unused}" follows from the document`,
      'start a timer of your own in its place',
    );
  throw new NameRefused(unused, `/timers: no machine starts the timer "${unused}"`, nearestNameAdvice(unused, started));
}
