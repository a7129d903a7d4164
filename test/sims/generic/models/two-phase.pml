/* examples/systems/two-phase.ts with N managers, state for state. A message that is sent stays for ever. */
#define WORKING 0
#define PREPARED 1
#define COMMITTED 2
#define ABORTED 3

byte manager[N], coordinator;
/* One bit for each manager. */
short sent, heard;

#define SOME(s) (manager[0] == s || manager[1] == s || manager[2] == s || manager[3 % N] == s || manager[4 % N] == s || manager[5 % N] == s || manager[6 % N] == s || manager[7 % N] == s)
#define AGREE assert(!(SOME(COMMITTED) && SOME(ABORTED)))

active [N] proctype Manager() {
end: do
  :: d_step { manager[_pid] == WORKING -> manager[_pid] = PREPARED; sent = sent | (1 << _pid) }
  :: d_step { manager[_pid] == WORKING -> manager[_pid] = ABORTED; AGREE }
  :: d_step { coordinator != WORKING && manager[_pid] != coordinator -> manager[_pid] = coordinator; AGREE }
  :: d_step { coordinator == WORKING && (sent & ~heard & (1 << _pid)) -> heard = heard | (1 << _pid) }
  od
}

active proctype Coordinator() {
end: do
  :: d_step { coordinator == WORKING && heard == (1 << N) - 1 -> coordinator = COMMITTED }
  :: d_step { coordinator == WORKING -> coordinator = ABORTED }
  od
}
