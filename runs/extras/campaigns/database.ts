/**
 * A PostgreSQL database as a person names it. Its URL may hold a password, so it is never shown: what is said of the database is the name
 * that is made here, and its errors come out as a reason and a remedy.
 */
import pg from 'pg';
import type * as z from 'zod';
import { isLoopback, SILENT_ON_TLS } from '../../../conformance/io/address.ts';
import { type InputProblem, type Parsed, parsed, refused } from '../../../model/input.ts';
import { EXIT, type ExitCode } from '../../exit-code.ts';
import { systemReason } from '../../files.ts';
import { InputError } from '../../input-error.ts';
import { VERSION } from '../../version.ts';

export interface DatabaseChoice {
  /** Absent: DATABASE_URL. */
  readonly database?: string;
}

/** SQLSTATE of a connection that failed; pg says nothing else where it gives no code. */
export const CONNECTION_FAILED = '08006';

/** Codes of a server that is away, stops, starts or is full, and of a network between: all of them pass. */
const PASSING = /^(08...|57P0[123]|53300|E[A-Z_]+)$/;

/** What went wrong with a database, fit to be printed. */
export class DatabaseProblem extends Error {
  override readonly name = 'DatabaseProblem';
  readonly problem: InputProblem;
  /** Of PostgreSQL or of the system; undefined where there is none. */
  readonly code: string | undefined;
  readonly exitCode: ExitCode;

  constructor(reason: string, remedy: string, code?: string, exitCode: ExitCode = EXIT.targetUnusable) {
    super(reason);
    this.problem = { pointer: '', reason, remedy };
    this.code = code;
    this.exitCode = exitCode;
  }

  /** Whether it may be gone by itself. */
  get isLost(): boolean {
    return PASSING.test(this.code ?? '');
  }
}

export class Database {
  /** `finality at db.example`. */
  readonly name: string;
  readonly pool: pg.Pool;

  constructor(url: string, connections: number) {
    this.pool = new pg.Pool({
      connectionString: url,
      max: connections,
      connectionTimeoutMillis: 10_000,
      keepAlive: true,
      application_name: `finality ${VERSION}`,
    });
    const { database, host, port } = new pg.Client({ connectionString: url });
    this.name = `${database ?? ''} at ${host}${port === 5432 ? '' : `:${port}`}`;
    /** A connection that breaks while it is idle is replaced by the pool; one in use fails its query. */
    this.pool.on('error', () => {});
    this.pool.on('connect', (client) => client.on('error', () => {}));
  }

  async rows<T>(row: z.ZodType<T>, sql: string, values: readonly unknown[] = []): Promise<readonly T[]> {
    return rowsOf(this.pool, row, sql, values);
  }

  /** All of it or nothing. */
  async transaction<T>(work: (client: pg.ClientBase) => Promise<T>): Promise<T> {
    const client = await this.connection();
    try {
      await client.query('begin');
      const result = await work(client);
      await client.query('commit');
      client.release();
      return result;
    } catch (error) {
      /** Closing the connection takes back what it began. */
      client.release(true);
      throw explained(error);
    }
  }

  /** One of its own, to be released by the caller. */
  async connection(): Promise<pg.PoolClient> {
    try {
      return await this.pool.connect();
    } catch (error) {
      throw explained(error);
    }
  }
}

export async function rowsOf<T>(
  client: pg.Pool | pg.ClientBase,
  row: z.ZodType<T>,
  sql: string,
  values: readonly unknown[] = [],
): Promise<readonly T[]> {
  let answered: pg.QueryResult;
  try {
    answered = await client.query(sql, [...values]);
  } catch (error) {
    throw explained(error);
  }
  return answered.rows.map((each) => row.parse(each));
}

/** Opens it, closes it, and says what is wrong with it. */
export async function withDatabase<T>(
  choice: DatabaseChoice,
  connections: number,
  work: (database: Database) => Promise<T>,
): Promise<T> {
  const url = urlOf(choice.database ?? process.env.DATABASE_URL);
  if (!url.ok)
    throw new InputError(choice.database === undefined ? 'DATABASE_URL' : '--database', url.problems, EXIT.usage);
  const database = new Database(url.value, connections);
  try {
    return await work(database);
  } catch (error) {
    if (!(error instanceof DatabaseProblem)) throw error;
    throw new InputError(database.name, [error.problem], error.exitCode);
  } finally {
    await database.pool.end();
  }
}

/** What is no URL may still hold a password, so none of it is repeated. */
function urlOf(text: string | undefined): Parsed<string> {
  const form = 'postgres://USER@HOST/DATABASE, with the password in it or in PGPASSWORD';
  if (text === undefined || text === '') return refused('', 'no database is named', `say --database ${form}`);
  if (!/^postgres(ql)?:\/\//.test(text)) return refused('', 'this is no URL of a PostgreSQL database', `say ${form}`);
  const bad = refused<string>(
    '',
    'this URL cannot be read',
    'write / ? # @ and % in a password as %2F %3F %23 %40 %25',
  );
  try {
    const { database, host } = new pg.Client({ connectionString: text });
    /** Cut at a character of the password, its rest is taken for something that would be shown. */
    const isCut = [database, host].some((part) => part?.includes('@')) || (text.includes('@') && !hasUser(text));
    if (isCut) return bad;
    const statesTls = /[?&]ssl(mode|rootcert)?=/.test(text) || process.env.PGSSLMODE !== undefined;
    const isRemote = !host.startsWith('/') && !isLoopback(host.replace(/^\[|\]$/g, ''));
    return isRemote && !statesTls ? refused('', SILENT_ON_TLS.reason, SILENT_ON_TLS.remedy) : parsed(text);
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === 'ERR_INVALID_URL' || error instanceof URIError) return bad;
    return refused('', `a file that it names: ${systemReason(error)}`, 'check sslrootcert, sslcert and sslkey');
  }
}

const hasUser = (url: string): boolean => /^postgres(ql)?:\/\/[^/?#]*@/.test(url);

/** PostgreSQL's codes: https://www.postgresql.org/docs/current/errcodes-appendix.html */
export function explained(error: unknown): unknown {
  if (error instanceof DatabaseProblem) return error;
  if (!(error instanceof Error) || error instanceof TypeError) return error;
  const { code } = error as { readonly code?: unknown };
  const known = typeof code === 'string' ? code : CONNECTION_FAILED;
  return new DatabaseProblem(error.message || known, remedyOf(known), known);
}

function remedyOf(code: string): string {
  switch (code) {
    case 'ECONNREFUSED':
    case 'ENOENT':
    case 'ENOTFOUND':
    case 'EHOSTUNREACH':
    case 'ETIMEDOUT':
      return 'check host and port, and that the server is running and lets this machine in';
    case '28P01':
    case '28000':
      return 'check user and password, and pg_hba.conf of the server';
    case '3D000':
      return 'create it: createdb NAME';
    case '42501':
      return 'use the role that enqueued the first campaign; it needs CREATE on the database: grant create on database NAME to ROLE';
    case '53300':
      return 'a worker takes a connection for each of its threads, and three more; raise max_connections, or start fewer';
    default:
      return 'nothing is lost: what was done is kept, and the same command goes on from there';
  }
}
