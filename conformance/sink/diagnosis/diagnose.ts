/**
 * The reason for a failed check of a sink. The first call or answer that is wrong by itself explains all that follows.
 * If there is none, the child that was asked about last is looked at, for what the broken rule is about.
 */

import type { Reason } from '../../../properties/results/reasons/index.ts';
import type { Exception } from '../../harness/process/targets/target.ts';
import type { Recorder } from '../../harness/runner/recorder.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import type { Check } from '../../harness/trial.ts';
import { thrownText } from '../../io/thrown.ts';
import type { SinkResult } from '../../kit/contract/sink-methods.ts';
import { secondEffect, wrongCall, wrongWrite } from './calls.ts';
import type { Exchange, Exchanges } from './exchanges.ts';
import { owedAccess, owedAlert, owedPost, owedRelease } from './owed.ts';
import { badHandle, readTooEarly, wrongError, wrongPromise, wrongRefusal } from './prepares.ts';
import { forgotten, openPostDenied, wrongState } from './states.ts';
import { isError, type Setting, Story } from './story.ts';
import { undecided } from './undecided.ts';

/** A case with hundreds of composites has thousands of calls, and each look goes through all of them. */
const MAX_LOOKS = 600;

const isAnswer = ({ method, outcome }: Exchange): boolean => method.startsWith('sink.') && outcome !== undefined;

/** What no right sink does, in any case and after any fault. */
function firstMisstep(setting: Setting): Reason | undefined {
  const moves = setting.exchanges
    .filter(
      (each) => each.childId !== undefined && (isAnswer(each) || /^world\.(post|reserve|release)$/.test(each.method)),
    )
    .map((move) => ({ move, now: isAnswer(move) ? move.ended : move.began }))
    .sort((a, b) => a.now - b.now);
  for (const { move, now } of moves.slice(-MAX_LOOKS)) {
    const story = new Story(setting, move, now);
    const found = isAnswer(move)
      ? (undecided(story, move) ??
        (move.method === 'sink.prepare' ? wrongPromise(story, move) : undefined) ??
        wrongState(story, move))
      : (undecided(story, move) ?? wrongCall(story, move));
    if (found !== undefined) return found;
  }
  return undefined;
}

type Look = (story: Story, last: Exchange) => Reason | undefined;

const refusal: Look = (story, last) => {
  const prepare = story.calls('sink.prepare').at(-1);
  if (prepare === undefined || prepare !== last || (prepare.outcome !== 'REJECTED' && !isError(prepare.outcome)))
    return undefined;
  return wrongError(story, prepare) ?? wrongRefusal(story, prepare);
};

const denial: Look = (story, last) =>
  last.outcome === 'REJECTED' &&
  last.method !== 'sink.prepare' &&
  (last.handleId ?? story.promise?.handleId) === story.promise?.handleId
    ? forgotten(story, last)
    : undefined;

const OVERDUE =
  'CEF-TIM-01 CEF-TIM-02 CEF-TIM-03 CEF-TIM-04 CEF-TIM-05 CEF-TIM-06 CEF-TIM-07 CEF-TIM-09 CEF-BND-01 CEF-HLD-05 CEF-HLD-06 CEF-PRE-08 CEF-PRE-10 CEF-PRE-19 CEF-THM-A4 CEF-THM-I2 CEF-HLD-01 CEF-HLD-03 CEF-PRE-14 CEF-DIG-15 CEF-DIG-16';

