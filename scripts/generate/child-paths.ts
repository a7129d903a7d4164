/**
 * `npm run generate -- child-paths` writes `conformance/sink/cases/child-paths.ts`, the paths through the model's child machine that the sink suite runs as
 * cases. Run `npm run format` afterwards.
 */
import { writeFileSync } from 'node:fs';
import { childPathsFile } from '../../test/conformance/sink/path-cover.ts';

writeFileSync(new URL('../../conformance/sink/cases/child-paths.ts', import.meta.url), childPathsFile());
