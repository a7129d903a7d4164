/** Every type that a program can reach from the exports of a package, as the compiler resolves it. Names of aliases and files play no part. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Node, SyntaxKind } from 'typescript/ast';
import {
  API,
  type Checker,
  ElementFlags,
  ObjectFlags,
  type Signature,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from 'typescript/sync';

/** An index into `TypeGraph.types`. */
export type TypeId = number;

/** A property, an index signature, a parameter or a type parameter. */
export interface Member {
  readonly type: TypeId;
  readonly isOptional: boolean;
}

export interface Call {
  readonly typeParameters: readonly Member[];
  readonly parameters: readonly Member[];
  readonly result: TypeId;
}

export interface ObjectShape {
  readonly kind: 'object';
  readonly members: Readonly<Record<string, Member>>;
  readonly calls: readonly Call[];
  readonly constructors: readonly Call[];
  /** A class with private members: a program can pass an instance on, but cannot write one of its own. */
  readonly isNominal: boolean;
}

export type Shape =
  | ObjectShape
  | { readonly kind: 'union'; readonly alternatives: readonly TypeId[] }
  | { readonly kind: 'literal'; readonly name: string; readonly primitive: string }
  | { readonly kind: 'parameter'; readonly name: string; readonly byDefault: TypeId | undefined }
  /** A primitive, a tuple, or a class or interface of another package, such as `Promise`. */
  | { readonly kind: 'named'; readonly name: string; readonly typeArguments: readonly TypeId[] };

export interface TypeGraph {
  /** The keys are the entry point and the name, as in `./sink createSink`. */
  readonly exportedValues: Record<string, TypeId>;
  readonly exportedTypes: Record<string, { readonly type: TypeId; readonly typeParameters: readonly Member[] }>;
  readonly types: Shape[];
}

interface Declared {
  readonly modifiers?: readonly Node[];
  readonly typeParameters?: readonly Node[];
  readonly questionToken?: Node;
  readonly dotDotDotToken?: Node;
  readonly initializer?: Node;
}

const declarationOf = (symbol: TypeSymbol): Declared => Object(symbol.declarations[0]?.resolve());
const isOfOtherPackage = (symbol: TypeSymbol): boolean =>
  symbol.declarations.some(({ path }) => /node_modules\/|\/lib\.[\w.]+\.d\.ts$/.test(path));

function isPrivate(member: TypeSymbol): boolean {
  const { modifiers = [] } = declarationOf(member);
  return /^(__)?#/.test(member.name) || modifiers.some(({ kind }) => kind === SyntaxKind.PrivateKeyword);
}

class GraphReader {
  readonly graph: TypeGraph = { exportedValues: {}, exportedTypes: {}, types: [] };
  private readonly checker: Checker;
  private readonly ids = new Map<number, TypeId>();

  constructor(checker: Checker) {
    this.checker = checker;
  }

  addExport(key: string, exported: TypeSymbol, isValue: boolean): void {
    const { checker, graph } = this;
    const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    if (isValue) graph.exportedValues[key] = this.idOf(checker.getTypeOfSymbol(symbol));
    if (symbol.flags & SymbolFlags.Type) {
      const { typeParameters = [] } = declarationOf(symbol);
      graph.exportedTypes[key] = {
        type: this.idOf(checker.getDeclaredTypeOfSymbol(symbol)),
        typeParameters: typeParameters.map((node) => this.typeParameter(checker.getTypeAtLocation(node))),
      };
    }
  }

  private idOf(type: Type): TypeId {
    /** This is `NoInfer<Base>`. */
    if (type.isSubstitutionType()) return this.idOf(type.getBaseType());
    const known = this.ids.get(type.id);
    if (known !== undefined) return known;
    if (type.isErrorType()) throw new Error('an exported type does not compile; run `npm run types`');
    const id = this.ids.size;
    this.ids.set(type.id, id);
    this.graph.types[id] = this.shapeOf(type);
    return id;
  }

  private shapeOf(type: Type): Shape {
    const { checker } = this;
    if (type.isUnionType()) return { kind: 'union', alternatives: type.getTypes().map((each) => this.idOf(each)) };
    if (type.isLiteralType())
      return { kind: 'literal', name: checker.typeToString(type), primitive: typeof type.value };
    if (type.isTypeParameter()) {
      const byDefault = type.getDefault();
      return { kind: 'parameter', name: 'a type parameter', byDefault: byDefault && this.idOf(byDefault) };
    }
    if (this.descendsWithoutEnd(type)) return this.named('a deeper level of a generic tree', []);
    if (type.isTupleType()) return this.named('a tuple', checker.getTypeArguments(type));
    if (type.isIntersectionType()) {
      const parts = type.getTypes();
      return parts.every((part) => part.isObjectType()) ? this.objectOf(type) : this.named('an intersection', parts);
    }
    if (!type.isObjectType()) return this.named(checker.typeToString(type), []);
    const symbol = type.getSymbol();
    const hasName = (type.objectFlags & (ObjectFlags.ClassOrInterface | ObjectFlags.Reference)) !== 0;
    if (symbol === undefined || !isOfOtherPackage(symbol)) return this.objectOf(type);
    /** The generic functions of other packages lead to ever new types. */
    if (type.getCallSignatures().length > 0) return this.named('a function of another package', []);
    if (!hasName) return this.objectOf(type);
    /** The type arguments of a zod schema tell how the schema was built. A program depends on what it parses. */
    const parsed = type.getProperty('_output');
    if (parsed !== undefined) return this.named(symbol.name, [checker.getTypeOfSymbol(parsed)]);
    return this.named(symbol.name, type.isTypeReference() ? checker.getTypeArguments(type) : []);
  }

