/**
 * Offers *moments* of time as pause points, for hooks whose steps no relay sees. The usual time of a call is divided into twelve parts, and the interruption
 * comes at the start of the nth part. Nothing pauses the call there, so a short window is hit only by luck.
 */
import { sleep, yieldToEventLoop } from '../../io/clock.ts';
import type { CallStep, PausePointSource } from './pause-points.ts';

/** The number of moments in one call. */
const COUNT = 12;
const STEPS: readonly CallStep[] = Array.from({ length: COUNT }, () => ({ isWrite: true, continuesWrite: false }));

export const MOMENTS_AS_POINTS: PausePointSource = {
  kind: 'moment',
  stepsOf: (call) => call.then(() => STEPS),
  async pause({ nth, usualMs }) {
    const ms = Math.floor((usualMs * (nth - 1)) / COUNT);
    /** No timer is fine enough for a very short call, so its later moments come after one turn of the event loop. */
    if (ms > 0) await sleep(ms);
    else if (nth > COUNT / 2) await yieldToEventLoop();
    return { text: 'is under way', untilOthersWait: async () => {}, resume: () => {} };
  },
};
