/**
 * `npm run bench -- exploration-costs`: what explorations cost, as `docs/generated/exploration-costs.md` and its plot. Each row is `finality verify` in a
 * process of its own; times belong to the machine, states and edges to the draft. Takes about a quarter of an hour.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { VerificationResult } from '../properties/results/result.ts';

interface Row {
  readonly what: string;
  readonly options: string;
}
interface Measured extends Row {
  readonly result: VerificationResult;
  readonly seconds: number;
}

const REDUCED = 'no crash of a child, answers to writes lost';
const row = (what: string, options: string): Row => ({ what, options });

const SECTIONS: readonly (readonly [title: string, note: string, rows: readonly Row[]])[] = [
  [
    'Children',
    'One crash of the coordinator, one of a child, one outage of the log, every answer of the log may be lost; all monitors; all reductions.',
    [1, 2, 3, 4].map((children) => row(`${children}`, `--children ${children}`)),
  ],
  [
    'What may go wrong, at three children',
    'The first row is the budget of the table above with nothing of it; each further row adds to the one above.',
    [
      row('nothing', '--allow none'),
      row('a crash of the coordinator', '--allow coordinator-crash'),
      row('a crash of a child', '--allow coordinator-crash,child-crash'),
      row('an outage of the log', '--allow coordinator-crash,child-crash,log-outage'),
      row('lost answers to writes', '--allow coordinator-crash,child-crash,log-outage,reply-loss=writes'),
      row('any lost answer', ''),
      row('a second crash of the coordinator', '--allow usual,coordinator-crash=2'),
    ],
  ],
  [
    'Kinds of messages and answers, at two children',
    'Each alone, on top of the budget of the first table.',
    [
      row('none', '--children 2'),
      row('sinks that refuse', '--children 2 --allow usual,refusal'),
      row('a message that is lost for good', '--children 2 --allow usual,loss'),
      row('single accesses that find no log', '--children 2 --allow usual,unreachable'),
      row('a log whose accesses take three steps', '--children 2 --log-access split'),
    ],
  ],
  [
    'Extras, at three children',
    `On top of the budget of the first table; *reduced*: ${REDUCED}; *more reduced*: no outage of the log either.`,
    [
      row('a legal stop (CannotPost, containment)', '--allow usual,stop'),
      row('an operator', '--allow usual,operator'),
      row('a revocation', '--allow usual,revocation'),
      row('sinks that refuse', '--allow usual,refusal'),
      row(
        'a rogue act, log checks votes (reduced, any answer lost)',
        '--draft reference+coordinator=rogue+commit_guard=log_checks_votes --allow coordinator-crash,log-outage,reply-loss=all,rogue',
      ),
      row(
        'a second coordinator (reduced)',
        '--allow coordinator-crash,log-outage,reply-loss=writes,second-coordinator',
      ),
      row('an attack at a sink (more reduced)', '--allow coordinator-crash,reply-loss=writes,attack'),
    ],
  ],
  [
    'Reductions, at two children',
    'Each is exact: tests compare verdicts and states with the search that has none.',
    [
      row('none', '--children 2 --no-symmetry --no-dead-messages'),
      row('symmetry', '--children 2 --no-dead-messages'),
      row('messages that no party reacts to', '--children 2 --no-symmetry'),
      row('both', '--children 2'),
      row('both, without packing', '--children 2 --no-packing'),
    ],
  ],
  [
    'Two composites at the same sinks',
    'Nothing else goes wrong but what the row names.',
    [
      row('two children each', `--children 2 --composites 2 --allow none`),
      row(
        'one child each, a crash of either side',
        '--children 1 --composites 2 --allow coordinator-crash,child-crash',
      ),
    ],
  ],
];

const scratch = mkdtempSync(join(tmpdir(), 'finality-costs-'));
const command = fileURLToPath(new URL('../package/finality.ts', import.meta.url));

function measure({ what, options }: Row): Measured {
  const args = [
    '--import',
    import.meta.resolve('tsx'),
    command,
    'verify',
    '--no-proofs',
    ...options.split(' ').filter((each) => each !== ''),
    '--json',
  ];
  const started = process.hrtime.bigint();
  const { stdout, stderr } = spawnSync(process.execPath, [...args, '--memory', '12000'], {
    cwd: scratch,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  const seconds = Number(process.hrtime.bigint() - started) / 1e9;
  process.stderr.write(`${options}: ${seconds.toFixed(1)} s\n`);
  if (stdout === '') throw new Error(`${options}: ${stderr}`);
  return { what, options, result: JSON.parse(stdout) as VerificationResult, seconds };
}

const number = (value: number) => value.toLocaleString('en-US');

function tableRow({ what, options, result, seconds }: Measured): string {
  const { states, edges, changingEdges, depth, bytes, bounded } = result;
  const violated = result.properties.filter(({ verdict, required }) => verdict === 'violated' && required);
  const outcome =
    bounded ?? (violated.length > 0 ? `violated: ${violated.map(({ property }) => property).join(', ')}` : 'held');
  const cells = [
    what,
    number(states),
    number(edges),
    number(changingEdges),
    depth,
    seconds.toFixed(1),
    Math.ceil(bytes / 2 ** 20),
    outcome,
    options === '' ? 'none' : `\`${options}\``,
  ];
  return `| ${cells.join(' | ')} |`;
}

/** Bars on a scale of powers of ten. */
function plot(sections: readonly (readonly [string, readonly Measured[]])[]): string {
  const lines: string[] = [];
  let y = 20;
  const text = (x: number, at: number, size: number, words: string) =>
    lines.push(
      `<text x="${x}" y="${at}" font-size="${size}">${words.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`,
    );
  for (const [title, rows] of sections) {
    text(10, y, 14, title);
    y += 8;
    for (const { what, result } of rows) {
      const width = Math.round(Math.log10(Math.max(1, result.states)) * 55);
      y += 18;
      text(10, y, 11, what);
      lines.push(`<rect x="330" y="${y - 11}" width="${width}" height="13" fill="#4477aa"/>`);
      text(336 + width, y, 11, number(result.states));
    }
    y += 28;
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" width="900" height="${y}" font-family="sans-serif"><title>States of each exploration, on a logarithmic scale</title>${lines.join('')}</svg>\n`;
}

const measured = SECTIONS.map(([title, note, rows]) => [title, note, rows.map(measure)] as const);
const page = [
  '# What an exploration costs',
  '',
  `Written by \`npm run bench -- exploration-costs\`, on a shared Linux x64 machine with two cores, Node ${process.versions.node}, one thread, with other work beside it. States,`,
  'edges and depth are properties of the draft and the bounds, and the same everywhere; seconds (start of the process included) and MiB of',
  'the visited set belong to the machine. All rows are breadth first and complete unless they say otherwise.',
  '',
  '![States of each exploration, on a logarithmic scale](exploration-costs.svg)',
  ...measured.flatMap(([title, note, rows]) => [
    '',
    `## ${title}`,
    '',
    note,
    '',
    '| | states | edges | that change something | depth | s | MiB | | `finality verify --no-proofs` |',
    '| --- | --- | --- | --- | --- | --- | --- | --- | --- |',
    ...rows.map(tableRow),
  ]),
].join('\n');
writeFileSync(new URL('../docs/generated/exploration-costs.md', import.meta.url), `${page}\n`);
writeFileSync(
  new URL('../docs/generated/exploration-costs.svg', import.meta.url),
  plot(measured.map(([title, , rows]) => [title, rows] as const)),
);
rmSync(scratch, { recursive: true });
