/**
 * The changes of types after which a released program may no longer compile. The compiler's own test of assignability does not do:
 * it overlooks an option that is gone, and it refuses a union that has grown and any two copies of a class with private members.
 */
import type { Call, Member, ObjectShape, Shape, TypeGraph, TypeId } from './type-graph.ts';

/**
 * What a program does with a value. It `supplies` arguments, and `receives` results. It also `reads` its own values of an exported
 * type, such as options, whose members may therefore get alternatives of any kind.
 */
type Use = 'supplies' | 'receives' | 'reads';

interface Break {
  readonly path: string;
  /** One object for each change, however many paths lead to the change. */
  readonly change: { readonly text: string };
}

const broken = (text: string): readonly Break[] => [{ path: '', change: { text } }];
/** Two members that have changed in the same way are two changes. */
const below = (step: string, breaks: readonly Break[]): readonly Break[] =>
  breaks.map(({ path, change }) => ({ path: step + path, change: path === '' ? { ...change } : change }));

/** Keeps the shortest path to each change. */
function distinct(breaks: readonly Break[]): readonly Break[] {
  const longestFirst = breaks.toSorted((one, other) => other.path.length - one.path.length);
  return [...new Map(longestFirst.map((each) => [each.change, each])).values()];
}

const fewest = (attempts: readonly (readonly Break[])[]): readonly Break[] | undefined =>
  attempts.toSorted((one, other) => one.length - other.length)[0];

const nameOf = (shape: Shape): string => ('name' in shape ? shape.name : 'an object');
const kindOf = (shape: Shape): string => (shape.kind === 'literal' ? shape.primitive : nameOf(shape));
const isNullish = (shape: Shape): boolean => ['undefined', 'null'].includes(nameOf(shape));

function shapeIn({ types }: TypeGraph, id: TypeId): Shape {
  const shape = types[id];
  if (shape === undefined) throw new RangeError(`the graph has no type ${id}`);
  return shape;
}

function alternativesIn(graph: TypeGraph, id: TypeId): readonly TypeId[] {
  const shape = shapeIn(graph, id);
  return shape.kind === 'union' ? shape.alternatives : [id];
}

class Comparison {
  private readonly released: TypeGraph;
  private readonly current: TypeGraph;
  private readonly brokenPairs = new Map<string, readonly Break[]>();
  private readonly visitedPairs = new Set<string>();

  constructor(released: TypeGraph, current: TypeGraph) {
    this.released = released;
    this.current = current;
  }

  /** Types are recursive, so a pair counts as compatible while it is being compared. The walk repeats until no more pairs break. */
  allBreaks(): readonly Break[] {
    for (;;) {
      const known = this.brokenPairs.size;
      this.visitedPairs.clear();
      const breaks = this.ofExports();
      if (this.brokenPairs.size === known) return distinct(breaks);
    }
  }

  private ofExports(): readonly Break[] {
    const ofValues = Object.entries(this.released.exportedValues).flatMap(([name, before]) => {
      const after = this.current.exportedValues[name];
      return below(name, after === undefined ? broken('is gone') : this.ofType(before, after, 'receives'));
    });
    const ofTypes = Object.entries(this.released.exportedTypes).flatMap(([name, before]) => {
      const after = this.current.exportedTypes[name];
      if (after === undefined) return below(name, broken('is gone'));
      return below(name, [
        ...this.ofList('type argument', before.typeParameters, after.typeParameters, 'supplies'),
        ...this.ofType(before.type, after.type, 'supplies'),
        ...this.ofType(before.type, after.type, 'reads'),
      ]);
    });
    return [...ofValues, ...ofTypes];
  }

  private ofType(before: TypeId, after: TypeId, use: Use): readonly Break[] {
    const pair = `${before} ${after} ${use}`;
    if (!this.visitedPairs.has(pair) && !this.brokenPairs.has(pair)) {
      this.visitedPairs.add(pair);
      const breaks = this.ofShapes(before, after, use);
      if (breaks.length > 0) this.brokenPairs.set(pair, distinct(breaks));
    }
    return this.brokenPairs.get(pair) ?? [];
  }

  private ofShapes(beforeId: TypeId, afterId: TypeId, use: Use): readonly Break[] {
    const before = shapeIn(this.released, beforeId);
    const after = shapeIn(this.current, afterId);
    if (after.kind === 'parameter' && after.byDefault !== undefined) {
      /** A program that names no type argument gets the default. */
      const releasedDefault = before.kind === 'parameter' ? before.byDefault : beforeId;
      if (releasedDefault !== undefined) return this.ofType(releasedDefault, after.byDefault, use);
    }
    const [from, to] = use === 'supplies' ? [before, after] : [after, before];
    const isIgnored = use !== 'supplies' && nameOf(before) === 'void';
    if (isIgnored || nameOf(to) === 'unknown') return [];
    if (nameOf(to) === 'object' && from.kind === 'object') return [];
    if (before.kind === 'union' || after.kind === 'union') return this.ofUnion(beforeId, afterId, use);
    if (before.kind === 'object' && after.kind === 'object') return this.ofObject(before, after, use);
    if (before.kind === 'literal' && before.primitive === nameOf(after) && use !== 'receives') return [];
    const isSameName = [nameOf(from), `Readonly${nameOf(from)}`].includes(nameOf(to));
    if (!isSameName) return broken(`was ${nameOf(before)}, and is ${nameOf(after)}`);
    if (before.kind !== 'named' || after.kind !== 'named') return [];
    const asMembers = (ids: readonly TypeId[]): readonly Member[] => ids.map((type) => ({ type, isOptional: false }));
    return this.ofList('element', asMembers(before.typeArguments), asMembers(after.typeArguments), use);
  }

