/** Writes `conformance/sink/cases/child-paths.ts`: `npm run pages:paths`, then `npm run format`. */
import { writeFileSync } from 'node:fs';
import { childPathsFile } from './path-cover.ts';

writeFileSync(new URL('../../../conformance/sink/cases/child-paths.ts', import.meta.url), childPathsFile());
