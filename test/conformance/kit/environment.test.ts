import { expect, test } from 'vitest';
import { placeholdersOfStore } from '../../../conformance/kit/hooks/environment.ts';

test.each([
  ['postgresql://localhost/books', '5432'],
  ['mariadb://localhost/books', '3306'],
  ['rediss://localhost', '6379'],
  ['mongodb://localhost/books', '27017'],
  ['redis://localhost:7000', '7000'],
])('the port of the store %s is %s', (url, port) => {
  expect(placeholdersOfStore('db', url)['db.port']).toBe(port);
});
