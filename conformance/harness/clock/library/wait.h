/* One timed wait. The thread publishes its deadline, and sleeps in the C library's own function for the time that is left. After a
 * jump the harness sends it WAKE_SIGNAL, and it works that time out anew. So the harness decides in which order sleepers notice a
 * jump. A futex could not do that, since it cannot end a wait for descriptors. */
#pragma once
#include "clock.h"

struct wait {
  /* When the wait ends, on the virtual monotonic clock. */
  int64_t end;
  /* The offset of the clock when the wait began. */
  int64_t first_offset;
  /* The flags that are published in the lowest bits of the deadline. */
  int flags;
  /* The thread's signal mask before the wait. */
  sigset_t mask;
};

/* As the `base` of a timeout that is a length, and no time on a clock. */
#define RELATIVE (-1)
#define THREAD_LOCAL __thread __attribute__((tls_model("initial-exec")))

#pragma GCC visibility push(hidden)
/* The timeout to give to the C library. WAKE_SIGNAL sets it to zero, which ends a function that goes back to sleep after a signal. */
extern THREAD_LOCAL spec timeout;
extern THREAD_LOCAL volatile sig_atomic_t was_woken;

/* `limit` is a time on the clock `base`, or a length. */
struct wait new_wait(clockid_t base, const spec *limit);
int64_t time_left(const struct wait *w);
/* `how`: SIG_BLOCK for a function that takes a signal mask, and lets WAKE_SIGNAL in by that. SIG_UNBLOCK for any other. */
void begin_wait(struct wait *w, int how);
/* Publishes the deadline, and sets `timeout` for the next sleep: as a time on the machine's clock `base`, or as a length. */
void prepare_sleep(struct wait *w, clockid_t base);
void end_wait(struct wait *w);
#pragma GCC visibility pop

/* A timeout that is absent, zero or invalid is left to the C library. */
static inline int is_timed(const spec *t) {
  return shared && t && t->tv_sec >= 0 && t->tv_nsec >= 0 && t->tv_nsec < SECOND && ns(t) > 0;
}

/* Repeats `call`, which sleeps for `timeout`, until the wait `w` is over, or the call ends for another reason than its timeout or
 * WAKE_SIGNAL. Declares `result`, the value of the last call, which the expression `has_timed_out` may use.
 * A call that succeeds leaves errno alone, and Python's epoll takes a stale EINTR there for a failure. */
#define SLEEP_THROUGH(w, base, how, call, has_timed_out) \
  long result; \
  int errno_before = errno; \
  begin_wait(&w, how); \
  for (int is_over = 0; !is_over;) { \
    prepare_sleep(&w, base); \
    errno = errno_before; \
    result = (call); \
    int was_only_woken = was_woken && result < 0 && errno == EINTR; \
    is_over = (has_timed_out) ? !time_left(&w) : !was_only_woken; \
  } \
  end_wait(&w)
