/**
 * Prints the status of a queue of campaigns, as text or as JSON. A campaign is divided into *blocks* of seeded runs, which workers on several
 * machines take from a database. The text says how many blocks are done, and what keeps the others from finishing.
 */
import { sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { indented, withHangingLabel } from './layout.ts';

export interface QueuedCampaign {
  readonly name: string;
  readonly release: string;
  /** The number of all blocks. It is the sum of `done`, `doing`, `waiting`, `failed` and the lost ones. */
  readonly blocks: number;
  readonly done: number;
  readonly doing: number;
  readonly waiting: number;
  /** Blocks that failed too often and are not retried. */
  readonly failed: number;
  /** Blocks that were done more than once. */
  readonly again: number;
  /** A few failed blocks, by their first run. `error` is null if the worker died. */
  readonly errors: readonly { readonly from: number; readonly attempts: number; readonly error: string | null }[];
}

export interface QueueWorker {
  readonly host: string;
  readonly process: number;
  readonly threads: number;
  readonly release: string;
}

export interface Queue {
  readonly campaigns: readonly QueuedCampaign[];
  readonly workers: readonly QueueWorker[];
}

/** Blocks that are neither done nor in the queue, because their jobs were deleted. */
export function lostBlockCount({ blocks, done, doing, waiting, failed }: QueuedCampaign): number {
  return blocks - done - doing - waiting - failed;
}

/** What is missing, and why; empty if all blocks are done. */
export function missingText(campaign: QueuedCampaign): readonly string[] {
  const { name, blocks, done, doing, waiting, failed, errors } = campaign;
  if (done === blocks) return [];
  const lost = lostBlockCount(campaign);
  return [
    `${blocks - done} of ${blocks} blocks of ${name} are not done: ${doing} being done, ${waiting} waiting, ${failed} given up${lost === 0 ? '' : `, ${lost} lost`}`,
    ...errors.map(errorText),
    ...(failed === 0 ? [] : ['enqueue it again with --retry once the reason is gone']),
    ...(lost === 0 ? [] : ['enqueue it again: only what is missing is added']),
  ];
}

const errorText = ({ from, attempts, error }: QueuedCampaign['errors'][number]): string =>
  sanitizedLine(
    `from run ${from} on, ${attempts} ${attempts === 1 ? 'attempt' : 'attempts'}: ${error ?? 'its worker died'}`,
  );

/** The width of the column of labels. */
const LABEL = 10;

export function queueText({ campaigns, workers }: Queue, colours: TextColours): string {
  const workerLines = workers.map(({ host, process, threads, release }) =>
    sanitizedLine(
      `${host}, process ${process}, ${threads} ${threads === 1 ? 'thread' : 'threads'}, release ${release}`,
    ),
  );
  return [
    ...(campaigns.length === 0
      ? ['no campaign is in this database']
      : campaigns.flatMap((each) => lines(each, colours))),
    '',
    ...withHangingLabel('workers', LABEL, workerLines.length === 0 ? ['none is at work'] : workerLines),
  ].join('\n');
}

function lines(campaign: QueuedCampaign, colours: TextColours): readonly string[] {
  const { name, release, blocks, done, again } = campaign;
  const [missing = '', ...why] = missingText(campaign);
  const isStuck = campaign.failed > 0 || lostBlockCount(campaign) > 0;
  const inColour = isStuck ? colours.red : colours.yellow;
  return [
    `${colours.bold(sanitizedLine(name))}: ${done} of ${blocks} blocks done, release ${sanitizedLine(release)}`,
    ...indented([
      ...(missing === '' ? [] : withHangingLabel('missing', LABEL, [inColour(missing.replace(/^.*?: /, '')), ...why])),
      ...(again === 0 ? [] : withHangingLabel('twice', LABEL, [`${again} blocks: a worker that was cut off went on`])),
      ...(done < blocks ? [] : withHangingLabel('next', LABEL, [colours.cyan(`finality campaign collect ${name}`)])),
    ]),
  ];
}

/** Ends with a line break. */
export function queueJson({ campaigns, workers }: Queue): string {
  const ordered = campaigns.map((each) => {
    const { name, release, blocks, done, doing, waiting, failed, again, errors } = each;
    return { name, release, blocks, done, doing, waiting, failed, lost: lostBlockCount(each), again, errors };
  });
  return `${JSON.stringify({ format: 'composite-finality/queue', version: 1, campaigns: ordered, workers }, null, 2)}\n`;
}
