/** The charts that the manual shows are the ones that run: assembling the reference discards no part of them. */
import { describe, expect, test } from 'vitest';
import { type AnyStateMachine, createActor } from 'xstate';
import { referenceChild } from '../../../../model/composite/child.ts';
import { referenceHead } from '../../../../model/composite/coordinator-head.ts';
import { referenceLeg } from '../../../../model/composite/coordinator-leg.ts';
import { decidingTransition, referenceLog } from '../../../../model/composite/decision-log.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { childMachine } from '../../../../model/composite/variants/child.ts';
import { headMachine } from '../../../../model/composite/variants/head.ts';
import { legMachine } from '../../../../model/composite/variants/leg.ts';
import { decisionLogMachine } from '../../../../model/composite/variants/log.ts';
import { branchesIn, type ChartStateConfig, type Handler, listOf } from '../../../../model/machine/redraw.ts';

const { rules } = REFERENCE;

function statesIn(state: ChartStateConfig, path = ''): [string, ChartStateConfig][] {
  const inner = Object.entries(state.states ?? {}).flatMap(([name, each]) => statesIn(each, `${path}/${name}`));
  return [[path, state], ...inner];
}

const handlersOf = ({ on, always }: ChartStateConfig): [string, Handler][] => Object.entries({ ...on, always });

/** Adds an action to every entry, exit and transition, as an author's edit would. */
function edit(chart: AnyStateMachine): void {
  for (const [, state] of statesIn(chart.config as ChartStateConfig)) {
    state.entry = [...listOf(state.entry), 'edited'];
    state.exit = [...listOf(state.exit), 'edited'];
    for (const [event, handler] of handlersOf(state)) {
      const edited = branchesIn(handler).map((own) => ({ ...own, actions: [...listOf(own.actions), 'edited'] }));
      if (event !== 'always') state.on = { ...state.on, [event]: edited };
      else if (handler !== undefined) state.always = edited;
    }
  }
}

/** One line for each entry, exit and transition. A variant may put a guard on a transition that has none. */
const partsOf = (chart: AnyStateMachine): string[] =>
  statesIn(chart.config as ChartStateConfig).flatMap(([path, state]) => [
    `${path} entry ${JSON.stringify(state.entry)}`,
    `${path} exit ${JSON.stringify(state.exit)}`,
    ...handlersOf(state).flatMap(([event, handler]) =>
      branchesIn(handler).flatMap(({ guard, target, actions }) => {
        const transition = `${path} on ${event} to ${target} ${JSON.stringify(listOf(actions))}`;
        return guard === undefined ? [transition] : [transition, `${transition} if ${JSON.stringify(guard)}`];
      }),
    ),
  ]);

describe.each([
  ['child', referenceChild, childMachine],
  ['head', referenceHead, headMachine],
  ['leg', referenceLeg, legMachine],
  ['log', referenceLog, decisionLogMachine],
])('the reference of the %s', (_, reference, assemble) => {
  test('keeps an edit of any entry, exit or transition', () => {
    const chart = reference();
    edit(chart);
    const drawn = partsOf(chart);
    const assembled = new Set(partsOf(assemble(rules, chart).machine));
    expect(drawn.length).toBeGreaterThan(20);
    expect(drawn.filter((part) => !assembled.has(part))).toEqual([]);
  });

  test('keeps an edit of any guard', () => {
    const chart = reference();
    const names = Object.keys(chart.implementations.guards);
    /** All charts of a role share one object of guards, and other test files use it in this process. */
    chart.implementations.guards = Object.fromEntries(names.map((name) => [name, () => expect.fail(`edited ${name}`)]));
    const { guards } = assemble(rules, chart).machine.implementations;
    for (const name of names) expect(guards[name]).toThrow(`edited ${name}`);
  });
});

test.each(['CAS.COMMIT.participant', 'CAS.COMMIT.unproven'])('an edit of %s changes what the log does', (type) => {
  const chart = referenceLog();
  Object.assign(chart.config.states?.EMPTY?.on ?? {}, { [type]: decidingTransition('ABORT') });
  const log = createActor(decisionLogMachine(rules, chart).machine).start();
  log.send({ type });
  expect(log.getSnapshot().value).toBe('ABORT');
});
