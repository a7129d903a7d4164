/* examples/systems/paxos-commit.ts without crashes, state for state: 2 managers, N acceptors (3 or 4), 2 ballots. Messages stay for ever. */
#define NONE 0
#define YES 1
#define NO 2
#define WORKING 0
#define PREPARED 1
#define COMMITTED 2
#define ABORTED 3
#define IDLE 0
#define ASKING 1
#define LEARNING 2
#define DONE 3

byte manager[2], vote[2], decision[2];
/* Per acceptor; its votes are at 2 * acceptor + manager. */
byte ballot[N], accepted[2 * N], joinedWith[2 * N];
/* Messages of acceptors, one bit each, and which of them the leaders have heard. */
byte joined, accepted0[2], accepted1, heard0[2], heard1;
byte second, proposal[2];

#define QUORUM(bits) ((bits & 1) + ((bits >> 1) & 1) + ((bits >> 2) & 1) + ((bits >> 3) & 1) >= 2 * N - 4)
#define REPORTED(a, m) (((heard1 >> a) & 1) && joinedWith[2 * a + m] == YES)
#define PROPOSED(m) (REPORTED(0, m) || REPORTED(1, m) || REPORTED(2, m) || REPORTED((N - 1), m) -> YES : NO)
#define AGREE assert(manager[0] + manager[1] != COMMITTED + ABORTED)
#define ME (1 << _pid)

inline learn(m) {
  heard0[m] = heard0[m] | ME;
  if
  :: vote[m] == NO && QUORUM(heard0[m]) -> decision[0] = ABORTED
  :: vote[0] == YES && vote[1] == YES && QUORUM(heard0[0]) && QUORUM(heard0[1]) -> decision[0] = COMMITTED
  :: else
  fi;
  if :: decision[0] != NONE -> heard0[0] = 0; heard0[1] = 0 :: else fi
}

active [N] proctype Acceptor() {
end: do
  :: d_step { ballot[_pid] == 0 && vote[0] != NONE && !(accepted0[0] & ME) -> accepted[2 * _pid] = vote[0]; accepted0[0] = accepted0[0] | ME }
  :: d_step { ballot[_pid] == 0 && vote[1] != NONE && !(accepted0[1] & ME) -> accepted[2 * _pid + 1] = vote[1]; accepted0[1] = accepted0[1] | ME }
  :: d_step { ballot[_pid] == 0 && second != IDLE ->
       ballot[_pid] = 1; joined = joined | ME;
       joinedWith[2 * _pid] = accepted[2 * _pid]; joinedWith[2 * _pid + 1] = accepted[2 * _pid + 1] }
  :: d_step { proposal[0] != NONE && !(accepted1 & ME) ->
       ballot[_pid] = 1; accepted[2 * _pid] = proposal[0]; accepted[2 * _pid + 1] = proposal[1]; accepted1 = accepted1 | ME }
  /* The leaders hear this acceptor. */
  :: d_step { decision[0] == NONE && (accepted0[0] & ~heard0[0] & ME) -> learn(0) }
  :: d_step { decision[0] == NONE && (accepted0[1] & ~heard0[1] & ME) -> learn(1) }
  :: d_step { second == ASKING && (joined & ~heard1 & ME) ->
       heard1 = heard1 | ME;
       if :: QUORUM(heard1) -> proposal[0] = PROPOSED(0); proposal[1] = PROPOSED(1); heard1 = 0; second = LEARNING :: else fi }
  :: d_step { second == LEARNING && (accepted1 & ~heard1 & ME) ->
       heard1 = heard1 | ME;
       if
       :: QUORUM(heard1) -> decision[1] = (proposal[0] == YES && proposal[1] == YES -> COMMITTED : ABORTED); heard1 = 0; second = DONE
       :: else
       fi }
  od
}

#define M (_pid - N)
active [2] proctype Manager() {
end: do
  :: d_step { manager[M] == WORKING -> manager[M] = PREPARED; vote[M] = YES }
  :: d_step { manager[M] == WORKING -> manager[M] = ABORTED; vote[M] = NO; AGREE }
  :: d_step { decision[0] != NONE && manager[M] != decision[0] -> manager[M] = decision[0]; AGREE }
  :: d_step { decision[1] != NONE && manager[M] != decision[1] -> manager[M] = decision[1]; AGREE }
  :: d_step { M == 0 && second == IDLE -> second = ASKING }
  od
}
