/**
 * Tells the commands how to read, lint and simulate a composite. This kind accepts every input, so it comes last in `index.ts`. A draft that adds roles or
 * properties (`open`) runs on the generic engine, and records call it an `open composite`.
 */

import { LINT_RULES, lint } from '../../properties/lint/index.ts';
import type { System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { usageError } from '../input-error.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { documentFrom, draftFrom, scenariosFrom } from '../inputs/documents.ts';
import type { GenericEngine, Lint, ModelKind } from './kind.ts';

/** Refuses a draft that needs the generic engine if the list of kinds has none. */
function required(engine: GenericEngine | undefined): GenericEngine {
  if (engine === undefined) throw usageError('a draft with roles or properties of its own needs extras/own-models');
  return engine;
}

export const COMPOSITE_LINT: Lint = {
  rules: LINT_RULES,
  check(file, name) {
    const draft = draftFrom(name);
    return { findings: lint(documentFrom(file), draft.switches), draft };
  },
};

export const compositeKind = ({ genericEngine }: { readonly genericEngine?: GenericEngine }): ModelKind => ({
  nameInMessages: 'a composite',
  recordedAs: ['composite', 'open composite'],
  accepts: () => true,
  optionsRefusedBySim: [],
  simulation(file, options) {
    const asked = draftFrom(options.draft, options.inline?.definition);
    if (asked.open !== undefined) return required(genericEngine).simulation(file, asked, options);
    const scenarios = scenariosFrom(options.faults);
    const { act, draft } = compositeFrom(file, asked, options);
    return { kind: 'composite', system: new CompositeSystem(draft) as System, act, scenarios };
  },
  recordedSystem: ({ kind, draft, definition }) =>
    kind === 'open composite'
      ? required(genericEngine).system(draftFrom(draft, definition, true))
      : (new CompositeSystem(draftFrom(draft, definition)) as System),
  lint: COMPOSITE_LINT,
  searches: async () =>
    (await import('./composite-searches.ts')).compositeSearches(() => required(genericEngine).searches()),
});
