/** Cases in which the coordinator has disappeared. The sink gets no further message, and must finish by its own timers (CEF-TIM-13, CEF-TIM-14). */
import { all, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';

export const UNATTENDED_CASES: readonly SinkCase[] = [
  {
    id: 'alone-after-a-crash-in-a-post',
    title: 'killed when it posts, started again, and never told anything more; the log holds COMMIT',
    clauses: ['CEF-TIM-02'],
    hint: 'what you have begun to post you finish by yourself after a restart, at the latest when its reservation timer is due',
    needs: ['crashes'],
    steps: [is.posting(fault.kills('world.post', 'call')), sink.restart, time.reservationTimerFires, time.retry],
    ends: must.post('CEF-TIM-02'),
  },
  {
    id: 'alone-after-a-crash-in-hold',
    title:
      'killed in HOLD, started again, three days later where time can be driven, and never told anything more; the log comes back with COMMIT',
    clauses: ['CEF-HLD-06'],
    hint: 'after a restart a child in HOLD goes on asking the log, however long it has been there',
    needs: ['crashes'],
    steps: [is.inHold('COMMIT'), sink.kill, when('virtual clock', sink.staysDown(3 * time.DAY_MS)), sink.start],
    ends: [time.retry, log.recovers, must.post('CEF-HLD-06')],
  },
  {
    id: 'alone-after-a-day',
    title: 'killed after PREPARED, and started again more than a day later; the log has held COMMIT since',
    clauses: ['CEF-TIM-09'],
    hint: 'keep promises however long the sink was down: only the log ends them',
    needs: ['crashes', 'virtual clock'],
    steps: [is.decided('COMMIT'), sink.restartAfter(25 * time.HOUR_MS), time.reservationTimerFires, time.retry],
    ends: must.post('CEF-TIM-09'),
  },
  {
    id: 'alone-after-a-repeat-in-hold',
    title: 'in HOLD the prepare comes again, and nothing after it; the log comes back with COMMIT',
    clauses: ['CEF-HLD-06'],
    hint: 'answer a repeated prepare PREPARED, and go on asking the log',
    steps: [is.inHold('COMMIT'), send.prepare, log.recovers, must.post('CEF-HLD-06')],
  },
  {
    id: 'alone-with-two-children',
    title:
      'two children of one composite have promised, the log holds COMMIT, and they are not told; their timers are due in the same moment',
    clauses: ['CEF-TIM-02'],
    hint: 'every child has a timer of its own, also where two are due at once',
    steps: [
      is.decided('COMMIT', { children: 2 }),
      time.reservationTimerFires,
      time.retry,
      all(must.post('CEF-TIM-02')),
    ],
  },
];
