/** A sequence diagram as SVG: a lifeline for each party, and a row for each message or note. */

export type Tone = 'plain' | 'good' | 'bad';

/** A message, or a note on the lifeline of `from` if it has no `to`. */
export interface DiagramRow {
  readonly from: string;
  readonly to?: string;
  readonly text: string;
  readonly tone?: Tone;
}

const COLUMN = 200;
const ROW = 30;
const TOP = 58;
const MARGIN = 120;
/** The width of a letter, roughly. */
const LETTER = 6.6;
const FILLS: Readonly<Record<Tone, string>> = { plain: '#f1f3f5', good: '#d3f9d8', bad: '#ffd8d8' };
const INK = '#343a40';

function box(x: number, y: number, text: string, fill: string, weight = 'normal'): string {
  const width = Math.round(text.length * LETTER) + 20;
  const frame = `<rect x="${x - width / 2}" y="${y - 11}" width="${width}" height="22" rx="4" fill="${fill}" stroke="#adb5bd"/>`;
  return `${frame}<text x="${x}" y="${y + 4}" font-weight="${weight}">${text}</text>`;
}

function arrow(from: number, to: number, y: number, text: string): string {
  const direction = Math.sign(to - from);
  const line = `<path d="M${from} ${y + 6}H${to}" stroke="${INK}"/>`;
  const head = `<path d="M${to} ${y + 6}l${-8 * direction} -4v8z" fill="${INK}"/>`;
  /** The label stands beside the sender, so that it crosses no lifeline. */
  const labelAt = from + (direction * COLUMN) / 2;
  return `${line}${head}<text x="${labelAt}" y="${y}">${text}</text>`;
}

/** No text may contain markup. */
export function sequenceDiagram(title: string, parties: readonly string[], rows: readonly DiagramRow[]): string {
  const xOf = (party: string): number => MARGIN + parties.indexOf(party) * COLUMN;
  const width = 2 * MARGIN + (parties.length - 1) * COLUMN;
  const height = TOP + rows.length * ROW;
  const lifelines = parties.map(
    (party) =>
      `<path d="M${xOf(party)} 22V${height - 6}" stroke="#ced4da"/>${box(xOf(party), 22, party, '#e7f5ff', 'bold')}`,
  );
  const drawn = rows.map(({ from, to, text, tone = 'plain' }, index) => {
    const y = TOP + index * ROW;
    return to === undefined ? box(xOf(from), y, text, FILLS[tone]) : arrow(xOf(from), xOf(to), y, text);
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif" font-size="13" text-anchor="middle">`,
    `<title>${title}</title>`,
    '<rect width="100%" height="100%" fill="white"/>',
    ...lifelines,
    ...drawn,
    '</svg>\n',
  ].join('\n');
}
