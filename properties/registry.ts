/**
 * This file collects all built-in properties, so that the engines and the reports can list them and look them up by id. An id that begins with GATE belongs
 * to a delegated task, one with SAGA (or JRN, the journal) to a saga, and any other to a composite. Each list is in the order in which reports print it.
 * `BY_ID` needs an entry for every id of `PROPERTY_IDS` and of the lists of names in `model/`.
 */
import { DELEGATION_PROPERTY_NAMES, WIRE_PROPERTY_NAMES } from '../model/delegation/property-names.ts';
import type { TestedSide } from '../model/delegation/wire-observations.ts';
import { SAGA_PROPERTY_NAMES } from '../model/saga/property-names.ts';
import { A1 } from './composite/a1.ts';
import { A2 } from './composite/a2.ts';
import { A3 } from './composite/a3.ts';
import { ANSWER } from './composite/answer.ts';
import { BIND } from './composite/bind.ts';
import { CAUSE } from './composite/cause.ts';
import { CLOSE } from './composite/close.ts';
import { CODES } from './composite/codes.ts';
import { COVER } from './composite/cover.ts';
import { CUR } from './composite/cur.ts';
import { DUP } from './composite/dup.ts';
import { DURA } from './composite/dura.ts';
import { EXTRA } from './composite/extra.ts';
import { FENCE } from './composite/fence.ts';
import { HOLD } from './composite/hold.ts';
import { I1, I1_WEAK, I2, I2_WEAK } from './composite/i1-i2.ts';
import { I3 } from './composite/i3.ts';
import { I4 } from './composite/i4.ts';
import { LIFE } from './composite/life.ts';
import { LIN } from './composite/lin.ts';
import { NO_SPLIT } from './composite/no-split.ts';
import { NO_TIMEOUT_RELEASE } from './composite/no-timeout-release.ts';
import { OPS } from './composite/ops.ts';
import { RCPT } from './composite/rcpt.ts';
import { REDRIVE } from './composite/redrive.ts';
import { T1 } from './composite/t1.ts';
import { T2 } from './composite/t2.ts';
import { TB } from './composite/tb.ts';
import { WIN } from './composite/win.ts';
import { GATE_ALERT } from './delegation/alert.ts';
import { GATE_ANSWER, GATE_ASK } from './delegation/answer.ts';
import { GATE_BIND, GATE_MIX } from './delegation/binding.ts';
import { GATE_APPROVAL, GATE_ONCE } from './delegation/calls.ts';
import { GATE_CLOSE } from './delegation/close.ts';
import { GATE_DOUBLE, GATE_KEY, GATE_REPEAT } from './delegation/idempotency.ts';
import { GATE_IDREV } from './delegation/identity.ts';
import { GATE_LEAK } from './delegation/leak.ts';
import { GATE_DURA, GATE_FINAL, GATE_LATE, GATE_SURF } from './delegation/record.ts';
import { GATE_RELEASE, GATE_SKIP, GATE_TIMEOUT } from './delegation/release.ts';
import {
  GATE_CALLER,
  GATE_ENDS,
  GATE_QUIET,
  GATE_SPARE,
  GATE_STATES,
  GATE_TRUE,
  GATE_UNDO,
} from './delegation/wire/agent.ts';
import {
  GATE_DUE,
  GATE_FIRST,
  GATE_HOLD,
  GATE_LIST,
  GATE_ORDER,
  GATE_OWNKEY,
  GATE_WORK,
} from './delegation/wire/delegator.ts';
import { GATE_WRITEOFF } from './delegation/write-off.ts';
import type { Property, PropertyId } from './property.ts';
import { PROPERTY_IDS } from './property.ts';
import { SAGA_KEY, SAGA_ORDER, SAGA_UNKNOWN } from './saga/calls.ts';
import { SAGA_CONTAINED, SAGA_DISCHARGED } from './saga/closures.ts';
import { SAGA_DOUBLE, SAGA_INVARIANT, SAGA_LEAK, SAGA_PHANTOM, SAGA_SUCCESS } from './saga/effects.ts';
import { JRN, SAGA_CLOSE, SAGA_PROOF } from './saga/journal.ts';
import { SAGA_DUTIES, SAGA_MANUAL, SAGA_PERMIT, SAGA_STATE, SAGA_VERSION } from './saga/recovery.ts';

