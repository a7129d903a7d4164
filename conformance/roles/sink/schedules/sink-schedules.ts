/** Random schedules of a sink, as `../../../search/` plays, shrinks and reports them. */
import { isPropertyId, property } from '../../../../properties/registry.ts';
import { ruleNamed } from '../../../contract/rules.ts';
import { unlessEnded } from '../../../process/could-not-run.ts';
import type { Schedules } from '../../../search/schedules.ts';
import { CASES } from '../cases/index.ts';
import { SINK_RULES } from '../contract/rules.ts';
import { trialsOf } from '../trials.ts';
import { play } from './play.ts';
import { arrowOf, drawSchedule, type Step, sentenceOf, stepSchema } from './schedule.ts';

export const SINK_SCHEDULES: Schedules<Step> = {
  role: 'sink',
  step: stepSchema,
  draw: drawSchedule,
  player: (settings) => {
    const trial = trialsOf(settings);
    return {
      play: async (steps) => {
        const one = trial();
        try {
          return await unlessEnded(play(one, steps), settings.signal);
        } finally {
          await one.end();
        }
      },
    };
  },
  describe: (step) => ({ text: sentenceOf(step), ...arrowOf(step) }),
  afterwards: {
    text: 'then all faults end, and time passes until every timer has fired',
    from: 'harness',
    to: null,
  },
  ruleOf: (label) => (isPropertyId(label) ? property(label).rule : ruleNamed(label, SINK_RULES).statement),
  /** That of the first case that judges the rule. */
  fixOf: (label) =>
    CASES.find(({ clauses }) => (clauses as readonly string[]).includes(CLAUSE_OF[label] ?? label))?.hint ?? null,
};

/** The clause that says the same as a property. */
const CLAUSE_OF: Readonly<Record<string, string>> = {
  I1: 'CEF-THM-I1',
  I2: 'CEF-THM-I2',
  I3: 'CEF-THM-I3',
  I4: 'CEF-HLD-03',
  DUP: 'CEF-DIG-23',
  DURA: 'CEF-PRE-08',
  LIFE: 'CEF-PRE-20',
  'NO-TIMEOUT-RELEASE': 'CEF-TIM-09',
};
