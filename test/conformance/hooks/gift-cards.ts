/** Right hooks with the documented names, on books that a test chooses, and some deviations. */
import type { CreateHooks, HookFields } from '../../../index.ts';

export const cardsOn = (books: Map<string, string>) => ({
  reserve({ key }: HookFields): 'done' | 'refused' {
    if (!books.has(key)) books.set(key, 'held');
    return books.get(key) === 'released' ? 'refused' : 'done';
  },
  post({ key }: HookFields): 'done' | 'refused' {
    if (books.get(key) === 'held') books.set(key, 'posted');
    return books.get(key) === 'posted' ? 'done' : 'refused';
  },
  release({ key }: HookFields): 'done' {
    books.set(key, 'released');
    return 'done';
  },
  lookup: ({ key }: HookFields): 'done' | 'absent' => (books.get(key) === 'posted' ? 'done' : 'absent'),
});

type Change = (books: Map<string, string>) => object;

/** The books lie outside the instance, so only the death of the process loses them. */
export function cards(...changes: readonly Change[]): CreateHooks {
  const books = new Map<string, string>();
  return () => Object.assign(cardsOn(books), ...changes.map((change) => change(books)));
}

export const leavesNoMark: Change = (books) => ({
  release: (fields: HookFields) => (books.has(fields.key) ? cardsOn(books).release(fields) : 'done'),
});

export const refusesARepeat: Change = (books) => ({
  post: (fields: HookFields) => (books.get(fields.key) === 'posted' ? 'refused' : cardsOn(books).post(fields)),
});

/** @public A test names this file as a module. */
export const createHooks: CreateHooks = cards();
