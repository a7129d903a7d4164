#!/usr/bin/env node
/** The command, with the core alone. */
import { start } from './start.ts';

await start();
