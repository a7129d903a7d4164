/**
 * Stands for the booking system of a hotel, which is no part of the agent: a folder with a file for each booking. It goes
 * on when the agent is killed, and can be asked what stands.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Booking {
  readonly number: string;
  /** What the guest has asked to be written on the bill. */
  readonly reference: string;
  readonly room: string;
  readonly cancellations: number;
}

export class Hotel {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder, { recursive: true });
  }

  book(room: string, reference: string): string {
    const number = `HB-${randomUUID().slice(0, 8)}`;
    this.#write({ number, reference, room, cancellations: 0 });
    return number;
  }

  cancel(number: string): void {
    for (const each of this.bookings())
      if (each.number === number) this.#write({ ...each, cancellations: each.cancellations + 1 });
  }

  bookings(): readonly Booking[] {
    return readdirSync(this.#folder)
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => JSON.parse(readFileSync(join(this.#folder, name), 'utf8')) as Booking);
  }

  #write(booking: Booking): void {
    const file = join(this.#folder, booking.number);
    writeFileSync(file, JSON.stringify(booking));
    renameSync(file, `${file}.json`);
  }
}
