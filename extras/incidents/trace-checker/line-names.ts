/**
 * `LineNames` checks the names in the lines of one composite, saga or task, and reports each unknown name to `note`. The monitors read only
 * listed children and the values that they know. So a line with a misspelt name, such as a `dropped` of "Pay" where "pay" is listed, would
 * be overlooked, and the trace might pass wrongly. Such a name is reported with `mayChangeVerdict`, and a harmless one only as a warning.
 */
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import { CHILD_STATES, REJECTION_CODES, TIMERS } from '../../../model/names.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import {
  childOf,
  type Observation,
  type ObservationOf,
  type ObservationType,
  OPERATOR_ACTS,
} from '../../../model/observation.ts';
import { SAGA_OBSERVATIONS } from '../../../model/saga/observations.ts';
import type { Property } from '../../../properties/property.ts';
import { DELEGATION_PROPERTIES, PROPERTIES, TESTED_PROPERTIES } from '../../../properties/registry.ts';
import type { NoteUnknownName, UnknownNameReport, UnknownNames } from './unknown-names.ts';

type TransactionKind = 'composite' | 'saga' | 'task';

export const OPENED_BY: Readonly<Partial<Record<ObservationType, TransactionKind>>> = {
  'composite.issued': 'composite',
  'saga.started': 'saga',
  'task.delegated': 'task',
};

const observedBy = (properties: readonly Property[]) => properties.flatMap(({ observes }) => observes);
const TYPES: Readonly<Record<TransactionKind, ReadonlySet<string>>> = {
  composite: new Set(observedBy(PROPERTIES)),
  saga: new Set(SAGA_OBSERVATIONS.map(({ shape }) => shape.type.value)),
  task: new Set(observedBy([DELEGATION_PROPERTIES, ...Object.values(TESTED_PROPERTIES)].flat())),
};
/** Any kind of system may have these lines. */
const COMMON = /^(crashed|restarted|alert|fault|timer\.\w+)$/;
const CHECKED_TYPES = new Set(Object.values(TYPES).flatMap((types) => [...types].filter((type) => !COMMON.test(type))));

/** These lines say nothing unless they name a child or a step. */
const OF_A_CHILD =
  /^(prepared|rejected|reserved|tombstone|posted|dropped|released|cannot\.post|vote\.received|child\.receipt|compensation\.(issued|posted)|step\..*|inverse\..*|journal\.appended|key\.forgotten|target\.changed)$/;
const NEEDS_CHILD = new Set([...CHECKED_TYPES].filter((type) => OF_A_CHILD.test(type)));
export const needsChild = (type: ObservationType): boolean => NEEDS_CHILD.has(type);

export function missingChildReport(type: ObservationType, field: string): UnknownNameReport {
  const why = `names no ${field}, so it is about nothing`;
  return { kind: 'line of the type', name: type, known: [], mayChangeVerdict: true, why };
}

/** Returns the steps that the start of a saga refers to. */
export const namedSteps = ({ steps, invariants = [] }: ObservationOf<'saga.started'>): readonly string[] => [
  ...steps.flatMap(({ after = [] }) => after),
  ...invariants.flatMap(({ stands, without }) => [...stands, ...without]),
];

/**
 * Describes a step that the start of its saga does not list. A step that only reads need not be listed, so the report is provisional until
 * the step's call has had its response. `wasCalled` says that an earlier line of the saga calls a step of this name.
 */
export function unlistedStepReport(
  name: string,
  known: readonly string[],
  type: ObservationType,
  wasCalled: boolean,
): UnknownNameReport {
  const mayRead =
    /^(journal\.appended|step\.(called|answered|timed\.out))$/.test(type) &&
    !known.some((each) => isMisspellingOf(name, each));
  const isRead = mayRead && wasCalled && type === 'step.answered';
  const why = 'is not listed at the start of its saga';
  return { kind: 'step', name, known, why, mayChangeVerdict: !isRead, isProvisional: mayRead && !isRead };
}

const CODES = [...REJECTION_CODES, 'DEADLINE', 'EF-047', 'EF-048'];
const ACTS = [...OPERATOR_ACTS, 'alert'];
/** The spelling of further parties of one composite is not checked, so that memory stays bounded. */
const MOST_PARTIES = 32;

/** The first line decides whether the others are about a composite, a saga or a task, as it also decides which properties check them. */
export class LineNames {
  private readonly unknown: UnknownNames;
  private readonly note: NoteUnknownName;
  private transactionKind: TransactionKind | undefined;
  private listed: readonly string[] | undefined;
  /** This has one bit for each listed child that has neither posted nor dropped its promise. */
  private openChildren = 0n;
  private unlistedCalls: readonly string[] = [];
  /** These are the parties that no list names, each with its first line. */
  private parties: (Pick<Observation, 'party' | 'role'> & { readonly line: number })[] = [];

  constructor(unknown: UnknownNames) {
    this.unknown = unknown;
    this.note = unknown.note;
  }

  observe(observation: Observation): void {
    const { type, party, role } = observation;
    this.transactionKind ??= OPENED_BY[type] ?? 'composite';
    const { transactionKind, note } = this;
    if (CHECKED_TYPES.has(type) && !TYPES[transactionKind].has(type)) {
      note({
        kind: 'type',
        name: type,
        known: TYPES[transactionKind],
        mayChangeVerdict: true,
        why: `is no line of a ${transactionKind}`,
      });
      return;
    }
    if (observation.type === 'composite.issued') this.list(observation.children.map(({ child }) => child));
    if (observation.type === 'saga.started') {
      this.list(observation.steps.map(({ step }) => step));
      for (const name of namedSteps(observation)) this.checkStep(name, type);
    }
    checkKnownValues(observation, note);
    /** In a saga, a provider has the role `child` too, and it may crash. */
    const child = transactionKind === 'composite' || needsChild(type) ? childOf(observation) : observation.child;
    if (child === undefined) {
      if (needsChild(type)) note(missingChildReport(type, transactionKind === 'saga' ? 'step' : 'child'));
    } else if (this.listed === undefined) this.checkParty(child, 'child');
    else if (transactionKind === 'saga') this.checkStep(child, type);
    else this.checkListed(child, this.unknown.line, type !== 'rejected' || this.openChildren > 0);
    if (type === 'posted' || type === 'dropped') this.noteEnd(child);
    if (role !== 'child') this.checkParty(party, role);
    else if (transactionKind === 'composite' && party !== child) this.checkSpelling(party, this.listed ?? []);
  }

