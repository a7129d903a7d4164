/**
 * Tells the commands how to read, lint and simulate a composite. This kind accepts every input, so it comes last in `index.ts`. Releases up to 0.13 have
 * recorded a draft with roles or properties as an `open composite`.
 */

import { LINT_RULES, lint } from '../../properties/lint/index.ts';
import type { System } from '../../sims/system.ts';
import { systemOnTables } from '../../sims/systems/open-composite/on-tables/simulated.ts';
import { GenericCompositeSystem } from '../../sims/systems/open-composite/system.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { documentFrom, draftFrom, scenariosFrom } from '../inputs/documents.ts';
import type { Lint, ModelKind } from './kind.ts';

export const COMPOSITE_LINT: Lint = {
  rules: LINT_RULES,
  check(file, name) {
    const draft = draftFrom(name);
    return { findings: lint(documentFrom(file), draft.switches), draft };
  },
};

export const COMPOSITE_KIND: ModelKind = {
  nameInMessages: 'a composite',
  recordedAs: ['composite', 'open composite'],
  accepts: () => true,
  optionsRefusedBySim: [],
  simulation(file, options) {
    const asked = draftFrom(options.draft, options.inline?.definition);
    const scenarios = scenariosFrom(options.faults);
    const { act, draft } = compositeFrom(file, asked, options);
    return { kind: 'composite', system: systemOnTables(draft) as System, act, scenarios };
  },
  recordedSystem: ({ kind, draft, definition }) =>
    kind === 'open composite'
      ? (new GenericCompositeSystem(draftFrom(draft, definition, true)) as System)
      : (systemOnTables(draftFrom(draft, definition)) as System),
  lint: COMPOSITE_LINT,
  searches: async () => (await import('./composite-searches.ts')).COMPOSITE_SEARCHES,
};
