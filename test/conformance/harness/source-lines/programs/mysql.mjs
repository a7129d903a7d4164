import mysql from 'mysql2/promise';

const pool = mysql.createPool({ uri: process.env.DATABASE_URL, connectionLimit: 2 });

async function task() {
  const connection = await pool.getConnection();
  await connection.query('SELECT ?', ['mark-query']);
  await connection.execute('SELECT ?', ['mark-prepared']);
  connection.release();
  await pool.query('SELECT ?', ['mark-busy-pool']);
}
await Promise.all(Array.from({ length: 6 }, task));
await pool.end();