const BY_ID: Readonly<Record<PropertyId, Property>> = {
  T1,
  NoSplit: NO_SPLIT,
  I1,
  I2,
  I1w: I1_WEAK,
  I2w: I2_WEAK,
  I3,
  I4,
  A1,
  A2,
  A3,
  WIN,
  REDRIVE,
  RCPT,
  DUP,
  EXTRA,
  BIND,
  CUR,
  LIFE,
  DURA,
  LIN,
  HOLD,
  CODES,
  OPS,
  CAUSE,
  FENCE,
  COVER,
  'NO-TIMEOUT-RELEASE': NO_TIMEOUT_RELEASE,
  ANSWER,
  CLOSE,
  TB,
  T2,
  'GATE-LEAK': GATE_LEAK,
  'GATE-RELEASE': GATE_RELEASE,
  'GATE-TIMEOUT': GATE_TIMEOUT,
  'GATE-DOUBLE': GATE_DOUBLE,
  'GATE-ONCE': GATE_ONCE,
  'GATE-APPROVAL': GATE_APPROVAL,
  'GATE-KEY': GATE_KEY,
  'GATE-REPEAT': GATE_REPEAT,
  'GATE-BIND': GATE_BIND,
  'GATE-MIX': GATE_MIX,
  'GATE-DURA': GATE_DURA,
  'GATE-FINAL': GATE_FINAL,
  'GATE-LATE': GATE_LATE,
  'GATE-SURF': GATE_SURF,
  'GATE-SKIP': GATE_SKIP,
  'GATE-IDREV': GATE_IDREV,
  'GATE-WRITEOFF': GATE_WRITEOFF,
  'GATE-ALERT': GATE_ALERT,
  'GATE-ASK': GATE_ASK,
  'GATE-ANSWER': GATE_ANSWER,
  'GATE-CLOSE': GATE_CLOSE,
  'GATE-HOLD': GATE_HOLD,
  'GATE-FIRST': GATE_FIRST,
  'GATE-ORDER': GATE_ORDER,
  'GATE-OWNKEY': GATE_OWNKEY,
  'GATE-WORK': GATE_WORK,
  'GATE-LIST': GATE_LIST,
  'GATE-DUE': GATE_DUE,
  'GATE-ENDS': GATE_ENDS,
  'GATE-QUIET': GATE_QUIET,
  'GATE-TRUE': GATE_TRUE,
  'GATE-STATES': GATE_STATES,
  'GATE-UNDO': GATE_UNDO,
  'GATE-SPARE': GATE_SPARE,
  'GATE-CALLER': GATE_CALLER,
  'SAGA-LEAK': SAGA_LEAK,
  'SAGA-SUCCESS': SAGA_SUCCESS,
  'SAGA-DOUBLE': SAGA_DOUBLE,
  'SAGA-PHANTOM': SAGA_PHANTOM,
  'SAGA-UNKNOWN': SAGA_UNKNOWN,
  'SAGA-KEY': SAGA_KEY,
  'SAGA-ORDER': SAGA_ORDER,
  'SAGA-PROOF': SAGA_PROOF,
  'SAGA-INVARIANT': SAGA_INVARIANT,
  'SAGA-VERSION': SAGA_VERSION,
  'SAGA-STATE': SAGA_STATE,
  'SAGA-PERMIT': SAGA_PERMIT,
  'SAGA-MANUAL': SAGA_MANUAL,
  'SAGA-DUTIES': SAGA_DUTIES,
  'SAGA-CONTAINED': SAGA_CONTAINED,
  'SAGA-DISCHARGED': SAGA_DISCHARGED,
  'SAGA-CLOSE': SAGA_CLOSE,
  JRN,
};

/** These are the properties of a composite. */
export const PROPERTIES: readonly Property[] = PROPERTY_IDS.map((id) => BY_ID[id]);

/** These are the properties of a delegated task. */
export const DELEGATION_PROPERTIES: readonly Property[] = DELEGATION_PROPERTY_NAMES.map((id) => BY_ID[id]);

const propertiesOfRealSide = (side: TestedSide): readonly Property[] => [
  ...DELEGATION_PROPERTIES,
  ...WIRE_PROPERTY_NAMES[side].map((id) => BY_ID[id]),
];

/** If one side of a delegated task is a real program, it must keep the same properties, and also those about its A2A messages. */
export const TESTED_PROPERTIES: Readonly<Record<TestedSide, readonly Property[]>> = {
  delegator: propertiesOfRealSide('delegator'),
  agent: propertiesOfRealSide('agent'),
};

/** These are the properties of a saga. */
export const SAGA_PROPERTIES: readonly Property[] = SAGA_PROPERTY_NAMES.map((id) => BY_ID[id]);

/** Returns a built-in property, or throws. The properties of a user's own protocol are kept with that protocol, and not here. */
export function property(id: PropertyId): Property {
  const found = BY_ID[id];
  if (found === undefined) throw new RangeError(`no property ${id}`);
  return found;
}

export function isPropertyId(id: string): id is PropertyId {
  return Object.hasOwn(BY_ID, id);
}

/** These are the properties of composites, delegated tasks and sagas together. */
export const ALL_PROPERTIES: readonly Property[] = Object.values(BY_ID);
