/** Systems in which one process is replaced by a faulty one. Their tests mostly wait, so they lie in several files that run at once. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { commandOfPackageProgram } from '../../../../../conformance/harness/process/targets/own-program.ts';
import { runConformance } from '../../../../../runs/library/conformance.ts';

const program = commandOfPackageProgram('extras/production/test/conformance/system/faulty.ts', 'faulty-member', []);
export const faulty = (name: string) => `${program} ${name} {port}`;

export interface Changed {
  readonly coordinator?: string;
  readonly log?: string;
  readonly hotel?: string;
  readonly probe?: string;
}

/** The path of a JSON file that lasts until the end of the test. */
function fileOf(name: string, content: object): string {
  const folder = mkdtempSync(join(tmpdir(), 'finality-system-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, name);
  writeFileSync(path, JSON.stringify(content));
  return path;
}

export function systemWith({ coordinator, log, hotel, probe }: Changed): string {
  const right = { run: 'builtin:demo-hotel --port {port} --data {data}', probe: 'builtin:demo-probe {data}/ledger' };
  const act = { room: '{id}', nights: 2 };
  const file = {
    format: 'composite-finality/system',
    version: 1,
    coordinator: { run: coordinator ?? 'builtin:coordinator --port {port} --log {log.url} --sink hotel={world.url}' },
    log: { run: log ?? 'builtin:log-server --port {port} --store sqlite:{data}/log.db' },
    sinks: {
      inn: { ...right, act },
      hotel: { run: hotel ?? right.run, probe: probe ?? right.probe, act, altered: { nights: 20 } },
    },
    limits: { ttlMs: 1_500, closeMs: 300 },
  };
  return fileOf('faulty.system.json', file);
}

export const played = (changed: Changed, id = 'act-closes', signal?: AbortSignal) =>
  runConformance('system', systemWith(changed), { cases: [id], ...(signal && { signal }) });

export function scheduleFile(scenario: object, steps: readonly object[]): string {
  const about = { format: 'composite-finality/system-schedule', version: 2, target: 'faulty', breaks: ['CEF-COO-02'] };
  return fileOf('schedule.json', { ...about, scenario, steps });
}

export type Wrong = readonly [name: string, as: keyof Changed, id: string, clauses: string, reason: string | null];

export async function expectCaught(...[name, as, id, clauses, why]: Wrong): Promise<void> {
  const { exitCode, result, text } = await played({ [as]: faulty(name) }, id);
  const { failed = [], reasons = [] } = result.cases[0] ?? {};
  expect([exitCode, failed.map(({ clause }) => clause)], text).toEqual([1, expect.arrayContaining(clauses.split(' '))]);
  if (why !== null)
    expect(reasons.find(({ code }) => code === `system/${why}`)?.facts, text).toSatisfy(
      (facts) => facts !== undefined && (facts.party ?? as) === as,
    );
}
