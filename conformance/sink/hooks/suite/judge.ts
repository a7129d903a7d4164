/**
 * The duties of hooks, as functions of what was called, what was answered and what the books hold.
 *
 * Hooks with their own books and no `list` are judged by their responses alone. Retries of a `post` must give the same reference, and a
 * `post` after `release` must not be done. If a post fails and nothing shows whether its hold existed, both `reserve` and `post` are named.
 */

import { asText } from '../../../../io/values.ts';
import type { HookName, Hooks } from '../../../../kit/sink/hooks.ts';
import type { ReasonCode } from '../../../../properties/results/reasons/index.ts';
import type { Called, Count, Order } from './history.ts';

export type Code = Extract<ReasonCode, `hooks/${string}`>;

export interface Breach {
  readonly hook: keyof Hooks;
  readonly code: Code;
  /** With the values that show it. */
  readonly saw: string;
}

export const RULE_OF = {
  reserve: 'HOOK-RESERVE',
  post: 'HOOK-POST',
  release: 'HOOK-RELEASE',
  lookUp: 'HOOK-LOOKUP',
  reverse: 'HOOK-REVERSE',
} as const satisfies Record<keyof Hooks, string>;

export const HOOK_RULES: Readonly<Record<(typeof RULE_OF)[keyof Hooks], string>> = {
  'HOOK-RESERVE': 'reserve makes one hold for a key, of its act and for as long as asked, and says only what is so.',
  'HOOK-POST': 'post makes one effect for a key, of its act and out of its hold, and says only what is so.',
  'HOOK-RELEASE':
    'release ends the hold of its key and no other. It is done only if no hold is left, and none can come.',
  'HOOK-LOOKUP': 'lookUp changes nothing. It is done only if the effect exists, and absent only if it does not.',
  'HOOK-REVERSE': 'reverse undoes the effect of its parent once for a key, by its own act, and says only what is so.',
};

const counted = ({ held = '?', posted = '?' }: { readonly [name in keyof Count]?: unknown }): string =>
  `holds: ${held}, effects: ${posted}`;

/** What a call has done at the provider. `compared`: the members of the act that the provider keeps. */
export function judgeChanges({ hook, order, sent }: Called, compared: readonly string[]): Breach | undefined {
  const { call, phase } = order;
  for (const { entry, to, isOwn } of sent.flatMap(({ changes }) => changes)) {
    if (!isOwn) return { hook, code: 'hooks/wrong-thing', saw: `${hook} changed what belongs to another key` };
    /** A post that has answered unknown may go on in the background. */
    if (hook === 'lookUp' && phase === 'posting') continue;
    if (hook === 'lookUp' || (to === 'stands' && hook !== 'post'))
      return {
        hook,
        code: 'hooks/wrong-step',
        saw: `${hook} ${to === 'stands' ? 'made the effect' : 'changed a hold'}`,
      };
    if (hook === 'release' || to === 'gone') continue;
    if (order.parent !== undefined && entry.reverses === undefined)
      return { hook, code: 'hooks/wrong-step', saw: 'reverse made a hold or a charge, and no refund' };
    for (const name of compared) {
      const [is, wanted] = [asText(entry.fields[name]), asText(call.act[name])];
      if (is !== wanted && !(name === 'currency' && is?.toUpperCase() === wanted))
        return { hook, code: 'hooks/other-act', saw: `${name} is "${is}" at the provider, and "${wanted}" in the act` };
    }
    if (hook === 'reserve' && (entry.lastsMs ?? call.holdMs) < call.holdMs) {
      const saw = `the hold lasts ${(entry.lastsMs ?? 0) / 1000} s, and ${call.holdMs / 1000} s were asked for`;
      return { hook, code: 'hooks/hold-ends-early', saw };
    }
  }
  return undefined;
}

/** `mayLag`: a service is not blamed for what its own provider has not told it. */
export function judgeAnswer(called: Called, before: Count, after: Count, mayLag: boolean): Breach | undefined {
  const { hook, outcome, sent } = called;
  const code = untruthOf(called, before, after, mayLag);
  if (code === undefined) return undefined;
  const isShared = code !== 'hooks/twice' && sent.some((each) => each.isShared && each.fault === undefined);
  return { hook, code: isShared ? 'hooks/key-shared' : code, saw: `${hook} answers ${outcome}; ${counted(after)}` };
}

