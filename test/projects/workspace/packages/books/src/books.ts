import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Charge {
  readonly card: string;
  readonly cents: number;
}

interface Books {
  readonly free: Record<string, number>;
  readonly charges: Record<string, { state: 'held' | 'posted' | 'released'; readonly charge?: Charge }>;
}

export function booksIn(folder: string): Books {
  const file = join(folder, 'books.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { free: {}, charges: {} };
}

export function change<Result>(folder: string, work: (books: Books) => Result): Result {
  const books = booksIn(folder);
  const result = work(books);
  writeFileSync(join(folder, 'books.new'), JSON.stringify(books));
  renameSync(join(folder, 'books.new'), join(folder, 'books.json'));
  return result;
}
