import pg from 'pg';

/** The compiler drops these lines, so only a source map leads back to the statement. */
interface Row {
  readonly text: string;
}

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
await pool.query<Row>('SELECT $1::text', ['mark-compiled']);
await pool.end();
