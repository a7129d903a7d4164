/**
 * Reads test/conformance/hooks/one-verdict/table.json, for its tests and for the table in docs/generated/hooks-checks.md. The same bugs are planted in one
 * wallet whose money lies in different places, such as PostgreSQL or Redis. Each place is a `WalletRoute` and a column, and a cell says how the suite for hooks
 * fares on that bug there.
 */
import { readFileSync } from 'node:fs';
import * as z from 'zod';

export const ROUTE_NAMES = {
  postgres: 'PostgreSQL',
  sqlite: 'SQLite',
  service: 'Own service',
  grpc: 'gRPC service',
  inside: 'Inside the service',
  card: 'Card',
  seats: 'Seats',
  provider: 'Test provider',
  redis: 'Redis',
  mongodb: 'MongoDB',
} as const;

export type WalletRoute = keyof typeof ROUTE_NAMES;
export const ROUTES = Object.keys(ROUTE_NAMES) as WalletRoute[];

const text = z.string().min(1);
const route = z.enum(ROUTES);
/** How the hooks are given to the suite. */
const form = z.enum(['function', 'module']);
const design = { description: text, replicas: z.int().optional() };

const cell = z.union([
  /** The case fails, and the code and the circumstances of that failure match the pattern `reason`. */
  z.strictObject({ form, case: text, reason: text }),
  /** The suite cannot reach the bug. The case passes, and a line under `Not tested` has these words. */
  z.strictObject({ form, case: text, notTested: text }),
  /** Why the bug cannot exist on the route. */
  z.strictObject({ impossible: text }),
]);

export const verdictTableSchema = z.strictObject({
  /** `routes` must have a cell for every route, since zod demands all keys of an enum. */
  bugs: z.record(text, z.strictObject({ ...design, routes: z.record(route, cell) })),
  /** Correct wallets, which must pass on each of their routes. */
  rightDesigns: z.record(text, z.strictObject({ ...design, form, routes: z.array(route) })),
});

export type Form = z.infer<typeof form>;
export type VerdictTable = z.infer<typeof verdictTableSchema>;

export const readVerdictTable = (file: string | URL): VerdictTable =>
  verdictTableSchema.parse(JSON.parse(readFileSync(file, 'utf8')));

function textOf(verdict: z.infer<typeof cell>): string {
  if ('impossible' in verdict) return verdict.impossible;
  if ('notTested' in verdict) return '**not tested**';
  const name = `\`${verdict.case.replace(/^hooks-/, '')}\``;
  return verdict.form === 'module' ? `${name} (module)` : name;
}

export const rowsOfBugs = (file: string): (readonly [name: string, ...cells: string[]])[] =>
  Object.entries(readVerdictTable(file).bugs).map(([name, { description, routes }]) => [
    name,
    description,
    ...ROUTES.map((each) => textOf(routes[each])),
  ]);
