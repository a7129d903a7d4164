/**
 * Tells `reader.ts` how to read each version of the format of records. Every header and unit is converted to the newest form, so no other code
 * sees an old version. The header of a version 3 record keeps the mark `migratedFrom: 3`.
 */
import * as z from 'zod';
import { headerSchema } from '../header-schema.ts';
import { EVENTS_VERSION, type RunHeader, type RunUnit } from '../record.ts';
import { headerFrom3, unitFrom3 } from './events-3.ts';

const header4Schema = headerSchema.omit({ program: true, code: true, isGated: true }).extend({ version: z.literal(4) });

/** Only release 0.1.0 wrote version 3. Its units have no digests, so no later release may claim that version. */
const header3Schema = header4Schema
  .omit({ job: true, folder: true, build: true, test: true })
  .extend({ version: z.literal(3), release: z.literal('0.1.0') });

const withoutFormat = <Header extends { format: unknown; version: unknown }>({
  format: _,
  version: __,
  ...header
}: Header): Omit<Header, 'format' | 'version'> => header;

/** For each version, the schema that reads its first line as a header of the newest. */
export const HEADER_SCHEMAS: ReadonlyMap<unknown, z.ZodType<RunHeader>> = new Map<unknown, z.ZodType<RunHeader>>([
  [3, header3Schema.transform((header) => headerFrom3(withoutFormat(header)))],
  [4, header4Schema.transform(withoutFormat)],
  [EVENTS_VERSION, headerSchema.transform(withoutFormat)],
]);

export const hasUnitDigests = ({ migratedFrom }: RunHeader): boolean => migratedFrom !== 3;

export const migratedUnit = ({ migratedFrom }: RunHeader, unit: RunUnit): RunUnit =>
  migratedFrom === 3 ? unitFrom3(unit) : unit;

/** Two builds call themselves 0.1.0; the version of their records tells them apart. */
export const releaseOf = ({ release, migratedFrom }: RunHeader): string =>
  migratedFrom === 3 ? `${release} (events version 3)` : release;
