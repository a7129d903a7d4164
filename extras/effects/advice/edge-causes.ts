/**
 * A part of the table in `causes.ts`: the reasons for which a system of several services fails. An *edge* is a caller with its callee. `why-edges.ts` chooses
 * the code, and supplies the facts: `{seen}` is the whole cause, written from the trace, and `{service}` is the service that has to change. `{terms}` lists how
 * the terms of a `sum` have moved. An empty fix means that the trace does not show what to change.
 */
import { FIX_FOR_RACES } from './flow-causes.ts';

export const BETWEEN_SERVICES_REASONS = {
  'edge/carried-out-twice': {
    cause: '{seen}',
    fix: 'give each step a key that is the same in every try, and let {service} record that key in one transaction with its write',
  },
  'edge/overtaken': {
    cause: '{seen}',
    fix: 'let {service} record a compensation even if it finds nothing to undo, and refuse a step that arrives after its compensation',
  },
  'edge/acted-meanwhile': {
    cause: '{seen}',
    fix: 'a timeout or a timer may act between any two steps: let the later step check, in one transaction with its write, that it is still wanted, and undo a result that comes too late',
  },
  'edge/forgotten': {
    cause: '{seen}',
    fix: 'let {service} write what it promises to a store before it responds',
  },
  'edge/restarted': {
    cause: '{seen}',
    fix: 'check what the restart of {service} changes: it must keep what it has acknowledged, and its callers must notice if it has a new address, leader or session',
  },
  'edge/lost-by-broker': {
    cause: '{seen}',
    fix: 'make the queue or the stream durable, publish persistent messages, and subscribe again when the connection breaks',
  },
  'edge/never-redelivered': {
    cause: '{seen}',
    fix: 'let {service} acknowledge a message only after its work is done, and subscribe again when its connection breaks',
  },
  'edge/rejected': {
    cause: '{seen}',
    fix: 'let {service} put a message back into its queue after an error that may pass, or answer it with a failure so that the saga is undone',
  },
  'edge/never-published': {
    cause: '{seen}',
    fix: 'let {service} write the message to an outbox, in one transaction with its other writes, and publish it from there until the broker has confirmed it',
  },
  'edge/separate-writes': { cause: '{seen}', fix: 'let {service} make these writes to one store in one transaction' },
  'edge/not-resumed': {
    cause: '{seen}',
    fix: 'record the transaction before its first step, and after a restart finish it or undo it',
  },
  'edge/taken-for-failed': {
    cause: '{seen}',
    fix: 'only a refusal says that a step did nothing: after any other error, repeat the step under its key until its outcome is known, and then finish the transaction or undo it',
  },
  'edge/not-undone': { cause: '{seen}', fix: 'if a step is refused or given up, undo every earlier step' },
  'edge/half-done': { cause: '{seen}', fix: '' },
  'edge/stays-down': {
    cause: '{seen}',
    fix: 'when a connection breaks, connect and subscribe again, or let the process exit so that it is restarted. Release a lock also after an error',
  },
  'edge/race': { cause: '{seen}', fix: `${FIX_FOR_RACES}. A lock in one process does not hold across replicas` },
  'edge/keeps-failing': { cause: '{seen}', fix: '' },
  'edge/seen': { cause: '{seen}', fix: '' },
  'invariant/sum': { cause: '{terms}', fix: '' },
} as const;
