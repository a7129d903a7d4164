/** Node loads this script into each process of a program while a failure is repeated for its lines. */
import { existsSync } from 'node:fs';
import { setSourceMapsSupport } from 'node:module';
import { LOG_VARIABLE } from './entries.ts';
import { NodeTracer } from './node-tracer.ts';

const logPath = process.env[LOG_VARIABLE];
/** Bun and Deno may follow NODE_OPTIONS too. */
const isNode = !('bun' in process.versions || 'deno' in process.versions);

if (logPath !== undefined && isNode && existsSync(logPath)) {
  setSourceMapsSupport(true);
  new NodeTracer(logPath);
}
