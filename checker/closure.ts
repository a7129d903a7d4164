// Proves closure (T2) for any number of children, as the absence of fair cycles among the views.
//
// Suppose that a fair run has infinitely many states that are not closed. Choose one required child as its witness:
//
// - If there is ever a decision, choose a child for which `isClosed` fails infinitely often. There is one,
//   since the run has finitely many children.
// - If there is never a decision, no child is ever closed. Choose a child that is promised at some time if
//   there is one, and otherwise any.
//
// By the argument in safety.ts, the witness's views form a path of moves, which may also stand still. After
// the last fault, that path uses no faulty move, and in the end it stays within one strongly connected
// component of the remaining moves. That component has a view that is not closed. If a duty is owed in all
// of its views, then the fair run settles that duty again and again, by a move within the component. So
// closure holds if every component with a view that is not closed has a duty that is owed in all of its
// views and settled by none of its moves. The proof never counts on a step of another child.
import { limitedCounter, type Model } from './model.ts';
import { isClosed } from './monitors.ts';
import { describeView, type Invariant, type View } from './safety.ts';
import { type CheckedParty, duty } from './steps.ts';

interface Vertex {
  readonly view: View;
  readonly edges: { readonly to: Vertex; readonly settles: readonly string[] }[];
  readonly predecessors: Vertex[];
}

/** Returns the steps that are possible in the witness's view, and that a fair run must take in the end. */
function duties({ features }: Model, { shared, child }: View): string[] {
  const { head, operator, store } = shared;
  const timersAndAccess = (party: CheckedParty): string[] => [
    ...party.timers.map((timer) => duty(party, `TIMER.${timer}`)),
    ...(party.access ? [duty(party, 'access')] : []),
  ];
  const owed = [child, head, operator].flatMap(timersAndAccess);
  if (!child.up) owed.push(duty(child, 'RESTART'));
  if (features.includes('sweeper')) owed.push(duty(operator, 'INTERVENE'));

  // If there is never a decision and the witness is never promised, then no required child is ever
  // promised, by the choice of the witness. So assumption A7 applies throughout the run.
  const headIsOwed = !features.includes('no A7') && store.decision === null && !child.memory?.everPromised;
  if (headIsOwed && !head.up) owed.push(duty(head, 'RESTART'));
  if (headIsOwed && head.up && !head.started) owed.push(duty(head, 'START'));
  return owed;
}

/** Returns the graph of the views of required children, whose edges are the moves that are no faults. */
function graphOf(invariant: Invariant): Vertex[] {
  const countEdges = limitedCounter(5_000_000, 'moves without a fault');
  const vertices = new Map<View, Vertex>();
  for (const view of invariant.views) {
    if (view.child.memory) vertices.set(view, { view, edges: [], predecessors: [] });
  }
  for (const from of vertices.values()) {
    for (const move of invariant.movesFrom(from.view)) {
      const settles = move.step?.settles ?? [];
      const standsStill = move.to === from.view && settles.length === 0;
      if (move.isFault || standsStill) continue;
      const to = vertices.get(move.to);
      if (!to) throw new Error('The invariant is not closed under its moves.');
      from.edges.push({ to, settles });
      to.predecessors.push(from);
    }
    countEdges(from.edges.length);
  }
  return [...vertices.values()];
}

/** Returns the strongly connected components, by Kosaraju's algorithm. */
function componentsOf(vertices: readonly Vertex[]): Set<Vertex>[] {
  const visited = new Set<Vertex>();
  const postorder: Vertex[] = [];
  for (const root of vertices) {
    if (visited.has(root)) continue;
    visited.add(root);
    const path = [{ vertex: root, nextEdge: 0 }];
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const successor = top.vertex.edges[top.nextEdge++]?.to;
      if (!successor) {
        postorder.push(top.vertex);
        path.pop();
      } else if (!visited.has(successor)) {
        visited.add(successor);
        path.push({ vertex: successor, nextEdge: 0 });
      }
    }
  }

  const unassigned = new Set(vertices);
  const components: Set<Vertex>[] = [];
  for (const root of postorder.reverse()) {
    if (!unassigned.delete(root)) continue;
    const component = new Set([root]);
    for (const member of component) {
      for (const predecessor of member.predecessors) if (unassigned.delete(predecessor)) component.add(predecessor);
    }
    components.push(component);
  }
  return components;
}

/** Says why closure is not proved, or returns null if it is proved. */
export function whyNotClosed(invariant: Invariant): string | null {
  const { model } = invariant;
  for (const component of componentsOf(graphOf(invariant))) {
    const members = [...component];
    const views = members.map(({ view }) => view);
    const openView = views.find(({ shared, child }) => child.memory && !isClosed(shared.store, child.memory));
    if (!openView) continue;

    const innerEdges = members.flatMap(({ edges }) => edges).filter(({ to }) => component.has(to));
    const settled = new Set(innerEdges.flatMap(({ settles }) => settles));
    const isOwedThroughout = (owed: string): boolean => views.every((view) => duties(model, view).includes(owed));
    const mustBeLeft = duties(model, openView).some((owed) => !settled.has(owed) && isOwedThroughout(owed));
    if (!mustBeLeft)
      return `A fair run may stay in, or keep returning to, a state in which ${describeView(model, openView)}.`;
  }
  return null;
}
