/**
 * This file finds the strongly connected components of a graph with Tarjan's algorithm. A graph of states is too deep for
 * recursion, so the depth-first search keeps its own stack in typed arrays.
 */
import { type PausableWork, PauseCounter } from '../pace.ts';
import { runToCompletion } from '../slices.ts';

/** `Digraph.successor` returns this for an edge that is to be ignored. */
export const NO_NODE = -1;

/** A directed graph whose nodes are the numbers from 0. */
export interface Digraph {
  readonly size: number;
  degree(node: number): number;
  successor(node: number, edge: number): number;
}

/** The components of a graph, in reverse topological order. */
export class Components {
  /** All nodes, with those of one component next to each other. */
  readonly members: Int32Array;
  /** For each component, the index in `members` after its last node. */
  private readonly ends: Int32Array;

  constructor(members: Int32Array, ends: Int32Array) {
    this.members = members;
    this.ends = ends;
  }

  get count(): number {
    return this.ends.length;
  }

  at(component: number): Int32Array {
    return this.members.subarray(component === 0 ? 0 : this.ends[component - 1], this.ends[component]);
  }

  *[Symbol.iterator](): Iterator<Int32Array> {
    for (let component = 0; component < this.count; component++) yield this.at(component);
  }
}

const NOT_VISITED = 0;
/** The index of a node whose component is complete. It lowers no other node's link. */
const COMPLETE = 2 ** 31 - 1;

/** Yields whenever `pace` says that a pause is due, so that the caller can react to Ctrl-C. */
export function* componentsIn(graph: Digraph, pace: PauseCounter): PausableWork<Components> {
  const { size } = graph;
  /** For each node, its position in the order of visits, from 1. */
  const indexes = new Int32Array(size);
  /** Tarjan's stack: the visited nodes whose component is not complete yet. */
  const open = new Int32Array(size);
  /** The path of the depth-first search: at each depth its node, its next edge, and the lowest index that it links to. */
  const path = { nodes: new Int32Array(size), edges: new Int32Array(size), lowLinks: new Int32Array(size) };
  const members = new Int32Array(size);
  const ends = new Int32Array(size);
  const counts = { visited: 0, open: 0, members: 0, components: 0 };
  let depth = -1;

  const enter = (node: number): void => {
    indexes[node] = ++counts.visited;
    open[counts.open++] = node;
    depth++;
    path.nodes[depth] = node;
    path.edges[depth] = 0;
    path.lowLinks[depth] = counts.visited;
  };
  const linkTo = (index: number): void => {
    path.lowLinks[depth] = Math.min(path.lowLinks[depth] as number, index);
  };
  const completeComponentOf = (root: number): void => {
    while (indexes[root] !== COMPLETE) {
      const member = open[--counts.open] as number;
      indexes[member] = COMPLETE;
      members[counts.members++] = member;
    }
    ends[counts.components++] = counts.members;
  };
  const leave = (node: number): void => {
    const lowLink = path.lowLinks[depth--] as number;
    if (lowLink === indexes[node]) completeComponentOf(node);
    else linkTo(lowLink);
  };

  for (let root = 0; root < size; root++) {
    if (indexes[root] === NOT_VISITED) enter(root);
    while (depth >= 0) {
      const node = path.nodes[depth] as number;
      if (path.edges[depth] === graph.degree(node)) {
        leave(node);
        if (pace.isPauseDue()) yield;
        continue;
      }
      const successor = graph.successor(node, (path.edges[depth] as number)++);
      if (successor === NO_NODE) continue;
      if (indexes[successor] !== NOT_VISITED) {
        linkTo(indexes[successor] as number);
        continue;
      }
      enter(successor);
      if (pace.isPauseDue()) yield;
    }
  }
  return new Components(members, ends.subarray(0, counts.components));
}

/** Returns the components as lists, without pauses. `next` gives the successors of a node. Nodes that fail `isIn` are left out. */
export function componentsOf(
  size: number,
  next: (node: number) => readonly number[],
  isIn: (node: number) => boolean,
): readonly (readonly number[])[] {
  const successors = Array.from({ length: size }, (_, node) => (isIn(node) ? next(node).filter(isIn) : []));
  const graph: Digraph = {
    size,
    degree: (node) => (successors[node] as number[]).length,
    successor: (node, edge) => (successors[node] as number[])[edge] as number,
  };
  const components = runToCompletion(componentsIn(graph, new PauseCounter()));
  return Array.from(components, (members) => [...members]).filter((members) => members.every(isIn));
}
