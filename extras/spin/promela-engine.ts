/**
 * `ENGINE` is the fixed part of every export: the Promela code that runs the machines' tables. `promela.ts` writes those tables and the
 * `#define`s of their sizes before it, and replaces the comments STARTS, STIMULI, ASKED and CONDITIONS by generated code. It must reach the
 * same states as our model checker does without reductions.
 *
 * One pass of the loop is one step. It chooses a stimulus, and then goes through these labels:
 *
 * - `reacts`: the party `side` handles `event`. `X_next` has a machine's next state, and `X_does` the start of its outputs in `X_out`. An
 *   output is 1 + operation + 8 * argument, and the operations 0 to 5 are send, call the log, arm, disarm, order the legs, and observe.
 * - `asks`, `applied` and `answered`: an access reaches the log and takes effect, and its caller then reacts to the reply.
 * - `told`: the legs carry out the orders, and a head reacts to the first fold that holds. Then the step ends.
 *
 * A stimulus sets `goes` to the label at which the step starts. ALONE and EVERYWHERE first give the event `asked` to one register of the
 * log, or to all. `first` and `second` are what the stimulus itself lets the monitor observe, and `then` is a further event for a head.
 *
 * `hear`, `hear_of` and `say` pass an observation to the monitor. `means` gives the monitor's column (`letter`) for it, by head (`voice`)
 * and group. `memory` is the monitor's global state, `seen` its state for a child, and `broken` says that the property is violated. `stray`
 * counts the writes that may still reach the log after their caller has stopped waiting. `by_hand` is an operator's message to a child, and
 * `mistaken` a decision that a faulty sink also applies to its other composite. `look` evaluates a condition on all children.
 */
