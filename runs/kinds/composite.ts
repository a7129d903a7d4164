/**
 * Tells the commands how to read, lint and simulate a composite. This kind accepts every input, so it comes last in `index.ts`. A draft that adds roles
 * (`isOpen`) runs on the generic engine, and records call it an `open composite`.
 */

import type { Draft } from '../../model/composite/draft.ts';
import { LINT_RULES, lint } from '../../properties/lint/index.ts';
import type { Act } from '../../sims/composite/act.ts';
import type { CompositeScenario } from '../../sims/composite/scenario.ts';
import type { System } from '../../sims/system.ts';
import { NO_CLOCK } from '../../sims/systems/open-composite/model.ts';
import { systemOnTables } from '../../sims/systems/open-composite/on-tables/simulated.ts';
import { hasOneComposite, scenariosFor } from '../../sims/systems/open-composite/scenarios.ts';
import { GenericCompositeSystem } from '../../sims/systems/open-composite/system.ts';
import { usageError } from '../input-error.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { documentFrom, draftFrom, scenariosFrom } from '../inputs/documents.ts';
import { notice } from '../notices.ts';
import type { Lint, ModelKind, SimulationInput } from './kind.ts';

export const COMPOSITE_LINT: Lint = {
  rules: LINT_RULES,
  check(file, name) {
    const draft = draftFrom(name);
    return { findings: lint(documentFrom(file), draft.switches), draft };
  },
};

function simulationWithRoles(draft: Draft, act: Act, asked: readonly CompositeScenario[]): SimulationInput {
  const scenarios = scenariosFor(draft, act, asked);
  const leftOut = asked
    .filter((each) => !hasOneComposite(each))
    .map(({ name }) => name)
    .join(' and ');
  if (scenarios.length === 0)
    throw usageError(
      `--faults ${leftOut}: a draft with roles runs only one composite at a time`,
      'Choose another scenario.',
    );
  notice(`note: TB is not judged: ${NO_CLOCK}`);
  if (leftOut !== '')
    notice(`note: ${leftOut} are left out, since a draft with roles runs only one composite at a time`);
  return { kind: 'open composite', system: new GenericCompositeSystem(draft) as System, act, scenarios };
}

export const COMPOSITE_KIND: ModelKind = {
  nameInMessages: 'a composite',
  recordedAs: ['composite', 'open composite'],
  accepts: () => true,
  optionsRefusedBySim: [],
  simulation(file, options) {
    const asked = draftFrom(options.draft, options.inline?.definition);
    const scenarios = scenariosFrom(options.faults);
    const { act, draft } = compositeFrom(file, asked, options);
    if (draft.written?.isOpen === true) return simulationWithRoles(draft, act, scenarios);
    return { kind: 'composite', system: systemOnTables(draft) as System, act, scenarios };
  },
  recordedSystem: ({ kind, draft, definition }) =>
    kind === 'open composite'
      ? (new GenericCompositeSystem(draftFrom(draft, definition, true)) as System)
      : (systemOnTables(draftFrom(draft, definition)) as System),
  lint: COMPOSITE_LINT,
  searches: async () => (await import('./composite-searches.ts')).COMPOSITE_SEARCHES,
};
