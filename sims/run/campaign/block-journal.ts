/**
 * This file stores the results of finished blocks in a journal. A campaign that was killed can then resume, and one whose blocks were
 * done by several machines can be merged. A block is a function of the campaign's plan, so a stored result is as good as a new one.
 */
import * as z from 'zod';
import type { PropertyId } from '../../../properties/property.ts';
import { choiceSequenceSchema } from '../choices.ts';
import type { RunCounterexample } from '../shrinking/shrink.ts';
import type { BlockResult } from './block-result.ts';
import type { BlockJob, CampaignJobRunner, ShrinkJob } from './jobs.ts';
import type { WorkJournal } from './journal.ts';

/** The index of the first run is padded with zeros, so that sorted keys are in the order of the runs. */
export function blockKey({ draft, from, runs }: Pick<BlockJob, 'draft' | 'from' | 'runs'>): string {
  return `block ${typeof draft === 'string' ? draft : draft.name} ${String(from).padStart(9, '0')}+${runs}`;
}

/**
 * Wraps a runner, so that it does only the blocks that the journal lacks. Shrinking takes seconds, and is not stored. The journal's `recalled` reads
 * a key, and `keep` writes one.
 */
export function journaled(runner: CampaignJobRunner, journal: WorkJournal): CampaignJobRunner {
  async function doJob(job: BlockJob): Promise<BlockResult>;
  async function doJob(job: ShrinkJob): Promise<RunCounterexample | undefined>;
  async function doJob(job: BlockJob | ShrinkJob): Promise<BlockResult | RunCounterexample | undefined> {
    if (job.kind === 'shrink') return runner.do(job);
    const key = blockKey(job);
    const stored = readBlock(journal.recalled(key), job);
    if (stored !== undefined) return stored;
    const block = await runner.do(job);
    journal.keep(key, blockValue(block));
    return block;
  }
  return { do: doJob };
}

const BYTES_PER_HASH = 8;
const LITTLE_ENDIAN = true;

/** Returns the JSON in which a block is stored. Its hashes are little-endian doubles in base64, which is shorter than decimal numbers. */
export function blockValue({ hashes, ...block }: BlockResult): unknown {
  const bytes = new DataView(new ArrayBuffer(BYTES_PER_HASH * hashes.length));
  for (const [index, hash] of hashes.entries()) bytes.setFloat64(BYTES_PER_HASH * index, hash, LITTLE_ENDIAN);
  return { ...block, hashes: base64Of(new Uint8Array(bytes.buffer)) };
}

const countsByProperty = z.array(z.int().min(0)).max(1024);
/**
 * Journals of earlier releases are read with this schema, so its keys must not change. `BlockResult` says what each field holds. `struck` counts the
 * injections of each fault.
 */
const blockSchema = z.strictObject({
  from: z.int().min(0),
  runs: z.int().min(0),
  events: z.int().min(0),
  violations: countsByProperty,
  exercised: countsByProperty,
  unjudged: countsByProperty,
  witnesses: z.array(z.strictObject({ id: z.string(), about: z.string(), count: z.int().min(0) })).max(1_000),
  struck: z.array(z.int().min(0)).max(10_000).optional(),
  hashes: z.base64(),
  failing: z
    .array(
      z.strictObject({
        run: z.int().min(0),
        property: z.string().max(64) as unknown as z.ZodType<PropertyId>,
        tape: choiceSequenceSchema,
      }),
    )
    .max(10_000),
});

/** Reads a stored block. The result is undefined if the value is missing, damaged or of another job, and the block is then done again. */
export function readBlock(
  value: unknown,
  { from, runs, wantHashes }: Pick<BlockJob, 'from' | 'runs' | 'wantHashes'>,
): BlockResult | undefined {
  if (value === undefined) return undefined;
  const read = blockSchema.safeParse(value);
  if (!read.success || read.data.from !== from || read.data.runs !== runs) return undefined;
  const bytes = bytesOf(read.data.hashes);
  const hashCount = wantHashes ? runs : 0;
  if (bytes.length !== BYTES_PER_HASH * hashCount) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const hashAt = (index: number): number => view.getFloat64(BYTES_PER_HASH * index, LITTLE_ENDIAN);
  const hashes = Float64Array.from({ length: hashCount }, (_, index) => hashAt(index));
  return { ...read.data, hashes };
}

/** The bytes are converted in chunks, because a call can take only so many arguments. */
function base64Of(bytes: Uint8Array): string {
  const chunkSize = 4096;
  let binary = '';
  for (let from = 0; from < bytes.length; from += chunkSize)
    binary += String.fromCharCode(...bytes.subarray(from, from + chunkSize));
  return btoa(binary);
}

const bytesOf = (base64: string): Uint8Array => Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
