/** What a target gets if it runs inside the harness's process: its storage, and its connection to the simulated log and provider. */
export interface TargetHost {
  /** A folder that outlives a crash. */
  readonly dataDir: string;
  /** Storage in memory that outlives a crash, for a target that needs no files. Do not change a value after it was set: it counts as written. */
  readonly disk: Map<string, unknown>;
  /** Calls a method of the log (`log.*`) or the provider (`world.*`). An error response is thrown as a {@link Refusal}. */
  call(method: string, params: object): Promise<unknown>;
  /** Sends a notification, such as `alert`, which gets no response. */
  notify(method: string, params: object): void;
}
