/**
 * The journal that an orchestrator keeps for itself, with the words of the contract of orchestrators: a line is
 * `{"saga":"S-17","at":1766282400000,"entry":"intent","step":"payment","key":"charge-S-17"}`. It is read as the lines of a trace
 * that say the same. Keys and identifiers stay as they are.
 */
import type { JsonObject, JsonValue } from '../../../model/json/canonical-json.ts';

/** The optional first line. An entry has no version of its own, because orchestrators use that member for other things. */
export const JOURNAL = { format: 'composite-finality/journal', version: 1 } as const;

export const isPlainEntry = (value: JsonObject): boolean =>
  typeof value.saga === 'string' && typeof value.entry === 'string' && value.type === undefined;

/** Without their numbers: such a journal has none. */
export function traceLinesOf(value: JsonObject): readonly JsonObject[] {
  const { saga = null, at = null, entry = null, step, key, id, begun, ended } = value;
  const about = { at, composite: saga, party: 'orchestrator', role: 'coordinator' };
  switch (entry) {
    case 'begun': {
      const document = memberOf(begun, 'workflow') ?? null;
      const steps = memberOf(document, 'steps');
      const listed = (Array.isArray(steps) ? steps : []).map((each) => ({
        step: memberOf(each, 'step') ?? null,
        after: memberOf(each, 'after') ?? [],
      }));
      return [{ ...about, type: 'saga.started', steps: listed, document }];
    }
    case 'ended':
      return endOf(memberOf(ended, 'state') ?? null, memberOf(ended, 'open'), about);
    case 'contained':
    case 'discharged':
      return [{ ...about, type: 'inverse.proved', closure: entry, ...(step !== undefined && { child: step }) }];
    case 'bounced':
      return [
        {
          ...about,
          type: 'inverse.answered',
          outcome: 'failed',
          bounced: true,
          ...(step !== undefined && { child: step }),
        },
      ];
    default:
      return [
        {
          ...about,
          type: 'journal.appended',
          entry,
          ...(step !== undefined && { child: step }),
          ...(typeof key === 'string' && key !== '' && { key }),
          ...(typeof id === 'string' && id !== '' && { remoteId: id }),
        },
      ];
  }
}

/** `compensated` may be said only after each service was read again. What it says of single steps is checked all the same. */
function endOf(state: JsonValue, open: JsonValue | undefined, about: JsonObject): readonly JsonObject[] {
  const closed = { ...about, type: 'saga.closed', state };
  if (state === 'compensated') return [{ ...about, type: 'saga.reconciled', holds: true }, closed];
  if (state !== 'escalated') return [closed];
  const reason = Array.isArray(open) && open.length > 0 ? { reason: `open: ${open.join(', ')}` } : {};
  return [{ ...about, type: 'saga.escalated', ...reason }, closed];
}

const memberOf = (value: JsonValue | undefined, name: string): JsonValue | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject)[name] : undefined;
