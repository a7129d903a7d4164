/** What the parts of a draft from a Compose file share. They read files only through a `Project`, and so stay pure. */

/** All paths are absolute. */
export interface Files {
  /** Undefined if there is no such file. */
  text(path: string): string | undefined;
  /** The sorted names in a folder. Undefined if there is no such folder. */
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
  /** Adds a line to `guessed`. */
  readonly guess: (line: string) => void;
}

/** A service as the draft has it. */
export interface DraftedService {
  readonly kind?: string | undefined;
  readonly run?: string | undefined;
  readonly cwd?: string | undefined;
  readonly port?: number | undefined;
  readonly ports?: readonly number[] | undefined;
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
