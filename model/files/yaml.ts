/** Reads YAML 1.2 as the JSON value that it stands for, under the rules of strict JSON and with the line of each value. */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { LIMITS, type Parsed, parsed, pathOf, refused } from '../input.ts';
import { type JsonValue, unicodeProblem } from '../json/canonical-json.ts';
import { JsonRefusal, NAMES_OF_THE_LANGUAGE } from '../json/json-text.ts';

export interface YamlDocument {
  readonly value: JsonValue;
  /** The line of a value, by its JSON pointer. A value that is missing has the line of the one that should contain it. */
  readonly lineOf: (pointer: string) => number;
}

export interface YamlOptions {
  /** Another tool owns the file. So its tags are passed over, and an integer that JSON cannot hold is read as a text. */
  readonly isForeign?: boolean;
}

/** `checkNodes` finds duplicate keys; the library would need quadratic time for that. */
const OPTIONS = {
  schema: 'core',
  merge: true,
  stringKeys: true,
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
    checkNodes(document, isForeign, lineAt);
    const value = writtenOut(document.toJS({ maxAliasCount: -1 }));
    return parsed({ value, lineOf: (pointer) => lineAt(nodeAt(document, pointer)) });
  } catch (error) {
    if (error instanceof JsonRefusal) return { ok: false, problems: [error.problem] };
    if (error instanceof RangeError) return TOO_DEEP;
    return refused('', `${(error as Error).message}.`, 'Correct the anchors, the aliases and the merges of the YAML.');
  }
}

const TOO_DEEP: Parsed<never> = refused(
  '',
  `The YAML is nested deeper than ${LIMITS.nesting} levels.`,
  'Flatten the document; an alias may not contain itself.',
);

/** Refuses what JSON cannot hold, and turns each integer into a number. */
function checkNodes(document: Yaml.Document, isForeign: boolean, lineAt: (node: Yaml.Node) => number): void {
  const yaml = library();
  const refuse = (node: Yaml.Node, reason: string, remedy: string): never => {
    throw new JsonRefusal({ pointer: '', reason: `line ${lineAt(node)}: ${reason}.`, remedy });
  };
  yaml.visit(document, {
    Map(_, { items }) {
      const names = new Set<unknown>();
      for (const key of items.map((item) => item.key).filter((each) => yaml.isScalar(each))) {
        const name = String(key.value);
        if (NAMES_OF_THE_LANGUAGE.includes(name)) refuse(key, 'this key is not allowed', 'Rename it.');
        if (names.has(name)) refuse(key, 'this key stands twice in one mapping', 'Remove one of the two.');
        // The merge key may stand several times.
        if (name !== '<<') names.add(name);
      }
    },
    Scalar(_, node) {
      if (typeof node.value === 'bigint' && isForeign && !Number.isSafeInteger(Number(node.value)))
        node.value = String(node.value);
      if (!isExactInJson(node.value))
        refuse(node, 'JSON cannot hold this value exactly', 'Write it as a text, in quotes.');
      if (typeof node.value === 'bigint') node.value = Number(node.value);
    },
  });
}

function isExactInJson(value: unknown): boolean {
  if (typeof value === 'bigint') return Number.isFinite(Number(value)) && BigInt(Number(value)) === value;
  if (typeof value === 'string') return unicodeProblem(value) === undefined;
  return value === null || typeof value === 'boolean' || Number.isFinite(value);
}

/**
 * The library gives all aliases of an anchor the same object. So a small file can stand for a huge value, or for one
 * that contains itself. This copies the value within the limits.
 */
function writtenOut(shared: unknown): JsonValue {
  let values = 0;
  let characters = 0;
  const copy = (value: unknown, depth: number): JsonValue => {
    values += 1;
    if (typeof value === 'string') characters += value.length;
    if (values > LIMITS.yamlValues || characters > LIMITS.documentBytes) {
      const reason = `With its aliases written out, the document has more than ${LIMITS.yamlValues} values or ${LIMITS.documentBytes} characters.`;
      throw new JsonRefusal({ pointer: '', reason, remedy: 'Use fewer aliases.' });
    }
    if (depth > LIMITS.nesting) throw new RangeError('The value is nested too deeply.');
    if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
    if (typeof value !== 'object' || value === null) return value as JsonValue;
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, copy(member, depth + 1)]));
  };
  return copy(shared, 0);
}

/** The node at a pointer, or the innermost one on the way there. */
function nodeAt({ contents }: Yaml.Document, pointer: string): Yaml.Node | null {
  const yaml = library();
  let node = contents;
  for (const name of pathOf(pointer)) {
    const member: unknown = yaml.isCollection(node) ? node.get(name, true) : undefined;
    if (!yaml.isNode(member)) break;
    node = member;
  }
  return node;
}
