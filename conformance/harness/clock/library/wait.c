/* The steps of one timed wait. See wait.h. */
#include "wait.h"

/* How long a thread that cannot be woken sleeps before it looks at the clock again. */
#define SLICE (10 * MS)

THREAD_LOCAL spec timeout;
THREAD_LOCAL volatile sig_atomic_t was_woken;

static void on_wake(int signal) {
  was_woken = 1;
  timeout = (spec){0};
}

/* A daemon may have reset all its signals, and a program may have taken this one for itself. */
static int can_be_woken(void) {
  struct sigaction action;
  sigaction(WAKE_SIGNAL, 0, &action);
  if (action.sa_handler != SIG_DFL) return action.sa_handler == on_wake;
  return !sigaction(WAKE_SIGNAL, &(struct sigaction){.sa_handler = on_wake, .sa_flags = SA_RESTART | SA_ONSTACK}, 0);
}

/* A thread that was killed in a wait leaves its deadline to the next one with its id, which may then be woken in vain. */
__attribute__((constructor(102))) static void expect_wakes(void) {
  if (shared) can_be_woken();
}

struct wait wait_for(clockid_t base, const spec *limit) {
  struct wait w = {.end = ns(limit), .first_offset = offset()};
  if (base == RELATIVE) w.end += machine_now(CLOCK_MONOTONIC) + w.first_offset;
  else if (base != CLOCK_MONOTONIC) w.end += machine_now(CLOCK_MONOTONIC) - machine_now(base);
  return w;
}

/* The clock of a database server is set back between two programs, which ends its waits. */
int64_t time_left(const struct wait *w) {
  int64_t left = w->end - now(CLOCK_MONOTONIC);
  return left < 0 || offset() < w->first_offset ? 0 : left;
}

void begin_wait(struct wait *w, int how) {
  sigset_t wake;
  sigemptyset(&wake);
  if (can_be_woken()) sigaddset(&wake, WAKE_SIGNAL);
  else w->flags |= WAKES_ITSELF;
  pthread_sigmask(how, &wake, &w->mask);
}

void prepare_sleep(struct wait *w, clockid_t base) {
  publish((w->end & ~DEADLINE_FLAGS) | w->flags);
  do {
    was_woken = 0;
    int64_t length = time_left(w);
    if (w->flags & WAKES_ITSELF && length > SLICE) length = SLICE;
    timeout = as_spec(base == RELATIVE ? length : machine_now(base) + length);
    __atomic_signal_fence(__ATOMIC_SEQ_CST);
  } while (was_woken);
}

void end_wait(struct wait *w) {
  int error = errno;
  publish(0);
  /* This wait may have run in a signal handler. The one that it has interrupted must then publish its deadline again. */
  timeout = (spec){0};
  pthread_sigmask(SIG_SETMASK, &w->mask, 0);
  errno = error;
}
