/**
 * Reads a RUN. Its file may come from another machine, or from a process that was killed while it wrote a line. An
 * incomplete last line is ignored; every other error is reported with its line. It reads line by line to limit memory.
 */

import * as z from 'zod';
import type { InputProblem } from '../../model/input.ts';
import { remarkSchema } from '../../properties/results/remarks/index.ts';
import { testFormSchema } from '../../properties/results/test-form.ts';
import { type Check, CONCLUSIONS, checkSchema, recordText as text } from '../check.ts';
import { headerFrom3, unitFrom3 } from './events-3.ts';
import { BUILDS, MAX_CHANGES } from './identity.ts';
import {
  EVENTS_FORMAT,
  EVENTS_VERSION,
  type Named,
  type RunEnd,
  type RunHeader,
  type RunRecord,
  type RunUnit,
} from './record.ts';
import { Chain, Seal } from './seal.ts';

export const KINDS = [
  'main',
  'campaign',
  'lint',
  'mutations',
  'trace',
  'replay',
  'verification',
  'conformance',
  'comparison',
  'matrix',
  'findings',
  'proof',
  'command',
] as const;

/** These are given to git as arguments. */
const objectId = z.string().regex(/^[\da-f]{40,64}$/);
const changeSchema = z.strictObject({ path: text, digest: z.string().regex(/^\w{1,64}$/) });
const codeSchema = z.strictObject({
  commit: objectId.nullable(),
  tree: objectId.nullable(),
  changes: z.array(changeSchema).max(MAX_CHANGES),
});

const headerSchema = z.strictObject({
  format: z.literal(EVENTS_FORMAT),
  version: z.literal(EVENTS_VERSION),
  kind: z.enum(KINDS),
  release: text,
  job: z.strictObject({ pipeline: text, name: text }).nullable(),
  folder: text.optional(),
  artifact: text.nullable(),
  files: z.array(z.strictObject({ path: text, digest: text })).max(10_000),
  program: z.array(text).max(10_000).optional(),
  build: z.enum(BUILDS),
  code: codeSchema.optional(),
  isGated: z.literal(true).optional(),
  plan: z.json(),
  test: testFormSchema.optional(),
  shard: z
    .strictObject({ index: z.int().min(1).max(10_000), of: z.int().min(1).max(10_000) })
    .refine(({ index, of }) => index <= of, 'no such shard')
    .nullable(),
});

const header4Schema = headerSchema.omit({ program: true, code: true, isGated: true }).extend({ version: z.literal(4) });

/** Only release 0.1.0 wrote version 3. Its units have no digests, so no later release may claim that version. */
const header3Schema = header4Schema
  .omit({ job: true, folder: true, build: true, test: true })
  .extend({ version: z.literal(3), release: z.literal('0.1.0') });

const lineSchema = z.discriminatedUnion('event', [
  z.strictObject({ event: z.literal('unit'), key: text, value: z.json(), digest: text.optional() }),
  z.strictObject({ event: z.literal('interrupted') }),
  z.strictObject({ event: z.literal('about'), name: text, value: z.union([text, z.number()]) }),
  z.strictObject({ event: z.literal('check'), ...checkSchema.shape }),
  z.strictObject({
    event: z.literal('finished'),
    conclusion: z.enum([...CONCLUSIONS, 'part']),
    exitCode: z.int().min(0).max(255),
    checks: z.int().min(0),
    remarks: z.array(remarkSchema).max(10_000).optional(),
    digest: text,
  }),
]);

/** A plan contains documents, whose own limit is 64. */
const DEEPEST = 128;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];
const [OPEN_BRACKET, CLOSE_BRACKET, OPEN_BRACE, CLOSE_BRACE] = [0x5b, 0x5d, 0x7b, 0x7d];

export type ReadRun =
  | { readonly ok: true; readonly value: RunRecord }
  | { readonly ok: false; readonly problems: readonly InputProblem[] };

export class RunReader {
  private line = 0;
  private header: RunHeader | undefined;
  private readonly units = new Map<string, RunUnit>();
  private readonly about: Named[] = [];
  private readonly checks: Check[] = [];
  private finish: RunEnd | null = null;
  private problem: InputProblem | undefined;
  private readonly seal = new Seal();
  private chain = new Chain('');
  private interrupted = false;

  /** The digest of the last unit, after which a killed run continues. */
  get lastDigest(): string {
    return this.chain.last;
  }

  /** Whether the last line says that a person stopped the run. */
  get isInterrupted(): boolean {
    return this.interrupted;
  }

