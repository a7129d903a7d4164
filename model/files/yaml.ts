/** Reads YAML 1.2 as the JSON value that it stands for, under the rules of strict JSON and with the line of each value. */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { LIMITS, type Parsed, parsed, pathOf, refused } from '../input.ts';
import { type JsonValue, unicodeProblem } from '../json/canonical-json.ts';
import { FORBIDDEN_KEYS, JsonRefusal } from '../json/json-text.ts';

export interface YamlDocument {
  readonly value: JsonValue;
  /** The line of a value, by its JSON pointer. A value that is missing has the line of the one that should contain it. */
  readonly lineOf: (pointer: string) => number;
}

export interface YamlOptions {
  /** Another tool owns the file. So its tags are passed over, and an integer that JSON cannot hold is read as a text. */
  readonly isForeign?: boolean;
}

/**
 * `checkNodes` finds duplicate keys; the library would need quadratic time for that. The tags of YAML 1.1, such as
 * `!!set`, stay unknown, since JSON has no such values.
 */
const OPTIONS = {
  schema: 'core',
  merge: true,
  resolveKnownTags: false,
  uniqueKeys: false,
  intAsBigInt: true,
  prettyErrors: false,
} as const;

/** Loaded on demand, because most commands never see YAML. */
const library = (): typeof Yaml => createRequire(import.meta.url)('yaml');

export function parseYaml(text: string, { isForeign = false }: YamlOptions = {}): Parsed<YamlDocument> {
  const yaml = library();
  const lineCounter = new yaml.LineCounter();
  const lineAt = (node: Yaml.Node | null): number => lineCounter.linePos(node?.range?.[0] ?? 0).line;
  const refuse: Refuse = (node, reason, remedy) => {
    throw new JsonRefusal({ pointer: '', reason: `line ${lineAt(node)}: ${reason}.`, remedy });
  };
  try {
    const document = yaml.parseDocument(text, { ...OPTIONS, lineCounter });
    const warnings = document.warnings.filter(({ code }) => !isForeign || code !== 'TAG_RESOLVE_FAILED');
    const [error] = [...document.errors, ...warnings];
    if (error !== undefined) {
      if (error.code === 'RESOURCE_EXHAUSTION') return TOO_DEEP;
      const { line, col } = lineCounter.linePos(error.pos[0]);
      const what = error.code === 'MULTIPLE_DOCS' ? 'a second document begins' : error.message.slice(0, 200);
      return refused('', `line ${line}, column ${col}: ${what}.`, 'Correct the YAML at this place.');
    }
    const resolve = resolveAliases(document, refuse);
    checkNodes(document, isForeign, resolve, refuse);
    checkSize(document, resolve);
    // The library gives all aliases of an anchor the same object, so the value is copied.
    const value: JsonValue = JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: -1 })));
    return parsed({ value, lineOf: (pointer) => lineAt(nodeAt(document, pointer)) });
  } catch (error) {
    if (error instanceof JsonRefusal) return { ok: false, problems: [error.problem] };
    if (error instanceof RangeError) return TOO_DEEP;
    throw error;
  }
}

const TOO_DEEP: Parsed<never> = refused(
  '',
  `The YAML is nested deeper than ${LIMITS.nesting} levels.`,
  'Flatten the document; an alias may not contain itself.',
);

type Refuse = (node: Yaml.Node, reason: string, remedy: string) => never;
/** The node that an alias stands for. Any other node stands for itself. */
type Resolve = (node: unknown) => unknown;

/** The library would find an alias without its anchor too, but would not say where. */
function resolveAliases(document: Yaml.Document, refuse: Refuse): Resolve {
  const yaml = library();
  const anchors = new Map<string, Yaml.Node>();
  const targets = new Map<unknown, Yaml.Node>();
  yaml.visit(document, {
    Value(_, node) {
      if (node.anchor !== undefined) anchors.set(node.anchor, node);
    },
    Alias(_, node) {
      const reason = `no anchor &${node.source} stands before its alias`;
      const remedy = 'Define it first, or put a text that begins with * in quotes.';
      targets.set(node, anchors.get(node.source) ?? refuse(node, reason, remedy));
    },
  });
  return (node) => targets.get(node) ?? node;
}

