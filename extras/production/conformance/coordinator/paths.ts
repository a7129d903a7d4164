/**
 * Runs the schedules of chart-paths.ts against a real coordinator, and reports the coverage. Those schedules lead the model's coordinator through its
 * statecharts, and the monitors check them like any other. The contract leaves a coordinator choices, so a path counts as `walked` only if each of its faults
 * was injected and the last receipt has the same state as the model's.
 */

import { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { ChildMachineCoverage } from '../../../../properties/results/result.ts';
import { CHART_PATHS, CHART_STATES, CHART_TRANSITIONS } from './chart-paths.ts';
import { CoordinatorRun } from './run-schedule.ts';
import { type ChartPath, isMitigation } from './scenario.ts';
import type { CoordinatorTrial } from './trial.ts';

export type PathSchedule = Pick<ChartPath, 'children' | 'faults'>;

/** After an error a coordinator may read the log or write again, so a path counts both as accesses to the log. */
class PathInjector extends Injector<string> {
  override at<Name extends string>(call: string, faults: readonly Name[]): Name | undefined {
    return super.at(call.replace(/ (read|cas)$/, ' log'), faults);
  }
}

export async function runChartPath(trial: CoordinatorTrial, { children, faults }: PathSchedule) {
  const injector = new PathInjector(faults);
  const run = new CoordinatorRun(trial, { composites: [{ n: 1, children }] }, injector);
  await run.run();
  return { injector, ends: run.composites[0]?.state };
}

export async function runAllPaths(trial: CoordinatorTrial): Promise<void> {
  for (const [index, path] of CHART_PATHS.entries()) {
    if (isMitigation(path) && trial.capabilities.mitigation !== true) continue;
    const { injector, ends } = await runChartPath(trial, path);
    if (trial.failures.length > 0) return;
    if (injector.injectedAt.length === path.faults.length && ends === path.ends) trial.walked.push(index);
  }
}

/** Each pair in the result is the number that was covered, and the total. */
export function pathCoverage(indexes: readonly number[]): ChildMachineCoverage {
  const walked = CHART_PATHS.filter((_, index) => indexes.includes(index));
  return {
    paths: [walked.length, CHART_PATHS.length],
    states: [new Set(walked.flatMap(({ states }) => states)).size, CHART_STATES.length],
    transitions: [new Set(walked.flatMap(({ transitions }) => transitions)).size, CHART_TRANSITIONS.length],
  };
}
