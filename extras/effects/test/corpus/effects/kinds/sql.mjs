// A pool for PostgreSQL or MariaDB, as a function from a statement to its rows, or to the number of rows that it has changed.
export async function sqlAt(url) {
  if (url.startsWith("mysql")) {
    const pool = (await import("mysql2/promise")).createPool(url);
    return async (sql) => { const [result] = await pool.query(sql); return result.affectedRows ?? result; };
  }
  const pool = new (await import("pg")).default.Pool({ connectionString: url }).on("error", () => {});
  return async (sql) => { const result = await pool.query(sql); return result.command === "SELECT" ? result.rows : result.rowCount; };
}
