/** How a command refuses what it was given. */
export const BAD_INPUT = 65;
export const USAGE = 64;

/** A refusal that has been printed already; carries the exit code. */
export class Refused extends Error {
  override readonly name = 'Refused';
  readonly exitCode: number;

  constructor(exitCode: number) {
    super(`refused with ${exitCode}`);
    this.exitCode = exitCode;
  }
}
