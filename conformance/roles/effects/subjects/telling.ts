/** What a run tells: the cause of each harm, its steps, and what another run is compared with. */
import { undoes } from '../advice/evidence.ts';
import { harmfulWrite, lastChange } from '../advice/last-change.ts';
import { becameOf, isReading, isTroubled, Scene } from '../advice/scene.ts';
import { type Account, whySeen } from '../advice/why-seen.ts';
import type { Harm } from '../rules/index.ts';
import { hasWritten } from '../verdict/accesses.ts';
import { type CallEvent, CLIENT, callsIn, changesIn, type Event, PROGRAM } from '../verdict/events.ts';
import { BACKGROUND, isDuring, kindOfCall, lanesOf } from '../verdict/lanes.ts';
import { markOf, type Row, storyOf } from '../verdict/story.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';
import { isSql, recordOf } from './tracer.ts';

/** Of the reads and writes of what is harmed, the first screen has the last so many. */
const MAX_ACCESSES = 8;

/** Without what the commands for books, lists and invariants have read. */
const withoutQueries = (events: readonly Event[], { asides }: Stage): readonly Event[] =>
  events.filter((event) => {
    if (event.type !== 'call' || event.from !== PROGRAM || event.fault !== null) return true;
    const isLook = isReading(event) || (event.verb === null && event.label.startsWith('GET '));
    return !isLook || !isDuring('query', asides, event);
  });

/** What another customer has rightly got is no part of the harm. Nor is an effect at a provider, if only its book is wrong. */
function withoutBystanders(
  row: Row,
  harms: readonly Harm[],
  events: readonly Event[],
  scrubbed: (text: string) => string,
): Row {
  const orders = callsIn(events).flatMap(({ from, subject }) => (from === CLIENT && subject ? [subject] : []));
  /** If the books disagree after an undo that did nothing, the effect may have been rightly made. */
  const isAboutUndo = ({ rule, effect }: Harm, order: string) => {
    const undos = callsIn(events).filter(
      (call) => call.from === PROGRAM && undoes(call) && call.effect === effect && call.subject === order,
    );
    return rule === 'EFFECT-BOOKS' && undos.length > 0 && undos.every(({ changes }) => changes.length === 0);
  };
  const isHarmed = (order: string) =>
    harms.some((harm) => (harm.subject ?? order) === order && harm.isAtProvider !== false && !isAboutUndo(harm, order));
  const isTheirs = (effect: string) =>
    orders.some((order) => !isHarmed(order) && row.changed.includes(scrubbed(markOf(effect, order))));
  return { ...row, changed: row.changed.filter((effect) => !isTheirs(effect)) };
}

/** Such a statement would keep a reading of the record waiting. */
const LOCKS_TABLE = /^(lock|truncate|alter)\b/i;

function tracingOf(
  stage: Stage,
  scene: Scene,
  { reason: { code }, culprits = [] }: Account,
): { isTraceable?: true; seen?: string | undefined; call?: CallEvent } {
  const { spec, tracer, events, asides, root } = stage;
  const { effect, isAtProvider } = scene.harm;
  const record = spec.server && recordOf(spec, effect);
  const failed = /^(left|missing)\//.test(code) ? scene.calls.find(isTroubled) : undefined;
  const isAboutRecord =
    /^seen\/(sequence|overlap)/.test(code) || (!isAtProvider && /^(met|twice|webhook|invariant)\//.test(code));
  const isWritten = scene.writes.some(({ isStatement }) => isStatement);
  const isOpen =
    record && isSql(record)
      ? isWritten && culprits.length === 0 && !callsIn(events).some(({ label }) => LOCKS_TABLE.test(label))
      : !isWritten && spec.database === undefined;
  if (!record || !isOpen || !(isAboutRecord || failed)) return {};
  if (tracer?.record.name !== effect || tracer.isSpoilt) return { isTraceable: true };
  if (isWritten) return harmfulWrite(scene, tracer.sightings) ?? {};
  const hasWorker =
    spec.worker !== undefined ||
    root?.hasBackground === true ||
    callsIn(events).some(({ phase }) => phase === 'background');
  return { seen: lastChange(scene, { sightings: tracer.sightings, events, asides, hasWorker }, failed?.at ?? 0) };
}

export function tellingOf(
  stage: Stage,
  harms: readonly Harm[],
  all: readonly Event[],
  scrubbed: (text: string) => string,
): Pick<Run, 'harms' | 'story' | 'deeds' | 'polled' | 'jobs'> {
  const { events, spec, root, action } = stage;
  const shown = withoutQueries(harms.length > 0 ? all : root === undefined ? events : [], stage);
  const lanes = lanesOf(shown, root?.jobs, stage.asides);
  const accounts = harms.map((harm) => {
    const scene = new Scene(harm, shown, lanes, spec);
    return { ...harm, ...whySeen(scene), scene };
  });
  const grounds = accounts.flatMap(({ scene }) => [
    ...scene.grounds,
    ...scene.calls.filter((call) => scene.isOnHarmed(call) && !scene.isPoll(call)).slice(-MAX_ACCESSES),
  ]);
  const traced = accounts.map((account) => ({ ...account, ...tracingOf(stage, account.scene, account) }));
  const culprits = traced.flatMap(({ culprits: own = [], call: found, effect, order }) =>
    (found ? [found] : own)
      .filter(({ changes }) => changes.length === 0)
      .map((call) => [call, markOf(effect ?? '', order)] as const),
  );
  const writes = callsIn(events).filter((call) => hasWritten(call, events));
  const isPolled = ({ to, label }: CallEvent) => stage.isPolled(`${to === 'redis' ? 'redis' : 'sql'}(${label})`);
  const wrote = ({ label }: CallEvent) => scrubbed(`"${label}" wrote`);
  const rows = harms.length > 0 ? storyOf(shown, scrubbed, { lanes, grounds: new Set(grounds), culprits }) : [];
  return {
    harms: traced.map(({ rule, effect, order, harm, cause, fix, reason, isTraceable, seen }) => {
      const facts = Object.fromEntries(
        Object.entries(reason.facts).map(([name, fact]) => [name, scrubbed(String(fact))]),
      );
      return {
        rule,
        effect,
        order,
        harm: scrubbed(harm),
        cause: scrubbed(cause),
        fix,
        reason: { ...reason, facts },
        ...(isTraceable && { isTraceable }),
        ...(seen && { lastChange: scrubbed(seen) }),
      };
    }),
    story: rows.map((row) => withoutBystanders(row, harms, shown, scrubbed)),
    deeds: {
      [action?.name ?? '']: [
        ...events.flatMap(changesIn).map(becameOf),
        ...writes.filter((call) => !isPolled(call)).map(wrote),
      ],
    },
    polled: [...new Set(writes.filter(isPolled).map(wrote))],
    jobs: [
      ...new Set(
        [...lanes].flatMap(([call, { name }]) =>
          root === undefined && name === BACKGROUND ? scrubbed(kindOfCall(call)) : [],
        ),
      ),
    ],
  };
}