/** Refuses what JSON cannot hold, and turns each key into its text and each integer into a number. */
function checkNodes(document: Yaml.Document, isForeign: boolean, resolve: Resolve, refuse: Refuse): void {
  const yaml = library();
  const isMerge = ({ key }: Yaml.Pair): boolean => yaml.isScalar(key) && isMergeKey(key);
  const isMergeable = (node: unknown): boolean =>
    yaml.isSeq(node) ? node.items.map(resolve).every(yaml.isMap) : yaml.isMap(node);
  yaml.visit(document, {
    Map(_, map) {
      const names = new Set<string>();
      for (const { key, value } of map.items) {
        if (!yaml.isScalar(key))
          return refuse(yaml.isNode(key) ? key : map, 'a key is not a text', 'Write a name before the colon.');
        if (isMergeKey(key)) {
          if (isMergeable(resolve(value))) continue;
          refuse(key, 'only mappings can be merged', 'Write an alias of a mapping after "<<".');
        }
        const name = key.source ?? String(key.value);
        if (FORBIDDEN_KEYS.includes(name)) refuse(key, 'this key is not allowed', 'Rename it.');
        if (names.has(name)) refuse(key, 'this key stands twice in one mapping', 'Remove one of the two.');
        names.add(name);
        key.value = name;
      }
      // The merged fields come first, wherever the merge key stands. Order can matter: an effects file treats its first
      // service specially.
      map.items.sort((a, b) => Number(isMerge(b)) - Number(isMerge(a)));
      return undefined;
    },
    Scalar(place, node) {
      if (place === 'key' && isMergeKey(node)) return;
      if (typeof node.value === 'bigint' && isForeign && !Number.isSafeInteger(Number(node.value)))
        node.value = String(node.value);
      if (!isExactInJson(node.value))
        refuse(node, 'JSON cannot hold this value exactly', 'Write it as a text, in quotes.');
      if (typeof node.value === 'bigint') node.value = Number(node.value);
    },
  });
}

/** The library gives the key `<<` a symbol as its value. */
const isMergeKey = ({ value }: Yaml.Scalar): boolean => typeof value === 'symbol';

function isExactInJson(value: unknown): boolean {
  if (typeof value === 'bigint') return Number.isFinite(Number(value)) && BigInt(Number(value)) === value;
  if (typeof value === 'string') return unicodeProblem(value) === undefined;
  return value === null || typeof value === 'boolean' || Number.isFinite(value);
}

/** Through aliases and merges, a small file can stand for a huge value, or for one that contains itself. */
function checkSize({ contents }: Yaml.Document, resolve: Resolve): void {
  const yaml = library();
  let values = 0;
  let characters = 0;
  const lengthOf = (node: unknown): number =>
    yaml.isScalar(node) && typeof node.value === 'string' ? node.value.length : 0;
  const count = (node: unknown, depth: number): void => {
    values += 1;
    characters += lengthOf(node);
    if (values > LIMITS.yamlValues || characters > LIMITS.documentBytes) {
      const reason = `With its aliases written out, the document has more than ${LIMITS.yamlValues} values or ${LIMITS.documentBytes} characters.`;
      throw new JsonRefusal({ pointer: '', reason, remedy: 'Use fewer aliases.' });
    }
    if (depth > LIMITS.nesting) throw new RangeError('The value is nested too deeply.');
    for (const item of yaml.isCollection(node) ? node.items : []) {
      if (yaml.isPair(item)) characters += lengthOf(item.key);
      count(resolve(yaml.isPair(item) ? item.value : item), depth + 1);
    }
  };
  count(contents, 0);
}

/** The node at a pointer, or the innermost one on the way there. */
function nodeAt({ contents }: Yaml.Document, pointer: string): Yaml.Node | null {
  const yaml = library();
  let node = contents;
  for (const name of pathOf(pointer)) {
    const child: unknown = yaml.isCollection(node) ? node.get(name, true) : undefined;
    if (!yaml.isNode(child)) break;
    node = child;
  }
  return node;
}
