/**
 * Theorem 1, closure and "no release on a timeout" as fast-check properties of a composite. In a test:
 *
 *   await fc.assert(theorem1('reference'), { numRuns: 1000 });         // passes
 *   await fc.assert(theorem1('reference+M-17'), { numRuns: 1000 });    // throws, with a short schedule
 */
import { compositeSchedules } from 'composite-finality/fast-check';
import * as fc from 'fast-check';

const INVOICE = new URL('../invoice-strict.composite.json', import.meta.url);

/** No required child posts while another one has lost its reservation. Red on M-17, a timer that releases without the log. */
export const theorem1 = (draft: string) =>
  fc.property(compositeSchedules(INVOICE, { draft }), (schedule) => schedule.play().assertHolds('T1'));

/** Once the faults are over, every child has posted or released. Red on M-19, a child that never writes ABORT. */
export const closure = (draft: string) =>
  fc.property(compositeSchedules(INVOICE, { draft }), (schedule) => schedule.play().assertHolds('T2'));

/**
 * A predicate of one's own over the trace: a child drops its reservation only after the log has answered it ABORT, so a timer alone
 * never ends one. Red on M-25, a child that releases when it has waited too long for the log.
 */
export const noReleaseOnTimeout = (draft: string) =>
  fc.property(compositeSchedules(INVOICE, { draft }), (schedule) => {
    const { trace } = schedule.play();
    return trace
      .filter(({ type }) => type === 'dropped')
      .every((drop) =>
        trace
          .slice(0, drop.seq)
          .filter(({ composite, party }) => composite === drop.composite && party === drop.party)
          .some((each) => each.type === 'log.answered' && each.value === 'ABORT'),
      );
  });
