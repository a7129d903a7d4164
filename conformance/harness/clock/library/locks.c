/* The waits for locks, conditions, threads and messages, and the timed system calls that programs make through `syscall`.
 *
 * Each function here replaces the one of the C library. `REAL` declares that one as `real`. Without a timeout (`limit`) the call is
 * passed on. Otherwise `SLEEP_THROUGH` repeats it with the thread's variable `timeout`, and declares its last value as `result`. */
#include "file-times.h"
#include "wait.h"
#include <linux/futex.h>
#include <mqueue.h>
#include <semaphore.h>
#include <stdarg.h>
#include <sys/sem.h>
#include <threads.h>

/* Some of these functions return their error, and the others set errno. */
#define HAS_TIMED_OUT ((result < 0 ? errno : result) == ETIMEDOUT)

/* Defines the two forms of a wait for a lock: until a time on any clock, and until one on the wall clock. */
#define TIMED_LOCK(on_clock, on_wall_clock, type) \
  int on_clock(type *lock, clockid_t c, const spec *limit) { \
    REAL(on_clock); \
    if (!is_timed(limit)) return real(lock, c, limit); \
    struct wait w = new_wait(c, limit); \
    SLEEP_THROUGH(w, c, SIG_UNBLOCK, real(lock, c, &timeout), HAS_TIMED_OUT); \
    return result; \
  } \
  int on_wall_clock(type *lock, const spec *limit) { return on_clock(lock, CLOCK_REALTIME, limit); }
TIMED_LOCK(sem_clockwait, sem_timedwait, sem_t)
TIMED_LOCK(pthread_mutex_clocklock, pthread_mutex_timedlock, pthread_mutex_t)
TIMED_LOCK(pthread_rwlock_clockrdlock, pthread_rwlock_timedrdlock, pthread_rwlock_t)
TIMED_LOCK(pthread_rwlock_clockwrlock, pthread_rwlock_timedwrlock, pthread_rwlock_t)

/* One wait for a condition may be several sleeps, and a pthread_cond_signal between two of them finds no waiter. So those calls are
 * counted, in a hash table by the address of the condition, whose size is a prime. */
#define SIGNAL_COUNTERS 4093
static _Atomic unsigned signal_counts[SIGNAL_COUNTERS];
#define SIGNAL_COUNT(condition) signal_counts[(uintptr_t)(condition) % SIGNAL_COUNTERS]
/* glibc keeps the attributes of a condition in the lowest bits of __wrefs. */
enum { IS_SHARED = 1, IS_MONOTONIC = 2 };
#define ATTRIBUTES(condition) ((condition)->__data.__wrefs & (IS_SHARED | IS_MONOTONIC))

/* That field is private, and an update of glibc may move it. A program that is started with $FINALITY_CHECK_CONDITIONS exits
 * with 0 only if each combination of attributes is read as it was set. */
__attribute__((constructor(101))) static void check_conditions(void) {
  if (!getenv("FINALITY_CHECK_CONDITIONS")) return;
  for (unsigned wanted = 0; wanted <= (IS_SHARED | IS_MONOTONIC); wanted++) {
    pthread_condattr_t attributes;
    pthread_cond_t condition;
    pthread_condattr_init(&attributes);
    pthread_condattr_setpshared(&attributes, wanted & IS_SHARED ? PTHREAD_PROCESS_SHARED : PTHREAD_PROCESS_PRIVATE);
    pthread_condattr_setclock(&attributes, wanted & IS_MONOTONIC ? CLOCK_MONOTONIC : CLOCK_REALTIME);
    if (pthread_cond_init(&condition, &attributes) || ATTRIBUTES(&condition) != wanted) _exit(1);
  }
  _exit(0);
}

/* Defines a function that counts its calls. On some architectures glibc also has a version for the conditions from before 2.3.2,
 * which dlsym may find. */
#define COUNTED(name) \
  int name(pthread_cond_t *condition) { \
    static __typeof__(name) *real; \
    if (!real) real = dlvsym(RTLD_NEXT, #name, "GLIBC_2.3.2") ?: dlsym(RTLD_NEXT, #name); \
    SIGNAL_COUNT(condition)++; \
    return real(condition); \
  }
COUNTED(pthread_cond_signal)
COUNTED(pthread_cond_broadcast)

/* The signals of other processes are not counted, so a condition that is shared with them may always have had one. */
static int may_have_missed_signal(pthread_cond_t *condition, unsigned count_before, unsigned is_shared) {
  return SIGNAL_COUNT(condition) != count_before || is_shared;
}

/* If a sleep ends early and a signal may have been missed, the thread does not sleep again. It returns 0, as if it was signalled.
 * At worst that is a spurious wake-up, which POSIX allows. */
int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t c, const spec *limit) {
  REAL(pthread_cond_clockwait);
  if (!is_timed(limit)) return real(condition, mutex, c, limit);
  unsigned count = SIGNAL_COUNT(condition), is_shared = ATTRIBUTES(condition) & IS_SHARED;
  struct wait w = new_wait(c, limit);
  SLEEP_THROUGH(w, c, SIG_UNBLOCK, real(condition, mutex, c, &timeout),
                result == ETIMEDOUT && !may_have_missed_signal(condition, count, is_shared));
  int has_ended_early = result == ETIMEDOUT && time_left(&w);
  return has_ended_early ? 0 : result;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const spec *limit) {
  clockid_t c = ATTRIBUTES(condition) & IS_MONOTONIC ? CLOCK_MONOTONIC : CLOCK_REALTIME;
  return pthread_cond_clockwait(condition, mutex, c, limit);
}

