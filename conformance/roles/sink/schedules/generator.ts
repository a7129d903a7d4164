/** The generated schedules of a sink. */
import * as z from 'zod';
import { isPropertyId } from '../../../../properties/registry.ts';
import { Rule } from '../../../played/script.ts';
import type { ScheduleGenerator } from '../../../search/generator.ts';
import type { ConformanceCase } from '../cases/case.ts';
import { Play } from './play.ts';
import { arrowOf, drawSchedule, type Step, sentenceOf, stepSchema } from './schedule.ts';

interface Learnt {
  readonly capabilities: { readonly prepare: boolean } | null;
  readonly sight: string | null;
  readonly isPlain: boolean;
}

export const SINK_GENERATOR: ScheduleGenerator<{ readonly steps: readonly Step[] }, ConformanceCase, Learnt> = {
  scenario: z.strictObject({ steps: z.array(stepSchema).max(200) }),
  faults: { 'reply-lost': { text: 'the reply was lost' } },
  defaultRuns: () => 0,
  whyNot({ capabilities, sight }, isDriven) {
    if (capabilities?.prepare !== true) return 'it cannot prepare, so there is nothing to schedule';
    if (!isDriven) return 'it has no virtual clock, and schedules of a sink are played in driven time only';
    return sight === null ? 'its effects cannot be seen' : null;
  },
  version1: {
    step: stepSchema,
    scenarioOf: (steps: readonly Step[]) => ({ steps }),
    describe: (step: Step) => ({ text: sentenceOf(step), ...arrowOf(step) }),
  },
  bases: () => [],
  draw: (dice) => ({ steps: drawSchedule(dice) }),
  smaller: ({ steps }) => steps.map((_, index) => ({ steps: steps.toSpliced(index, 1) })),
  caseOf: ({ steps }, injector) => ({
    id: 'generated',
    title: steps.map(sentenceOf).join('; '),
    clauses: [],
    hint: 'walk the same events through your own state machine',
    async run({ trial }) {
      trial.service.otherwise = (method) =>
        method === 'log.read' && injector.at(method, ['reply-lost']) !== undefined
          ? new Rule(method, { kind: 'reply lost' }, 1)
          : undefined;
      for (const { label, saw } of await new Play(trial).run(steps))
        if (!isPropertyId(label)) trial.check({ clause: label, ok: false, saw });
      trial.check({ clause: 'CONTRACT-ANSWERS', ok: true, saw: 'every call was answered' });
    },
  }),
};