  /** Reads one line without its line break. Returns false after an error. */
  read(line: string): boolean {
    if (this.problem !== undefined) return false;
    this.line++;
    if (isDeeper(line, DEEPEST))
      return this.refuse(`it is nested more than ${DEEPEST} levels deep`, 'give the events file of a run');
    const value = parsedLine(line);
    if (value === undefined) return this.refuse('this is not JSON', 'restore the file as it was written');
    if (this.header === undefined) {
      this.seal.add(line);
      this.chain = new Chain(line);
      return this.readHeader(value);
    }
    if (this.finish !== null)
      return this.refuse('something follows the end of the run', 'restore the file as it was written');
    const result = lineSchema.safeParse(value);
    if (!result.success) return this.refuse(reasonOf(result.error), 'restore the file as it was written');
    if (result.data.event !== 'finished') this.seal.add(line);
    if (result.data.event === 'unit' && !this.continues(value as RunUnit, result.data.digest))
      return this.refuse('this line, or one before it, was changed after it was written', 'do this run again');
    return this.take(result.data);
  }

  /** Text after the last line break is ignored, because the process died while it wrote that line. */
  end(): ReadRun {
    if (this.problem === undefined && this.header === undefined)
      this.refuse('the file is empty', 'give the events file of a run');
    if (this.problem !== undefined || this.header === undefined)
      return { ok: false, problems: this.problem === undefined ? [] : [this.problem] };
    const { header, about, checks, finish } = this;
    return { ok: true, value: { header, units: [...this.units.values()], about, checks, end: finish } };
  }

  private readHeader(value: unknown): boolean {
    const { format, version } = (typeof value === 'object' && value !== null ? value : {}) as Readonly<
      Record<string, unknown>
    >;
    if (format !== EVENTS_FORMAT)
      return this.refuse(
        'this is not the events file of a run',
        'give a file from .finality/runs, or one that --events wrote',
      );
    const schema = [header3Schema, header4Schema, headerSchema].find(({ shape }) => shape.version.value === version);
    if (schema === undefined)
      return this.refuse(
        `the record has version ${JSON.stringify(version)}, and this release reads versions 3 to ${EVENTS_VERSION}`,
        'read it with the release that wrote it, or a later one',
      );
    const result = schema.safeParse(value);
    if (!result.success) return this.refuse(reasonOf(result.error), 'restore the file as it was written');
    const { format: _, version: __, ...header } = result.data;
    if (!('job' in header)) this.header = headerFrom3(header);
    else this.header = version === 4 ? { ...header, migratedFrom: 4 } : header;
    return true;
  }

  private continues({ key, value }: RunUnit, digest: string | undefined): boolean {
    if (this.header?.migratedFrom === 3) return digest === undefined;
    return digest === this.chain.next(JSON.stringify({ event: 'unit', key, value }));
  }

  private take(line: z.infer<typeof lineSchema>): boolean {
    this.interrupted = line.event === 'interrupted';
    switch (line.event) {
      case 'interrupted':
        return true;
      case 'unit': {
        const unit = { key: line.key, value: line.value };
        this.units.set(line.key, this.header?.migratedFrom === 3 ? unitFrom3(unit) : unit);
        return true;
      }
      case 'about':
        this.about.push({ name: line.name, value: line.value });
        return true;
      case 'check': {
        const { event, ...check } = line;
        this.checks.push(check);
        return true;
      }
      case 'finished':
        if (line.checks !== this.checks.length)
          return this.refuse(
            `${line.checks} checks were made, and ${this.checks.length} are in the file`,
            'restore the file as it was written',
          );
        return this.readEnd(line);
    }
  }

  private readEnd(line: z.infer<typeof lineSchema> & { event: 'finished' }): boolean {
    const { event, conclusion, exitCode, checks, remarks, digest } = line;
    this.seal.add(JSON.stringify({ event, conclusion, exitCode, checks, remarks }));
    if (digest !== this.seal.digest())
      return this.refuse('the file was changed after the run', 'restore it as it was written, or run it again');
    this.finish = { conclusion, exitCode, ...(remarks && { remarks }) };
    return true;
  }

  private refuse(reason: string, remedy: string): false {
    this.problem = { pointer: this.line === 0 ? '' : `line ${this.line}`, reason, remedy };
    return false;
  }
}

/** Refuses deep nesting, which would overflow the stack of later JSON readers. */
function isDeeper(line: string, most: number): boolean {
  let depth = 0;
  let isText = false;
  for (let at = 0; at < line.length; at++) {
    const character = line.charCodeAt(at);
    if (isText) {
      if (character === BACKSLASH) at++;
      else if (character === QUOTE) isText = false;
    } else if (character === QUOTE) isText = true;
    else if (character === OPEN_BRACKET || character === OPEN_BRACE) {
      if (++depth > most) return true;
    } else if (character === CLOSE_BRACKET || character === CLOSE_BRACE) depth--;
  }
  return false;
}

function parsedLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function reasonOf({ issues: [first] }: z.ZodError): string {
  return first === undefined ? 'it does not fit the format' : `${first.path.join('.') || 'the line'}: ${first.message}`;
}
