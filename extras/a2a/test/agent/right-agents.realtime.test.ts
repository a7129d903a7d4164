/** What an agent may do otherwise than the reference is no breach. */
import { expect, test } from 'vitest';
import { SmallAgent, type Ways } from './small-agent.ts';
import { suiteOn } from './suite-on.ts';

const WAYS: Readonly<Record<string, Ways>> = {
  'answers a repeated cancel with the task': {},
  'answers a repeated cancel with TaskNotCancelableError': { again: 'not cancelable', slowMs: 100 },
  'answers a repeated cancel with TaskNotFoundError': { again: 'not found' },
  'answers only when the work is done, and lists its tasks': { blocks: true, saysMore: true },
  'answers only when the work is done, unless it streams': { blocks: true, streams: true, listsNothing: true },
  'sends every answer as an event of a stream that goes on': { sends: 'events' },
  'refuses a contextId that the client has made up': { refusesContexts: true },
  'closes idle connections just as calls come on them': { closesIdle: true },
  'undoes everything when it is canceled': { undoesAtOnce: true },
  'leaves every effect standing, and says so': { reversesNothing: true, saysMore: true },
};

const ONLY = ['card', 'cancel', 'asked-too-early', 'statement', 'repeats', 'question-in-another-form'];

test.concurrent.each(Object.entries(WAYS))('an agent that %s is right', async (_, ways) => {
  const agent = new SmallAgent(ways);
  try {
    const { clauses, cases, oddities } = await suiteOn(await agent.open(), { only: ONLY });
    const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
    expect(notPassed.map(({ id, failed, verdict }) => JSON.stringify([id, failed, verdict]))).toEqual([]);
    expect(clauses.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
    expect(oddities).toEqual([]);
  } finally {
    agent.close();
  }
});

test.concurrent('an agent without the extension is judged by its cancel, and the result says how to treat it', async () => {
  const agent = new SmallAgent({ hasExtension: false });
  try {
    const { clauses, cases, posture = [] } = await suiteOn(await agent.open());
    expect(cases.filter(({ verdict }) => verdict.verdict === 'passed').map(({ id }) => id)).toEqual([
      'cancel',
      'canceled-and-watched',
      'canceled-before-its-first-effect',
    ]);
    expect(cases.filter(({ verdict }) => verdict.verdict === 'failed')).toEqual([]);
    const kept = clauses.filter(({ verdict }) => verdict.verdict === 'passed').map(({ clause }) => clause);
    expect(kept).toEqual(['A2A-ENDS', 'A2A-QUIET']);
    expect(posture.join('\n')).toMatch(/no compensation extension[\s\S]*keep the budget[\s\S]*left task \d\/ü-1/);
  } finally {
    agent.close();
  }
});

test.concurrent.each<[string, Ways, object]>([
  ['passes if they all run', {}, { verdict: 'passed' }],
  [
    'is not judged if one of them is over',
    { hurriesSome: true },
    { verdict: 'could not run', fault: 'limit', why: expect.stringContaining('1 of 24 other tasks were over') },
  ],
])('a cancel among dozens of tasks %s', async (_, ways, verdict) => {
  const agent = new SmallAgent(ways);
  try {
    const { cases } = await suiteOn(await agent.open(), { only: ['canceled-among-dozens'], hasProbe: false });
    expect(cases.map((each) => each.verdict)).toMatchObject([verdict]);
  } finally {
    agent.close();
  }
});
