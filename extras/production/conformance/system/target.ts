/**
 * Turns the name of a system file, or of a built-in demonstration, into the target of a run. The target only carries the parsed file, and a `Deployment`
 * starts the processes.
 */
import { dirname, resolve } from 'node:path';
import { CannotStart, type Target } from '../../../../conformance/harness/process/targets/target.ts';
import type { TargetFile } from '../../../../conformance/harness/role.ts';
import { pathInPackage } from '../../../../conformance/io/package-files.ts';
import type { LineOf } from '../../../../model/files/document.ts';
import { LIMITS, parsed } from '../../../../model/input.ts';
import { type Effort, effortOfLimits } from '../../../../properties/results/effort.ts';
import { commandsOf, readSystem, type SystemFile, systemFileWarnings } from './file.ts';
import { DEMONSTRATIONS } from './programs.ts';

export interface System {
  readonly file: SystemFile;
  /** The folder in which the file's commands run. */
  readonly folder: string;
  readonly warnings: readonly string[];
}

const NO_SYSTEM = 'a system is given by the name of its file: see docs/extras/production/test-system.md';

export function systemFile(name: string): TargetFile | undefined {
  const demonstration = DEMONSTRATIONS.get(name);
  if (demonstration === undefined && /^(builtin|stdio|module|https?):/.test(name)) return undefined;
  const path = demonstration === undefined ? name : pathInPackage(demonstration);
  const targetOf = (file: SystemFile, lineOf?: LineOf): Target & { readonly system: System } => ({
    name,
    commands: commandsOf(file).map(([, text]) => text),
    effort: effortOf(file),
    written: file,
    system: {
      file: demonstration !== undefined && name.includes('+') ? withTimerBug(file) : file,
      folder: resolve(dirname(path)),
      warnings: [...systemFileWarnings(file, lineOf)],
    },
    cannotCrash: null,
    reachesUrls: true,
    needsFolder: true,
    severalAtOnce: file.parallel,
    /** A system has several processes, so it cannot be started like other targets. */
    start: () => Promise.reject(new CannotStart(NO_SYSTEM)),
  });
  const read: TargetFile['kind']['read'] = (value, lineOf) => {
    const file = readSystem(value);
    return file.ok ? parsed(targetOf(file.value, lineOf)) : file;
  };
  return { path, kind: { name: 'system file', kind: /^system$/, read, maxBytes: LIMITS.yamlBytes, namesLines: true } };
}

/**
 * Describes how strict the test is (its `Effort`), so that the CI gate notices a weaker file. A larger `closeMs` is laxer, and `startMs` changes no verdict.
 */
function effortOf({ limits: { startMs: _, ...limits }, sinks, stores }: SystemFile): Effort {
  const kills = Object.entries(stores).flatMap(([name, { calls }]) =>
    calls.map((call) => `kills of ${name} at ${call}`),
  );
  const parties = Object.keys(sinks).map((name) => `the sink ${name}`);
  return { ...effortOfLimits(limits, { harder: [], laxer: ['closeMs'] }), with: [...parties, ...kills] };
}

/** Adds the bug of `+releasesByTimer` to a demonstration. */
function withTimerBug(file: SystemFile): SystemFile {
  const { hotel } = file.sinks;
  if (hotel === undefined) return file;
  return { ...file, sinks: { ...file.sinks, hotel: { ...hotel, run: `${hotel.run} --release-on-timer` } } };
}

export function systemOf(target: Target): System {
  if ('system' in target) return target.system as System;
  throw new CannotStart(NO_SYSTEM);
}
