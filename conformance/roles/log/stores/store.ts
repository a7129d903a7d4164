/** What all stores have in common. */
import type { DecisionLog, Setting } from '../decision-log.ts';

export interface OpenStore extends Pick<DecisionLog, 'write' | 'read'> {
  /** Of the server. */
  readonly version: string;
  /** After how long it forgets a decision, if it does. */
  readonly keepsMs?: number;
  /** What it has made, as a person would look for it: `the table finality_log_…`. */
  readonly namespace: string;
  settings(): Promise<readonly Setting[]>;
  /** Removes all that it has made. It may be called again after an error. */
  remove(): Promise<void>;
  close(): Promise<void>;
}

export interface Store {
  readonly title: string;
  readonly port: number;
  /** Ways of writing or reading that are seen in the field and are wrong: what each does, by name. */
  readonly mistakes: Readonly<Record<string, string>>;
  /** `id`: random, for the name of what it makes. `mistake`: one of them, or undefined for what is right. */
  open(url: URL, id: string, mistake: string | undefined): Promise<OpenStore>;
}

/** What an installation lacks, and how to add it. */
export class MissingLibrary extends Error {}

/** `load` imports the library, which is no dependency of this package: most users ask for one store or none. */
export async function library<T>(name: string, load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch (error) {
    if ((error as { readonly code?: unknown }).code !== 'ERR_MODULE_NOT_FOUND') throw error;
    throw new MissingLibrary(`the client library ${name} is not installed: npm install --save-dev ${name}`);
  }
}
