/**
 * Decides which of several journals wins a sink's id, by registers in the decision log. `journal-claim.ts` calls `winsClaim` at a start. A sink can
 * only write ABORT to the log, under a name that all its replicas share. So after a lost response or a crash, a journal cannot tell whether a
 * register was taken by itself or by another.
 *
 * The claim is therefore Lamport's splitter. A journal draws a *ticket*: it writes to numbered registers until the log responds that it has won one.
 * If the register called the *door* is still empty (open), the journal writes to it (closes it). The journal has the claim if no later ticket has
 * been drawn by then. At most one journal gets that far, and one that is alone always does. extras/production/test/journals/journal-claim-model.ts
 * checks both.
 *
 * Tickets are drawn in order and without gaps, so a later ticket exists exactly if the next one is taken. The journal
 * saves each phase before the write that the phase announces, and goes on from there after a crash:
 * - `new`: this journal has taken no register.
 * - `begun`: it may have taken a ticket, and does not know which.
 * - `closing`: it has this ticket, has seen the door open, and may have closed it.
 * - `confirmed`: it has the claim.
 */
import { actDigest } from '../../../model/composite/digest.ts';
import type { Register } from '../contract/decision-log.ts';
import type { SinkIdClaim } from './journal.ts';

export type ClaimRegister = number | 'door';

/** Returns the log's register for a ticket or the door. It looks like a composite's. Ticket 0 keeps the name that release 0.6.0 gave it. */
export function claimRegisterOf(sinkId: string, register: ClaimRegister = 0): Register {
  const compositeDigest = actDigest(register === 0 ? { sinkId } : { sinkId, register });
  return { compositeId: `finality.journal.${compositeDigest.slice(-16)}`, compositeDigest };
}

/** A call to the log rejects if its outcome is unknown. The next attempt then begins with what was saved. */
export interface ClaimPorts {
  isTaken(register: ClaimRegister): Promise<boolean>;
  take(register: ClaimRegister): Promise<'won' | 'refused'>;
  /** Resolves once the claim is durable. */
  save(claim: SinkIdClaim): Promise<void>;
}

/** Whether this journal has the claim. If ticket 0 is free, the log is new, so a saved claim counts only as a sign of an earlier attempt. */
export async function winsClaim(ports: ClaimPorts, saved: SinkIdClaim, isFirstTicketFree: boolean): Promise<boolean> {
  if (isFirstTicketFree) {
    await ports.save({ phase: 'begun' });
    if ((await ports.take(0)) === 'won') return tryDoor(ports, 0);
    /** After an earlier attempt, the refusal may be due to our own write, which was still on its way. */
    if (saved.phase !== 'new') return tryDoor(ports, await drawLaterTicket(ports));
    /** Our only write was refused, so another journal was first. Left as `begun`, we would compete at the next start. */
    await ports.save({ phase: 'new' });
    return false;
  }
  switch (saved.phase) {
    case 'new':
      return false;
    case 'begun':
      /** A ticket that is drawn behind a closed door could only spoil the claim of another journal. */
      return !(await ports.isTaken('door')) && tryDoor(ports, await drawLaterTicket(ports));
    case 'closing':
      return closeDoorAndConfirm(ports, saved.ticket);
    case 'confirmed':
      return true;
  }
}

/**
 * Claims without a contest, for a journal that was restored from a backup. It only shuts out the journals that have no
 * claim yet.
 */
export async function claimWithoutContest(ports: ClaimPorts): Promise<void> {
  await ports.take(0);
  await ports.take('door');
  await ports.save({ phase: 'confirmed' });
}

async function drawLaterTicket(ports: ClaimPorts): Promise<number> {
  let ticket = 1;
  while ((await ports.take(ticket)) === 'refused') ticket++;
  return ticket;
}

/** Returns whether the holder of this ticket gets the claim. It loses if the door is closed already. */
async function tryDoor(ports: ClaimPorts, ticket: number): Promise<boolean> {
  if (await ports.isTaken('door')) return false;
  await ports.save({ phase: 'closing', ticket });
  return closeDoorAndConfirm(ports, ticket);
}

async function closeDoorAndConfirm(ports: ClaimPorts, ticket: number): Promise<boolean> {
  await ports.take('door');
  if (await ports.isTaken(ticket + 1)) return false;
  await ports.save({ phase: 'confirmed' });
  return true;
}
