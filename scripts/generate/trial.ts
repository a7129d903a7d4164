/**
 * `npm run generate -- trial PATTERN` runs the default suite with `--fail-fast` on the programs of the tests' corpus whose `ROLE/BATCH/NAME` matches, where a
 * batch is a folder of programs. The case or schedule that first catches a program's bug goes to `caught-by.json`. The violated clauses go to `first-run.json`
 * if that has no entry yet, so it keeps what the suite found before it was tuned to the program.
 */

import '../../package/parts.ts';
import { CAUGHT_BY, catchesIn, FIRST_RUN, PROGRAMS, played } from '../../test/conformance/programs.ts';
import { programsMatching } from '../matching.ts';

const [pattern] = process.argv.slice(2);
if (pattern === undefined) throw new Error('name the programs, such as saga/python-generators');

for (const program of programsMatching(PROGRAMS, pattern)) {
  const began = performance.now();
  const run = await played(program, { failFast: true });
  const catches = catchesIn(run);
  const [first] = catches;
  const found = run.exitCode > 1 ? `exit ${run.exitCode}` : [...new Set(catches.map(({ clause }) => clause))].sort();
  if (FIRST_RUN.of(program) === undefined) FIRST_RUN.write(program, found);
  if (first !== undefined) CAUGHT_BY.write(program, first);
  const seconds = Math.round((performance.now() - began) / 1000);
  const by = first === undefined ? '' : ` by ${'case' in first ? first.case : 'the search'}`;
  const label = `${program.right ? 'right' : 'faulty'} ${program.batch}/${program.name}`;
  process.stdout.write(`${label}: ${String(found) || 'passes'}${by}, ${seconds} s\n`);
  if (run.exitCode !== (program.right ? 0 : 1)) process.stdout.write(`${run.text}\n`);
}
