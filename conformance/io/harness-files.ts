/**
 * Opens the files that the harness itself keeps open to read and write, such as that of a store's clock. They may outlive the run that has opened them. The
 * fence around a function in this process asks here, so that it does not take such a file for the database of an addon.
 */
import { closeSync, openSync } from 'node:fs';

const descriptors = new Set<number>();

/** Creates or empties the file, and returns its descriptor. */
export function openHarnessFile(path: string): number {
  const descriptor = openSync(path, 'w+');
  descriptors.add(descriptor);
  return descriptor;
}

export function closeHarnessFile(descriptor: number): void {
  descriptors.delete(descriptor);
  closeSync(descriptor);
}

export const isHarnessFile = (descriptor: number): boolean => descriptors.has(descriptor);