export const ENGINE = `
/* the party that reacts: side; the head, the child and the composite that it is about: h, i, k */
#define NO_PARTY 0
#define CHILD 1
#define HEAD 2
#define OPERATOR 3
#define LEG 4
/* how a step goes on after its stimulus */
#define REACTS 0
#define ASKS 1
#define TOLD 2
#define ALONE 3
#define EVERYWHERE 4
#define MOST_ITEMS 24

/* the state; an access that is under way is 1 + its number + ACCESSES * (0: asked for, 1: read and not written, 2 + reply: answered) */
short head[HEADS]; int head_timers[HEADS]; short head_pending[HEADS]; bit head_down[HEADS]; bit head_started[HEADS];
byte log[REGISTERS]; bit revoked[COMPOSITES]; short memory[COMPOSITES];
short operator; bit log_down; byte used[BUDGETS]; byte stray[STRAYS];
short leg[N * HEADS]; short child[N]/* STARTS */; int to_child[N]; int to_leg[N]; int timers[N]; short pending[N];
bit down[N]; bit handle_revoked[N]; short seen[N];
/* facts that steps depend on; they follow from the rest */
bit holding[HOLDING] = FIRST_HOLDING;

/* 0 between two steps */
byte side; byte i; byte h; byte k; byte goes; short event; short first; short second; short then; short by_hand; short mistaken;
short access; byte stage; byte asked; byte reply; bit again; bit lost; bit answers; bit broken; byte leaves;
int item[MOST_ITEMS]; byte items; int row; int out; int act; int column; byte each; byte fits; byte at; byte last; byte carries; byte one;

/* The monitor receives an observation about a child, or about none. */
inline hear_of(c, voice, said) {
  column = HEARD((memory[composite_of[c]] * MEMORIES + seen[c]) * LETTERS + means[((said) * VOICES + voice) * GROUPS + group_of[c]]);
  broken = broken | (column & 1); memory[composite_of[c]] = (column >> 1) / MEMORIES; seen[c] = (column >> 1) % MEMORIES
}
inline hear(composite, letter) {
  column = HEARD(memory[composite] * MEMORIES * LETTERS + letter);
  broken = broken | (column & 1); memory[composite] = (column >> 1) / MEMORIES
}
/* Observations after an order wait until the legs have carried it out. */
inline say(composite, said) {
  column = means[((said) * VOICES + VOICE(h)) * GROUPS];
  if
  :: column == 0
  :: column != 0 && items > 0 -> item[items] = 1 + 2 * (column * COMPOSITES + composite); items++
  :: else -> hear(composite, column)
  fi
}
inline leg_hears(c, which, order) {
  row = leg[c * HEADS + which] * LEG_EVENTS + order;
  if
  :: leg_next[row] != LEG_IGNORES ->
    leg[c * HEADS + which] = leg_next[row]; out = leg_does[row];
    do
    :: leg_out[out] == 0 -> break
    :: else ->
      if
      :: (leg_out[out] - 1) % 8 == 0 -> to_child[c] = to_child[c] | (1 << ((leg_out[out] - 1) / 8))
      :: else -> hear_of(c, VOICE(which), (leg_out[out] - 1) / 8)
      fi;
      out++
    od
  :: else
  fi
}
inline child_hears(c, what) {
  row = child[c] * CHILD_EVENTS + what;
  if
  :: child_next[row] != CHILD_IGNORES ->
    child[c] = child_next[row]; out = child_does[row];
    do
    :: child_out[out] == 0 -> break
    :: else ->
      act = (child_out[out] - 1) / 8;
      if
      :: (child_out[out] - 1) % 8 == 0 -> to_leg[c] = to_leg[c] | (1 << act)
      :: (child_out[out] - 1) % 8 == 1 -> access = act + 1; hear_of(c, 0, invoked[access - 1])
      :: (child_out[out] - 1) % 8 == 2 -> timers[c] = timers[c] | (1 << act)
      :: (child_out[out] - 1) % 8 == 3 -> timers[c] = timers[c] & ~(1 << act)
      :: (child_out[out] - 1) % 8 == 5 -> hear_of(c, 0, act)
      fi;
      out++
    od
  :: else
  fi
}
/* No party waits for this access any more; if accesses take three steps, it may still take effect. */
inline abandon(waiting, composite) {
  if
  :: waiting != 0 && waiting <= 2 * ACCESSES && stray_of[waiting - 1] != 0 ->
    stray[(stray_of[waiting - 1] - 1) * COMPOSITES + composite]++
  :: else
  fi;
  waiting = 0
}
/* The log receives an event about a composite; other composites with the same register see the written value. */
inline log_hears(composite) {
  row = log[REGISTER(composite)] * LOG_EVENTS + asked;
  reply = LATER;
  if
  :: log_next[row] != LOG_IGNORES ->
    log[REGISTER(composite)] = log_next[row]; reply = log_reply[row];
    say(composite, log_says[row]);
    if
    :: REGISTERS < COMPOSITES && log_says[row] != 0 -> say(1 - composite, log_shows[row])
    :: else
    fi
  :: else
  fi
}
/* Stores in fits whether a fact holds for the children of a head. */
inline look(fact, which) {
  fits = 1; last = facts[(fact) * 2];
  do
  :: !fits || last == facts[(fact) * 2 + 1] -> break
  :: else ->
    at = 0; carries = 0;
    do
    :: at == N -> break
    :: else ->
      if
      :: SERVED(which) == composite_of[at] && over[last * N + at] ->
        carries = carries + (leg_is[count[last * 3] * LEG_IGNORES + leg[at * HEADS + which]] | child_is[count[last * 3] * CHILD_IGNORES + child[at]])
      :: else
      fi;
      at++
    od;
    fits = carries >= count[last * 3 + 1] && carries <= count[last * 3 + 2]; last++
  od
}

active proctype composite() {
end:
  do
  :: atomic {
      if
/* STIMULI */
      fi;
      d_step {
        if
        :: side == HEAD -> k = SERVED(h); say(k, first)
        :: side == CHILD -> k = composite_of[i]; hear_of(i, 0, first); hear_of(i, 0, second)
        :: side == OPERATOR -> k = composite_of[i]
        :: side == LEG -> leg_hears(i, h, event)
        :: side == NO_PARTY ->
          each = 0;
          do
          :: each == COMPOSITES -> break
          :: else -> say(each, first); each++
          od
        fi;
        if
        :: goes == ALONE ->
          log_hears(k);
          if
          :: leaves != 0 && reply == LATER -> stray[leaves - 1]++
          :: else
          fi
        :: goes == EVERYWHERE ->
          each = 0;
          do
          :: each == REGISTERS -> break
          :: else -> log_hears(each); each++
          od
        :: else
        fi;
        second = 0
      };
      if
      :: goes == REACTS -> goto reacts
      :: goes == ASKS -> goto asks
      :: else -> goto told
      fi;
reacts: skip;
      d_step {
        if
        :: side == HEAD ->
          row = head[h] * HEAD_EVENTS + event;
          if
          :: head_next[row] != HEAD_IGNORES && (!head_down[h] || event == HEAD_CRASH) ->
            head[h] = head_next[row]; out = head_does[row];
            do
            :: head_out[out] == 0 -> break
            :: else ->
              act = (head_out[out] - 1) / 8;
              if
              :: (head_out[out] - 1) % 8 == 1 -> access = act + 1; say(k, invoked[access - 1])
              :: (head_out[out] - 1) % 8 == 2 -> head_timers[h] = head_timers[h] | (1 << act)
              :: (head_out[out] - 1) % 8 == 3 -> head_timers[h] = head_timers[h] & ~(1 << act)
              :: (head_out[out] - 1) % 8 == 4 -> item[items] = 2 + 2 * (act * HEADS + h); items++
              :: (head_out[out] - 1) % 8 == 5 -> say(k, act)
              fi;
              out++
            od
          :: else
          fi;
          if
          :: access != 0 && (again || SPLIT) -> abandon(head_pending[h], k); head_pending[h] = access; access = 0
          :: else
          fi
        :: side == CHILD ->
          child_hears(i, event);
          if
          :: access != 0 && (again || SPLIT) -> abandon(pending[i], k); pending[i] = access; access = 0
          :: else
          fi
        :: side == OPERATOR ->
          row = operator * OPERATOR_EVENTS + event;
          if
          :: operator_next[row] != OPERATOR_IGNORES ->
            operator = operator_next[row]; out = operator_does[row];
            do
            :: operator_out[out] == 0 -> break
            :: else ->
              act = (operator_out[out] - 1) / 8;
              if
              :: (operator_out[out] - 1) % 8 == 0 -> by_hand = act + 1
              :: (operator_out[out] - 1) % 8 == 1 -> access = act + 1; say(k, invoked[access - 1])
              :: (operator_out[out] - 1) % 8 == 5 -> hear_of(i, 0, act)
              fi;
              out++
            od
          :: else
          fi
        fi;
        again = 0
      };
      if
      :: access != 0 -> by_hand = 0; goto asks
      :: access == 0 && by_hand != 0 && !down[i] -> side = CHILD; event = by_hand - 1; by_hand = 0; goto reacts
      :: else -> by_hand = 0; goto told
      fi;
asks: skip;
      d_step { stage = (access - 1) / ACCESSES; access = (access - 1) % ACCESSES + 1 };
      if
      :: stage >= 2 -> reply = stage - 2; goto answered
      :: stage == 1 -> asked = second_half[access - 1]; answers = 1; goto applied
      :: else
      fi;
      /* how the log is asked: at which node, with which proofs */
      if
      :: log_down
/* ASKED */
      fi;
      d_step {
        row = log[REGISTER(k)] * LOG_EVENTS + asked;
        fits = log_next[row] != log[REGISTER(k)] && log_next[row] != LOG_IGNORES;
        reply = (log_next[row] == LOG_IGNORES -> LATER : log_reply[row])
      };
      /* how the access ends; lost: it never reaches the log; answers: the caller receives the answer of the log */
      if
      :: log_down -> lost = 1; reply = unknown[access - 1]
      :: !log_down && heeded[access - 1] -> answers = 1
      :: !log_down && unreachable[access - 1] -> lost = 1; reply = unknown[access - 1]
      :: !log_down && reply_lost[access - 1] && (fits || !unreachable[access - 1]) -> reply = unknown[access - 1]
      :: !log_down && change_lost[access - 1] && fits -> reply = unknown[access - 1]
      :: !log_down && withheld[access - 1] && is_refusal[reply] -> reply = WITHOUT_VALUE
      fi;
applied: skip;
      d_step {
        last = reply;
        if
        :: !lost -> log_hears(k)
        :: else
        fi;
        if
        :: !answers -> reply = last
        :: else
        fi
      };
      if
      :: answers && reply == LATER && stage == 1 -> goto told
      :: answers && reply == LATER && stage == 0 && side == OPERATOR ->
        stage = 1; asked = second_half[access - 1]; goto applied
      :: answers && side != OPERATOR && ((reply == LATER && stage == 0) || (reply != LATER && SPLIT)) ->
        access = access + ACCESSES * (reply == LATER -> 1 : 2 + reply);
        if
        :: side == HEAD -> head_pending[h] = access
        :: else -> pending[i] = access
        fi;
        goto told
      :: else
      fi;
answered: skip;
      d_step {
        row = (access - 1) * REPLIES + reply;
        if
        :: side == HEAD -> say(k, answered_with[row]); event = head_reply[heard_as[row]]
        :: side == CHILD -> hear_of(i, 0, answered_with[row]); event = child_reply[reply]
        :: side == OPERATOR -> say(k, answered_with[row]); event = operator_reply[reply]
        fi;
        access = 0; lost = 0; answers = 0; reply = 0; stage = 0; asked = 0; again = 1
      };
      goto reacts;
told: skip;
      access = 0; lost = 0; answers = 0; reply = 0; stage = 0; asked = 0; again = 0;
      /* the next event of a head: 1 + HEADS * event + head */
      if
      :: then != 0 -> side = HEAD; h = (then - 1) % HEADS; event = (then - 1) / HEADS; then = 0; goto reacts
      :: else
      fi;
      d_step {
        /* orders to the legs, and observations that had to wait for them */
        each = 0;
        do
        :: each == items -> break
        :: else ->
          if
          :: item[each] % 2 == 1 -> hear((item[each] / 2) % COMPOSITES, (item[each] / 2) / COMPOSITES)
          :: else ->
            h = (item[each] / 2 - 1) % HEADS; at = 0;
            do
            :: at == N -> break
            :: else ->
              if
              :: SERVED(h) == composite_of[at] && told_to[((item[each] / 2 - 1) / HEADS) * N + at] ->
                leg_hears(at, h, (item[each] / 2 - 1) / HEADS)
              :: else
              fi;
              at++
            od
          fi;
          item[each] = 0; each++
        od;
        items = 0;
        /* a wrong sink applies a decision to other pending acts too */
        if
        :: mistaken != 0 ->
          each = 0;
          do
          :: each == N -> break
          :: else ->
            if
            :: sink_of[each] == sink_of[i] && composite_of[each] != composite_of[i] && !down[each] ->
              hear_of(each, 0, first); child_hears(each, mistaken - 1);
              if
              :: access != 0 -> abandon(pending[each], composite_of[each]); pending[each] = access; access = 0
              :: else
              fi
            :: else
            fi;
            each++
          od
        :: else
        fi;
        mistaken = 0; first = 0;
/* CONDITIONS */
        /* the first fold that holds and that its head handles */
        h = 0; side = NO_PARTY;
        do
        :: h == HEADS || side == HEAD -> break
        :: else ->
          one = 0;
          do
          :: one == FOLDS || side == HEAD -> break
          :: else ->
            if
            :: !head_down[h] && head_next[head[h] * HEAD_EVENTS + fold[one * 2]] != HEAD_IGNORES ->
              look(fold[one * 2 + 1], h);
              if
              :: fits -> side = HEAD; event = fold[one * 2]; k = SERVED(h)
              :: else
              fi
            :: else
            fi;
            one++
          od;
          if
          :: side == HEAD
          :: else -> h++
          fi
        od
      };
      if
      :: side == HEAD -> goto reacts
      :: else
      fi;
#ifndef COUNT
      assert(!broken);
#endif
      d_step {
        side = 0; i = 0; h = 0; k = 0; goes = 0; event = 0; broken = 0; leaves = 0; column = 0;
        row = 0; out = 0; act = 0; each = 0; fits = 0; at = 0; last = 0; carries = 0; one = 0
      }
    }
  od
}
`;
