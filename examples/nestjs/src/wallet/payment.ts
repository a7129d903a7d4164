export interface Payment {
  readonly account: string;
  /** In cents. */
  readonly amount: number;
}

export type ReservationState = 'held' | 'posted' | 'released';
