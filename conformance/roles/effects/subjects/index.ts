/** The kinds of programs, by the member of the file that names one. */
import type { SubjectKind } from '../file/schema.ts';
import { CALLER } from './caller.ts';
import { MCP_SERVER, SERVICE } from './served.ts';
import type { Subject } from './subject.ts';

export const SUBJECTS: Readonly<Record<SubjectKind, Subject>> = { run: CALLER, serve: SERVICE, mcp: MCP_SERVER };
