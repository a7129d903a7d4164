/** The library function behind `finality check`. It checks every property on a trace that a real system has recorded, for each composite in that trace. */

import type { TraceCheckOptions } from '../../../extras/incidents/trace-checker/trace-check.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { SWITCHES } from '../../../model/composite/switches.ts';
import { PROPERTY_IDS, type PropertyId } from '../../../properties/property.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { flagsAsOptionsField, traceText } from '../../../reports/index.ts';
import { filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { usageError } from '../../../runs/input-error.ts';
import { choiceFrom, draftFrom } from '../../../runs/inputs/documents.ts';
import { familyDraftFrom, familyFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import type { ByteSource } from '../../../runs/inputs/stream.ts';
import { type DraftInput, isPath, pathOf, resolveDraftInput } from '../../../runs/library/given.ts';
import { removeOldOutputsAndCheckOptions } from '../../../runs/library/option-names.ts';
import {
  type AbortAndProgressOptions,
  finishRunAndReport,
  type Outcome,
  openRun,
  type RunOptions,
} from '../../../runs/library/outcome.ts';
import { refuseOverwriting } from '../../../runs/store/results.ts';
import { headerOf } from '../../../runs/store/run-header.ts';
import { checkTrace } from './journals.ts';

/** A path or file URL; the lines, each as text or as a value, with the header first; or a stream of bytes. */
export type TraceInput = string | URL | readonly (string | object)[] | AsyncIterable<Uint8Array | string>;

export interface CheckOptions extends Omit<RunOptions, keyof AbortAndProgressOptions | 'resume'> {
  /** Judges a composite by this draft's readings, claims and own properties, whatever the header names. */
  readonly draft?: DraftInput;
  /**
   * How a child learns the decision. Use `relay` if children act on the coordinator's word. The default is in the trace's header, or
   * else `reread`.
   */
  readonly trust?: TraceCheckOptions['trust'];
  /** Properties that the trace must exercise. */
  readonly require?: readonly string[];
  /** Do not require the properties that only an honest coordinator keeps. */
  readonly rogueCoordinator?: boolean;
  /** What reports call a trace that is no file. */
  readonly name?: string;
}

/**
 * Says which properties a recorded trace violates, as `finality check` does. The trace is a path, a stream or an array of lines.
 *
 * @example
 * const { ok, text } = await check('incident.ndjson', { require: ['T1'] });
 * expect(ok, text).toBe(true);
 */
export async function check(trace: TraceInput, options: CheckOptions = {}): Promise<Outcome<TraceResult>> {
  removeOldOutputsAndCheckOptions('check', options);
  const path = isPath(trace) ? pathOf(trace) : undefined;
  refuseOverwriting(path, options);
  const { trust, rogueCoordinator = false } = options;
  if (trust !== undefined) choiceFrom('--trust', trust, SWITCHES.decision_trust.values);
  const asked = options.draft === undefined ? undefined : resolveDraftInput(options.draft);
  const draft = asked && compositeDraftFrom(asked);
  const named = propertiesFrom(options.require ?? [], Object.keys(draft?.open?.properties ?? {}));
  const name = path ?? options.name ?? 'the trace';
  const checked = await checkTrace(sourceOf(trace), name, {
    ...(trust !== undefined && { trust }),
    ...(draft !== undefined && { draft }),
    rogueCoordinator,
    named,
  });
  const flags = { trust, draft: asked?.name, require: options.require?.join(), 'rogue-coordinator': rogueCoordinator };
  const result = { ...checked, ...flagsAsOptionsField(flags) };
  const [files, build] = path === undefined ? [[], 'unknown' as const] : [[path], 'files' as const];
  const draftFiles = asked === undefined || asked.definition !== undefined ? [] : filesOfOptions({ draft: asked.name });
  const plan = {
    trace: name,
    trust,
    named,
    ...(draft !== undefined && { draft: draft.name }),
    ...(rogueCoordinator && { rogueCoordinator }),
  };
  const run = openRun(headerOf('trace', [...files, ...draftFiles], plan, null, build), options);
  return finishRunAndReport(
    run,
    { kind: 'trace', result },
    (paint, isVerbose) => traceText(result, paint, isVerbose),
    options,
  );
}

/** No property of a delegated task or of a saga depends on its draft, so such a draft is only read. */
function compositeDraftFrom({ name, definition }: ReturnType<typeof resolveDraftInput>): Draft | undefined {
  const family = familyFrom(name, definition);
  if (family === undefined) return draftFrom(name, definition);
  familyDraftFrom(family, name, [], definition);
  return undefined;
}

function propertiesFrom(ids: readonly string[], own: readonly string[]): readonly PropertyId[] {
  const unknown = ids.filter((each) => !isPropertyId(each) && !own.includes(each));
  if (unknown.length === 0) return ids;
  throw usageError(
    `--require ${ids.join(',')}: no property ${unknown.map((each) => JSON.stringify(each)).join(', ')}`,
    `Properties: ${[...PROPERTY_IDS, ...own].join(', ')}`,
  );
}

export function sourceOf(trace: TraceInput): ByteSource {
  if (isPath(trace)) return pathOf(trace);
  if (Symbol.asyncIterator in trace) return trace;
  return trace.map((line) => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`);
}
