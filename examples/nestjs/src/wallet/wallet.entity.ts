import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { ReservationState } from './payment';

@Entity()
export class Account {
  @PrimaryColumn() name!: string;
  @Column() available!: number;
}

@Entity()
export class Reservation {
  @PrimaryColumn() key!: string;
  @Column() state!: ReservationState;
  @Column({ default: '' }) account!: string;
  @Column({ default: 0 }) amount!: number;
}