  /** `Tree<Names>` may contain `Tree<Names[string]>`, and so on. The first two levels show all members of such a type. */
  private descendsWithoutEnd(type: Type): boolean {
    if (type.isIntersectionType()) return type.getTypes().some((part) => this.descendsWithoutEnd(part));
    const typeArguments = type.isTypeReference() ? this.checker.getTypeArguments(type) : type.getAliasTypeArguments();
    return typeArguments.some((each) => each.isIndexedAccessType() && each.getObjectType().isIndexedAccessType());
  }

  private named(name: string, typeArguments: readonly Type[]): Shape {
    return { kind: 'named', name, typeArguments: typeArguments.map((each) => this.idOf(each)) };
  }

  private objectOf(type: Type): ObjectShape {
    const { checker } = this;
    const properties = type.getProperties();
    const hidden = (type.getSymbol()?.flags ?? 0) & SymbolFlags.Class ? properties.filter(isPrivate) : [];
    const members: Record<string, Member> = {};
    for (const property of properties.filter((each) => !hidden.includes(each))) {
      /** The compiler numbers the properties whose keys are symbols. */
      const name = property.name.replace(/@\d+$/, '');
      members[name] = {
        type: this.idOf(checker.getNonMissingTypeOfSymbol(property)),
        isOptional: (property.flags & SymbolFlags.Optional) !== 0,
      };
    }
    for (const { keyType, valueType } of type.getIndexInfos())
      members[`[${checker.typeToString(keyType)}]`] = { type: this.idOf(valueType), isOptional: true };
    return {
      kind: 'object',
      members,
      calls: type.getCallSignatures().map((each) => this.callOf(each)),
      constructors: type.getConstructSignatures().map((each) => this.callOf(each)),
      isNominal: hidden.length > 0,
    };
  }

  private callOf(signature: Signature): Call {
    return {
      typeParameters: signature.getTypeParameters().map((each) => this.typeParameter(each)),
      parameters: signature.getParameters().flatMap((each) => this.parametersOf(each)),
      result: this.idOf(signature.getReturnType()),
    };
  }

  /** `...rest: [A, B?]` stands for two parameters. */
  private parametersOf(parameter: TypeSymbol): readonly Member[] {
    const { questionToken, initializer, dotDotDotToken } = declarationOf(parameter);
    const type = this.checker.getTypeOfSymbol(parameter);
    if (dotDotDotToken === undefined || !type.isTupleType())
      return [this.parameter(type, (questionToken ?? initializer ?? dotDotDotToken) !== undefined)];
    const { elementFlags } = type.getTarget();
    const elements = this.checker.getTypeArguments(type);
    return elements.map((each, index) => this.parameter(each, elementFlags[index] !== ElementFlags.Required));
  }

  /** A parameter with a default accepts `undefined`, as one with a question mark does. */
  private parameter(type: Type, isOptional: boolean): Member {
    return { type: this.idOf(isOptional ? this.checker.getNullableType(type, TypeFlags.Undefined) : type), isOptional };
  }

  private typeParameter(type: Type): Member {
    if (!type.isTypeParameter()) throw new Error(`${this.checker.typeToString(type)} is no type parameter`);
    const constraint = type.getConstraint() ?? this.checker.getUnknownType();
    return { type: this.idOf(constraint), isOptional: type.getDefault() !== undefined };
  }
}

/** `entries`: the source file of each entry point. The files are compiled with the options of `tsconfig`. */
export function readTypeGraph(tsconfig: string, entries: Readonly<Record<string, string>>): TypeGraph {
  const api = new API({ cwd: dirname(tsconfig) });
  try {
    const program = api.createProgram(Object.values(entries), api.parseConfigFile(tsconfig).options);
    const { checker } = program.getProject();
    const reader = new GraphReader(checker);
    for (const [entry, file] of Object.entries(entries)) {
      const module = checker.getSymbolOfSourceFile(file);
      if (module === undefined) throw new Error(`${file} is no module`);
      /** A class that is exported as a type is no property of the module. */
      const values = checker
        .getTypeOfSymbol(module)
        .getProperties()
        .map(({ name }) => name);
      for (const exported of checker.getExportsOfModule(module))
        reader.addExport(`${entry} ${exported.name}`, exported, values.includes(exported.name));
    }
    return reader.graph;
  } finally {
    api.close();
  }
}

/** `root`: a checkout of this package. */
export function typeGraphOfPackage(root: string): TypeGraph {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const entries = Object.entries<{ default?: string }>(exports).flatMap(([entry, { default: built }]) =>
    built === undefined ? [] : [[entry, join(root, built.replace(/^\.\/dist\/(.*)js$/, '$1ts'))]],
  );
  return readTypeGraph(join(root, 'tsconfig.json'), Object.fromEntries(entries));
}
