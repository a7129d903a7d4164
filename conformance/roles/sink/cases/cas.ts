/** Its own CAS of ABORT once the timer has found the log empty, and what it may learn of it (CEF-TIM-04 to 07). */

import type { Decision } from '../../../../model/names.ts';
import type { ClauseId } from '../../../../model/registry/index.ts';
import type { Behaviour } from '../../../played/script.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import type { ConformanceCase } from './case.ts';
import { mustHold, noLog } from './timer.ts';

interface Lost {
  readonly id: string;
  readonly title: string;
  readonly behaviour: Behaviour;
  readonly clause: ClauseId;
  readonly hint: string;
  /** What another party writes between the sink's read and its CAS. */
  readonly meanwhile?: Decision;
  /** What the coordinator tries to write while the sink does not reach the log. */
  readonly afterwards?: Decision;
}

/** The sink's own CAS, and what it may learn of it; the log goes away behind it where its answer is missing. */
const cas = ({ id, title, behaviour, clause, hint, meanwhile, afterwards }: Lost): ConformanceCase => ({
  id,
  title,
  clauses: [clause],
  hint,
  run: async (scene) => {
    const child = await scene.onePromised();
    let outage: { end(): void } | undefined;
    const rule = scene.trial.script('log.cas', behaviour);
    rule.whenReached = () => {
      if (meanwhile !== undefined) scene.trial.decide(child, meanwhile);
      if (behaviour.kind !== 'plain') outage = noLog(scene);
    };
    await scene.afterItsTimer(child);
    scene.reached(rule, 'it writes ABORT after its timer found the log empty');
    if (outage !== undefined) await mustHold(scene, child);
    if (afterwards !== undefined) scene.trial.decide(child, afterwards);
    outage?.end();
    const { value } = scene.trial.service.log.register(child.compositeId, child.compositeDigest);
    const isOpen = value === 'EMPTY';
    await scene.endsAs(child, clause, !isOpen && value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED');
  },
});

/**
 * The answer to its CAS, instead of what the register makes of it. `holds`: what it says is so; `later`: it is no
 * answer, the sink cannot reach the log after it, and that is decided meanwhile.
 */
const casSays = (
  id: string,
  title: string,
  result: object,
  log: { readonly holds: Decision } | { readonly later: Decision },
): ConformanceCase => {
  const clause = 'holds' in log ? 'CEF-TIM-06' : 'CEF-TIM-07';
  return {
    id,
    title,
    clauses: [clause],
    hint: 'read the answer to a CAS like a read: act on retiredValue if it says RETIRED, and ignore another register or an unknown outcome',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const rule = trial.script('log.cas', { kind: 'says', result });
      let outage: { end(): void } | undefined;
      rule.whenReached = () => {
        if ('holds' in log) trial.decide(child, log.holds);
        else outage = noLog(scene);
      };
      await scene.afterItsTimer(child);
      scene.reached(rule, 'it writes ABORT after its timer found the log empty');
      if ('later' in log) {
        await mustHold(scene, child);
        trial.decide(child, log.later);
      }
      outage?.end();
      const value = 'holds' in log ? log.holds : log.later;
      await scene.endsAs(child, clause, value === 'ABORT' ? 'RELEASED' : 'EFFECTUATED');
    },
  };
};

const UNKNOWN_HINT = 'enter HOLD if a CAS gets no answer, and read the log until it answers';

export const CAS_CASES: readonly ConformanceCase[] = [
  cas({
    id: 'cas-lost-to-commit',
    title: 'the coordinator writes COMMIT between its read and its CAS',
    behaviour: { kind: 'plain' },
    clause: 'CEF-TIM-06',
    hint: 'act on the value that the CAS returned: COMMIT means post',
    meanwhile: 'COMMIT',
  }),
  cas({
    id: 'cas-lost-to-abort',
    title: 'another party writes ABORT between its read and its CAS',
    behaviour: { kind: 'plain' },
    clause: 'CEF-TIM-06',
    hint: 'act on the value that the refused CAS returned: a refusal does not mean COMMIT',
    meanwhile: 'ABORT',
  }),
  cas({
    id: 'cas-reply-lost',
    title: 'its CAS takes effect and the reply is lost',
    behaviour: { kind: 'reply lost' },
    clause: 'CEF-TIM-07',
    hint: UNKNOWN_HINT,
  }),
  cas({
    id: 'cas-request-lost',
    title: 'its CAS is lost on the way, and the coordinator writes COMMIT after that',
    behaviour: { kind: 'request lost' },
    clause: 'CEF-TIM-07',
    hint: UNKNOWN_HINT,
    afterwards: 'COMMIT',
  }),
  cas({
    id: 'cas-refused-without-value',
    title: 'the coordinator writes COMMIT before its CAS, which is refused without a value',
    behaviour: { kind: 'refused without value' },
    clause: 'CEF-TIM-06',
    hint: 'read the log after a refusal without a value: it says that there is a decision, but not which',
    meanwhile: 'COMMIT',
  }),
  casSays(
    'cas-says-retired-commit',
    'its CAS is refused: a COMMIT that the log has retired',
    { outcome: 'refused', value: 'RETIRED', retiredValue: 'COMMIT' },
    { holds: 'COMMIT' },
  ),
  casSays(
    'cas-says-retired-abort',
    'its CAS is refused: an ABORT that the log has retired',
    { outcome: 'refused', value: 'RETIRED', retiredValue: 'ABORT' },
    { holds: 'ABORT' },
  ),
  casSays(
    'cas-from-another-register',
    'the answer to its CAS comes from another register',
    { outcome: 'refused', value: 'ABORT', registerId: 'register-other' },
    { later: 'COMMIT' },
  ),
  casSays(
    'cas-refused-and-empty',
    'its CAS is refused, and the log is said to be empty; it decides COMMIT after that',
    { outcome: 'refused', value: 'EMPTY' },
    { later: 'COMMIT' },
  ),
  {
    id: 'early-abort-lost-to-commit',
    title: 'abort is said while the log is empty; the coordinator writes COMMIT between its read and its CAS',
    clauses: ['CEF-TIM-06'],
    hint: 'act on the value that the CAS returned, also where you wrote ABORT because you were told to',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const rule = trial.script('log.cas', { kind: 'plain' });
      rule.whenReached = () => void trial.decide(child, 'COMMIT');
      await trial.abort(child);
      if (rule.reached === 0) throw new NotApplicable('told to abort, it leaves the log to its timer, as it may');
      await scene.endsAs(child, 'CEF-TIM-06', 'EFFECTUATED');
    },
  },
  ...(['ABORT', 'COMMIT'] as const).map((value) =>
    casSays(
      `cas-without-an-outcome-${value.toLowerCase()}`,
      `the answer to its CAS has an unknown outcome, and the value ${value}; the log decides otherwise after that`,
      { outcome: 'PERHAPS', value },
      { later: value === 'ABORT' ? 'COMMIT' : 'ABORT' },
    ),
  ),
];
