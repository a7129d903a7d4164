/**
 * Starts the tracer that logs which line of the user's code sends each statement or request. `SourceLog.tracing` makes Node load this script into each
 * process of a program while a failure is repeated, and puts the path of the log into `LOG_VARIABLE`.
 */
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
