/* Timers that the kernel keeps, and counts in real time. A thread, the keeper, is started with the first of them, and takes each jump
 * off what is left of them: after a jump of 45 seconds, an alarm that had 60 seconds left is set anew to 15. */
#include "wait.h"
#include <linux/futex.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/timerfd.h>

#define MAX_TIMERS 4096
/* TFD_IOC_SET_TICKS of linux/timerfd.h, which cannot be included beside the C library's header. */
#define SET_EXPIRATIONS _IOW('T', 0, uint64_t)

enum kind { ALARM, DESCRIPTOR, POSIX };
struct timer {
  enum kind kind;
  intptr_t id;
  /* The offset of the clock that the kernel's timer is right for. */
  int64_t offset;
};

/* The lock guards all of these. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct timer timers[MAX_TIMERS];
static int count, has_keeper;
/* The keeper sleeps on it as a futex, and each change of a timer raises it. */
static int changes;
/* The timers that count processor time, which does not jump. */
static timer_t processor_timers[MAX_TIMERS];
static int processor_timer_count;

/* A signal handler may set a timer too, so none runs while the lock is held. */
static void take_lock(sigset_t *mask_before) {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, mask_before);
  pthread_mutex_lock(&lock);
}

static void release_lock(const sigset_t *mask_before) {
  pthread_mutex_unlock(&lock);
  pthread_sigmask(SIG_SETMASK, mask_before, 0);
}

static struct itimerspec from_itimerval(struct itimerval t) {
  return (struct itimerspec){from_timeval(t.it_interval), from_timeval(t.it_value)};
}

/* What the kernel has left of a timer, and its period. Both are zero if it is disarmed or gone. */
static struct itimerspec get(struct timer t) {
  struct itimerspec value = {0};
  struct itimerval coarse;
  if (t.kind == DESCRIPTOR) timerfd_gettime(t.id, &value);
  else if (t.kind == POSIX) timer_gettime((timer_t)t.id, &value);
  else if (!getitimer(ITIMER_REAL, &coarse)) value = from_itimerval(coarse);
  return value;
}

/* Sets the kernel's timer by the C library's own function for its kind. Returns 0 on success. */
static int set(struct timer t, int flags, struct itimerspec value, void *old) {
  if (t.kind == DESCRIPTOR) {
    REAL(timerfd_settime);
    return real(t.id, flags, &value, old);
  }
  if (t.kind == POSIX) {
    REAL(timer_settime);
    return real((timer_t)t.id, flags, &value, old);
  }
  REAL(setitimer);
  return real(ITIMER_REAL, &(struct itimerval){as_timeval(ns(&value.it_interval)), as_timeval(ns(&value.it_value))}, old);
}

/* The time `t` minus `by`, but at least a microsecond, since zero would disarm a timer. */
static spec sooner(spec t, int64_t by) { return as_spec(ns(&t) - by < 1000 ? 1000 : ns(&t) - by); }

/* A periodic descriptor counts every period that the jump has passed. False if it is none, or if the kernel cannot be told that. */
static int skip_periods(struct timer t, struct itimerspec *value, int64_t jump) {
  int64_t period = ns(&value->it_interval), overdue = jump - ns(&value->it_value);
  if (t.kind != DESCRIPTOR || !period || overdue < 0) return 0;
  uint64_t expirations = 1 + overdue / period;
  struct itimerspec next = {value->it_interval, as_spec(period - overdue % period)};
  if (set(t, 0, next, 0) || ioctl(t.id, SET_EXPIRATIONS, &expirations)) return 0;
  *value = next;
  return 1;
}

/* Returns when the first timer fires, on the monotonic clock. Those that have fired are forgotten. */
static int64_t follow_jump(void) {
  int64_t first = NEVER;
  for (int i = count - 1; i >= 0; i--) {
    int64_t jump = offset() - timers[i].offset;
    struct itimerspec value = get(timers[i]);
    if (!ns(&value.it_value)) {
      timers[i] = timers[--count];
      continue;
    }
    if (jump > 0 && !skip_periods(timers[i], &value, jump)) {
      value.it_value = sooner(value.it_value, jump);
      set(timers[i], 0, value, 0);
    }
    timers[i].offset += jump;
    int64_t end = machine_now(CLOCK_MONOTONIC) + timers[i].offset + ns(&value.it_value);
    if (end < first) first = end;
  }
  return first;
}

/* The keeper. It looks again when a timer fires or changes, and after each jump. Its whole life is one wait (wait.h) whose end
 * moves, so it never calls end_wait: a deadline stays published, and WAKE_SIGNAL, which begin_wait unblocks, stays unblocked. */
