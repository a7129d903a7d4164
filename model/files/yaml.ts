/** Reads YAML 1.2 as the JSON value that it stands for, under the rules of the JSON scanner and with the line of each value. */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { LIMITS, type Parsed, parsed, pointerOf, refused } from '../input.ts';
import { type JsonObject, type JsonValue, unicodeProblem } from '../json/canonical-json.ts';
import { JsonRefusal, NAMES_OF_THE_LANGUAGE } from '../json/json-scanner.ts';

export interface YamlDocument {
  readonly value: JsonValue;
  /** The line of each value, by its JSON pointer. */
  readonly lines: ReadonlyMap<string, number>;
}

export interface YamlOptions {
  /** Another tool owns the file. So its tags are passed over, and an integer that JSON cannot hold is read as a text. */
  readonly isForeign?: boolean;
}

export function parseYaml(text: string, { isForeign = false }: YamlOptions = {}): Parsed<YamlDocument> {
  /** Loaded here, because most commands never see YAML. */
  const yaml: typeof Yaml = createRequire(import.meta.url)('yaml');
  const lineCounter = new yaml.LineCounter();
  /** The converter finds duplicate keys; the library would need quadratic time for that. */
  const options = { lineCounter, uniqueKeys: false, intAsBigInt: true, prettyErrors: false, schema: 'core' };
  try {
    const { contents, errors, warnings } = yaml.parseDocument(text, options);
    const [error] = [...errors, ...warnings.filter(({ code }) => !isForeign || code !== 'TAG_RESOLVE_FAILED')];
    if (error !== undefined) {
      if (error.code === 'RESOURCE_EXHAUSTION') throw new RangeError(error.message);
      const { line, col } = lineCounter.linePos(error.pos[0]);
      const what = error.code === 'MULTIPLE_DOCS' ? 'a second document begins' : error.message.slice(0, 200);
      return refused('', `line ${line}, column ${col}: ${what}.`, 'Correct the YAML at this place.');
    }
    if (isForeign)
      yaml.visit(contents, {
        Scalar(_, node) {
          if (typeof node.value === 'bigint' && !Number.isSafeInteger(Number(node.value)))
            node.value = String(node.value);
        },
      });
    const converter = new Converter(yaml, lineCounter);
    return parsed({ value: converter.value(contents, []), lines: converter.lines });
  } catch (error) {
    if (error instanceof JsonRefusal) return { ok: false, problems: [error.problem] };
    if (!(error instanceof RangeError)) throw error;
    return refused('', `The YAML is nested deeper than ${LIMITS.nesting} levels.`, 'Flatten the document.');
  }
}

type Path = readonly (string | number)[];

class Converter {
  readonly lines = new Map<string, number>();
  private readonly yaml: typeof Yaml;
  private readonly counter: Yaml.LineCounter;
  private readonly anchors = new Map<string, Yaml.Node>();
  /** What each alias meant where it stands, since an anchor may be defined again. */
  private readonly targets = new Map<Yaml.Alias, Yaml.Node>();
  private readonly seen = new Set<Yaml.Node>();
  /** These count the values and characters produced so far, since aliases can blow a small file up to a huge value. */
  private values = 0;
  private characters = 0;
  private depth = 0;

  constructor(yaml: typeof Yaml, counter: Yaml.LineCounter) {
    this.yaml = yaml;
    this.counter = counter;
  }

  value(node: unknown, path: Path): JsonValue {
    if (!this.yaml.isNode(node)) return null;
    this.values += 1;
    if (this.values > LIMITS.yamlValues || this.characters > LIMITS.documentBytes)
      this.refuse(
        node,
        [],
        `with its aliases written out, the document has more than ${LIMITS.yamlValues} values or ${LIMITS.documentBytes} characters`,
        'Use fewer aliases.',
      );
    if (this.depth > LIMITS.nesting)
      this.refuse(
        node,
        path,
        `nested deeper than ${LIMITS.nesting} levels`,
        'Flatten the document; an alias may not contain itself.',
      );
    if (!this.seen.has(node)) {
      this.seen.add(node);
      this.lines.set(pointerOf(path), this.lineOf(node));
      if (node.anchor !== undefined) this.anchors.set(node.anchor, node);
    }
    this.depth += 1;
    const value = this.converted(node, path);
    this.depth -= 1;
    return value;
  }

  private converted(node: Yaml.Node, path: Path): JsonValue {
    if (this.yaml.isSeq(node)) return node.items.map((item, index) => this.value(item, [...path, index]));
    if (this.yaml.isMap(node)) return this.object(node, path);
    if (this.yaml.isScalar(node)) return this.scalar(node, path);
    const target = this.targets.get(node) ?? this.anchors.get(node.source);
    if (target === undefined)
      this.refuse(node, path, `no anchor &${node.source} stands before its alias`, 'Define it first.');
    this.targets.set(node, target);
    return this.value(target, path);
  }

  private object(node: Yaml.YAMLMap, path: Path): JsonObject {
    const members: Record<string, JsonValue> = {};
    let merged: JsonObject = {};
    for (const { key, value } of node.items) {
      if (!this.yaml.isScalar(key)) this.refuse(node, path, 'a key is not a text', 'Write a name before the colon.');
      const name = key.source ?? String(key.value);
      const at = [...path, name];
      // An unquoted `<<` is the merge key of YAML, which copies the fields of other mappings into this one.
      if (name === '<<' && key.type === 'PLAIN') {
        for (const source of [this.value(value, at)].flat()) {
          if (typeof source !== 'object' || source === null || Array.isArray(source))
            this.refuse(key, path, 'only mappings can be merged', 'Write an alias of a mapping after "<<".');
          merged = { ...(source as JsonObject), ...merged };
        }
        continue;
      }
      // Those names are keys such as `__proto__`, which have a meaning for JavaScript objects.
      if (NAMES_OF_THE_LANGUAGE.includes(name) || unicodeProblem(name) !== undefined)
        this.refuse(key, at, 'this key is not allowed', 'Rename it.');
      if (Object.hasOwn(members, name))
        this.refuse(key, at, 'this key stands twice in one mapping', 'Remove one of the two.');
      this.characters += name.length;
      members[name] = this.value(value, at);
    }
    return { ...merged, ...members };
  }

  private scalar(node: Yaml.Scalar, path: Path): JsonValue {
    const { value } = node;
    if (value === null || typeof value === 'boolean' || (typeof value === 'number' && Number.isFinite(value)))
      return value;
    if (typeof value === 'bigint' && Number.isFinite(Number(value)) && BigInt(Number(value)) === value)
      return Number(value);
    if (typeof value !== 'string' || unicodeProblem(value) !== undefined)
      this.refuse(node, path, 'JSON cannot hold this value exactly', 'Write it as a text, in quotes.');
    this.characters += value.length;
    return value;
  }

  private lineOf(node: Yaml.Node): number {
    return this.counter.linePos(node.range?.[0] ?? 0).line;
  }

  private refuse(node: Yaml.Node, path: Path, reason: string, remedy: string): never {
    throw new JsonRefusal({ pointer: pointerOf(path), reason: `line ${this.lineOf(node)}: ${reason}.`, remedy });
  }
}
