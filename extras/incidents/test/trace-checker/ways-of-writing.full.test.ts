/**
 * One history, written down in different ways: with fewer lines, under other names, with the lines of two children in another order. The
 * verdict stays, or becomes *not judged*; it never turns round.
 */
import { fc, test as law } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { Observation, ObservationType } from '../../../../model/observation.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { PropertyVerdict } from '../../../../properties/results/verdict.ts';
import { COMMIT_CASES } from '../../../../test/properties/field-cases-commit.ts';
import { OTHER_CASES } from '../../../../test/properties/field-cases-other.ts';
import { PAYMENT_CASES } from '../../../../test/properties/field-cases-payments.ts';
import { RECOVERY_CASES } from '../../../../test/properties/field-cases-recovery.ts';
import { LOG_CASES } from '../../../../test/properties/field-cases-registers.ts';
import { LATER_COMMIT_CASES } from '../../../../test/properties/field-cases-transactions.ts';
import { CONTROL_SCHEDULES } from '../../../../test/properties/field-controls.ts';
import { traceOf } from '../../../../test/properties/field-words.ts';
import { sizeOf } from '../../../../test/search.ts';
import { accepted, fileOf, HEADER } from './words.ts';

const CASES = [
  ...COMMIT_CASES,
  ...RECOVERY_CASES,
  ...OTHER_CASES,
  ...LATER_COMMIT_CASES,
  ...LOG_CASES,
  ...PAYMENT_CASES,
].filter(({ draft }) => draft === undefined);

const HISTORIES = [...CASES.flatMap(({ lines, twins }) => [lines, ...twins]), ...Object.values(CONTROL_SCHEDULES)].map(
  (lines) => traceOf(lines),
);

/** Lines that say how something came about, and that a recorder may not have. */
const ON_THE_WAY = [
  'log.invoked',
  'log.effective',
  'prepare.sent',
  'prepare.received',
  'vote.received',
  'timer.armed',
  'timer.fired',
  'decision.received',
  'released',
  'alert',
  'log.down',
  'log.up',
] as const satisfies readonly ObservationType[];

/** Some of these are the very breach of a rule, so that without them there is nothing to see. */
const LEFT_OUT = [
  ...ON_THE_WAY,
  'reserved',
  'decision.sent',
  'child.receipt',
  'held',
  'hold.left',
  'crashed',
  'restarted',
] as const satisfies readonly ObservationType[];

function verdictsOf(trace: readonly Observation[]): ReadonlyMap<PropertyId, PropertyVerdict> {
  const { composites } = accepted(fileOf(HEADER, ...trace.map((each, seq) => ({ ...each, seq }))));
  const all = composites.flatMap(({ properties }) => properties);
  return new Map(all.filter(({ required }) => required).map(({ property, verdict }) => [property, verdict]));
}

const violatedIn = (verdicts: ReadonlyMap<PropertyId, PropertyVerdict>): readonly PropertyId[] =>
  [...verdicts].filter(([, verdict]) => verdict === 'violated').map(([id]) => id);

const without = (trace: readonly Observation[], types: readonly ObservationType[]) =>
  trace.filter(({ type }) => !types.includes(type));

const histories = fc.constantFrom(...HISTORIES);

describe('one history', () => {
  law.prop([histories, fc.subarray([...LEFT_OUT])], { numRuns: sizeOf({ sample: 120, whole: 600 }) })(
    'breaks no further rule because lines are left out',
    (trace, types) => {
      const full = violatedIn(verdictsOf(trace));
      /** Without any line of the false ABORT that a restarted child obeys, this is the very trace of a lost reservation. */
      const isUntold = full.includes('I2') && types.includes('decision.sent') && types.includes('decision.received');
      const known = isUntold ? [...full, 'DURA'] : full;
      expect(violatedIn(verdictsOf(without(trace, types))).filter((id) => !known.includes(id))).toEqual([]);
    },
  );

  law.prop([histories, fc.subarray([...ON_THE_WAY])], { numRuns: sizeOf({ sample: 120, whole: 600 }) })(
    'keeps no rule that it broke because lines on the way are left out',
    (trace, types) => {
      const fewer = verdictsOf(without(trace, types));
      expect(violatedIn(verdictsOf(trace)).filter((id) => fewer.get(id) === 'held')).toEqual([]);
    },
  );

  law.prop([histories, fc.string({ minLength: 1, maxLength: 20 })], { numRuns: sizeOf({ sample: 20, whole: 100 }) })(
    'is judged alike under other names',
    (trace, suffix) => {
      const renamed = trace.map((each) => {
        const names = { party: `${each.party}${suffix}`, ...(each.child && { child: `${each.child}${suffix}` }) };
        if (each.type !== 'composite.issued') return { ...each, ...names };
        return {
          ...each,
          ...names,
          children: each.children.map((one) => ({ ...one, child: `${one.child}${suffix}` })),
        };
      });
      expect(verdictsOf(renamed)).toEqual(verdictsOf(trace));
    },
  );
});
