/** What may happen by itself in a simulated run, party by party. */
import type { Happening } from '../../../model/system/model.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedCondition } from './conditions.ts';
import type { RunClock } from './run-clock.ts';
import { CRASH, type Row } from './tables.ts';

/** How soon something happens by itself if the model does not say, in ms. */
export const SOON = 20;

export interface Possible extends Pick<Happening, 'name' | 'what'> {
  readonly isEnding: boolean;
  readonly party: number;
  readonly event: number;
  readonly when: CachedCondition | undefined;
  readonly after: number;
  readonly fault: number;
}

export const possibleIn = ({ model, tables, conditions }: CompiledModel): readonly Possible[] =>
  model.happenings
    .map(({ name, party, what, ends, after = SOON, fault = -1 }, index): Possible => {
      const event = typeof what === 'string' ? CRASH : tables.event(what);
      return {
        name,
        what,
        party: tables.party(party),
        event,
        when: conditions.when[index],
        after,
        fault,
        isEnding: ends !== undefined,
      };
    })
    .sort((a, b) => a.party - b.party);

/** A crash inside a step, with what is left of the step. */
export interface Tear {
  readonly crash: Possible;
  readonly row: Row;
}

/**
 * Draws whether one of these crashes strikes inside a step. The tear that leaves no trace is drawn at `ownSite`, since the
 * tapes of release 0.4.0 have no choice for it at the party's site.
 */
export function tearOf(whole: Row, crashes: readonly Possible[], clock: RunClock, ownSite: number): Tear | undefined {
  const drawAt = (site: number, rows: readonly Row[]): Tear | undefined => {
    const crash = rows.length === 0 ? undefined : crashes.find(() => clock.strikes(site, 'mishap'));
    return crash && { crash, row: rows[clock.choices.pick(site, rows.length)] as Row };
  };
  const visible = whole.torn.filter(({ leavesNoTrace }) => !leavesNoTrace);
  return drawAt(whole.party * 2, visible) ?? drawAt(ownSite, whole.torn.slice(visible.length));
}
