/* The steps of one timed wait: new_wait, begin_wait, then prepare_sleep before each sleep, and end_wait. See wait.h.
 *
 * WAKE_SIGNAL says that the clock has jumped. It may come at any moment, and the thread must never sleep for a stale timeout:
 * - Before prepare_sleep: the timeout is computed from the new time.
 * - During prepare_sleep: `was_woken` is set, and the timeout is computed again.
 * - Between prepare_sleep and the sleep: the handler has zeroed `timeout`, so the sleep ends at once.
 * - During the sleep: the call is interrupted, or it starts again with the zeroed `timeout`. */
#include "wait.h"

/* How long a thread that cannot be woken sleeps before it looks at the clock again. */
#define SLICE (10 * MS)

THREAD_LOCAL spec timeout;
THREAD_LOCAL volatile sig_atomic_t was_woken;

static void on_wake(int signal) {
  was_woken = 1;
  timeout = (spec){0};
}

/* Installs the handler unless the signal has one, since a daemon may have reset all its signals. Returns 0 if the program has taken
 * the signal for itself. */
static int ensure_wake_handler(void) {
  struct sigaction action;
  sigaction(WAKE_SIGNAL, 0, &action);
  if (action.sa_handler != SIG_DFL) return action.sa_handler == on_wake;
  return !sigaction(WAKE_SIGNAL, &(struct sigaction){.sa_handler = on_wake, .sa_flags = SA_RESTART | SA_ONSTACK}, 0);
}

/* The handler is installed before the first wait, since the signal would otherwise kill the process. It may come so early: a thread
 * that was killed in a wait leaves its deadline to the next one with its id. */
__attribute__((constructor(102))) static void expect_wakes(void) {
  if (shared) ensure_wake_handler();
}

struct wait new_wait(clockid_t base, const spec *limit) {
  struct wait w = {.end = ns(limit), .first_offset = offset()};
  if (base == RELATIVE) w.end += machine_now(CLOCK_MONOTONIC) + w.first_offset;
  else if (base != CLOCK_MONOTONIC) w.end += machine_now(CLOCK_MONOTONIC) - machine_now(base);
  return w;
}

/* A wait is also over if the clock was set back, as that of a database server is between two runs of the program. */
int64_t time_left(const struct wait *w) {
  int64_t left = w->end - now(CLOCK_MONOTONIC);
  return left < 0 || offset() < w->first_offset ? 0 : left;
}

void begin_wait(struct wait *w, int how) {
  sigset_t wake;
  sigemptyset(&wake);
  if (ensure_wake_handler()) sigaddset(&wake, WAKE_SIGNAL);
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
    /* The compiler must store `timeout` before it reads `was_woken`. */
    __atomic_signal_fence(__ATOMIC_SEQ_CST);
  } while (was_woken);
}

void end_wait(struct wait *w) {
  int error = errno;
  publish(0);
  /* This wait may have run in a signal handler, and has then erased the deadline of the wait that it interrupted. With a timeout of
   * zero that wait ends its sleep, and its prepare_sleep publishes the deadline again. */
  timeout = (spec){0};
  pthread_sigmask(SIG_SETMASK, &w->mask, 0);
  errno = error;
}
