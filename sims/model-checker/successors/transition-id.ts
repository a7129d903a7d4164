/**
 * Every step records the transitions that its machines have taken, for coverage and for fairness. A transition is a row
 * of one machine's table. This file packs the machine and the row into one integer.
 */
import type { MachineRole } from '../assembly.ts';

export type TransitionId = number;

export const MACHINE_ROLES: readonly MachineRole[] = ['head', 'leg', 'child', 'log', 'operator'];

export const transitionId = (role: MachineRole, row: number): TransitionId =>
  row * MACHINE_ROLES.length + MACHINE_ROLES.indexOf(role);

export const roleOfTransition = (id: TransitionId): MachineRole =>
  MACHINE_ROLES[id % MACHINE_ROLES.length] as MachineRole;

export const rowOfTransition = (id: TransitionId): number => Math.floor(id / MACHINE_ROLES.length);
