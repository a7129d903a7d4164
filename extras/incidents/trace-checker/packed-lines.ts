/**
 * The lines of a closed saga in a few bytes each, without loss. Sagas of one workflow have the same lines but for their
 * name, their numbers and a few identifiers. What lines have in common is kept once, as a template; a saga is a string
 * with the number of each line's template, the differences between its integers, and the texts that no template has.
 */

/**
 * `constant`: the template has the value. `named`: a text around the name of the saga. `integer` and `inline`: the packed
 * string has the value. `object` and `array` open a member that `end` closes.
 */
type Kind = 'constant' | 'named' | 'integer' | 'inline' | 'object' | 'array' | 'end';

/** One member of a template. Templates are the paths of a tree, so those that begin alike share their beginning. */
class Member {
  readonly parent: Member | undefined;
  readonly name: string;
  readonly kind: Kind;
  readonly value: unknown;
  /** Of `named`: the text after the name. `value` is the text before it. */
  readonly suffix: string;
  /** Of `integer`: where the previous value of a member with this name is remembered. */
  readonly slot: number;
  readonly next: Member[] = [];
  /** The number of the template that ends here, or 0. */
  template = 0;

  constructor(parent: Member | undefined, name: string, kind: Kind, value: unknown, suffix: string) {
    this.parent = parent;
    this.name = name;
    this.kind = kind;
    this.value = value;
    this.suffix = suffix;
    this.slot = [...name].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % SLOTS, 0);
  }
}

const SLOTS = 61;
/** Values at one place of a template. Further ones are likely to be identifiers, and are written inline. */
const MAX_VALUES = 32;
const MAX_MEMBERS = 1 << 14;
const MAX_CONSTANT_LENGTH = 256;
/** Twice a difference must be exact. */
const MAX_INTEGER = 2 ** 50;
/** In place of a template's number: the line follows as JSON. */
const AS_JSON = 0;

export class LinePacker<Line extends object> {
  private readonly root = new Member(undefined, '', 'object', undefined, '');
  private readonly templates: (readonly Member[])[] = [[]];
  private members = 0;
  private readonly previous = new Float64Array(SLOTS);
  /** Of the saga that is being packed or unpacked. */
  private saga = '';
  private codes: number[] = [];
  private packed = '';
  private at = 0;
  /** The members of the current line whose values go into the packed string, and those values. */
  private readonly holes: Member[] = [];
  private readonly values: unknown[] = [];
  private holeCount = 0;

  /** `lines` are JSON values. Members that are undefined are left out, as JSON does. */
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
      const { kind, slot } = this.holes[index] as Member;
      const value = this.values[index];
      if (kind === 'integer') {
        const difference = (value as number) - (this.previous[slot] as number);
        this.previous[slot] = value as number;
        this.writeNumber(difference < 0 ? -2 * difference - 1 : 2 * difference);
      } else this.writeJson(value);
    }
  }

  /** The end of the path for the members of `object`; undefined if the tree has no room for it. */
  private follow(from: Member, object: object): Member | undefined {
    let at: Member | undefined = from;
    for (const name in object) {
      const value = (object as Record<string, unknown>)[name];
      if (value === undefined) continue;
      if (typeof value === 'object' && value !== null) {
        const opened: Member | undefined = this.after(at, name, Array.isArray(value) ? 'array' : 'object');
        const last: Member | undefined = opened && this.follow(opened, value);
        at = last && this.after(last, '', 'end');
      } else at = this.afterScalar(at, name, value);
      if (at === undefined) return undefined;
    }
    return at;
  }

  private afterScalar(from: Member, name: string, value: unknown): Member | undefined {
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

  private hole(member: Member | undefined, value: unknown): Member | undefined {
    if (member === undefined) return undefined;
    this.holes[this.holeCount] = member;
    this.values[this.holeCount++] = value;
    return member;
  }

  private after(from: Member, name: string, kind: Kind): Member | undefined {
    for (const each of from.next) if (each.name === name && each.kind === kind) return each;
    return this.add(from, name, kind, undefined, '');
  }

  private add(from: Member, name: string, kind: Kind, value: unknown, suffix: string): Member | undefined {
    /** An assignment cannot make a member called `__proto__`. */
    if (this.members >= MAX_MEMBERS || from.next.length >= 2 * MAX_VALUES || name === '__proto__') return undefined;
    const member = new Member(from, name, kind, value, suffix);
    this.members++;
    from.next.push(member);
    return member;
  }

  private readLine(template: readonly Member[]): Line {
    let object: Record<string, unknown> = {};
    const outer: Record<string, unknown>[] = [];
    for (const member of template) {
      const { kind, name } = member;
      if (kind === 'end') object = outer.pop() ?? object;
      else if (kind === 'object' || kind === 'array') {
        const inner = kind === 'array' ? [] : {};
        object[name] = inner;
        outer.push(object);
        object = inner;
      } else object[name] = this.readScalar(member);
    }
    return object as Line;
  }

  private readScalar({ kind, value, suffix, slot }: Member): unknown {
    if (kind === 'constant') return value;
    if (kind === 'named') return `${value}${this.saga}${suffix}`;
    if (kind === 'inline') return this.readJson();
    const zigzag = this.readNumber();
    const integer = (this.previous[slot] as number) + (zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2);
    this.previous[slot] = integer;
    return integer;
  }

  /** Seven bits a character, the lowest first, so that the string needs one byte for each. */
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

function pathTo(last: Member): readonly Member[] {
  const path: Member[] = [];
  for (let each = last; each.parent !== undefined; each = each.parent) path.push(each);
  return path.reverse();
}
