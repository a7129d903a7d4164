/**
 * Draws the XState machines of the reference draft as SVG with Graphviz, for docs/explanation/drafts.md; `npm run generate -- pages` writes them. A compound
 * state is a frame, and its own transitions start at a dashed "any state". Arrows to DOWN are left out. `head` and `leg` are the coordinator's deciding part
 * and its part for one child, and `gate` is the delegator.
 */
import { instance } from '@viz-js/viz';
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { referenceChild } from '../model/composite/child.ts';
import { referenceHead } from '../model/composite/coordinator-head.ts';
import { referenceLeg } from '../model/composite/coordinator-leg.ts';
import { referenceLog } from '../model/composite/decision-log.ts';
import { referenceDelegator } from '../model/delegation/delegator.ts';
import { obligationTermsOf } from '../model/delegation/delegator-guards.ts';
import { ANY_TASK } from '../model/delegation/machines.ts';

const quoted = JSON.stringify;
const inside = (node: AnyStateNode): readonly AnyStateNode[] => Object.values(node.states);
const allIn = (node: AnyStateNode): readonly AnyStateNode[] => [node, ...inside(node).flatMap(allIn)];
const transitionsOf = (node: AnyStateNode) => [...node.transitions.values(), node.always ?? []].flat();
/** The state in which a compound state begins. */
const firstOf = (node: AnyStateNode): AnyStateNode =>
  node.type === 'compound' ? firstOf(node.initial.target[0] ?? node) : node;
const frameOf = (node: AnyStateNode): string => quoted(`cluster ${node.id}`);

function boxes(node: AnyStateNode): string {
  const isInitial = node.parent?.initial.target.includes(node) === true;
  if (node.type === 'atomic') return `${quoted(node.id)} [label=${quoted(node.key)}, penwidth=${isInitial ? 2.5 : 1}]`;
  const inner = inside(node).map(boxes).join('\n');
  return node.parent === undefined ? inner : `subgraph ${frameOf(node)} { label=${quoted(node.key)}\n${inner} }`;
}

function arrows(source: AnyStateNode): readonly string[] {
  const labels = new Map<AnyStateNode, string[]>();
  for (const { eventType, guard, target = [] } of transitionsOf(source)) {
    const name = typeof guard === 'object' ? [guard.type, ...Object.values(Object(guard.params))].join(' ') : guard;
    const label = `${eventType}${name === undefined ? '' : ` [${name}]`}`;
    for (const each of target) if (each.key !== 'DOWN') labels.set(each, [...(labels.get(each) ?? []), label]);
  }
  return [...labels].map(([target, all]) => {
    const label = `label=${quoted((all.length > 4 ? [all[0], '…'] : all).join('\n'))}`;
    const to = quoted(firstOf(target).id);
    if (source.type === 'atomic') return `${quoted(source.id)} -> ${to} [${label}]`;
    const any = quoted(`any ${source.id}`);
    const box = `${any} [label="any state", shape=plaintext, style=""]`;
    return `${framed(source, box)}\n${any} -> ${to} [${label}, style=dashed]`;
  });
}

const framed = (node: AnyStateNode, box: string): string =>
  node.parent === undefined ? box : framed(node.parent, `subgraph ${frameOf(node)} { ${box} }`);

const graphOf = ({ root }: AnyStateMachine): string => `digraph {
  graph [fontname=Helvetica, fontsize=15, style=rounded, color=gray50, labeljust=l, nodesep=0.2, ranksep=0.3]
  rankdir=${root.type === 'parallel' ? 'LR' : 'TB'}
  node [shape=box, style="rounded,filled", fillcolor=aliceblue, fontname=Helvetica, fontsize=14]
  edge [fontname=Helvetica, fontsize=11, color=gray40]
  ${boxes(root)}
  ${allIn(root).flatMap(arrows).join('\n')}
}`;

/** Returns each picture with its path in `docs/`. */
export async function machinePictures(): Promise<readonly (readonly [string, string])[]> {
  const graphviz = await instance();
  const gate = referenceDelegator(obligationTermsOf(ANY_TASK));
  const machines = { log: referenceLog(), child: referenceChild(), head: referenceHead(), leg: referenceLeg(), gate };
  return Object.entries(machines).map(([name, machine]) => [
    `generated/machine-${name}.svg`,
    graphviz.renderString(graphOf(machine), { format: 'svg' }),
  ]);
}
