/** Writes `conformance/sink/cases/child-paths.ts`: `npm run generate -- child-paths`, then `npm run format`. */
import { writeFileSync } from 'node:fs';
import { childPathsFile } from '../../test/conformance/sink/path-cover.ts';

writeFileSync(new URL('../../conformance/sink/cases/child-paths.ts', import.meta.url), childPathsFile());
