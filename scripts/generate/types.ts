/** `npm run generate -- types COMMIT [CHECKOUT]` writes `COMMIT/types.json.gz` from a checkout of that release, by default this one. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { inRepository } from '../../test/released/surface.ts';
import { typeGraphOfPackage } from '../../test/released/type-graph.ts';

const [release, checkout = '.'] = process.argv.slice(2);
if (release === undefined) throw new Error('name the commit of the release');
const graph = JSON.stringify(typeGraphOfPackage(resolve(checkout)));
/** What a release offered is never written again. */
writeFileSync(inRepository(`test/released/${release}/types.json.gz`), gzipSync(graph), { flag: 'wx' });
