/**
 * The mutations of the saga model, which `finality mutate` runs. Each row changes one rule of the draft, names the example workflow that shows the
 * bug, and lists the properties that must catch it.
 *
 * `model/saga/rules.ts` explains each rule. SAGA-LEAK is an effect that outlives a saga which has not succeeded, SAGA-PHANTOM the reversal of an effect
 * that never was, and JRN a broken rule of the journal.
 */
import { withRegisteredText } from '../../../model/registry/index.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';

/** The names of the files in `examples/workflows`. */
export type WorkflowExample = 'order-payment-shipment' | 'access-revocation' | 'procurement' | 'seat-booking';

export interface SagaMutation {
  readonly id: string;
  readonly title: string;
  readonly clauses: readonly string[];
  readonly change: Partial<SagaRules>;
  /** The example that shows the mutation. The default is `order-payment-shipment`. */
  readonly example?: WorkflowExample;
  /** All of these properties must fail. */
  readonly caughtBy: readonly SagaPropertyName[];
}

/** A mutation from the registry in `model/registry/`, which has its title and clauses. */
type Registered = Omit<SagaMutation, 'id' | 'title' | 'clauses'> & { readonly id: `M-${string}` };

const REGISTERED: readonly Registered[] = [
  { id: 'M-80', change: { onTimeout: 'failed' }, caughtBy: ['SAGA-LEAK', 'SAGA-UNKNOWN'] },
  { id: 'M-81', change: { onTimeout: 'reverse it at once' }, caughtBy: ['SAGA-PHANTOM', 'SAGA-UNKNOWN'] },
  { id: 'M-82', change: { journalOrder: 'after' }, caughtBy: ['JRN', 'SAGA-LEAK'] },
  { id: 'M-83', change: { keyOfRepeat: 'a new one' }, caughtBy: ['SAGA-DOUBLE', 'SAGA-KEY'] },
  { id: 'M-84', change: { keyOfInverse: 'that of the step' }, caughtBy: ['SAGA-KEY'] },
  { id: 'M-85', change: { reversedOn: 'the answer to the inverse' }, caughtBy: ['SAGA-LEAK'] },
  { id: 'M-86', change: { onRepeatedInverse: 'reverse again' }, caughtBy: ['SAGA-DOUBLE'] },
  { id: 'M-87', change: { restartsFrom: 'the transcript' }, caughtBy: ['SAGA-LEAK'] },
  { id: 'M-88', change: { negativeStatus: 'plain' }, example: 'access-revocation', caughtBy: ['SAGA-LEAK'] },
  {
    id: 'M-89',
    change: { remoteCompletion: 'counts as the effect' },
    example: 'procurement',
    caughtBy: ['SAGA-SUCCESS'],
  },
  { id: 'M-90', change: { orderOfInverses: 'any' }, caughtBy: ['SAGA-ORDER'] },
  { id: 'M-91', change: { afterFailedInverse: 'go on' }, caughtBy: ['SAGA-ORDER'] },
  { id: 'M-92', change: { entries: 'are overwritten' }, caughtBy: ['JRN'] },
  { id: 'M-93', change: { onOpenBreaker: 'failed' }, caughtBy: ['SAGA-UNKNOWN', 'SAGA-LEAK'] },
  { id: 'M-94', change: { migration: 'drops keys' }, caughtBy: ['SAGA-DOUBLE', 'SAGA-KEY'] },
  { id: 'M-95', change: { rulesOfInverse: 'of the newest version' }, caughtBy: ['SAGA-VERSION'] },
  { id: 'M-96', change: { stateOfTarget: 'is left out' }, caughtBy: ['SAGA-STATE'] },
  { id: 'M-97', change: { authorityForInverse: 'is taken for granted' }, caughtBy: ['SAGA-PERMIT'] },
  { id: 'M-98', change: { manualDecision: 'changes the entry of the step' }, caughtBy: ['SAGA-MANUAL', 'JRN'] },
];

