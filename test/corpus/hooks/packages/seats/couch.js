// The HTTP API of CouchDB, by express-pouchdb, with one database in memory.
import { createServer } from 'node:http';
import expressPouchDB from 'express-pouchdb';
import memory from 'pouchdb-adapter-memory';
import PouchDB from 'pouchdb-core';

const InMemory = PouchDB.plugin(memory).defaults({ adapter: 'memory' });
const app = expressPouchDB(InMemory, { mode: 'minimumForPouchDB', inMemoryConfig: true });
await new InMemory('theatre').info();
createServer(app).listen(Number(process.env.PORT), '127.0.0.1');
