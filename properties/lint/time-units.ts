/**
 * All times of a composite document are in milliseconds since 1970. These two rules notice times that look like
 * seconds, microseconds or nanoseconds. A handle's signature covers its times, so they cannot simply be converted.
 */
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { guessTimeUnit as wrongUnitOf } from '../../model/files/times.ts';
import { childPointer, type LintRule } from './finding.ts';

/** Returns one finding for each time in a wrong unit, and whether the times differ in their unit. `unit` is undefined for milliseconds. */
function wrongUnitsIn({ issued_at, expires_at, composite_handle, children }: CompositeDocument) {
  const times = [
    { pointer: '/issued_at', time: issued_at },
    { pointer: '/expires_at', time: expires_at },
    { pointer: '/composite_handle/expiresAt', time: composite_handle?.expiresAt },
    ...children.map(({ handle }, index) => ({
      pointer: childPointer(index, 'handle', 'expiresAt'),
      time: handle?.expiresAt,
    })),
  ].flatMap(({ pointer, time }) => (time === undefined ? [] : [{ pointer, time, unit: wrongUnitOf(time) }]));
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

/** Mixed units break comparisons: with `issued_at` in seconds, a handle that has long expired would verify. */
export const mixedTimeUnits: LintRule = {
  id: 'mixed-time-units',
  level: 'MUST',
  clauses: ['AMB-31'],
  check: (document) => {
    const { areMixed, findings } = wrongUnitsIn(document);
    return areMixed ? findings : [];
  },
};

/**
 * If all times have the same wrong unit, their order is right. But their differences cannot be compared with `ttl_ms`.
 */
export const timeUnit: LintRule = {
  id: 'time-unit',
  level: 'SHOULD',
  clauses: ['AMB-31'],
  check: (document) => {
    const { areMixed, findings } = wrongUnitsIn(document);
    return areMixed ? [] : findings.slice(0, 1);
  },
};
