/**
 * Defines what all files of this folder share while they draft an effects file from a Compose file. They read files only through a `Project`, and so stay pure,
 * and can be tested without a disk. `../compose.ts` supplies the real `Files`.
 */

/** All paths are absolute. */
export interface Files {
  /** Returns the text of a file, or undefined if it cannot be read. */
  text(path: string): string | undefined;
  /** Returns the sorted names in a folder, or undefined if there is no such folder. */
  names(path: string): readonly string[] | undefined;
  exists(path: string): boolean;
}

export type Variables = Readonly<Record<string, string>>;

export interface Project {
  readonly files: Files;
  /** The folder of the Compose file. */
  readonly folder: string;
  /** The folder in which the draft is saved. */
  readonly here: string;
  /** Adds a line to the draft's `guessed`, which lists what the user should check. */
  readonly guess: (line: string) => void;
}

/** A service as the draft has it. */
export interface DraftedService {
  readonly kind?: string | undefined;
  readonly run?: string | undefined;
  readonly cwd?: string | undefined;
  /** A text refers to the variable that has the port. */
  readonly port?: number | string | undefined;
  readonly ports?: readonly (number | string)[] | undefined;
  readonly aliases?: readonly string[] | undefined;
  readonly ready?: string | undefined;
  readonly replicas?: number | undefined;
  readonly faults?: boolean | undefined;
  readonly password?: string | undefined;
  readonly setup?: string | undefined;
  readonly env?: Variables | undefined;
}

export const mapValues = <From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From, name: string) => To,
): Record<string, To> => Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value, name)]));

export const unlessEmpty = <Item>(list: readonly Item[]): readonly Item[] | undefined =>
  list.length > 0 ? list : undefined;