/** Each look, with the rules whose failure it may explain. */
// biome-ignore format: one row a line
const LOOKS: readonly (readonly [rules: string, look: Look])[] = [
  ['DUP CONTRACT-KEYS CEF-DIG-23', secondEffect],
  ['CEF-THM-I3 I3', readTooEarly],
  ['CEF-PRE-01 CEF-PRE-03 CEF-PRE-05', badHandle],
  ['CEF-PRE-05 CEF-PRE-09 CEF-PRE-08 CEF-BND-01 CEF-TIM-01 CEF-TIM-04', wrongWrite],
  ['CONTRACT-CAPABILITIES CEF-PRE-01 CEF-PRE-03 CEF-PRE-05 CEF-PRE-07 CEF-PRE-08 CEF-PRE-19 CEF-PRE-20 CEF-DIG-08 CONTRACT-PREPARE CONTRACT-ERRORS', refusal],
  ['CEF-PRE-08 CEF-PRE-10 CEF-TIM-02 CEF-DIG-23 CONTRACT-STATES', denial],
  ['CONTRACT-ERRORS', openPostDenied],
  [OVERDUE, owedPost],
  ['CEF-HLD-05 CEF-HLD-07 CEF-THM-A4', owedAlert],
  [OVERDUE, owedAccess],
  [`${OVERDUE} CEF-PRE-05 CEF-PRE-07`, owedRelease],
];

function lastChild(setting: Setting, rule: string): Reason | undefined {
  const last = setting.exchanges.findLast(
    (each) => each.childId !== undefined && (isAnswer(each) || (rule === 'DUP' && each.method === 'world.post')),
  );
  if (last === undefined) return undefined;
  const story = new Story(setting, last, Number.MAX_SAFE_INTEGER);
  for (const [rules, look] of LOOKS) {
    const found = rules.split(' ').includes(rule) ? look(story, last) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

interface Diagnosed {
  readonly recorder: Recorder;
  readonly driver: { readonly service: { readonly provider: Provider }; readonly exchanges: Exchanges };
  readonly incarnations: { readonly wasStarted: boolean; readonly exception?: Exception | undefined };
  readonly capabilities: SinkResult<'initialize'>['capabilities'];
  readonly retryMs: number;
  readonly hasVirtualClock: boolean;
  now(): number;
}

/** After one of these, times and records mean nothing. */
const SETUP: readonly string[] = ['CONTRACT-CLOCK', 'CONTRACT-FOLDER'];

export class Diagnosis {
  private readonly trial: Diagnosed;
  private readonly byRule = new Map<string, Reason | undefined>();

  constructor(trial: Diagnosed) {
    this.trial = trial;
  }

  /** As it was when its rule was first broken. The reason that the check has itself comes after a misstep. */
  of({ clause: rule, reason }: Check): Reason | undefined {
    if (!this.byRule.has(rule) && this.trial.incarnations.wasStarted) {
      const isBlind = SETUP.some((each) => each === rule || this.byRule.has(each));
      this.byRule.set(
        rule,
        isBlind ? this.exception : (this.misstep ?? this.exception ?? reason ?? lastChild(this.setting, rule)),
      );
    }
    return this.byRule.get(rule) ?? reason;
  }

  private get exception(): Reason | undefined {
    const { exception } = this.trial.incarnations;
    if (exception === undefined) return undefined;
    const facts = { method: exception.method, exception: thrownText(exception), stack: exception.stack.join(', ') };
    return { code: 'sink/throws', facts, events: [] };
  }

  get misstep(): Reason | undefined {
    return firstMisstep(this.setting);
  }

  private get setting(): Setting {
    const { recorder, driver, capabilities, retryMs, hasVirtualClock } = this.trial;
    const { prepare, world, reservesAt, decisionTrust } = capabilities;
    /** The stories are those of promises. From a compensation on, the checks bring their own reasons. */
    const { all } = driver.exchanges;
    const end = all.findIndex(({ method }) => method === 'sink.compensate');
    return {
      exchanges: end < 0 ? all : all.slice(0, end),
      trace: recorder.trace,
      world: driver.service.provider,
      at: this.trial.now(),
      retryMs,
      isDriven: hasVirtualClock,
      canPrepare: prepare,
      callsWorld: world === true,
      reservesAtWorld: world === true && reservesAt !== 'sink',
      asksLog: decisionTrust !== 'certificate',
    };
  }
}
