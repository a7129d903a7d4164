/**
 * Tells the commands how to read, lint and simulate a composite. This kind accepts every input, so it comes last in `index.ts`. A draft that adds roles or
 * properties (`open`) runs on the generic engine, and records call it an `open composite`.
 */

import type { Draft } from '../../model/composite/draft.ts';
import { LINT_RULES, lint } from '../../properties/lint/index.ts';
import { genericScenariosNamed } from '../../sims/generic/scenario.ts';
import type { System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { NO_CLOCK } from '../../sims/systems/open-composite/model.ts';
import { GenericCompositeSystem, scenariosFor } from '../../sims/systems/open-composite/system.ts';
import { EXIT } from '../exit.ts';
import { orThrow } from '../input-error.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { documentFrom, draftFrom, scenariosFrom } from '../inputs/documents.ts';
import { notice } from '../notices.ts';
import type { Lint, ModelKind, SimulationInput, SimulationOptions } from './kind.ts';

export const COMPOSITE_LINT: Lint = {
  rules: LINT_RULES,
  check(file, name) {
    const draft = draftFrom(name);
    return { findings: lint(documentFrom(file), draft.switches), draft };
  },
};

function genericSimulation(file: string, asked: Draft, options: SimulationOptions): SimulationInput {
  const named = orThrow('', genericScenariosNamed(options.faults), EXIT.usage);
  const { act, draft } = compositeFrom(file, asked, options);
  const system = new GenericCompositeSystem(draft) as System;
  notice(`note: TB is not judged: ${NO_CLOCK}`);
  return { kind: 'open composite', system, act, scenarios: scenariosFor(draft, act, named) };
}

export const COMPOSITE_KIND: ModelKind = {
  nameInMessages: 'a composite',
  recordedAs: ['composite', 'open composite'],
  accepts: () => true,
  optionsRefusedBySim: [],
  simulation(file, options) {
    const asked = draftFrom(options.draft, options.inline?.definition);
    if (asked.open !== undefined) return genericSimulation(file, asked, options);
    const scenarios = scenariosFrom(options.faults);
    const { act, draft } = compositeFrom(file, asked, options);
    return { kind: 'composite', system: new CompositeSystem(draft) as System, act, scenarios };
  },
  recordedSystem: ({ kind, draft, definition }) =>
    kind === 'open composite'
      ? (new GenericCompositeSystem(draftFrom(draft, definition, true)) as System)
      : (new CompositeSystem(draftFrom(draft, definition)) as System),
  lint: COMPOSITE_LINT,
  searches: async () => (await import('./composite-searches.ts')).COMPOSITE_SEARCHES,
};
