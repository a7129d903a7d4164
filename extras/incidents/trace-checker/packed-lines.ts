/**
 * `LinePacker` compresses the lines of a closed saga to a few bytes each, without loss, so that very many sagas fit into memory. Sagas of
 * one workflow have the same lines, except for their name, their numbers and a few identifiers. What lines have in common is kept once, as
 * a *template*. A packed saga is a string that has, for each line, the number of its template, the differences of its integers from the
 * previous ones, and the values that no template has. Only the packer that has made such a string can unpack it.
 */

/**
 * The kind says where a field's value is. The template has that of a `constant`, and for `named` the text around the saga's name. The
 * packed string has that of an `integer` or `inline`. `object` and `array` open a nested value, which `end` closes.
 */
type Kind = 'constant' | 'named' | 'integer' | 'inline' | 'object' | 'array' | 'end';

/** A node is one field of a template. Templates are the paths of a tree, so those that begin alike share their first nodes. */
class TemplateNode {
  readonly parent: TemplateNode | undefined;
  readonly name: string;
  readonly kind: Kind;
  readonly value: unknown;
  /** For the kind `named`, this is the text after the saga's name, and `value` is the text before it. */
  readonly suffix: string;
  /** For the kind `integer`, this is the index in `previous` of the last value of a field with this name. */
  readonly slot: number;
  readonly next: TemplateNode[] = [];
  /** This is the number of the template that ends here, or 0. */
  template = 0;

  constructor(parent: TemplateNode | undefined, name: string, kind: Kind, value: unknown, suffix: string) {
    this.parent = parent;
    this.name = name;
    this.kind = kind;
    this.value = value;
    this.suffix = suffix;
    this.slot = [...name].reduce((hash, character) => (hash * 31 + character.charCodeAt(0)) % SLOTS, 0);
  }
}

/** The names of integer fields are hashed into so many slots. A collision only makes the differences larger. */
const SLOTS = 61;
/** A node has at most so many different successors with fixed values. Further values are likely to be identifiers, and are written inline. */
const MAX_VALUES = 32;
const MAX_NODES = 1 << 14;
const MAX_CONSTANT_LENGTH = 256;
/** Twice the difference of two such integers is still exact. */
const MAX_INTEGER = 2 ** 50;
/** This takes the place of a template's number if the line follows as JSON. */
const AS_JSON = 0;

export class LinePacker<Line extends object> {
  private readonly root = new TemplateNode(undefined, '', 'object', undefined, '');
  private readonly templates: (readonly TemplateNode[])[] = [[]];
  private nodeCount = 0;
  private readonly previous = new Float64Array(SLOTS);
  /** These four fields belong to the saga that is being packed or unpacked. */
  private saga = '';
  private codes: number[] = [];
  private packed = '';
  private at = 0;
  /** These are the nodes of the current line whose values go into the packed string, and those values. Only the first `holeCount` are valid. */
  private readonly holes: TemplateNode[] = [];
  private readonly values: unknown[] = [];
  private holeCount = 0;

  /** `lines` are JSON values. Fields that are undefined are left out, as in JSON. */
  pack(saga: string, lines: readonly Line[]): string {
    this.saga = saga;
    this.codes = [];
    this.previous.fill(0);
    for (const line of lines) this.writeLine(line);
    const pieces: string[] = [];
    for (let from = 0; from < this.codes.length; from += 4096)
      pieces.push(String.fromCharCode(...this.codes.slice(from, from + 4096)));
    return pieces.join('');
  }

  unpack(saga: string, packed: string): Line[] {
    this.saga = saga;
    this.packed = packed;
    this.at = 0;
    this.previous.fill(0);
    const lines: Line[] = [];
    while (this.at < packed.length) {
      const template = this.readNumber();
      lines.push(template === AS_JSON ? this.readJson() : this.readLine(this.templates[template] ?? []));
    }
    return lines;
  }

  private writeLine(line: Line): void {
    this.holeCount = 0;
    const last = this.follow(this.root, line);
    if (last === undefined) {
      this.writeNumber(AS_JSON);
      this.writeJson(line);
      return;
    }
    if (last.template === 0) last.template = this.templates.push(pathTo(last)) - 1;
    this.writeNumber(last.template);
    for (let index = 0; index < this.holeCount; index++) {
      const { kind, slot } = this.holes[index] as TemplateNode;
      const value = this.values[index];
      if (kind === 'integer') {
        const difference = (value as number) - (this.previous[slot] as number);
        this.previous[slot] = value as number;
        /** The zigzag encoding maps 0, -1, 1, -2 to 0, 1, 2, 3, so that a small difference of either sign is short. */
        this.writeNumber(difference < 0 ? -2 * difference - 1 : 2 * difference);
      } else this.writeJson(value);
    }
  }

