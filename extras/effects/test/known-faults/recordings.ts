/**
 * A *recording* has all runs of one replay of a real program, each with its history. Judging it runs today's checker, advice and report
 * on those histories, and starts no process. So it shows every change of a verdict or a sentence, but no fault of a driver.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { expect, vi } from 'vitest';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { check } from '../../../../extras/effects/check/check.ts';
import type { RunHistory } from '../../../../extras/effects/history/history.ts';
import type { EffectsTested } from '../../../../extras/effects/library/test-effects.ts';
import {
  JUDGED_HISTORIES,
  type JudgedHistory,
  judgementOf,
  type RunCircumstances,
} from '../../../../extras/effects/search/judgement.ts';
import type { RunSummary } from '../../../../extras/effects/search/run.ts';
import { distinctRemarks, remarkKey, type WarningRules } from '../../../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import { ROOT } from '../../../../scripts/checks/lanes.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import type { EffectsPlan } from '../../search/plan.ts';
import * as search from '../../search/search.ts';

/** What the checker and the advice have read of one run. */
interface Evidence {
  readonly history: RunHistory;
  readonly circumstances: Omit<RunCircumstances, 'scrubbed'>;
}

/** A run has no evidence if it could not be judged. Otherwise it lacks what follows from its evidence. */
interface RecordedRun {
  readonly run: RunSummary;
  /** Without the ids and paths that are new in every run. */
  readonly evidence?: Evidence;
}

export interface Recording {
  readonly file: object;
  readonly plan: EffectsPlan;
  readonly warningRules: WarningRules | undefined;
  /** By their keys in the journal of the search. */
  readonly runs: Readonly<Record<string, RecordedRun>>;
}

/** Changes each string in a copy. A history refers to one event from several places, and the copy does so too. */
function withStrings<Value>(original: Value, changed: (text: string) => string): Value {
  const copies = new Map<object, object>();
  function copyOf(value: unknown): unknown {
    if (typeof value === 'string') return changed(value);
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof Map) return new Map([...value].map(([key, each]) => [copyOf(key), copyOf(each)]));
    if (value instanceof Set) return new Set([...value].map(copyOf));
    const copy = Array.isArray(value) ? [] : {};
    copies.set(value, copy);
    return Object.assign(
      copy,
      Object.fromEntries(Object.entries(value).map(([key, each]) => [changed(key), copyOf(each)])),
    );
  }
  return copyOf(original) as Value;
}

const SCRATCH_FOLDER = new RegExp(`${RegExp.escape(tmpdir())}/[\\w.-]+`, 'g');
const withoutPaths = (text: string): string => text.replaceAll(ROOT, '').replaceAll(SCRATCH_FOLDER, 'scratch');

function recordedRun(spec: Spec, run: RunSummary, judged: JudgedHistory | undefined): RecordedRun {
  if (judged === undefined) return { run };
  const { scrubbed, root, ...others } = judged.circumstances;
  const circumstances = { ...others, root: root && { jobs: root.jobs, hasBackground: root.hasBackground } };
  const ofChecker = check(spec, judged.history).warnings.map((each) =>
    remarkKey({ ...each, text: scrubbed(each.text) }),
  );
  const warnings = run.warnings.filter((each) => !ofChecker.includes(remarkKey(each)));
  return {
    run: { ...run, broken: [], alsoBroken: [], exercised: [], harms: [], story: [], warnings },
    evidence: withStrings({ history: judged.history, circumstances }, scrubbed),
  };
}

/** `replay` makes one call of `testEffects`. Such calls must not overlap. `name` takes the place of the path of the effects file. */
export async function record(
  name: string,
  replay: () => Promise<EffectsTested>,
): Promise<EffectsTested & { readonly recording: Recording }> {
  const histories: JudgedHistory[] = [];
  const runs = new Map<string, RunSummary>();
  const keepHistory = (judged: unknown) => histories.push(judged as JudgedHistory);
  const journal = {
    keep: (key: string, run: unknown) => void runs.set(key, run as RunSummary),
    recalled: () => undefined,
  };
  const { searchEffects } = search;
  using spy = vi
    .spyOn(search, 'searchEffects')
    .mockImplementation((plan, options) => searchEffects(plan, { ...options, journal }));
  JUDGED_HISTORIES.subscribe(keepHistory);
  const tested = await replay().finally(() => JUDGED_HISTORIES.unsubscribe(keepHistory));

  const [plan, { spec }] = spy.mock.calls[0] ?? expect.fail(tested.text);
  /** The search copies a run as it adds to it, and each copy has the same list of harms. */
  const historyOf = (run: RunSummary) => histories.find(({ judgement }) => judgement.harms === run.harms);
  const recording: Recording = {
    file: spec.written,
    plan: { ...plan, target: name },
    warningRules: tested.result.warningRules,
    runs: Object.fromEntries([...runs].map(([key, run]) => [key, recordedRun(spec, run, historyOf(run))])),
  };
  return { ...tested, recording: deserialize(serialize(withStrings(recording, withoutPaths))) };
}

function judgedRun(spec: Spec, { run, evidence }: RecordedRun): RunSummary {
  if (evidence === undefined) return run;
  const { history, circumstances } = evidence;
  const verdict = check(spec, history);
  const judgement = judgementOf(spec, history, verdict, { ...circumstances, scrubbed: String });
  const ofChecker = judgement.broken.length > 0 ? [] : verdict.warnings;
  return { ...run, ...judgement, warnings: [...distinctRemarks([...run.warnings, ...ofChecker])] };
}

export interface Judged {
  readonly result: ConformanceResult;
  /** The run without faults. */
  readonly root: RunSummary;
}

export async function judge({ file, plan, warningRules, runs }: Recording): Promise<Judged> {
  const spec = readSpec(file);
  if (!spec.ok) throw new Error(JSON.stringify(spec.problems));
  const judged = new Map(Object.entries(runs).map(([key, recorded]) => [key, judgedRun(spec.value, recorded)]));
  const { result } = await search.mergedEffects(plan, { recalled: (key) => judged.get(key), keep: () => {} }, []);
  const [root = expect.fail('the recording has no run')] = judged.values();
  return { result: { ...result, ...(warningRules && { warningRules }) }, root };
}

/** JSON would lose the identity of events, so a recording is stored in the format of `node:v8`, which later versions of Node still read. */
const pathOf = (batch: string, id: string): string =>
  inCorpus(`${batch}/recordings/${id.replace(/\/|, /g, '.')}.v8.zst`);

export const recordingOf = (batch: string, id: string): Recording =>
  deserialize(zstdDecompressSync(readFileSync(pathOf(batch, id))));

export function saveRecording(batch: string, id: string, recording: Recording): void {
  const params = { [constants.ZSTD_c_compressionLevel]: 19 };
  mkdirSync(dirname(pathOf(batch, id)), { recursive: true });
  writeFileSync(pathOf(batch, id), zstdCompressSync(serialize(recording), { params }));
}
