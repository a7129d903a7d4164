/** What may happen by itself in a simulated run, party by party. */
import type { Happening } from '../../model/system/model.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedCondition } from './conditions.ts';
import { CRASH } from './tables.ts';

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