/** These mutations have no row in the registry: separate duties (SD), steps that are composites or remote tasks (CL), and faults of providers (PR). */
const OWN: readonly SagaMutation[] = [
  {
    id: 'SD-01',
    title: 'who has approved a step permits its inverse as well',
    clauses: ['SAGA-64'],
    change: { reviewer: 'who approved the step' },
    example: 'access-revocation',
    caughtBy: ['SAGA-DUTIES'],
  },
  {
    id: 'CL-01',
    title: 'a composite of which a part has posted counts as failed',
    clauses: ['CEF-CMP-13', 'SAGA-68'],
    change: { effectInPart: 'counts as none' },
    example: 'procurement',
    caughtBy: ['SAGA-LEAK'],
  },
  {
    id: 'CL-02',
    title: 'a composite of which a part has posted counts as done',
    clauses: ['CEF-CMP-12', 'SAGA-06'],
    change: { effectInPart: 'counts as the whole' },
    example: 'procurement',
    caughtBy: ['SAGA-SUCCESS'],
  },
  {
    id: 'CL-03',
    title: 'a composite counts as reversed before its compensation acts cover it',
    clauses: ['CEF-CMP-06'],
    change: { containment: 'is taken for granted' },
    example: 'procurement',
    caughtBy: ['SAGA-CONTAINED'],
  },
  {
    id: 'CL-04',
    title: 'a remote task counts as reversed before the other organization has acknowledged it',
    clauses: ['GATE-30'],
    change: { discharge: 'is taken for granted' },
    example: 'procurement',
    caughtBy: ['SAGA-DISCHARGED'],
  },
  {
    id: 'CL-05',
    title: 'the acknowledgment of a compensation counts as the reversal',
    clauses: ['SAGA-66', 'SAGA-67'],
    change: { acknowledgment: 'counts as the reversal' },
    example: 'procurement',
    caughtBy: ['SAGA-LEAK'],
  },
  {
    id: 'PR-01',
    title: 'an answer of 500, 502 or 504 counts as a refusal',
    clauses: ['SAGA-48', 'SAGA-52'],
    change: { onServerError: 'failed' },
    caughtBy: ['SAGA-LEAK', 'SAGA-UNKNOWN'],
  },
  {
    id: 'PR-02',
    title: 'an error that is stored under the key counts as a refusal',
    clauses: ['SAGA-48', 'SAGA-52'],
    change: { onStoredError: 'failed' },
    caughtBy: ['SAGA-LEAK', 'SAGA-UNKNOWN'],
  },
  {
    id: 'PR-03',
    title: 'a busy key counts as a refusal',
    clauses: ['SAGA-48', 'SAGA-52'],
    change: { onBusyKey: 'failed' },
    caughtBy: ['SAGA-LEAK', 'SAGA-UNKNOWN'],
  },
  {
    id: 'PR-04',
    title: 'an answer of 429 counts as a refusal of all calls under the key',
    clauses: ['SAGA-48', 'SAGA-55'],
    change: { onThrottling: 'failed' },
    caughtBy: ['SAGA-LEAK'],
  },
  {
    id: 'PR-05',
    title: 'a call is repeated after the provider has forgotten its key',
    clauses: ['SAGA-51', 'SAGA-54'],
    change: { afterKeyExpiry: 'repeat' },
    example: 'access-revocation',
    caughtBy: ['SAGA-KEY', 'SAGA-DOUBLE'],
  },
  {
    id: 'PR-06',
    title: 'an inverse that bounces after it was confirmed is ignored',
    clauses: ['SAGA-66', 'SAGA-68'],
    change: { onBounce: 'ignore it' },
    caughtBy: ['SAGA-LEAK'],
  },
  {
    id: 'PR-07',
    title: 'a saga succeeds on a hold that has expired',
    clauses: ['SAGA-14', 'SAGA-74'],
    change: { holdsAtSuccess: 'are taken for granted' },
    example: 'seat-booking',
    caughtBy: ['SAGA-SUCCESS', 'SAGA-INVARIANT'],
  },
];

export const SAGA_MUTATIONS: readonly SagaMutation[] = [...REGISTERED.map((row) => withRegisteredText(row)), ...OWN];
