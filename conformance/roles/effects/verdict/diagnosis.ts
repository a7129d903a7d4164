/** Why a rule broke, and what to change: read from the calls that a program made for one effect and one order. */
import { isFirst, isInverse } from '../file/spec.ts';
import { type CallEvent, callsIn, type Event } from './events.ts';
import { brokenRule, type Counts, countsOf, type Tally } from './monitors.ts';
import type { Advice, Harm, MonitoredRule } from './rules.ts';

export interface Context {
  /** Those of this effect and order. */
  readonly events: readonly Event[];
  /** Whether its service deduplicates by a key. */
  readonly hasKeys: boolean;
  /** What the program said, as a clause: "the program reported failure". */
  readonly said: string;
}

const STABLE_KEY = 'derive the key from the order and the step, and send it with every try, also after a restart';
const KEEP_UNKNOWN =
  'only a refusal means that nothing happened: after any other error repeat the request under its key, or look it up, and report "unknown" until you know';

export function harmIn(tally: Tally, context: Context): Harm | undefined {
  const rule = brokenRule(tally);
  if (rule === undefined) return undefined;
  const counts = countsOf(tally.changes);
  return {
    rule,
    effect: tally.effect,
    harm: harmText(rule, tally, counts, context),
    ...adviceOf(rule, counts, context),
  };
}

function harmText(rule: MonitoredRule, { effect }: Tally, { held, stands }: Counts, { said }: Context): string {
  const often = held + stands === 2 ? 'twice' : `${held + stands} times`;
  switch (rule) {
    case 'SAGA-DOUBLE':
      if (held + stands < 2) return `${effect} was undone twice`;
      return stands > 1 ? `${effect} took effect ${often}` : `${effect} was held ${often}, and a hold is left`;
    case 'SAGA-PHANTOM':
      return `${effect} was undone although it never happened`;
    case 'SAGA-LEAK':
      return `${effect} is left ${stands > 0 ? 'standing' : 'held'} although ${said}`;
    case 'SAGA-SUCCESS':
      return `${effect} ${held > 0 ? 'is only held' : 'is missing'} although ${said}`;
  }
}

function adviceOf(rule: MonitoredRule, { held, stands }: Counts, context: Context): Advice {
  switch (rule) {
    case 'SAGA-DOUBLE':
      return whyTwice(context, held + stands < 2 ? isInverse : isFirst);
    case 'SAGA-PHANTOM':
      return {
        cause: 'the undo was sent without knowing that the effect had happened',
        fix: `undo only what is confirmed; ${KEEP_UNKNOWN}`,
      };
    case 'SAGA-LEAK':
      return whyLeft(context);
    case 'SAGA-SUCCESS':
      return whyMissing(context);
  }
}

function whyTwice({ events, hasKeys }: Context, isKind: typeof isFirst): Advice {
  const effective = events.flatMap((event) =>
    event.type === 'note' || event.changes.length === 0 ? [] : [event.type === 'late' ? event.call : event],
  );
  const [first, second] = effective.filter(({ verb }) => isKind(verb));
  const when =
    first?.life === second?.life ? 'the request was sent again' : 'after the restart the request was sent again';
  if (!hasKeys)
    return {
      cause: `${when}, to a service that does not deduplicate${first?.fault === 'late' || second?.fault === 'late' ? ', while the first was still on its way' : ''}`,
      fix: 'record the intent before the call; if its outcome is unknown, look it up, and hand it to a person if it is not found. If the service has idempotency keys, use them and name its "key" in the file',
    };
  if (first?.key === null || second?.key === null)
    return { cause: `${when}, without an idempotency key`, fix: STABLE_KEY };
  return { cause: `${when}, under a new idempotency key`, fix: STABLE_KEY };
}

const writing = (events: readonly Event[]): readonly CallEvent[] =>
  callsIn(events).filter(({ verb }) => verb !== 'read' && verb !== 'list');

function whyLeft({ events }: Context): Advice {
  const calls = writing(events);
  const last = calls.at(-1);
  if (last?.heard === 'refused' && isFirst(last.verb) && calls.some(({ heard }) => heard === 'unknown'))
    return {
      cause: 'the refusal of a repeat was taken for proof that the earlier try has no effect',
      fix: 'after a try without a clear answer, a refusal or a conflict proves nothing: look the effect up, and report "unknown" while that try may still arrive',
    };
  if (last?.heard === 'refused' && last.verb === 'commit' && calls.every(({ heard }) => heard !== 'unknown'))
    return {
      cause: 'its commit was refused, and the hold was not given back',
      fix: 'a refused commit leaves the hold: send the abort, and record it as aborted only once that is confirmed',
    };
  if (events.some((event) => event.type === 'late' && event.changes.some(({ to }) => to !== 'gone')))
    return {
      cause: 'a request without a reply was taken as not done, and arrived later',
      fix: `"not found" is no proof while a request may be on its way; ${KEEP_UNKNOWN}`,
    };
  if (last !== undefined && isInverse(last.verb)) {
    if (last.heard === 'ok' || last.heard === 'refused')
      return {
        cause: `the ${last.verb} did not reverse it (it was ${last.reply}), and that went unnoticed`,
        fix: 'check the answer to an undo; what was committed needs an undo, not an abort; give each request a key of its own',
      };
    return {
      cause: `the ${last.verb} did not go through, and was not repeated`,
      fix: 'repeat an undo until it is confirmed, also after a restart, and report "unknown" until then',
    };
  }
  if (
    last !== undefined &&
    last.heard !== 'ok' &&
    calls.some(
      ({ verb, heard, life, changes }) =>
        verb === last.verb && (heard !== 'ok' || life < last.life) && changes.length > 0,
    )
  )
    return {
      cause: 'a call that had taken effect got no clear answer, and was taken for a failure',
      fix: KEEP_UNKNOWN,
    };
  return {
    cause: 'it was confirmed, and never undone',
    fix: 'undo every earlier step before reporting failure, and keep what is to be undone where a restart finds it',
  };
}

function whyMissing({ events }: Context): Advice {
  const calls = writing(events);
  const last = calls.findLast(({ verb }) => !isInverse(verb));
  const undone = calls.findLastIndex(({ changes }) => changes.some(({ to }) => to === 'gone'));
  if (undone >= 0)
    return {
      cause: calls.slice(undone).some(({ isReplay, verb }) => isReplay && isFirst(verb))
        ? 'it was undone, and the repeat under its old key got the stored success'
        : 'it was undone, and the program went on as if it stood',
      fix: 'record the decision to undo before the first undo, and never go forward after it; undo only after a refusal',
    };
  if (last === undefined || (last.heard === 'ok' && !last.isReplay))
    return {
      cause: 'a request that it needs was never sent',
      fix: 'record a step as done only after its answer, and take up every open step after a restart',
    };
  if (last.heard === 'ok') return { cause: 'its key had been used before, so it got a stored answer', fix: STABLE_KEY };
  if (last.heard === 'refused')
    return {
      cause: `it was refused (${last.reply}), and the program went on`,
      fix: 'check every answer; record a refusal as one, so that a restart finds it, then undo the earlier steps and report failure',
    };
  return {
    cause: 'a call got no clear answer, and was taken for a success',
    fix: 'count each step as done only when its own answer, or a read, says so; a repeat or a restart takes up all others',
  };
}