static void *keep_timers(void *unused) {
  for (;;) {
    pthread_mutex_lock(&lock);
    struct wait w = {.first_offset = offset(), .flags = KEEPS_TIMERS};
    w.end = follow_jump();
    int known_changes = changes;
    pthread_mutex_unlock(&lock);
    begin_wait(&w, SIG_UNBLOCK);
    prepare_sleep(&w, RELATIVE);
    /* If the clock has jumped since this round began, the timers may be behind and the signal past, so the keeper does not sleep. */
    if (offset() == w.first_offset) kernel(SYS_futex, (long)&changes, FUTEX_WAIT_PRIVATE, known_changes, (long)&timeout, 0, 0);
  }
  return unused;
}

static int index_of_processor_timer(timer_t id) {
  int i = processor_timer_count - 1;
  while (i >= 0 && processor_timers[i] != id) i--;
  return i;
}

/* Puts an armed timer into `timers`, or takes a disarmed one out, and wakes the keeper. The caller has called take_lock. */
static void track(struct timer t, int is_armed) {
  pthread_t keeper;
  int i = 0;
  while (i < count && (timers[i].kind != t.kind || timers[i].id != t.id)) i++;
  if (is_armed && i < MAX_TIMERS) {
    timers[i] = t;
    if (i == count) count++;
    /* The keeper inherits the mask of take_lock, which blocks all signals, so it takes none of the program's. */
    if (!has_keeper) has_keeper = !pthread_create(&keeper, 0, keep_timers, 0);
  } else if (i < count) timers[i] = timers[--count];
  changes++;
  kernel(SYS_futex, (long)&changes, FUTEX_WAKE_PRIVATE, 1, 0, 0, 0);
}

/* Every function that sets or disarms a timer ends here. Returns 0 on success, and otherwise -1 with errno. */
static int arm(enum kind kind, intptr_t id, int flags, struct itimerspec value, void *old) {
  sigset_t mask;
  take_lock(&mask);
  struct timer t = {kind, id, offset()};
  int follows_clock = shared && !(kind == POSIX && index_of_processor_timer((timer_t)id) >= 0);
  int is_armed = ns(&value.it_value) != 0;
  /* An absolute time is one on the clock, and the kernel needs it as the machine's time. A length is the same on both. */
  if (follows_clock && is_armed && flags & TIMER_ABSTIME) value.it_value = sooner(value.it_value, t.offset);
  int failed = set(t, flags, value, old), error = errno;
  if (!failed && follows_clock) track(t, is_armed);
  release_lock(&mask);
  errno = error;
  return failed;
}

/* The harness takes any other armed descriptor for one that a raw system call has set. */
static void report_descriptor(int file) {
  static char is_reported[MAX_TIMERS];
  char line[32];
  if (!shared || file < 0 || (file < MAX_TIMERS && is_reported[file])) return;
  if (file < MAX_TIMERS) is_reported[file] = 1;
  sprintf(line, "timerfd\t%d\n", file);
  report(line);
}

int timerfd_settime(int file, int flags, const struct itimerspec *value, struct itimerspec *old) {
  report_descriptor(file);
  return arm(DESCRIPTOR, file, flags, *value, old);
}

int timer_create(clockid_t c, struct sigevent *event, timer_t *id) {
  REAL(timer_create);
  int failed = real(c, event, id);
  if (failed || is_moved(c)) return failed;
  sigset_t mask;
  take_lock(&mask);
  if (processor_timer_count < MAX_TIMERS) processor_timers[processor_timer_count++] = *id;
  release_lock(&mask);
  return 0;
}

int timer_settime(timer_t id, int flags, const struct itimerspec *value, struct itimerspec *old) {
  return arm(POSIX, (intptr_t)id, flags, *value, old);
}

int timer_delete(timer_t id) {
  REAL(timer_delete);
  sigset_t mask;
  take_lock(&mask);
  int i = index_of_processor_timer(id);
  if (i >= 0) processor_timers[i] = processor_timers[--processor_timer_count];
  track((struct timer){POSIX, (intptr_t)id}, 0);
  release_lock(&mask);
  return real(id);
}

int setitimer(__itimer_which_t which, const struct itimerval *value, struct itimerval *old) {
  REAL(setitimer);
  return which == ITIMER_REAL && value ? arm(ALARM, 0, 0, from_itimerval(*value), old) : real(which, value, old);
}

unsigned alarm(unsigned seconds) {
  struct itimerval old = {0};
  setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, &old);
  return old.it_value.tv_sec + (old.it_value.tv_usec > 0);
}

useconds_t ualarm(useconds_t first, useconds_t period) {
  struct itimerval old = {0};
  setitimer(ITIMER_REAL, &(struct itimerval){as_timeval(period * 1000LL), as_timeval(first * 1000LL)}, &old);
  return old.it_value.tv_sec * 1000000 + old.it_value.tv_usec;
}

static void forget_timers(void) {
  count = has_keeper = processor_timer_count = 0;
  pthread_mutex_init(&lock, 0);
}

/* An alarm outlives exec, and not fork. */
__attribute__((constructor)) static void inherit_alarm(void) {
  struct itimerspec value = get((struct timer){ALARM});
  pthread_atfork(0, 0, forget_timers);
  if (ns(&value.it_value)) arm(ALARM, 0, 0, value, 0);
}
