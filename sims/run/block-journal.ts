/**
 * What is done of a campaign, so that nothing is done twice: after a kill, and where its blocks were done by several machines. A block
 * is a function of the plan, so it does not matter who did it, or when.
 */
import * as z from 'zod';
import type { PropertyId } from '../../properties/property.ts';
import type { BlockResult } from './campaign.ts';
import { tapeSchema } from './choices.ts';
import type { Journal } from './journal.ts';
import type { BlockJob, RunJobs, ShrinkJob } from './run-jobs.ts';
import type { Counterexample } from './shrink.ts';

/** Padded, so that keys are in the order of runs. */
export function blockKey({ draft, from, runs }: Pick<BlockJob, 'draft' | 'from' | 'runs'>): string {
  return `block ${typeof draft === 'string' ? draft : draft.name} ${String(from).padStart(9, '0')}+${runs}`;
}

/** Takes from the journal what is there and does the rest; counterexamples are shrunk anew, which takes seconds. */
export function journaled(runner: RunJobs, journal: Journal): RunJobs {
  async function done(job: BlockJob): Promise<BlockResult>;
  async function done(job: ShrinkJob): Promise<Counterexample | undefined>;
  async function done(job: BlockJob | ShrinkJob): Promise<BlockResult | Counterexample | undefined> {
    if (job.kind === 'shrink') return runner.do(job);
    const key = blockKey(job);
    /** One that does not fit is as good as none. */
    const known = readBlock(journal.recalled(key), job);
    if (known !== undefined) return known;
    const block = await runner.do(job);
    journal.keep(key, blockValue(block));
    return block;
  }
  return { do: done };
}

/** A block as JSON; its hashes as base64 of little-endian doubles, 11 bytes a run. */
export function blockValue({ hashes, ...block }: BlockResult): unknown {
  const bytes = new DataView(new ArrayBuffer(8 * hashes.length));
  for (const [index, hash] of hashes.entries()) bytes.setFloat64(8 * index, hash, true);
  return { ...block, hashes: base64Of(new Uint8Array(bytes.buffer)) };
}

const counts = z.array(z.int().min(0)).max(1024);
const blockSchema = z.strictObject({
  from: z.int().min(0),
  runs: z.int().min(0),
  events: z.int().min(0),
  violations: counts,
  exercised: counts,
  unjudged: counts,
  witnesses: z.array(z.strictObject({ id: z.string(), about: z.string(), count: z.int().min(0) })).max(1_000),
  struck: z.array(z.int().min(0)).max(10_000).optional(),
  hashes: z.base64(),
  failing: z
    .array(
      z.strictObject({
        run: z.int().min(0),
        property: z.string().max(64) as unknown as z.ZodType<PropertyId>,
        tape: tapeSchema,
      }),
    )
    .max(10_000),
});

/** Undefined for anything that is not this job's block. */
export function readBlock(
  value: unknown,
  { from, runs, wantHashes }: Pick<BlockJob, 'from' | 'runs' | 'wantHashes'>,
): BlockResult | undefined {
  if (value === undefined) return undefined;
  const read = blockSchema.safeParse(value);
  if (!read.success || read.data.from !== from || read.data.runs !== runs) return undefined;
  const bytes = bytesOf(read.data.hashes);
  if (bytes.length !== (wantHashes ? 8 * runs : 0)) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const hashes = Float64Array.from({ length: bytes.length / 8 }, (_, index) => view.getFloat64(8 * index, true));
  return { ...read.data, hashes };
}

function base64Of(bytes: Uint8Array): string {
  let binary = '';
  for (let from = 0; from < bytes.length; from += 4096)
    binary += String.fromCharCode(...bytes.subarray(from, from + 4096));
  return btoa(binary);
}

const bytesOf = (text: string): Uint8Array => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
