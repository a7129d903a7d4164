/**
 * This file translates a *plain entry* into the trace lines that say the same, so that `journal.ts` can read both forms. A plain entry is a
 * line of the journal that an orchestrator keeps for itself, in the terms of the contract for orchestrators:
 *
 *     {"saga":"S-17","at":1766282400000,"entry":"intent","step":"payment","key":"charge-S-17"}
 *
 * The entry `begun` starts a saga, and `ended` closes it. Any entry without a case of its own here becomes a `journal.appended`, which
 * `saga-record.ts` interprets.
 */
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';

/** This is the optional first line of such a journal. An entry has no version of its own, because orchestrators use that field for other things. */
export const JOURNAL = { format: 'composite-finality/journal', version: 1 } as const;

export const isPlainEntry = (value: JsonObject): boolean =>
  typeof value.saga === 'string' && typeof value.entry === 'string' && value.type === undefined;

/** The lines lack their numbers (`seq`), which the caller adds. It validates them too, so a missing value becomes null here. */
export function traceLinesOf(value: JsonObject): readonly JsonObject[] {
  const { saga = null, at = null, entry = null, step, key, id, begun, ended } = value;
  const commonFields = { at, composite: saga, party: 'orchestrator', role: 'coordinator' };
  switch (entry) {
    case 'begun': {
      const document = fieldOf(begun, 'workflow') ?? null;
      const steps = fieldOf(document, 'steps');
      const listed = (Array.isArray(steps) ? steps : []).map((each) => ({
        step: fieldOf(each, 'step') ?? null,
        after: fieldOf(each, 'after') ?? [],
      }));
      return [{ ...commonFields, type: 'saga.started', steps: listed, document }];
    }
    case 'ended':
      return linesOfEnd(fieldOf(ended, 'state') ?? null, fieldOf(ended, 'open'), commonFields);
    case 'contained':
    case 'discharged':
      return [{ ...commonFields, type: 'inverse.proved', closure: entry, ...(step !== undefined && { child: step }) }];
    case 'bounced':
      return [
        {
          ...commonFields,
          type: 'inverse.answered',
          outcome: 'failed',
          bounced: true,
          ...(step !== undefined && { child: step }),
        },
      ];
    default:
      return [
        {
          ...commonFields,
          type: 'journal.appended',
          entry,
          ...(step !== undefined && { child: step }),
          ...(typeof key === 'string' && key !== '' && { key }),
          ...(typeof id === 'string' && id !== '' && { remoteId: id }),
        },
      ];
  }
}

/**
 * An orchestrator may report `compensated` only after it has read each service again, so that end implies a reconciliation. The entries
 * about single steps are checked all the same.
 */
function linesOfEnd(state: JsonValue, open: JsonValue | undefined, commonFields: JsonObject): readonly JsonObject[] {
  const closed = { ...commonFields, type: 'saga.closed', state };
  if (state === 'compensated') return [{ ...commonFields, type: 'saga.reconciled', holds: true }, closed];
  if (state !== 'escalated') return [closed];
  const reason = Array.isArray(open) && open.length > 0 ? { reason: `open: ${open.join(', ')}` } : {};
  return [{ ...commonFields, type: 'saga.escalated', ...reason }, closed];
}

const fieldOf = (value: JsonValue | undefined, name: string): JsonValue | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject)[name] : undefined;