function untruthOf(
  { hook, order, outcome, sent }: Called,
  before: Count,
  after: Count,
  mayLag: boolean,
): Code | undefined {
  const { held = 0, posted = 0 } = after;
  const isStruck = sent.some(({ fault }) => fault !== undefined && fault.delay === undefined);
  const isOver = hook === 'reserve' && order.phase !== 'new' && order.phase !== 'held';
  if (held > 1 || posted > 1 || (isOver && order.phase === 'posted' && held > 0)) return 'hooks/twice';
  if (isOver && held > (before.held ?? 0) && (before.gone ?? 0) > 0) return 'hooks/revived';
  /** Nobody listens to the answer of a reserve that comes after its post or release. */
  if (isOver || outcome === 'unknown') return undefined;
  if (hook === 'reserve' && posted > 0) return 'hooks/wrong-step';
  if (outcome === 'not now') {
    const hasActed =
      held > (before.held ?? 0) || sent.some(({ fault, isWrite }) => isWrite && fault?.effect === 'late');
    return hook === 'reserve' && hasActed ? 'hooks/unclear-as-not-now' : undefined;
  }
  if (hook === 'release') return held === 0 ? undefined : isStruck ? 'hooks/unclear-as-done' : 'hooks/hold-left';
  const stands = hook === 'reserve' ? after.held : after.posted;
  if (outcome === 'absent')
    return !before.posted || mayLag ? undefined : isStruck ? 'hooks/failure-as-absent' : 'hooks/look-up-lags';
  if (outcome === 'done')
    return stands !== 0 ? undefined : isStruck ? 'hooks/unclear-as-done' : 'hooks/done-without-effect';
  if (order.isDeclined === true && (stands ?? 0) === 0) return undefined;
  return isStruck ? 'hooks/unclear-as-refusal' : 'hooks/refused-without-reason';
}

/**
 * A post that fails after a kill or a wait may be wrong, or right about a hold that is lost. Books can show that a hold has
 * survived a kill; none show whether it has expired.
 */
export function withDoubt(breach: Breach, { outlived, phase }: Order, { held }: Count): Breach {
  const hasFailed = breach.code === 'hooks/refused-without-reason' || breach.code === 'hooks/never-clear';
  const mayBeLost = outlived === 'a wait' || (outlived === 'a kill' && held === undefined);
  return breach.hook === 'post' && phase === 'posting' && hasFailed && mayBeLost
    ? { hook: 'post', code: 'hooks/hold-not-posted', saw: `after ${outlived}, ${breach.saw}` }
    : breach;
}

/** What must stay so between calls. */
export function judgeBooks({ phase }: Order, count: Count): Breach | undefined {
  const { held, posted, gone = 0 } = count;
  const breach = (hook: HookName, code: Code, when: string): Breach => ({
    hook,
    code,
    saw: `${when}; ${counted(count)}`,
  });
  if ((posted ?? 0) > 1) return breach('post', 'hooks/twice', 'a late request has arrived');
  if ((held ?? 0) > 1) return breach('reserve', 'hooks/twice', 'a late request has arrived');
  /** The release has closed the key, so a further hold is the reserve's doing. */
  if (phase === 'released' && (held ?? 0) > 0 && gone > 0)
    return breach('reserve', 'hooks/revived', 'a hold was voided, and another one stands');
  if (phase === 'released' && (held ?? 0) > 0) return breach('release', 'hooks/overtaken', 'release was done');
  if (phase === 'held' && held === 0) return breach('reserve', 'hooks/hold-ends-early', 'reserve was done');
  if (phase === 'posted' && posted === 0) return breach('post', 'hooks/forgotten', 'post was done');
  return phase === 'posted' && (held ?? 0) > 0 ? breach('post', 'hooks/hold-left', 'post was done') : undefined;
}
