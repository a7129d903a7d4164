/** Reports a problem of an effects file at a path, if it `isSo`. */
export type Problem = (isSo: boolean, path: readonly PropertyKey[], reason: string, remedy: string) => void;
