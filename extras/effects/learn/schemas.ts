/**
 * Follows the `$ref` references of an OpenAPI document, and makes up a value for a schema, from which `openapi.ts` builds requests and responses. An example,
 * constant or default that the document states is preferred, and `leaves.ts` invents other numbers and strings. An `OpenApiNode` is any object of the document.
 */
import { isObject, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import { numberFor, textFor } from './leaves.ts';
import type { OpenApiNode } from './operations.ts';
import { APPLIED_STATE_WORDS, WRAPPER_FIELD } from './words.ts';

const MAX_DEPTH = 5;
const MAX_MEMBERS = 40;
/** One sample has at most this many objects, since schemas that refer to each other have more paths than anybody can follow. */
const MAX_OBJECTS = 100;

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export class Schemas {
  readonly unresolved: string[] = [];
  private readonly document: OpenApiNode;
  /** The schemas of the objects in the present sample. */
  private readonly expanded: OpenApiNode[] = [];
  private readonly countOfRequests: () => number;

  /** `countOfRequests` makes the UUIDs of two requests differ. */
  constructor(document: OpenApiNode, countOfRequests: () => number) {
    this.document = document;
    this.countOfRequests = countOfRequests;
  }

  /** Returns the content type of a body or a response, and the node with its schema and examples. */
  mediaOf(written: unknown): readonly [type: string, media: OpenApiNode | undefined] {
    const node = this.dereferenced(written);
    const content = this.dereferenced(node.content);
    const type = Object.keys(content).find((each) => each.includes('json')) ?? Object.keys(content)[0];
    return type === undefined
      ? ['', node.schema === undefined ? undefined : node]
      : [type, this.dereferenced(content[type])];
  }

  /**
   * Makes up a value for a schema, a parameter or a media type. A request has only the fields that it must have, if it names any. `above` has the enclosing
   * schemas.
   */
  sample(written: unknown, name: string, isRequest: boolean, above: readonly OpenApiNode[] = []): unknown {
    const node = this.dereferenced(written);
    if (above.length === 0) this.expanded.length = 0;
    /** A response is read down to the fields of its resource, so the objects that only wrap the resource do not count. */
    const depth = above.filter((each) => each.properties && (isRequest || !this.isEnvelope(each))).length;
    if (written === undefined || above.includes(node) || depth > (isRequest ? MAX_DEPTH : 1)) return undefined;
    const inner = (each: unknown, member = name) => this.sample(each, member, isRequest, [...above, node]);
    const [first] = Object.values(isObject(node.examples) ? node.examples : {});
    const example = node.example ?? (Array.isArray(node.examples) ? first : this.dereferenced(first).value);
    const words = listOf(node.enum);
    const stated =
      words.find((word) => !isRequest && APPLIED_STATE_WORDS.test(String(word))) ??
      example ??
      node.const ??
      node.default ??
      words[0];
    if (stated !== undefined) return JSON.parse(JSON.stringify(stated));
    const type = [node.type].flat().find((each) => each !== 'null');
    const required = listOf(node.required);
    if (node.properties !== undefined || node.allOf !== undefined) {
      if (this.expanded.push(node) > MAX_OBJECTS) return undefined;
      /** Further down, a kind of object that the sample has already is left out where it may be. */
      const isSpare = (member: string, each: unknown) =>
        above.some(({ properties }) => properties) &&
        !required.includes(member) &&
        this.expanded.includes(this.dereferenced(each));
      const members = Object.entries(this.dereferenced(node.properties))
        .filter(
          ([member, each]) =>
            !isRequest ||
            (this.dereferenced(each).readOnly !== true && (required.length === 0 || required.includes(member))),
        )
        .slice(0, isRequest ? MAX_MEMBERS : undefined)
        .map(([member, each]) => [member, isSpare(member, each) ? undefined : inner(each, member)]);
      const parts = listOf(node.allOf).map((each) => inner(each));
      return parts.find((each) => !isObject(each)) ?? Object.assign({}, ...parts, Object.fromEntries(members));
    }
    const choice = node.schema ?? listOf(node.oneOf ?? node.anyOf)[0];
    if (choice !== undefined) return inner(choice);
    if (type === 'array') {
      const item = inner(node.items);
      return item === undefined && above.filter(({ properties }) => properties).length > 1
        ? undefined
        : [item].filter((each) => each !== undefined);
    }
    if (type === 'integer' || type === 'number') return numberFor(node, name);
    if (type === 'object' || type === 'boolean') return type === 'object' ? {} : false;
    if (node.format === 'uuid') return `00000000-0000-4000-8000-${String(this.countOfRequests()).padStart(12, '0')}`;
    return textFor(node, name);
  }

  /** Whether the schema only wraps a resource: it has a field such as `data`, or only one field, such as `hold`. */
  private isEnvelope({ properties }: OpenApiNode): boolean {
    const fields = Object.keys(this.dereferenced(properties));
    return fields.length === 1 || fields.some((field) => WRAPPER_FIELD.test(field));
  }

  /** Follows local references. Whatever is no object counts as an empty one. */
  dereferenced(written: unknown, hops = 0): OpenApiNode {
    if (!isObject(written)) return {};
    const { $ref } = written;
    if (typeof $ref !== 'string') return written;
    const target = $ref.startsWith('#')
      ? valueAtJsonPointer(this.document, $ref.slice(1).replace(/%7B/gi, '{').replace(/%7D/gi, '}'))
      : undefined;
    if (target === undefined) this.unresolved.push($ref.replace(/^.*@|\?[^#]*/g, ''));
    return hops < MAX_DEPTH ? this.dereferenced(target, hops + 1) : {};
  }
}
