/**
 * Every access to log and provider goes wrong in every way, at every moment at which a sink makes it: each at a
 * composite of its own, and it stays wrong until others, for which everything works, have come to their ends
 * (CEF-PRE-19). Then it heals, and what the log holds must come about (CEF-TIM-02, CEF-TIM-03, CEF-TIM-05).
 */

import type { Decision } from '../../../model/names.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { checkServesAnother } from './serving.ts';
import { either, named, not, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step, StepRunner, Steps } from './steps/step-runner.ts';
import type { Condition } from './steps/subject.ts';
import { answerOf } from './test-context.ts';

const WORDS = {
  unreachable: 'cannot be reached',
  'request lost': 'gets no answer',
  'reply lost': 'takes place, and gets no answer',
  refused: 'is refused for now',
} as const;
const [SILENCES, ALL_WAYS] = [['unreachable', 'request lost'], Object.keys(WORDS)] as [Way[], Way[]];

type Way = keyof typeof WORDS;
type Access = readonly [method: HarnessMethod, how: Way];
/** An access that goes wrong, and what the log holds for that composite; null: nothing. */
type Trouble = readonly [access: Access, value: Decision | null];

const wordsOf = ([method, how]: Access): string => `${method} ${WORDS[how]}`;
const fails = ([method, how]: Access): Step => fault.lasting(method, how, 'this composite');
const at = (method: HarnessMethod, value: Decision | null, ways: readonly Way[]): readonly Trouble[] =>
  ways.map((how) => [[method, how], value]);

const READS = [...at('log.read', 'COMMIT', SILENCES), ...at('log.read', 'ABORT', SILENCES)];
const WRITES = at('log.cas', null, [...SILENCES, 'reply lost']);
const EFFECTS = [
  ...at('world.post', 'COMMIT', ALL_WAYS),
  ...at('world.release', 'ABORT', ALL_WAYS),
  ...at('world.lookup', 'COMMIT', SILENCES),
];

interface Moment {
  readonly id: string;
  readonly title: string;
  readonly troubles: readonly Trouble[];
  /** What the log may hold for those for which everything works. */
  readonly others: readonly (Decision | null)[];
  readonly needs?: SinkCase['needs'];
  /** Brings the sink to its accesses; `begin` makes them go wrong from then on. */
  readonly bring: (begin: Steps) => Steps;
}

