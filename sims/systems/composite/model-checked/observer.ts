/** The monitors of a draft as the observer of an exploration. */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import { LOG_REPLIES, type LogAccess } from '../../../../model/outputs.ts';
import { IntLists } from '../../../../properties/int-tables.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { registrySteps } from '../../../../properties/registry-steps.ts';
import { type Act, compositeName, groupOf } from '../../../composite/act.ts';
import { CompiledDraft } from '../../../composite/compiled-draft.ts';
import { EngineLetters, SECOND } from '../../../composite/engine-letters.ts';
import { CAS_ABORT, CAS_COMMIT, READ } from '../../../composite/log-accesses.ts';
import type { Heard, Observer, Said } from '../../../model-checker/observer.ts';

/** TB needs a clock, and liveness depends on cycles, not on single steps. */
export function isStepProperty({ id, kind }: Property): boolean {
  return kind === 'safety' && id !== 'TB';
}

export const STEP_PROPERTIES = PROPERTIES.filter(isStepProperty);

/** A received decision must have been sent before, so this adds the sending. */
const sentBefore = (received: Observation & { readonly type: 'decision.received' }): Observation =>
  ({ ...received, type: 'decision.sent', role: 'coordinator', party: 'coordinator', child: 'child' }) as Observation;
/** An observation that does not count as a step. */
const LATER = { seq: 0, composite: '', role: 'engine', party: 'engine', type: 'log.up' } as Observation;

const ROLES = {
  head: 'coordinator',
  leg: 'coordinator',
  child: 'child',
  log: 'log',
  operator: 'operator',
  engine: 'engine',
} as const;
const accessOf = (access: LogAccess): number =>
  access.operation === 'read' ? READ : access.value === 'ABORT' ? CAS_ABORT : CAS_COMMIT;

export function compositeObserver(draft: Draft, act: Act, properties: readonly Property[]): Observer {
  const compiled = new CompiledDraft(draft, properties);
  const letters = new EngineLetters(compiled);
  const { judge } = compiled;
  const step = (whole: number, child: number, letter: number): Heard => {
    judge.step(whole, child, letter, compiled.letters[letter] as (typeof compiled.letters)[number]);
    const { exercised, violated, unjudged } = judge.effect.sets;
    return { whole: judge.whole, child: judge.child, exercised, violated, unjudged };
  };
  const prologue = letters.issued(
    act.children.map((child) => ({
      child: child.child,
      required: child.required,
      ...(groupOf(child) === 'unprepared' ? { unprepared: true } : {}),
    })),
    act.joinRule,
  );
  const handles = new Map(act.children.map(({ child, handle }) => [child, handle]));
  /** An exploration has no clock, so the time of an observation is its position. */
  const observation = (letter: number, seq: number, child: string | undefined, composite: number): Observation => {
    const source = compiled.letters[letter];
    if (source === undefined) throw new RangeError(`no letter ${letter}`);
    const party = source.role === 'child' && child !== undefined ? child : (source.party ?? source.role);
    const handle = child === undefined || source.role !== 'child' ? undefined : handles.get(child);
    const about = { ...(child === undefined ? {} : { child }), ...(handle === undefined ? {} : { handle }) };
    return {
      seq,
      at: seq,
      composite: compositeName(act, composite),
      role: source.role,
      party,
      ...about,
      ...source.body,
    } as Observation;
  };
  /** By object, because a table returns the same observation for a row every time. */
  const letterMap = () => new WeakMap<object, number>();
  const spoken = { head: letterMap(), leg: letterMap(), child: letterMap(), log: letterMap(), operator: letterMap() };
  const keys = new IntLists();
  const lengths: number[] = [];
  const length = (said: readonly Said[], isEnd: boolean): number => {
    for (const { letter, ofChild, composite } of said) keys.add(letter).add(composite * 2 + Number(ofChild));
    const key = keys.add(Number(isEnd)).number();
    const known = lengths[key];
    if (known !== undefined) return known;
    const trace = said.map(({ letter, ofChild, composite }, seq) =>
      observation(letter, seq, ofChild ? 'child' : undefined, composite),
    );
    const before = trace.flatMap((each) => (each.type === 'decision.received' ? [sentBefore(each)] : []));
    const counted = registrySteps([...before, ...trace, ...(isEnd ? [] : [LATER])]).length;
    lengths[key] = counted;
    return counted;
  };
  return {
    properties: properties.map(({ id }) => id),
    initial: step(0, 0, prologue).whole,
    prologue,
    step,
    memories: judge,
    statesOf: (bit, whole, child) => judge.statesOf(bit, whole, child),
    said: (speaker, head, body, ofChild) => {
      const isOfTable = speaker !== 'engine';
      const known = isOfTable ? spoken[speaker].get(body) : undefined;
      const letter = known ?? compiled.letter(ROLES[speaker], body, ofChild);
      if (isOfTable && known === undefined) spoken[speaker].set(body, letter);
      return head === 1 ? compiled.bySecond(letter, SECOND) : letter;
    },
    about: (letter, group) =>
      group === 'preparing'
        ? letter
        : group === 'optional'
          ? compiled.aboutOptional(letter)
          : compiled.aboutUnprepared(letter),
    foreign: (letter) => compiled.foreign(letter),
    delivered: (event) => [letters.decisionReceived(event), letters.prepareReceived(event)],
    fired: (side, timer) => letters.timerFired(side, timer),
    crashed: (side) => letters.crashed[side] as number,
    restarted: (side) => letters.restarted[side] as number,
    invoked: (side, access) => letters.logInvoked(side, accessOf(access)),
    answered: (side, access, reply) => letters.logAnswered(side, accessOf(access), LOG_REPLIES.indexOf(reply)),
    ended: (whole, { A7, up }) => step(whole, 0, letters.runEnded({ quiet: true, A4: true, A6: true, A7, up })),
    length,
    observation,
  };
}