  /** Once all listed children have ended, a refusal by an unlisted child cannot be a broken promise of one of them. */
  private noteEnd(child: string | undefined): void {
    const index = this.listed?.indexOf(child ?? '') ?? -1;
    if (index >= 0) this.openChildren &= ~(1n << BigInt(index));
  }

  /** Without a child, some lines are about all children. `line` still has its unknown fields, of which one may be meant to name a child. */
  checkMisnamedChildField(observation: Observation, line: JsonObject): void {
    if (!/^(residual\.accepted|revoked)$/.test(observation.type) || childOf(observation) !== undefined) return;
    for (const [name, value] of Object.entries(line))
      if (!Object.hasOwn(observation, name) && this.listed?.includes(String(value)) === true)
        this.note({ kind: 'field', name, known: ['child'], mayChangeVerdict: true });
  }

  /** A later list adds to the first. Children that were named before any list must be in it. */
  private list(names: readonly string[]): void {
    this.listed = this.listed === undefined ? names : [...new Set([...this.listed, ...names])].slice(0, 1_024);
    this.openChildren = (1n << BigInt(this.listed.length)) - 1n;
    for (const { party, role, line } of this.parties) if (role === 'child') this.checkListed(party, line);
    this.parties = this.parties.filter(({ role }) => role !== 'child');
  }

  private checkListed(name: string, line = this.unknown.line, mayChangeVerdict = true): void {
    const { listed: known = [] } = this;
    if (known.includes(name)) return;
    const why = 'is not listed in composite.issued';
    this.note({ kind: 'child', name, known, mayChangeVerdict, why, line });
  }

  private checkStep(name: string, type: ObservationType): void {
    const { listed = [], unlistedCalls } = this;
    if (listed.includes(name)) return;
    this.note(unlistedStepReport(name, listed, type, unlistedCalls.includes(name)));
    if (type === 'step.called' && !unlistedCalls.includes(name)) this.unlistedCalls = [...unlistedCalls, name];
  }

  /** An unlisted party is defined by its first line, so a new name is a new party unless it looks misspelt. */
  private checkParty(party: string, role: Observation['role']): void {
    const { parties } = this;
    if (parties.length >= MOST_PARTIES || parties.some((each) => each.party === party && each.role === role)) return;
    this.checkSpelling(
      party,
      parties.flatMap((each) => (each.role === role ? [each.party] : [])),
    );
    parties.push({ party, role, line: this.unknown.line });
  }

  private checkSpelling(name: string, others: readonly string[]): void {
    const known = others.filter((other) => isMisspellingOf(name, other));
    const why = 'is taken for a party of its own; give it a clearly different name if it is one';
    if (known.length > 0) this.note({ kind: 'party', name, known, mayChangeVerdict: true, why });
  }
}

/** Checks the fields that take any string, of which the properties know only some values. */
function checkKnownValues(observation: Observation, note: NoteUnknownName): void {
  const check = (kind: string, name: string, known: readonly string[]): void => {
    if (!known.includes(name)) note({ kind, name, known, mayChangeVerdict: true });
  };
  if (observation.type === 'child.receipt') check('state', observation.state, [...CHILD_STATES, 'READ_ONLY']);
  if (observation.type === 'operator.act') check('act', observation.value, ACTS);
  if (observation.type === 'timer.fired' && !TIMERS.some((each) => each === observation.timer)) {
    const { timer: name } = observation;
    const mayChangeVerdict = TIMERS.some((each) => isMisspellingOf(name, each));
    note({ kind: 'timer', name, known: TIMERS, mayChangeVerdict, why: 'is unknown, and is taken for a timeout' });
  }
  const { code: name, type } = observation;
  if (typeof name !== 'string' || CODES.includes(name) || /^EF-\d{3}$/.test(name)) return;
  const mayChangeVerdict =
    intendedNameIfTypo(name, CODES) !== undefined ||
    CODES.some((each) => lettersAndDigits(each) === lettersAndDigits(name));
  /** An alert may say anything. */
  if (mayChangeVerdict || type !== 'alert')
    note({ kind: 'code', name, known: CODES, mayChangeVerdict, why: 'is unknown, and is taken for a code of its own' });
}

const lettersAndDigits = (name: string): string => name.toLowerCase().replace(/[^\p{L}\d]/gu, '');
/** Returns the name without the suffix that tells similar parties apart, as in `node-a`, `tm2` or `managerB`. */
const stem = (name: string): string => lettersAndDigits(name.replace(/\d+|[-_. ][A-Za-z]$|(?<=[a-z])[A-Z]$|'+$/g, ''));

/** `Pay` and `manger` are misspellings of `pay` and `manager`, but `manager-2` is another party. */
function isMisspellingOf(name: string, other: string): boolean {
  if (name === other) return false;
  if (lettersAndDigits(name) === lettersAndDigits(other)) return !name.includes("'") && !other.includes("'");
  const [a, b] = [stem(name), stem(other)];
  return a.length + b.length >= 5 && intendedNameIfTypo(a, [b]) !== undefined;
}
