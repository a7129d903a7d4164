/** Steps the monitors over the lines of a trace, and hashes those. */
import { CompiledMonitor } from '../../../properties/compiled/compiled-monitor.ts';
import type { Effect } from '../../../properties/compiled/effects.ts';
import { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import type { Letter } from '../../../properties/compiled/letter.ts';
import { Letters } from '../../../sims/run/observations/letters.ts';
import type { Judging } from './judging.ts';
import type { Tables } from './tables.ts';

interface Heard {
  /** -1 if it is the engine's narration, which no monitor reads. */
  readonly letter: number;
  /** The place of its child, or -1. */
  readonly child: number;
  readonly hash: number;
}

export class Monitors {
  /** Numbers in a memory: that of the whole, then one for each child. None without monitors. */
  readonly width: number;
  private readonly tables: Tables;
  private readonly judging: Judging;
  private readonly judge: JointMonitor;
  private readonly letters = new Letters();
  private readonly narrated = new Letters();
  private readonly lines: (Heard | undefined)[] = [];

  constructor(tables: Tables, judging: Judging) {
    this.tables = tables;
    this.judging = judging;
    this.width = judging.properties.length === 0 ? 0 : 1 + judging.children.length;
    this.judge = new JointMonitor(judging.properties.map((each) => new CompiledMonitor(each, judging.judgement)));
  }

  /** Only between runs, since it may make all memories invalid. */
  trim(): void {
    this.judge.trim();
  }

  heard(line: number): Heard {
    while (this.lines.length <= line) this.lines.push(undefined);
    this.lines[line] ??= this.read(line);
    return this.lines[line];
  }

  /** Changes the memory that begins at `at`. Undefined if the monitors do not read the line. */
  step(memory: Int32Array, at: number, line: number): Effect | undefined {
    if (this.width === 0) return undefined;
    const { letter, child } = this.heard(line);
    if (letter < 0) return undefined;
    const { judge } = this;
    const before = child < 0 ? 0 : (memory[at + 1 + child] as number);
    judge.step(memory[at] as number, before, letter, this.letters.all[letter] as Letter);
    memory[at] = judge.whole;
    if (child >= 0) memory[at + 1 + child] = judge.child;
    return judge.effect;
  }

  private read(line: number): Heard {
    const { role, party, child = -1, body } = this.tables.said.at(line);
    const about = this.judging.children[child]?.about ?? 'composite';
    const letters = body.type === 'stepped' ? this.narrated : this.letters;
    const letter = letters.number({ role, body, about, ...(party === undefined ? {} : { party }) });
    const hash = (letters.hashes[letter] as number) + (child + 1) * 7919;
    return { letter: letters === this.letters ? letter : -1, child, hash };
  }
}
