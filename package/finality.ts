#!/usr/bin/env node
/** The published command. */
import { start } from '../bin/start.ts';

await start(() => import('./parts.ts'));
