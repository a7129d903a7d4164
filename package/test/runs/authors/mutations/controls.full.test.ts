/** The negative controls: correct schedules that no property may flag. */
import { describe, expect, it } from 'vitest';
import { SAGA_SCENARIOS } from '../../../../../extras/sagas/system/scenario.ts';
import { SagaSystem } from '../../../../../extras/sagas/system/system.ts';
import { planOf, sagaDraft } from '../../../../../extras/sagas/test/system/fixture.ts';
import { CONTROLS } from '../../../../../model/registry/index.ts';
import {
  allControls,
  CONTROL_CASES,
  DELEGATION_CONTROLS,
  SAGA_CONTROLS,
} from '../../../../../runs/authors/mutations/controls.ts';
import { judgeControl, RUNS_TO_PASS_CONTROL } from '../../../../../runs/authors/mutations/judge-control.ts';
import { DELEGATION_SCENARIOS } from '../../../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../../../sims/systems/delegation/system.ts';
import { strictAct } from '../../../../../test/sims/act-fixture.ts';
import { composite, scenarioNamed } from '../../../../../test/sims/fixture.ts';
import { delegationDraft, exampleOf } from '../../../../../test/sims/systems/delegation/fixture.ts';

describe('correct schedules that naive checkers flag', () => {
  it.each(CONTROL_CASES)('$id is never flagged', ({ id, draft, scenario }) => {
    const plan = { id, act: strictAct(), scenarios: [scenarioNamed(scenario)] };
    expect(judgeControl(composite(draft), plan)).toEqual({ seen: RUNS_TO_PASS_CONTROL, flagged: [] });
  });

  it.each(DELEGATION_CONTROLS)('$id is never flagged', ({ id, example }) => {
    const plan = { id, act: exampleOf(example), scenarios: DELEGATION_SCENARIOS };
    const system = new DelegationSystem(delegationDraft('gate-reference'));
    expect(judgeControl(system, plan)).toEqual({ seen: RUNS_TO_PASS_CONTROL, flagged: [] });
  });

  it.each(SAGA_CONTROLS)('$id is never flagged', ({ id, example }) => {
    const plan = { id, act: planOf(example), scenarios: SAGA_SCENARIOS };
    expect(judgeControl(new SagaSystem(sagaDraft('saga-reference')), plan)).toEqual({
      seen: RUNS_TO_PASS_CONTROL,
      flagged: [],
    });
  });

  it('covers every control of the registry', () => {
    expect(allControls().map(({ id }) => id)).toEqual(CONTROLS.map(({ id }) => id));
  });
});
