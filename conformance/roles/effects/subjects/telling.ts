/** What a run tells: the cause of each harm, its steps, and what another run is compared with. */
import { becameOf, Scene } from '../advice/scene.ts';
import { whySeen } from '../advice/why-seen.ts';
import type { Harm } from '../rules/index.ts';
import { hasWritten } from '../verdict/accesses.ts';
import { callsIn, changesIn, type Event } from '../verdict/events.ts';
import { BACKGROUND, kindOfCall, lanesOf } from '../verdict/lanes.ts';
import { markOf, storyOf } from '../verdict/story.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

/** Of the reads and writes of what is harmed, the first screen has the last so many. */
const MAX_ACCESSES = 8;

export function tellingOf(
  stage: Stage,
  harms: readonly Harm[],
  shown: readonly Event[],
  scrubbed: (text: string) => string,
): Pick<Run, 'harms' | 'story' | 'deeds' | 'jobs'> {
  const { events, spec, root, action } = stage;
  const lanes = lanesOf(harms.length > 0 ? shown : root === undefined ? events : [], root?.jobs);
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
  return {
    harms: accounts.map(({ rule, effect, order, harm, cause, fix, reason }) => {
      const facts = Object.fromEntries(
        Object.entries(reason.facts).map(([name, fact]) => [name, scrubbed(String(fact))]),
      );
      return { rule, effect, order, harm: scrubbed(harm), cause: scrubbed(cause), fix, reason: { ...reason, facts } };
    }),
    story: harms.length > 0 ? [...storyOf(shown, scrubbed, { lanes, grounds: new Set(grounds), culprits })] : [],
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
