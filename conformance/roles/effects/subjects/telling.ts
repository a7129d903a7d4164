/** What a run tells: the cause of each harm, its steps, and what another run is compared with. */
import { lastChange } from '../advice/last-change.ts';
import { becameOf, isReading, Scene } from '../advice/scene.ts';
import { whySeen } from '../advice/why-seen.ts';
import type { Harm } from '../rules/index.ts';
import { hasWritten } from '../verdict/accesses.ts';
import { CLIENT, callsIn, changesIn, type Event, PROGRAM } from '../verdict/events.ts';
import { BACKGROUND, isDuring, kindOfCall, lanesOf } from '../verdict/lanes.ts';
import { markOf, type Row, storyOf } from '../verdict/story.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';
import { recordOf } from './tracer.ts';

/** Of the reads and writes of what is harmed, the first screen has the last so many. */
const MAX_ACCESSES = 8;

/** Without what the commands for books, lists and invariants have read. */
const withoutQueries = (events: readonly Event[], { asides }: Stage): readonly Event[] =>
  events.filter((event) => {
    if (event.type !== 'call' || event.from !== PROGRAM || event.fault !== null) return true;
    const isLook = isReading(event) || (event.verb === null && event.label.startsWith('GET '));
    return !isLook || !isDuring('query', asides, event);
  });

/** What another customer has rightly got is no part of the harm. */
function withoutBystanders(
  row: Row,
  harms: readonly Harm[],
  events: readonly Event[],
  scrubbed: (text: string) => string,
): Row {
  const orders = callsIn(events).flatMap(({ from, subject }) => (from === CLIENT && subject ? [subject] : []));
  const unharmed = orders.filter((order) => harms.every(({ subject = order }) => subject !== order));
  const isTheirs = (effect: string) => unharmed.some((order) => row.changed.includes(scrubbed(markOf(effect, order))));
  return { ...row, changed: row.changed.filter((effect) => !isTheirs(effect)) };
}

function tracingOf(stage: Stage, scene: Scene, code: string, scrubbed: (text: string) => string) {
  const { spec, tracer, events, asides, root } = stage;
  const { effect, isAtProvider } = scene.harm;
  const isUnseen = spec.server !== undefined && spec.database === undefined && recordOf(spec, effect) !== undefined;
  const isAboutRecord =
    /^seen\/(sequence|overlap)/.test(code) || (!isAtProvider && /^(met|twice|webhook|invariant)\//.test(code));
  if (!isUnseen || !isAboutRecord || scene.writes.some(({ isStatement }) => isStatement)) return {};
  if (tracer?.record.name !== effect || tracer.isSpoilt) return { isTraceable: true };
  const hasWorker =
    spec.worker !== undefined ||
    root?.hasBackground === true ||
    callsIn(events).some(({ phase }) => phase === 'background');
  const seen = lastChange(scene, { sightings: tracer.sightings, events, asides, hasWorker });
  return { lastChange: seen && scrubbed(seen) };
}

export function tellingOf(
  stage: Stage,
  harms: readonly Harm[],
  all: readonly Event[],
  scrubbed: (text: string) => string,
): Pick<Run, 'harms' | 'story' | 'deeds' | 'jobs'> {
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
  const culprits = accounts.flatMap(({ culprits: own = [], effect, order }) =>
    own.filter(({ changes }) => changes.length === 0).map((call) => [call, markOf(effect ?? '', order)] as const),
  );
  const writes = callsIn(events).filter(
    (call) => hasWritten(call, events) && !stage.isPolled(`${call.to === 'redis' ? 'redis' : 'sql'}(${call.label})`),
  );
  const rows = harms.length > 0 ? storyOf(shown, scrubbed, { lanes, grounds: new Set(grounds), culprits }) : [];
  return {
    harms: accounts.map(({ rule, effect, order, harm, cause, fix, reason, scene }) => {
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
        ...tracingOf(stage, scene, reason.code, scrubbed),
      };
    }),
    story: rows.map((row) => withoutBystanders(row, harms, shown, scrubbed)),
    deeds: {
      [action?.name ?? '']: [
        ...events.flatMap(changesIn).map(becameOf),
        ...writes.map(({ label }) => scrubbed(`"${label}" wrote`)),
      ],
    },
    jobs: [
      ...new Set(
        [...lanes].flatMap(([call, { name }]) =>
          root === undefined && name === BACKGROUND ? scrubbed(kindOfCall(call)) : [],
        ),
      ),
    ],
  };
}