/* The threads of C11 have the types of POSIX under other names. */
static int as_c11(int error) {
  if (!error) return thrd_success;
  return error == ETIMEDOUT ? thrd_timedout : thrd_error;
}
int cnd_signal(cnd_t *condition) { return as_c11(pthread_cond_signal((void *)condition)); }
int cnd_broadcast(cnd_t *condition) { return as_c11(pthread_cond_broadcast((void *)condition)); }
int cnd_timedwait(cnd_t *condition, mtx_t *mutex, const spec *limit) {
  return as_c11(pthread_cond_timedwait((void *)condition, (void *)mutex, limit));
}
int mtx_timedlock(mtx_t *mutex, const spec *limit) { return as_c11(pthread_mutex_timedlock((void *)mutex, limit)); }

int pthread_timedjoin_np(pthread_t thread, void **value, const spec *limit) {
  REAL(pthread_timedjoin_np);
  if (!is_timed(limit)) return real(thread, value, limit);
  struct wait w = new_wait(CLOCK_REALTIME, limit);
  SLEEP_THROUGH(w, CLOCK_REALTIME, SIG_UNBLOCK, real(thread, value, &timeout), HAS_TIMED_OUT);
  return result;
}

int pthread_clockjoin_np(pthread_t thread, void **value, clockid_t c, const spec *limit) {
  if (!limit) return pthread_join(thread, value);
  spec on_wall_clock = as_spec(ns(limit) - machine_now(c) + machine_now(CLOCK_REALTIME));
  return pthread_timedjoin_np(thread, value, &on_wall_clock);
}

int mq_timedsend(mqd_t queue, const char *message, size_t size, unsigned priority, const spec *limit) {
  REAL(mq_timedsend);
  if (!is_timed(limit)) return real(queue, message, size, priority, limit);
  struct wait w = new_wait(CLOCK_REALTIME, limit);
  SLEEP_THROUGH(w, CLOCK_REALTIME, SIG_UNBLOCK, real(queue, message, size, priority, &timeout), result < 0 && errno == ETIMEDOUT);
  return result;
}

ssize_t mq_timedreceive(mqd_t queue, char *message, size_t size, unsigned *priority, const spec *limit) {
  REAL(mq_timedreceive);
  if (!is_timed(limit)) return real(queue, message, size, priority, limit);
  struct wait w = new_wait(CLOCK_REALTIME, limit);
  SLEEP_THROUGH(w, CLOCK_REALTIME, SIG_UNBLOCK, real(queue, message, size, priority, &timeout), result < 0 && errno == ETIMEDOUT);
  return result;
}

int semtimedop(int set, struct sembuf *operations, size_t count, const spec *limit) {
  REAL(semtimedop);
  /* An operation that does not wait fails with the same error as a timeout. */
  int may_wait = 1;
  for (size_t i = 0; i < count; i++) may_wait &= !(operations[i].sem_flg & IPC_NOWAIT);
  if (!is_timed(limit) || !may_wait) return real(set, operations, count, limit);
  struct wait w = new_wait(RELATIVE, limit);
  SLEEP_THROUGH(w, RELATIVE, SIG_UNBLOCK, real(set, operations, count, &timeout), result < 0 && errno == EAGAIN);
  return result;
}

/* The indexes of the arguments of the system call futex. */
enum { ARG_ADDRESS, ARG_OPERATION, ARG_VALUE, ARG_TIMEOUT, ARG_ADDRESS2, ARG_BITSET };

/* FUTEX_WAIT takes a length, and FUTEX_WAIT_BITSET a time on a clock. */
static long timed_futex(const long *a) {
  clockid_t c = a[ARG_OPERATION] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  clockid_t base = (a[ARG_OPERATION] & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET ? c : RELATIVE;
  struct wait w = new_wait(base, (spec *)a[ARG_TIMEOUT]);
  SLEEP_THROUGH(w, base, SIG_UNBLOCK,
                kernel(SYS_futex, a[ARG_ADDRESS], a[ARG_OPERATION], a[ARG_VALUE], (long)&timeout, a[ARG_ADDRESS2], a[ARG_BITSET]),
                result < 0 && errno == ETIMEDOUT);
  return result;
}

/* Rust and C++ wait on futexes this way, and libuv asks for the times of files. */
long syscall(long number, ...) {
  long a[6];
  va_list given;
  va_start(given, number);
  for (int i = 0; i < 6; i++) a[i] = va_arg(given, long);
  va_end(given);
  int command = a[ARG_OPERATION] & FUTEX_CMD_MASK;
  if (number == SYS_futex && (command == FUTEX_WAIT || command == FUTEX_WAIT_BITSET) && is_timed((spec *)a[ARG_TIMEOUT]))
    return timed_futex(a);
  if (number == SYS_clock_gettime) return clock_gettime(a[0], (spec *)a[1]);
  if (number == SYS_gettimeofday) return gettimeofday((struct timeval *)a[0], (void *)a[1]);
  if (number == SYS_nanosleep) return nanosleep((spec *)a[0], (spec *)a[1]);
#ifdef SYS_time
  if (number == SYS_time) return time((time_t *)a[0]);
#endif
  long result = kernel(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  if (number == SYS_statx && !result) shift_statx((struct statx *)a[4]);
  return result;
}
