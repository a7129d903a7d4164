/**
 * The parts `service` and `queue` of `npm run bench -- ledger`: the suite on a right service that the suite starts, with its stores. Each
 * round runs the whole pass of the release and of the working tree, which take turns to go first, and then the short run and the floor.
 */
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import type { ConformanceOptions } from '../../runs/library/conformance-plan.ts';
import { medianOf, ratioOf, ratioText, type Seconds, secondsOfNode, secondsText } from './seconds.ts';

/** What `service-pass.mjs` writes down. */
interface Recorded {
  readonly verdicts: readonly string[];
  readonly gaps: readonly string[];
  readonly pausePoints: readonly string[];
  readonly requests: readonly unknown[];
}

interface Pass extends Recorded {
  readonly seconds: Seconds;
}

/** One row of one round. `base` names the row that `ratio` refers to. */
interface Row {
  readonly name: string;
  readonly seconds: Seconds;
  readonly beside?: { readonly base: string; readonly ratio: Seconds };
}

const [RELEASE, WHOLE_PASS] = ['the release', 'the whole pass'];

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function printRow({ name, seconds, beside }: Row): void {
  const ratio = beside === undefined ? '' : `; divided by ${beside.base}: ${ratioText(beside.ratio)}`;
  print(`  ${name}: ${secondsText(seconds)}${ratio}`);
}

function runPass(root: string, service: string, options: ConformanceOptions, file: string): Pass {
  const seconds = secondsOfNode(['bench/support/service-pass.mjs', root, service, JSON.stringify(options), file]);
  const recorded: Recorded = JSON.parse(readFileSync(file, 'utf8'));
  return { ...recorded, seconds };
}

/** Returns the lines that `others` lacks. A line that is there twice counts twice. */
function surplusOf(lines: readonly string[], others: readonly string[]): readonly string[] {
  const unmatched = [...others];
  return lines.filter((line) => {
    const index = unmatched.indexOf(line);
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
}

function printDifference(what: string, released: readonly string[], current: readonly string[]): void {
  const [lost, gained] = [surplusOf(released, current), surplusOf(current, released)];
  const isSame = lost.length === 0 && gained.length === 0;
  print(
    `  ${what}: ${isSame ? 'the same' : 'NOT the same'}, ${current.length} beside ${released.length} of ${RELEASE}`,
  );
  for (const line of lost) print(`    only in ${RELEASE}: ${line}`);
  for (const line of gained) print(`    only in the working tree: ${line}`);
}

function runRound(round: number, service: string, release: string, work: string): readonly Row[] {
  const recording = join(work, 'whole-pass.json');
  const runRelease = (): Pass => runPass(release, service, {}, join(work, 'release.json'));
  const releasedIfFirst = round % 2 === 1 ? runRelease() : undefined;
  const whole = runPass(resolve(), service, {}, recording);
  const released = releasedIfFirst ?? runRelease();
  const besideWhole = (name: string, seconds: Seconds): Row => ({
    name,
    seconds,
    beside: { base: WHOLE_PASS, ratio: ratioOf(seconds, whole.seconds) },
  });
  const rows: readonly Row[] = [
    { name: RELEASE, seconds: released.seconds },
    {
      name: WHOLE_PASS,
      seconds: whole.seconds,
      beside: { base: RELEASE, ratio: ratioOf(whole.seconds, released.seconds) },
    },
    besideWhole('the short run', runPass(resolve(), service, { cases: ['short'] }, join(work, 'short.json')).seconds),
    besideWhole(
      'the floor',
      secondsOfNode(['--import', 'tsx', 'bench/support/service-replay.mjs', service, recording]),
    ),
  ];
  print(`${service}, round ${round}, load ${loadavg()[0]?.toFixed(1)}`);
  for (const row of rows) printRow(row);
  print(`  requests: ${whole.requests.length} beside ${released.requests.length} of ${RELEASE}`);
  printDifference('verdicts', released.verdicts, whole.verdicts);
  printDifference('gaps', released.gaps, whole.gaps);
  printDifference('pause points, each with its interruption', released.pausePoints, whole.pausePoints);
  return rows;
}

/** `service` is a name of `services.mjs`, `release` the root of a built release, and `work` a folder for the recordings. */
export function measureStartedService(service: string, runs: number, release: string, work: string): void {
  const rounds = Array.from({ length: runs }, (_, index) => runRound(index + 1, service, release, work));
  print(`the medians of ${runs} rounds`);
  for (const { name, beside } of rounds[0] ?? []) {
    const alike = rounds.flat().filter((row) => row.name === name);
    const seconds = medianOf(alike.map((row) => row.seconds));
    const ratio = medianOf(alike.flatMap((row) => row.beside?.ratio ?? []));
    printRow({ name, seconds, ...(beside && { beside: { base: beside.base, ratio } }) });
  }
}
