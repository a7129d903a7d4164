/**
 * The model checker has no clock, so a state only says which timers of a party are armed. This file packs that set into
 * one integer. A timer is named by its index in `Assembly.timers`, which is also its bit.
 */

export type TimerSet = number;

export const NO_TIMERS: TimerSet = 0;

export const isArmed = (timers: TimerSet, timer: number): boolean => (timers & (1 << timer)) !== 0;
export const withTimer = (timers: TimerSet, timer: number): TimerSet => timers | (1 << timer);
export const withoutTimer = (timers: TimerSet, timer: number): TimerSet => timers & ~(1 << timer);
