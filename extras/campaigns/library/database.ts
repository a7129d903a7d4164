/**
 * Connects `finality campaign` to its PostgreSQL database, and turns the database's errors into a reason and a remedy. The URL may hold a password, so it is
 * never printed: messages use `Database.name`.
 */
import pg from 'pg';
import type * as z from 'zod';
import { isLoopback, MISSING_TLS_OPTION } from '../../../conformance/io/address.ts';
import { type InputProblem, type Parsed, parsed, refused } from '../../../model/input.ts';
import { EXIT, type ExitCode } from '../../../runs/exit-code.ts';
import { fileErrorText } from '../../../runs/files.ts';
import { InputError } from '../../../runs/input-error.ts';
import { VERSION } from '../../../runs/version.ts';

export interface DatabaseChoice {
  /** The URL of the database. The default is DATABASE_URL. */
  readonly database?: string;
}

/** The SQLSTATE of a failed connection. An error of `pg` without a code gets this one. */
export const CONNECTION_FAILED = '08006';

/** Matches the codes of temporary errors: the server is unreachable, stopping, starting or full, or the network has failed. */
const TEMPORARY_CODES = /^(08...|57P0[123]|53300|E[A-Z_]+)$/;

/** An error of the database, with a reason and a remedy that can be printed. */
export class DatabaseProblem extends Error {
  override readonly name = 'DatabaseProblem';
  readonly problem: InputProblem;
  /** The error code of PostgreSQL or of the operating system, if there is one. */
  readonly code: string | undefined;
  readonly exitCode: ExitCode;

  constructor(reason: string, remedy: string, code?: string, exitCode: ExitCode = EXIT.targetUnusable) {
    super(reason);
    this.problem = { pointer: '', reason, remedy };
    this.code = code;
    this.exitCode = exitCode;
  }

  /** Whether the error is temporary, so that a retry may succeed. */
  get maySucceedOnRetry(): boolean {
    return TEMPORARY_CODES.test(this.code ?? '');
  }
}

export class Database {
  /** The name for messages, such as `finality at db.example`. */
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

  /** Runs `work` in one transaction. */
  async transaction<T>(work: (client: pg.ClientBase) => Promise<T>): Promise<T> {
    const client = await this.connection();
    try {
      await client.query('begin');
      const result = await work(client);
      await client.query('commit');
      client.release();
      return result;
    } catch (error) {
      /** Closing the connection rolls the transaction back. */
      client.release(true);
      throw asDatabaseProblem(error);
    }
  }

  /** Takes a connection from the pool. The caller must release it. */
  async connection(): Promise<pg.PoolClient> {
    try {
      return await this.pool.connect();
    } catch (error) {
      throw asDatabaseProblem(error);
    }
  }
}

export async function rowsOf<T>(
  client: pg.Pool | pg.ClientBase,
  row: z.ZodType<T>,
  sql: string,
  values: readonly unknown[] = [],
): Promise<readonly T[]> {
  let response: pg.QueryResult;
  try {
    response = await client.query(sql, [...values]);
  } catch (error) {
    throw asDatabaseProblem(error);
  }
  return response.rows.map((each) => row.parse(each));
}

/** Opens the database for `work`, and closes it afterwards. A `DatabaseProblem` becomes an `InputError` that names the database. */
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

/** Checks the URL. A malformed one may still hold a password, so no message repeats any part of it. */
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
    /** An unescaped character in a password makes the parser take the rest of the password for a host or a name, which would be printed. */
    const isCut = [database, host].some((part) => part?.includes('@')) || (text.includes('@') && !hasUser(text));
    if (isCut) return bad;
    const statesTls = /[?&]ssl(mode|rootcert)?=[^&]/.test(text) || Boolean(process.env.PGSSLMODE);
    const isRemote = !host.startsWith('/') && !isLoopback(host.replace(/^\[|\]$/g, ''));
    return isRemote && !statesTls ? refused('', MISSING_TLS_OPTION.reason, MISSING_TLS_OPTION.remedy) : parsed(text);
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === 'ERR_INVALID_URL' || error instanceof URIError) return bad;
    return refused('', `a file that it names: ${fileErrorText(error)}`, 'check sslrootcert, sslcert and sslkey');
  }
}

const hasUser = (url: string): boolean => /^postgres(ql)?:\/\/[^/?#]*@/.test(url);

/** Turns an error of `pg` into a `DatabaseProblem`. The codes are at https://www.postgresql.org/docs/current/errcodes-appendix.html */
export function asDatabaseProblem(error: unknown): unknown {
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
