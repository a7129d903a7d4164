/**
 * The schema of a scenario: the sagas of a case with their workflows, faults, times and ids, and what follows their ends. Named and generated cases
 * both have one. Saved failures store it, so its keys must stay. In the texts, "it" is the saga or the orchestrator, and a "question" is a GET for a
 * step's status.
 */
import * as z from 'zod';
import { A_YEAR_MS, workflowSchema } from './contract/workflow.ts';
import { plannedCallFaultSchema } from './faults.ts';

export const MAX_OPEN_SAGAS = 30;
export const MAX_PLANNED_FAULTS = 32;

const name = z.string().min(1).max(128);
const ms = z.int().min(0).max(A_YEAR_MS);
const flag = z.boolean().optional();

const sagaSchema = z.strictObject({
  name: z.string().regex(/^s\d{1,2}$/),
  workflow: z.int().min(0).optional().describe('Its place in `workflows`; absent: the first.'),
  id: z
    .string()
    .regex(/^[\x20-\x7e]{1,40}$/)
    .optional()
    .describe('The end of its id.'),
  businessKey: name.optional(),
  input: z.record(name, z.union([z.string().max(256), z.number(), z.boolean(), z.null()])).optional(),
  refuses: name.optional().describe('The step that its service refuses.'),
  expires: z
    .strictObject({ hold: name, at: name })
    .optional()
    .describe('A hold expires when a later step takes effect.'),
  faults: z.array(plannedCallFaultSchema).max(MAX_PLANNED_FAULTS).optional(),
  isLater: flag.describe('It is started when those before it have ended.'),
  outlasts: flag.describe('What is late in it takes effect only when the other sagas have ended.'),
});
export type SagaPlan = z.infer<typeof sagaSchema>;

/**
 * The actions once every saga has ended. `kill` kills the orchestrator, `start` repeats the starts, `ask` asks for the results, and `wait` lets the
 * deadline pass. `accept` and `retry` are the owner's decisions about a refused inverse, and `bounce` takes a confirmed inverse back. `stranger` asks
 * for a saga that was never started. After the last action the results are asked for again.
 */
const AFTERWARDS = ['kill', 'start', 'ask', 'wait', 'accept', 'retry', 'bounce', 'stranger'] as const;
export type FinalAction = (typeof AFTERWARDS)[number];

export const scenarioSchema = z
  .strictObject({
    workflows: z.array(workflowSchema).min(1).max(4),
    sagas: z.array(sagaSchema).min(1).max(MAX_OPEN_SAGAS),
    hasLongIds: flag.describe('Ids of sagas have 128 characters, and differ only at their end.'),
    effectIds: z.enum(['digits', 'long', 'odd']).optional(),
    downMs: ms.optional().describe('How long it stays down after a kill; in real time only after the first one.'),
    lateBy: z
      .strictObject({ reads: z.int().min(0).max(200), ms })
      .optional()
      .describe('What is late takes effect after so many questions and so much time; absent: after two questions.'),
    outage: z.int().min(1).max(200).optional().describe('So many GETs in a row meet a fault that lasts; absent: five.'),
    decidesAfterTries: flag.describe('The owner also decides about an inverse whose tries all got 503 or 429.'),
    readsJournal: flag.describe('Its journal is read before each POST is served.'),
    isUnasked: flag.describe('A saga whose call a kill has cut off is not asked for until it calls again.'),
    startsAgain: z.enum(['once', 'always']).optional().describe('The start is repeated while a saga is open.'),
    withAdded: flag.describe('The search also chooses a 429, a 500, a 502, a 504 and a key that is in use.'),
    afterwards: z.array(z.enum(AFTERWARDS)).max(8).optional(),
  })
  .refine(({ workflows, sagas }) => sagas.every(({ workflow = 0 }) => workflow < workflows.length), {
    message: 'a saga names a workflow that is not in the list',
  })
  .refine(({ sagas }) => new Set(sagas.map((each) => each.name)).size === sagas.length, {
    message: 'two sagas have the same name',
  });
export type SagaCaseScenario = z.infer<typeof scenarioSchema>;
