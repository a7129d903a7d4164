/** The functions of the library whose engines are loaded at their first call, since a test file uses few of them. */

type Async = (...args: never[]) => Promise<unknown>;

export const onDemand = <Loaded extends Async>(load: () => Promise<Loaded>): Loaded =>
  (async (...args) => (await load())(...args)) as Loaded;

export const checkPartyLog = onDemand(async () => (await import('./party-log.ts')).checkPartyLog);
export const doctor = onDemand(async () => (await import('./doctor.ts')).doctor);
export const prove = onDemand(async () => (await import('./prove.ts')).prove);
export const replay = onDemand(async () => (await import('./replay.ts')).replay);
export const testEffects = onDemand(async () => (await import('./effects.ts')).testEffects);
export const testParty = onDemand(async () => (await import('./party.ts')).testParty);
export const verify = onDemand(async () => (await import('./verify.ts')).verify);
