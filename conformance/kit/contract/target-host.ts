/** What a target in the harness's process is given. */
export interface TargetHost {
  /** A folder that outlives a crash. */
  readonly dataDir: string;
  /**
   * The same in memory, for a target that needs no files. Do not change a value after it was set: it counts as
   * written.
   */
  readonly disk: Map<string, unknown>;
  /** `log.*` and `world.*`; throws {@link Refusal}. */
  call(method: string, params: object): Promise<unknown>;
  notify(method: string, params: object): void;
}
