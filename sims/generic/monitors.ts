/**
 * Feeds the lines of a trace to a model's monitors, for the simulator and the search. The monitors' state (`memory`) is a few integers that the
 * caller owns, so a search can keep it inside its state vector. This file also hashes each line, for the hash of a run.
 *
 * `JointMonitor.step` steps all monitors at once. It leaves their next states and their verdict in its fields, which the next call overwrites. A line
 * of the type `stepped` is the engine's narration of a step.
 */

import type { AbstractObservation } from '../../properties/compiled/abstract-observation.ts';
import { CompiledMonitor } from '../../properties/compiled/compiled-monitor.ts';
import { JointMonitor } from '../../properties/compiled/joint-monitor.ts';
import type { JointVerdict } from '../../properties/compiled/joint-verdicts.ts';
import { ObservationIds } from '../run/observations/observation-ids.ts';
import type { MonitorSetup } from './monitor-setup.ts';
import type { ModelTables } from './tables.ts';

interface LineInfo {
  /** This id numbers observations without their time and names. It is -1 for the engine's own narration, which no monitor here reads. */
  readonly observationId: number;
  /** The index of the child that the line is about, or -1. */
  readonly child: number;
  readonly hash: number;
}

export class Monitors {
  /** The number of integers in a memory: one for the global state, then one for each child. It is 0 without monitors. */
  readonly width: number;
  private readonly tables: ModelTables;
  private readonly judging: MonitorSetup;
  private readonly judge: JointMonitor;
  private readonly observationIds = new ObservationIds();
  private readonly narrationIds = new ObservationIds();
  private readonly lines: (LineInfo | undefined)[] = [];

  constructor(tables: ModelTables, judging: MonitorSetup) {
    this.tables = tables;
    this.judging = judging;
    this.width = judging.properties.length === 0 ? 0 : 1 + judging.children.length;
    this.judge = new JointMonitor(judging.properties.map((each) => new CompiledMonitor(each, judging.judgement)));
  }

  /** Frees the monitors' caches if they are large. Call it only between runs, since it may invalidate every memory. */
  trim(): void {
    this.judge.trim();
  }

  infoOf(line: number): LineInfo {
    while (this.lines.length <= line) this.lines.push(undefined);
    this.lines[line] ??= this.read(line);
    return this.lines[line];
  }

  /** Steps the memory that begins at `memory[at]` in place. Returns what the line violates or exercises, or undefined if the monitors do not read it. */
  step(memory: Int32Array, at: number, line: number): JointVerdict | undefined {
    if (this.width === 0) return undefined;
    const { observationId, child } = this.infoOf(line);
    if (observationId < 0) return undefined;
    const { judge } = this;
    const before = child < 0 ? 0 : (memory[at + 1 + child] as number);
    judge.step(
      memory[at] as number,
      before,
      observationId,
      this.observationIds.all[observationId] as AbstractObservation,
    );
    memory[at] = judge.nextGlobalState;
    if (child >= 0) memory[at + 1 + child] = judge.nextLocalState;
    return judge.verdict;
  }

  private read(line: number): LineInfo {
    const { role, party, child = -1, body } = this.tables.lines.at(line);
    const about = this.judging.children[child]?.about ?? 'composite';
    const ids = body.type === 'stepped' ? this.narrationIds : this.observationIds;
    const observationId = ids.number({ role, body, about, ...(party === undefined ? {} : { party }) });
    const hash = (ids.hashes[observationId] as number) + (child + 1) * 7919;
    return { observationId: ids === this.observationIds ? observationId : -1, child, hash };
  }
}
