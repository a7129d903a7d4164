import { instance } from '@viz-js/viz';
import { expect, test } from 'vitest';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { machineOf } from '../../../model/composite/machines.ts';
import { statechart, statechartDot } from '../../../model/machine/statechart.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { rulesOfDraft } from '../walk.ts';

const closed = (rules: typeof REFERENCE.rules) => new MachineTable(machineOf({ rules }, 'child')).toCompleteTable();

test('a closed machine makes a table that reacts to everything as the one that it came from', () => {
  const first = new MachineTable(machineOf(REFERENCE, 'child'));
  const again = new MachineTable(JSON.parse(JSON.stringify(first.toCompleteTable())));
  const rows = (table: MachineTable) => {
    const count = table.computeAllRows() * table.events.length;
    return Array.from({ length: count }, (_, row) => [table.next[row], table.ignored[row], table.outputs[row]]);
  };
  expect(again.keys).toEqual(first.keys);
  expect(again.tags).toEqual(first.tags);
  expect(rows(again)).toEqual(rows(first));
});

test('a chart shows what a machine does under its rules, and so differs where a rule does', () => {
  const states = /state "PREPARED.waiting" as (s\d+)[\s\S]*state "RELEASED" as (s\d+)/;
  const arrows = (rules: typeof REFERENCE.rules) => {
    const chart = statechart(closed(rules));
    const [, waiting, released] = states.exec(chart) ?? [];
    return chart.split('\n').filter((line) => line.includes(`${waiting} --> ${released} :`));
  };
  expect(arrows(REFERENCE.rules)[0]).not.toMatch(/TIMER.reservation/);
  expect(arrows(rulesOfDraft('reference+M-17'))[0]).toMatch(/TIMER.reservation \/ DROPPED, REPORT RELEASED/);
});

test('Graphviz draws the same states and arrows as Mermaid has', async () => {
  const machine = closed(REFERENCE.rules);
  const svg = (await instance()).renderString(statechartDot(machine), { format: 'svg' });
  const count = (text: string, what: RegExp) => [...text.matchAll(what)].length;
  const chart = statechart(machine);
  /** Beside them the point at which it starts. */
  expect(count(svg, /class="node"/g)).toBe(count(chart, /^ {2}state /gm) + 1);
  expect(count(svg, /class="edge"/g)).toBe(count(chart, / --> /g));
});
