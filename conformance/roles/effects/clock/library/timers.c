/* Timers that the kernel keeps. A thread, started with the first of them, takes each jump off what is left of them. */
#include "clock.h"
#include <linux/futex.h>
#include <sys/timerfd.h>

enum kind { ALARM, DESCRIPTOR, POSIX };
#define MAX_TIMERS 4096
static struct timer { enum kind kind; intptr_t id; int64_t offset; } timers[MAX_TIMERS];
static int count, is_watched;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static struct itimerspec from_itimerval(struct itimerval t) { return (struct itimerspec){from_timeval(t.it_interval), from_timeval(t.it_value)}; }

static struct itimerspec get(struct timer t) {
  struct itimerspec value = {0};
  struct itimerval coarse;
  if (t.kind == DESCRIPTOR) timerfd_gettime(t.id, &value);
  else if (t.kind == POSIX) timer_gettime((timer_t)t.id, &value);
  else if (!getitimer(ITIMER_REAL, &coarse)) value = from_itimerval(coarse);
  return value;
}
static int set(struct timer t, int flags, struct itimerspec value, void *old) {
  if (t.kind == DESCRIPTOR) { REAL(timerfd_settime); return real(t.id, flags, &value, old); }
  if (t.kind == POSIX) { REAL(timer_settime); return real((timer_t)t.id, flags, &value, old); }
  REAL(setitimer);
  return real(ITIMER_REAL, &(struct itimerval){as_timeval(ns(&value.it_interval)), as_timeval(ns(&value.it_value))}, old);
}
/* Zero would disarm a timer. */
static spec sooner(spec t, int64_t by) { return as_spec(ns(&t) - by < 1000 ? 1000 : ns(&t) - by); }

static void *watch(void *unused) {
  for (int64_t told = 0;;) {
    int64_t first = NEVER;
    pthread_mutex_lock(&lock);
    for (int i = count - 1; i >= 0; i--) {
      int64_t jump = offset() - timers[i].offset;
      struct itimerspec value = get(timers[i]);
      if (!ns(&value.it_value)) { timers[i] = timers[--count]; continue; }
      if (jump > 0) value.it_value = sooner(value.it_value, jump), set(timers[i], 0, value, 0);
      timers[i].offset += jump;
      int64_t end = machine_now(CLOCK_MONOTONIC) + timers[i].offset + ns(&value.it_value);
      if (end < first) first = end;
    }
    if (llabs(first - told) > MS) publish(told = first);
    spec part = as_spec(slice());
    int seen = count;
    pthread_mutex_unlock(&lock);
    kernel(SYS_futex, (long)&count, FUTEX_WAIT_PRIVATE, seen, seen ? (long)&part : 0, 0, 0);
  }
  return unused;
}

/* A handler of a signal may set a timer too, so none runs while the lock is held. */
static int arm(enum kind kind, intptr_t id, int flags, struct itimerspec value, void *old) {
  sigset_t before;
  pthread_t thread;
  block_signals(&before);
  pthread_mutex_lock(&lock);
  struct timer t = {kind, id, offset()};
  if (flags & TIMER_ABSTIME && ns(&value.it_value)) value.it_value = sooner(value.it_value, t.offset);
  int failed = set(t, flags, value, old), i = 0;
  while (i < count && (timers[i].kind != kind || timers[i].id != id)) i++;
  if (!failed && ns(&value.it_value) && i < MAX_TIMERS) {
    timers[i] = t;
    count += i == count;
    if (!is_watched) is_watched = !pthread_create(&thread, 0, watch, 0);
    kernel(SYS_futex, (long)&count, FUTEX_WAKE_PRIVATE, 1, 0, 0, 0);
  } else if (!failed && i < count) timers[i] = timers[--count];
  pthread_mutex_unlock(&lock);
  pthread_sigmask(SIG_SETMASK, &before, 0);
  return failed;
}

int timerfd_settime(int f, int flags, const struct itimerspec *value, struct itimerspec *old) { return arm(DESCRIPTOR, f, flags, *value, old); }
int timer_settime(timer_t id, int flags, const struct itimerspec *value, struct itimerspec *old) { return arm(POSIX, (intptr_t)id, flags, *value, old); }
int timer_delete(timer_t id) { REAL(timer_delete); arm(POSIX, (intptr_t)id, 0, (struct itimerspec){0}, 0); return real(id); }
int setitimer(__itimer_which_t which, const struct itimerval *value, struct itimerval *old) {
  REAL(setitimer);
  return which == ITIMER_REAL && value ? arm(ALARM, 0, 0, from_itimerval(*value), old) : real(which, value, old);
}
unsigned alarm(unsigned seconds) {
  struct itimerval old = {0};
  setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, &old);
  return old.it_value.tv_sec + (old.it_value.tv_usec > 0);
}

static void forget(void) { count = is_watched = 0; pthread_mutex_init(&lock, 0); }
/* An alarm outlives exec, and not fork. */
__attribute__((constructor)) static void inherit(void) {
  struct itimerspec value = get((struct timer){ALARM});
  pthread_atfork(0, 0, forget);
  if (ns(&value.it_value)) arm(ALARM, 0, 0, value, 0);
}
