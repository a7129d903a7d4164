/** The books behind `../server.mjs` as halls, of which none has more than a few seats. */
import { connect as connectToService } from './service.mjs';

export const MOST_SEATS = 20;

export function connect(setting) {
  const books = connectToService(setting);
  return {
    ...books,
    async open(hall, seats) {
      if (seats > MOST_SEATS) throw new Error(`no hall has ${seats} seats`);
      await books.open(hall, seats);
    },
  };
}
