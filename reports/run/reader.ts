/**
 * Parses and verifies the record of a run, one line at a time to limit memory. The caller passes the JSON value of each line to `read`, and
 * then calls `end`. The file may come from another machine, or from a process that was killed, so every error is reported with its line.
 *
 * A record is a header, then lines of `lineSchema`: a `unit` is finished work such as one case, and `about` is a fact of the run. A shard ends with the
 * conclusion `part`. `chain` verifies the digest of each unit, and `seal` the digest over all lines. Both must see the same bytes that `lines.ts` has
 * written.
 */

import * as z from 'zod';
import type { InputProblem } from '../../model/input.ts';
import { remarkSchema } from '../../properties/results/remarks/index.ts';
import { type Check, CONCLUSIONS, checkSchema, boundedString as text } from '../check.ts';
import { HEADER_SCHEMAS, hasUnitDigests, migratedUnit } from './migrations/versions.ts';
import {
  EVENTS_FORMAT,
  EVENTS_VERSION,
  type RunEnd,
  type RunFact,
  type RunHeader,
  type RunRecord,
  type RunUnit,
} from './record.ts';
import { RecordDigest, UnitDigestChain } from './seal.ts';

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

export type ReadRun =
  { readonly ok: true; readonly value: RunRecord } | { readonly ok: false; readonly problems: readonly InputProblem[] };

export class RunReader {
  private line = 0;
  private header: RunHeader | undefined;
  private readonly units = new Map<string, RunUnit>();
  private readonly about: RunFact[] = [];
  private readonly checks: Check[] = [];
  private finish: RunEnd | null = null;
  private problem: InputProblem | undefined;
  private readonly seal = new RecordDigest();
  private chain = new UnitDigestChain('');
  private interrupted = false;

  /** Whether the last line says that a person stopped the run. */
  get isInterrupted(): boolean {
    return this.interrupted;
  }

  /** Reads the value of one line. The digests are of the form in which a run writes it. Returns false after an error. */
  read(value: unknown): boolean {
    if (this.problem !== undefined) return false;
    this.line++;
    const line = JSON.stringify(value);
    if (this.header === undefined) {
      this.seal.add(line);
      this.chain = new UnitDigestChain(line);
      return this.readHeader(value);
    }
    if (this.finish !== null)
      return this.refuse('something follows the end of the run', 'restore the file as it was written');
    const result = lineSchema.safeParse(value);
    if (!result.success) return this.refuse(reasonOf(result.error), 'restore the file as it was written');
    if (result.data.event !== 'finished') this.seal.add(line);
    if (result.data.event === 'unit' && result.data.digest !== this.nextDigest(this.header, value as RunUnit))
      return this.refuse('this line, or one before it, was changed after it was written', 'do this run again');
    return this.add(this.header, result.data);
  }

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
    const schema = HEADER_SCHEMAS.get(version);
    if (schema === undefined)
      return this.refuse(
        `the record has version ${JSON.stringify(version)}, and this release reads versions 3 to ${EVENTS_VERSION}`,
        'read it with the release that wrote it, or a later one',
      );
    const result = schema.safeParse(value);
    if (!result.success) return this.refuse(reasonOf(result.error), 'restore the file as it was written');
    this.header = result.data;
    return true;
  }

  private nextDigest(header: RunHeader, { key, value }: RunUnit): string | undefined {
    return hasUnitDigests(header) ? this.chain.next(JSON.stringify({ event: 'unit', key, value })) : undefined;
  }

  private add(header: RunHeader, line: z.infer<typeof lineSchema>): boolean {
    this.interrupted = line.event === 'interrupted';
    switch (line.event) {
      case 'interrupted':
        return true;
      case 'unit':
        this.units.set(line.key, migratedUnit(header, { key: line.key, value: line.value }));
        return true;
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

function reasonOf({ issues: [first] }: z.ZodError): string {
  return first === undefined ? 'it does not fit the format' : `${first.path.join('.') || 'the line'}: ${first.message}`;
}
