/** Rules about times of a composite that are in seconds, microseconds or nanoseconds instead of milliseconds. */
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { unitOf } from '../../model/files/times.ts';
import { childPointer, type LintRule } from './finding.ts';

/** Handles are signed over their times, so a time in another unit is named and never converted. */
function otherUnitsIn({ issued_at, expires_at, composite_handle, children }: CompositeDocument) {
  const times = [
    { pointer: '/issued_at', time: issued_at },
    { pointer: '/expires_at', time: expires_at },
    { pointer: '/composite_handle/expiresAt', time: composite_handle?.expiresAt },
    ...children.map(({ handle }, index) => ({
      pointer: childPointer(index, 'handle', 'expiresAt'),
      time: handle?.expiresAt,
    })),
  ].flatMap(({ pointer, time }) => (time === undefined ? [] : [{ pointer, time, unit: unitOf(time) }]));
  return {
    areMixed: new Set(times.map(({ unit }) => unit)).size > 1,
    findings: times
      .filter(({ unit }) => unit !== undefined)
      .map(({ pointer, time, unit }) => ({
        pointer,
        message: `${time} looks like ${unit} since 1970, and is read as milliseconds.`,
        remedy: 'Write every time in milliseconds since 1970, or as an ISO time with a zone.',
      })),
  };
}

/** With `issued_at` in seconds, a handle that has long expired would verify. */
export const mixedTimeUnits: LintRule = {
  id: 'mixed-time-units',
  level: 'MUST',
  clauses: ['AMB-31'],
  check: (document) => {
    const { areMixed, findings } = otherUnitsIn(document);
    return areMixed ? findings : [];
  },
};

/** The times are in the right order, but no lifetime can be held against `ttl_ms`. */
export const timeUnit: LintRule = {
  id: 'time-unit',
  level: 'SHOULD',
  clauses: ['AMB-31'],
  check: (document) => {
    const { areMixed, findings } = otherUnitsIn(document);
    return areMixed ? [] : findings.slice(0, 1);
  },
};
