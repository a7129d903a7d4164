import { expect, test } from 'vitest';
import { responsiblePartyOf } from '../../../properties/composite/responsible-party.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';

test.each<[string, readonly PropertyId[]]>([
  ['decision log', ['A1', 'A2', 'A3', 'LIN']],
  ['child sink', ['I1', 'I2', 'I3', 'I4', 'DUP', 'BIND', 'LIFE', 'HOLD', 'NO-TIMEOUT-RELEASE']],
  ['coordinator', ['WIN', 'REDRIVE', 'RCPT', 'CLOSE']],
  ['operator', ['OPS']],
  ['saga orchestrator', ['SAGA-UNKNOWN', 'SAGA-KEY', 'SAGA-ORDER', 'SAGA-PROOF']],
  ['all parties together', ['T1', 'NoSplit', 'T2']],
])('%s: a violation is laid at the right door', (party, ids) => {
  expect(ids.map((id) => [id, responsiblePartyOf(property(id))])).toEqual(ids.map((id) => [id, party]));
});
