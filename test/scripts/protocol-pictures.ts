/** The sequence diagrams of docs/explanation/how-it-works.md. Each shows the shortest of some seeded runs in which its situation arises. */
import * as fc from 'fast-check';
import type { Observation } from '../../model/observation.ts';
import { compositeSchedules } from '../../runs/fast-check/index.ts';
import { type DiagramRow, sequenceDiagram } from './sequence-diagram.ts';

interface Picture {
  readonly name: string;
  readonly title: string;
  readonly draft: string;
  readonly faults: string;
  readonly shows: (rows: readonly DiagramRow[]) => boolean;
}

const DOCUMENT = 'examples/invoice-strict.composite.json';
const LOG = 'decision log';
const PARTIES = [LOG, 'coordinator', 'pay', 'book', 'notify'];
const RUNS = 1_500;
const [POSTS, RELEASES, TIMES_OUT] = ['posts', 'releases', 'its timer fires'];

const countOf = (rows: readonly DiagramRow[], text: string): number => rows.filter((row) => row.text === text).length;

const PICTURES: readonly Picture[] = [
  {
    name: 'commit',
    title: 'A commit',
    draft: 'reference',
    faults: 'calm',
    shows: (rows) => countOf(rows, POSTS) === 3,
  },
  {
    name: 'race',
    title: 'A timer races the commit',
    draft: 'reference',
    faults: 'race',
    shows: (rows) => countOf(rows, POSTS) === 3 && countOf(rows, 'refused: it holds COMMIT') === 1,
  },
  {
    name: 'split',
    title: 'A release on a timeout splits the transaction',
    draft: 'reference+M-17',
    faults: 'race',
    shows: (rows) => countOf(rows, POSTS) === 2 && countOf(rows, RELEASES) === 1,
  },
];

function rowsOfAnswer(answer: Extract<Observation, { type: 'log.answered' }>, asked: string | undefined): DiagramRow[] {
  const { party, operation, outcome, value } = answer;
  if (operation === 'read') return [{ from: LOG, to: party, text: `read: ${value ?? 'no answer'}` }];
  const request = { from: party, to: LOG, text: `write ${asked} if empty` };
  if (outcome === 'won') return [request, { from: LOG, text: `holds ${value} for good` }];
  return [request, { from: LOG, to: party, text: value === undefined ? 'no answer' : `refused: it holds ${value}` }];
}

/** Leaves out what a child does before its vote, and all that follows the last post or release. */
function rowsOf(trace: readonly Observation[]): readonly DiagramRow[] {
  const promised = new Set<string>();
  const proposals = new Map<string, string | undefined>();
  const rows = trace.flatMap((observation): DiagramRow[] => {
    const { party } = observation;
    switch (observation.type) {
      case 'prepare.received':
        return [{ from: 'coordinator', to: party, text: 'PREPARE' }];
      case 'prepared':
        promised.add(party);
        return [];
      case 'vote.received':
        return [{ from: String(observation.child), to: party, text: observation.vote }];
      case 'decision.received':
        return [{ from: 'coordinator', to: party, text: `decided: ${observation.value}` }];
      case 'timer.fired':
        return observation.timer === 'reservation' ? [{ from: party, text: TIMES_OUT }] : [];
      case 'log.invoked':
        proposals.set(party, observation.value);
        return [];
      case 'log.answered':
        return party === 'coordinator' || promised.has(party) ? rowsOfAnswer(observation, proposals.get(party)) : [];
      case 'posted':
        return [{ from: party, text: POSTS, tone: 'good' }];
      case 'released':
        return [{ from: party, text: RELEASES, tone: 'bad' }];
      case 'crashed':
      case 'restarted':
        return [{ from: party === 'log' ? LOG : party, text: observation.type }];
      default:
        return [];
    }
  });
  return rows.slice(0, rows.findLastIndex(({ tone }) => tone !== undefined) + 1);
}

async function drawn({ title, draft, faults, shows }: Picture): Promise<string> {
  const schedules = await fc.sample(compositeSchedules(DOCUMENT, { draft, faults }), { seed: 1, numRuns: RUNS });
  const fitting = schedules.map((schedule) => rowsOf(schedule.play().trace)).filter(shows);
  const [shortest] = fitting.toSorted((first, second) => first.length - second.length);
  if (shortest === undefined) throw new Error(`none of ${RUNS} runs of ${draft} fits the picture "${title}"`);
  return sequenceDiagram(title, PARTIES, shortest);
}

/** By their paths in `docs/`. */
export const protocolPictures = (): Promise<readonly (readonly [string, string])[]> =>
  Promise.all(
    PICTURES.map(async (picture) => [`generated/protocol-${picture.name}.svg`, await drawn(picture)] as const),
  );
