/** A schedule that was found by hand and kept: it must fail again, and be fixed by the right rule. */

import { describe, expect, it } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { mainEvents } from '../../../../properties/results/timeline-steps.ts';
import { layoutOf } from '../../../../reports/html/figure/layout.ts';
import { Explorer } from '../../../../sims/model-checker/explorer/explorer.ts';
import { replaySavedPath } from '../../../../sims/model-checker/explorer/replay.ts';
import { type SavedPath, savedPathOf, savedPathSchema } from '../../../../sims/model-checker/explorer/saved-path.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { compositeExplorable } from '../../../../sims/systems/composite/model-checked/explorable.ts';
import { actOf, TWO_WRITES } from '../acts.ts';

function explorable(name: string) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  return compositeExplorable(draft.value, actOf(2), { ...FAULT_FREE, logAccess: 'late', impatience: 2 });
}

function wayBy(places: Explorer, steps: readonly string[]): readonly number[] {
  const taken: number[] = [];
  for (const wanted of steps) {
    const next = places.pageAfter(taken)?.next ?? [];
    const number = next.findIndex(({ step }) => step === wanted);
    if (number < 0) throw new Error(`"${wanted}" is none of ${next.map(({ step }) => step).join('; ')}`);
    taken.push(number);
  }
  return taken;
}

function found(): { readonly places: Explorer; readonly saved: SavedPath; readonly taken: readonly number[] } {
  const places = new Explorer(explorable('reference+M-20'));
  const taken = wayBy(places, TWO_WRITES);
  const saved = savedPathOf(places.explorable, places.choices.stepsOf(taken) ?? []);
  if (saved === undefined) throw new Error('nothing is violated');
  return { places, saved, taken };
}

describe('a schedule that was found by hand', () => {
  const { places, saved, taken } = found();

  it('has a name for each arrow of its diagram', () => {
    const withoutFaults: number[] = [];
    const seen = new Set<string>();
    while (withoutFaults.length < 14) {
      const { next } = places.pageAfter(withoutFaults) ?? expect.unreachable();
      const number = next.findIndex(
        ({ step, isMishap }) => !isMishap && !seen.has(step) && !step.includes(' fires at '),
      );
      if (number < 0) break;
      seen.add(next[number]?.step ?? '');
      withoutFaults.push(number);
    }
    const { timeline } = places.pageAfter(withoutFaults) ?? expect.unreachable();
    const names = layoutOf(timeline, mainEvents(timeline)).arrows.map(({ message }) => message);
    expect(names).toContain('VOTE.PREPARED');
    expect(names).not.toContain(undefined);
  });

  it('says at each place what a step violates, and where the last chance is lost', () => {
    const before = places.pageAfter(taken.slice(0, -1));
    expect(before?.goodEnd).toBe('lost');
    expect(before?.violated).toEqual([]);
    expect(before?.next[taken.at(-1) ?? -1]?.violates).toContain('T1');
    const after = places.pageAfter(taken);
    expect(after?.violated).toContain('T1');
    const { noReturn, events } = after?.timeline ?? { events: [] };
    if (noReturn === undefined || 'unknown' in noReturn) throw new Error('no point of no return');
    /** The log holds ABORT from then on, while both writes are on their way. */
    expect(events[noReturn.event]).toMatchObject({ kind: 'log', at: TWO_WRITES.length - 1 });
  });

  it('is a file that its own schema accepts, and that ends with the violation', () => {
    expect(savedPathSchema.parse(JSON.parse(JSON.stringify(saved)))).toEqual(saved);
    expect(saved.schedule).toHaveLength(TWO_WRITES.length);
    expect(savedPathOf(places.explorable, places.choices.stepsOf(taken.slice(0, -1)) ?? [])).toBeUndefined();
  });

  it('still fails under the same draft, and is fixed by the reference', () => {
    const again = replaySavedPath(explorable('reference+M-20'), saved).result;
    expect(again).toMatchObject({ verdict: 'STILL FAILS', property: saved.property, steps: saved.steps });
    expect(replaySavedPath(explorable('reference'), saved).result).toMatchObject({ verdict: 'FIXED', steps: null });
  });

  it('still fails if the violation only comes after its last step', () => {
    const early = { ...saved, schedule: saved.schedule.slice(0, -2) };
    expect(replaySavedPath(explorable('reference+M-20'), early).result.verdict).toBe('STILL FAILS');
  });

  it('has diverged if a step has become impossible although the draft is the same', () => {
    const [first, ...rest] = saved.schedule;
    if (first === undefined) throw new Error('no step');
    const { result } = replaySavedPath(explorable('reference+M-20'), { ...saved, schedule: [first, first, ...rest] });
    expect(result).toMatchObject({ verdict: 'DIVERGED', diverged: { step: 2 } });
  });
});