  private ofUnion(beforeId: TypeId, afterId: TypeId, use: Use): readonly Break[] {
    const before = alternativesIn(this.released, beforeId);
    const after = alternativesIn(this.current, afterId);
    const lost = before.flatMap((id) => {
      const shape = shapeIn(this.released, id);
      if (use !== 'supplies' && isNullish(shape)) return [];
      const candidates = after.filter((other) => this.mayCorrespond(shape, shapeIn(this.current, other)));
      const attempts = candidates.map((other) => this.ofType(id, other, use));
      return fewest(attempts) ?? broken(`can no longer be ${nameOf(shape)}`);
    });
    if (use !== 'receives') return lost;
    const knownKinds = before.map((id) => kindOf(shapeIn(this.released, id)));
    const unexpected = after
      .map((id) => shapeIn(this.current, id))
      .filter((shape) => !knownKinds.includes(kindOf(shape)));
    return [...lost, ...unexpected.flatMap((shape) => broken(`can now be ${nameOf(shape)}`))];
  }

  /** Two objects in a union are different alternatives if a member such as `kind` has different literals. */
  private mayCorrespond(before: Shape, after: Shape): boolean {
    if (before.kind === 'literal') return [before.name, before.primitive].includes(nameOf(after));
    if (before.kind !== 'object' || after.kind !== 'object') return before.kind === after.kind;
    return Object.entries(before.members).every(([name, { type }]) => {
      const tag = shapeIn(this.released, type);
      const member = after.members[name];
      if (tag.kind !== 'literal' || member === undefined) return true;
      const otherTag = shapeIn(this.current, member.type);
      return otherTag.kind !== 'literal' || otherTag.name === tag.name;
    });
  }

  private ofObject(before: ObjectShape, after: ObjectShape, use: Use): readonly Break[] {
    if (use === 'supplies' && before.isNominal) return [];
    if (use === 'supplies' && after.isNominal) return broken('has private members now');
    const names = Object.keys({ ...before.members, ...after.members });
    return [
      ...names.flatMap((name) => below(`.${name}`, this.ofMember(before.members[name], after.members[name], use))),
      ...this.ofOverloads(before.calls, after.calls, use),
      ...this.ofOverloads(before.constructors, after.constructors, use),
    ];
  }

  private ofMember(before: Member | undefined, after: Member | undefined, use: Use): readonly Break[] {
    if (after === undefined) return broken('is gone');
    if (use === 'supplies' && !after.isOptional && before?.isOptional !== false) return broken('is required now');
    if (before === undefined) return [];
    if (use !== 'supplies' && after.isOptional && !before.isOptional) return broken('may be missing now');
    return this.ofType(before.type, after.type, use);
  }

  private ofList(noun: string, before: readonly Member[], after: readonly Member[], use: Use): readonly Break[] {
    const longer = before.length > after.length ? before : after;
    return longer.flatMap((_, index) =>
      below(`(${noun} ${index + 1})`, this.ofMember(before[index], after[index], use)),
    );
  }

  private ofOverloads(before: readonly Call[], after: readonly Call[], use: Use): readonly Break[] {
    return before.flatMap(
      (call) => fewest(after.map((other) => this.ofCall(call, other, use))) ?? broken('can no longer be called'),
    );
  }

  /** A program that supplies a function receives the arguments of that function. */
  private ofCall(before: Call, after: Call, use: Use): readonly Break[] {
    /** Where a function had no type parameters, no program names any, and the compiler infers the new ones. */
    const typeParameters = before.typeParameters.length === 0 ? [] : after.typeParameters;
    return [
      ...this.ofList('type argument', before.typeParameters, typeParameters, 'supplies'),
      ...this.ofList('argument', before.parameters, after.parameters, use === 'supplies' ? 'receives' : 'supplies'),
      ...below('(result)', this.ofType(before.result, after.result, use)),
    ];
  }
}

/** One sentence for each break, such as `. HooksSetting.databaseUrl is required now`. */
export function typeBreaks(released: TypeGraph, current: TypeGraph): readonly string[] {
  const breaks = new Comparison(released, current).allBreaks();
  return [...new Set(breaks.map(({ path, change }) => `${path} ${change.text}`))].sort();
}
