/** A recorded trace, judged by every property, composite by composite. */
import { createReadStream } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import { SWITCHES } from '../../model/composite/switches.ts';
import { LIMITS, type Parsed, refused } from '../../model/input.ts';
import { PROPERTY_IDS, type PropertyId } from '../../properties/property.ts';
import { isPropertyId } from '../../properties/registry.ts';
import type { TraceResult } from '../../properties/results/trace-result.ts';
import { traceText } from '../../reports/index.ts';
import { TraceCheck, type TraceCheckOptions } from '../../sims/traces/trace-check.ts';
import { systemReason } from '../files.ts';
import { orThrow, usageError } from '../input-error.ts';
import { choiceFrom } from '../inputs/documents.ts';
import { headerOf } from '../store/open-run.ts';
import { refuseOverwriting } from '../store/results.ts';
import { isPath, pathOf } from './given.ts';
import { type Control, finish, type Outcome, openRun, type RunOptions } from './outcome.ts';

/** A path or file URL; the lines, each as text or as a value, with the header first; or a stream of bytes. */
export type TraceInput = string | URL | readonly (string | object)[] | AsyncIterable<Uint8Array | string>;

export interface CheckOptions extends Omit<RunOptions, keyof Control | 'resume'> {
  readonly trust?: TraceCheckOptions['trust'];
  /** Properties that the trace must exercise. */
  readonly require?: readonly string[];
  readonly rogueCoordinator?: boolean;
  /** What reports call a trace that is no file. */
  readonly name?: string;
}

export async function check(trace: TraceInput, options: CheckOptions = {}): Promise<Outcome<TraceResult>> {
  const path = isPath(trace) ? pathOf(trace) : undefined;
  refuseOverwriting(path, options);
  const { trust, rogueCoordinator = false } = options;
  if (trust !== undefined) choiceFrom('--trust', trust, SWITCHES.decision_trust.values);
  const named = propertiesFrom(options.require ?? []);
  const judge = new TraceCheck({ ...(trust !== undefined && { trust }), rogueCoordinator, named, mostOpen: maxOpen() });
  const name = path ?? options.name ?? 'the trace';
  const result = orThrow(name, await judged(trace, name, judge));
  const [files, build] = path === undefined ? [[], 'unknown' as const] : [[result.file], 'files' as const];
  const run = openRun(headerOf('trace', files, { trace: result.file, trust, named }, null, build), options);
  return finish(run, { kind: 'trace', result }, (paint) => traceText(result, paint), options);
}

/** An open composite takes some 25 kB; half as much again is left for those with many children. */
const maxOpen = (): number => Math.max(LIMITS.openComposites, Math.floor(getHeapStatistics().heap_size_limit / 40_000));

function propertiesFrom(ids: readonly string[]): readonly PropertyId[] {
  const unknown = ids.filter((each) => !isPropertyId(each));
  if (unknown.length === 0) return ids.filter(isPropertyId);
  throw usageError(
    `--require ${ids.join(',')}: no property ${unknown.map((each) => JSON.stringify(each)).join(', ')}`,
    `Properties: ${PROPERTY_IDS.join(', ')}`,
  );
}

function chunksOf(trace: TraceInput): AsyncIterable<Uint8Array | string> | readonly string[] {
  if (isPath(trace)) return createReadStream(trace);
  if (Symbol.asyncIterator in trace) return trace;
  return trace.map((line) => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`);
}

/** Reads no further than the first thing that is wrong. */
async function judged(trace: TraceInput, name: string, judge: TraceCheck): Promise<Parsed<TraceResult>> {
  try {
    for await (const chunk of chunksOf(trace)) {
      const written = judge.write(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
      if (!written.ok) return written;
    }
  } catch (error) {
    if (!(error instanceof Error) || !('syscall' in error)) throw error;
    return refused('', systemReason(error), 'check the path and its permissions');
  }
  return judge.end(name);
}
