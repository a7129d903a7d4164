/** Small changes of a recorded trace, by the number of its line: what turns a history into its neighbour. */

export type Line = Readonly<Record<string, unknown>>;
export type Change = (lines: readonly Line[]) => readonly Line[];

/** Other fields on one line; `undefined` takes a field away. */
export const change =
  (at: number, fields: Line): Change =>
  (lines) =>
    lines.map((line, index) => (index === at ? { ...line, ...fields } : line));

/** New lines ahead of line `at`; what they do not say is as on the line before them. */
export const add =
  (at: number, ...added: readonly Line[]): Change =>
  (lines) => [...lines.slice(0, at), ...added.map((line) => ({ ...lines[at - 1], ...line })), ...lines.slice(at)];

export const without =
  (isLeftOut: (line: Line) => boolean): Change =>
  (lines) =>
    lines.filter((line) => !isLeftOut(line));

export const drop =
  (...at: readonly number[]): Change =>
  (lines) =>
    lines.filter((_, index) => !at.includes(index));

export const move =
  (from: number, to: number): Change =>
  (lines) => {
    const moved = lines[from] as Line;
    const others = lines.filter((line) => line !== moved);
    return [...others.slice(0, to), moved, ...others.slice(to)];
  };

export const both =
  (...changes: readonly Change[]): Change =>
  (lines) =>
    changes.reduce((changed, each) => each(changed), lines);