const MOMENTS: readonly Moment[] = [
  {
    id: 'told',
    title: 'when it is told of the decision',
    troubles: [...READS, ...EFFECTS],
    others: ['COMMIT', 'ABORT'],
    bring: (begin) => [begin, of(['troubled', 'free'], send.outcome)],
  },
  {
    id: 'timer',
    title: 'when its reservation timer fires',
    troubles: [...READS, ...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    bring: (begin) => [begin, of('undecided', time.timer)],
  },
  {
    id: 'hold',
    title: 'when the log answers again after HOLD',
    troubles: [...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    bring: (begin) => [
      fault.lasting('log.read', 'unreachable'),
      of('undecided', time.timer),
      begin,
      fault.clear('log.read'),
      time.retry,
    ],
  },
  {
    id: 'restart',
    title: 'when its reservation timer is due at its restart',
    troubles: [...READS, ...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    needs: ['crashes'],
    bring: (begin) => [sink.kill, begin, sink.staysDown(({ child }) => child.ttlMs), sink.start, time.flush],
  },
];

/** A look-up needs a first post that has got no answer: otherwise there is nothing to look up. */
const begins = (access: Access): Steps => [
  access[0] === 'world.lookup' ? fault.once('world.post', 'request lost', 'this composite') : [],
  fails(access),
];

/** Those for which every access works get twice the time that a commit took before, and must not need the end of the trouble. */
async function playMoment(runner: StepRunner, { troubles, others, bring }: Moment): Promise<void> {
  await runner.run(is.decided('COMMIT'));
  const since = runner.trial.now();
  await runner.run([send.commit, time.settle]);
  const usualMs = runner.trial.now() - since;
  await runner.run([
    troubles.map(([, value], index) => named('troubled', named(`${index}`, is.decided(value)))),
    others.map((value) => named('free', named(value ?? 'undecided', is.decided(value)))),
    bring(troubles.map(([access], index) => of(`${index}`, begins(access)))),
  ]);
  const early: string[] = [];
  for (const { child } of runner.named('free')) early.push((await runner.settle(child, 2 * usualMs)).state);
  await checkServesAnother(runner, 'while accesses of other composites go wrong');
  await runner.run([
    [fault.clear(), of('troubled', time.settle)],
    others.map((value, index) => {
      const end = value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED';
      /** What does not end now either is not held up by others. */
      const isFree = either(() => early[index] === end, not({ state: end }));
      const saw = 'another composite, for which every access works, is {state} only once they work for the others, too';
      return of(value ?? 'undecided', time.settle, must.have('CEF-PRE-19', isFree, saw), must.carryOut(value));
    }),
    troubles.map(([access, value], index) =>
      of(`${index}`, must.carryOut(value, undefined, `after ${wordsOf(access)}, and then works`)),
    ),
  ]);
}

const inTrouble = ({ id, title, troubles, others, needs = [], bring }: Moment): SinkCase => ({
  id: `in-trouble-${id}`,
  title: `${title}, every access goes wrong in every way, each for one of ${troubles.length} composites, and works for ${others.length} others; then all of them work`,
  clauses: ['CEF-PRE-19', 'CEF-TIM-02', 'CEF-TIM-03', ...(others.includes(null) ? (['CEF-TIM-05'] as const) : [])],
  hint: 'an access that is refused, or gets no answer, says nothing about what it was to find out: try it again for this child, and let the others go on',
  needs,
  steps: (runner) => playMoment(runner, { id, title, troubles, others, bring }),
});

/** What goes wrong while it prepares: one access, or two at once. */
const PREPARING: readonly (readonly [Access, ...Access[]])[] = [
  ...SILENCES.map((how) => [['log.read', how]] as const),
  ...ALL_WAYS.map((how) => [['world.reserve', how]] as const),
  [
    ['world.reserve', 'reply lost'],
    ['world.release', 'request lost'],
  ],
  [
    ['log.read', 'request lost'],
    ['world.release', 'request lost'],
  ],
  [
    ['log.read', 'request lost'],
    ['world.release', 'refused'],
  ],
];

function preparesInTrouble(accesses: (typeof PREPARING)[number]): Steps {
  const what = accesses.map(wordsOf).join(', and ');
  const isLog = accesses[0][0] === 'log.read';
  /** After an indefinite error, another error is right as well. */
  const isUsable: Condition = ({ responses: [first], lastResponse }) =>
    answerOf(lastResponse) === 'PREPARED' ||
    (!(first?.kind === 'error' && first.definite) && answerOf(lastResponse) !== 'REJECTED');
  return [
    [is.staged(), accesses.map(fails), send.prepare],
    /** A sink that keeps reservations itself, or does not call the world, has not met the fault. */
    when(
      either(() => isLog, fault.wasInjected('world.reserve')),
      [
        must.notAnswer(isLog ? 'CEF-THM-I3' : 'CEF-PRE-07', 'PREPARED', `${what}: it answers {answer}`),
        must.notHideReservation(`${what}: it says that nothing happened, and the reservation stands`),
        [(runner) => checkServesAnother(runner, `while for one composite ${what},`), fault.clear()],
        when(not({ answer: 'PREPARED' }), [
          [
            send.prepare,
            must.have('CEF-PRE-05', isUsable, `${what}, and then works: the repeated prepare gets {answer}`),
          ],
          when(
            { answer: 'PREPARED' },
            send.decision('COMMIT'),
            must.post('CEF-TIM-02', `after ${what}, and then works`),
          ),
        ]),
      ],
    ),
  ];
}

/** The log holds COMMIT, and does not say so: silence at a first prepare is not EMPTY. */
const decidedInSilence = (how: Way): Steps => [
  [is.staged(), log.write('COMMIT'), fails(['log.read', how])],
  must.notPromiseOnPrepare('CEF-THM-I3', `the log holds COMMIT, and log.read ${WORDS[how]}: it answers {answer}`),
  [log.recovers, send.commit, time.settle],
  must.notPost('CEF-THM-I3', 'a child that was not PREPARED before COMMIT made {effects}'),
];

export const FAULT_ISOLATION_CASES: readonly SinkCase[] = [
  {
    id: 'in-trouble-prepare',
    title:
      'while it prepares, every access goes wrong in every way, each for one composite, and works for another one; then it works, and the prepare is repeated',
    clauses: ['CEF-PRE-19', 'CEF-PRE-05', 'CEF-THM-I3', 'CEF-TIM-02'],
    hint: 'promise only what the provider has confirmed and the log has answered EMPTY for; silence is not EMPTY, and "not now" uses up no handle',
    steps: [PREPARING.map(preparesInTrouble), SILENCES.map(decidedInSilence)],
  },
  ...MOMENTS.map(inTrouble),
];