  /** Follows or extends the tree along the fields of `object`, and returns the last node. The result is undefined if the tree has no room. */
  private follow(from: TemplateNode, object: object): TemplateNode | undefined {
    let at: TemplateNode | undefined = from;
    for (const name in object) {
      const value = (object as Record<string, unknown>)[name];
      if (value === undefined) continue;
      if (typeof value === 'object' && value !== null) {
        const opened: TemplateNode | undefined = this.after(at, name, Array.isArray(value) ? 'array' : 'object');
        const last: TemplateNode | undefined = opened && this.follow(opened, value);
        at = last && this.after(last, '', 'end');
      } else at = this.afterScalar(at, name, value);
      if (at === undefined) return undefined;
    }
    return at;
  }

  private afterScalar(from: TemplateNode, name: string, value: unknown): TemplateNode | undefined {
    if (typeof value === 'number' && Number.isInteger(value) && value > 0 && value < MAX_INTEGER)
      return this.hole(this.after(from, name, 'integer'), value);
    const { saga } = this;
    for (const each of from.next) {
      if (each.name !== name) continue;
      if (each.kind === 'constant' && each.value === value) return each;
      if (each.kind === 'named' && value === `${each.value}${saga}${each.suffix}`) return each;
    }
    const text = typeof value === 'string' ? value : '';
    if (from.next.length >= MAX_VALUES || text.length > MAX_CONSTANT_LENGTH)
      return this.hole(this.after(from, name, 'inline'), value);
    const start = text === '' ? -1 : text.indexOf(saga);
    if (start === -1) return this.add(from, name, 'constant', value, '');
    return this.add(from, name, 'named', text.slice(0, start), text.slice(start + saga.length));
  }

  private hole(node: TemplateNode | undefined, value: unknown): TemplateNode | undefined {
    if (node === undefined) return undefined;
    this.holes[this.holeCount] = node;
    this.values[this.holeCount++] = value;
    return node;
  }

  private after(from: TemplateNode, name: string, kind: Kind): TemplateNode | undefined {
    for (const each of from.next) if (each.name === name && each.kind === kind) return each;
    return this.add(from, name, kind, undefined, '');
  }

  private add(from: TemplateNode, name: string, kind: Kind, value: unknown, suffix: string): TemplateNode | undefined {
    /** An assignment cannot make a field called `__proto__`. */
    if (this.nodeCount >= MAX_NODES || from.next.length >= 2 * MAX_VALUES || name === '__proto__') return undefined;
    const node = new TemplateNode(from, name, kind, value, suffix);
    this.nodeCount++;
    from.next.push(node);
    return node;
  }

  private readLine(template: readonly TemplateNode[]): Line {
    let object: Record<string, unknown> = {};
    const outer: Record<string, unknown>[] = [];
    for (const node of template) {
      const { kind, name } = node;
      if (kind === 'end') object = outer.pop() ?? object;
      else if (kind === 'object' || kind === 'array') {
        const inner = kind === 'array' ? [] : {};
        object[name] = inner;
        outer.push(object);
        object = inner;
      } else object[name] = this.readScalar(node);
    }
    return object as Line;
  }

  private readScalar({ kind, value, suffix, slot }: TemplateNode): unknown {
    if (kind === 'constant') return value;
    if (kind === 'named') return `${value}${this.saga}${suffix}`;
    if (kind === 'inline') return this.readJson();
    const zigzag = this.readNumber();
    const integer = (this.previous[slot] as number) + (zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2);
    this.previous[slot] = integer;
    return integer;
  }

  /** Writes seven bits into each character, the lowest first, so that each character needs only one byte. The eighth bit says that more follow. */
  private writeNumber(number: number): void {
    let rest = number;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.codes.push(128 + (rest % 128));
    this.codes.push(rest | 0);
  }

  private readNumber(): number {
    let number = 0;
    for (let weight = 1; ; weight *= 128) {
      const code = this.packed.charCodeAt(this.at++);
      number += (code & 127) * weight;
      if (!(code >= 128)) return number;
    }
  }

  private writeJson(value: unknown): void {
    const text = JSON.stringify(value);
    this.writeNumber(text.length);
    for (let index = 0; index < text.length; index++) this.codes.push(text.charCodeAt(index));
  }

  private readJson<Value>(): Value {
    const length = this.readNumber();
    this.at += length;
    return JSON.parse(this.packed.slice(this.at - length, this.at));
  }
}

function pathTo(last: TemplateNode): readonly TemplateNode[] {
  const path: TemplateNode[] = [];
  for (let each = last; each.parent !== undefined; each = each.parent) path.push(each);
  return path.reverse();
}
