export interface Payment {
  readonly account: string;
  /** In cents. */
  readonly amount: number;
  readonly currency: string;
}

export type ReservationState = 'held' | 'posted' | 'released';
