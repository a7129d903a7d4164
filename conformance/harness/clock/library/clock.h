/* One clock for unmodified programs, by LD_PRELOAD. It shows the machine's time plus an offset, which the harness writes into the
 * file $FINALITY_CLOCK. ../shared-clock.ts is the other side of that file. All times here are in nanoseconds.
 *
 * The library makes these functions follow the clock. Any other wait with a timeout makes the harness give up the virtual clock.
 * - reading the time: `clock_gettime`, `gettimeofday`, `time`, `timespec_get`, `ftime`, `times`, `sysinfo`, `adjtimex`,
 *   `clock_adjtime`, `ntp_adjtime`, `ntp_gettimex`, and C++'s `system_clock::now`.
 * - the times of files, except that of the last read: `stat`, `lstat`, `fstat`, `fstatat`, `statx`, also in their
 *   64-bit forms and those of glibc before 2.33.
 * - sleeping: `sleep`, `usleep`, `nanosleep`, `clock_nanosleep`, `thrd_sleep`, `sigtimedwait`.
 * - descriptors: `poll`, `ppoll`, `select`, `pselect`, `epoll_wait`, `epoll_pwait`, `epoll_pwait2`.
 * - locks and threads: `sem_timedwait`, `sem_clockwait`, `semtimedop`, `pthread_mutex_timedlock`,
 *   `pthread_mutex_clocklock`, `pthread_rwlock_timedrdlock`, `pthread_rwlock_timedwrlock`,
 *   `pthread_rwlock_clockrdlock`, `pthread_rwlock_clockwrlock`, `pthread_cond_timedwait`, `pthread_cond_clockwait`,
 *   `pthread_timedjoin_np`, `pthread_clockjoin_np`, `cnd_timedwait`, `mtx_timedlock`, and a futex through `syscall`.
 * - message queues: `mq_timedsend`, `mq_timedreceive`.
 * - a socket with a timeout: `read`, `readv`, `recv`, `recvfrom`, `recvmsg`, `accept`, `accept4`, `write`, `writev`,
 *   `send`, `sendto`, `sendmsg`, also when fortified.
 * - timers: `alarm`, `ualarm`, `setitimer`, `timer_settime`, `timerfd_settime`.
 *
 * For its own bookkeeping it also replaces `setsockopt`, `timer_create`, `timer_delete`, the functions that signal a condition,
 * and those that start a program. Its `socket` turns off Nagle's algorithm, and its `open` supplies one file (abseil.c).
 */
#pragma once
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define MS 1000000LL
#define SECOND (1000 * MS)
/* A time or a length that no run reaches: about 127 years. The sum of two of them still fits into 64 bits. */
#define NEVER (4000000000LL * SECOND)
/* The harness sends it to a sleeping thread after a jump. The JVM uses some of the signals above it. */
#define WAKE_SIGNAL (SIGRTMAX - 5)
/* Declares `real`, the C library's own function of this name. */
#define REAL(name) \
  static __typeof__(name) *real; \
  if (!real) real = dlsym(RTLD_NEXT, #name)

typedef struct timespec spec;

/* The three lowest bits of a published deadline. */
enum {
  /* The program uses WAKE_SIGNAL itself, so the thread looks at the clock every few milliseconds. */
  WAKES_ITSELF = 1,
  /* The thread looks after the kernel's timers, and must hear of every jump. */
  KEEPS_TIMERS = 2,
  /* The launcher has published the deadline, so the launcher must hear of a jump, and not the thread. */
  IS_LAUNCHED = 4,
  DEADLINE_FLAGS = 7
};

struct shared {
  /* The harness writes the offset that is not in use, and then turns to it, so nobody reads half of one. */
  int64_t turn, offsets[2], jump_count;
  /* For each jump: the machine's time, and the offset from then on. */
  struct { int64_t at, offset; } jumps[1 << 16];
  /* By thread id, which Linux keeps below 1 << 22: when its wait ends, on the monotonic clock. 0 if it is in no timed wait. */
  int64_t deadlines[1 << 22];
};

static inline int64_t offset_in(volatile struct shared *s) { return s->offsets[__atomic_load_n(&s->turn, __ATOMIC_ACQUIRE) & 1]; }
static inline int64_t ns(const spec *t) { return t->tv_sec >= NEVER / SECOND ? NEVER : t->tv_sec * SECOND + t->tv_nsec; }
static inline spec as_spec(int64_t n) { return (spec){n / SECOND, n % SECOND}; }
static inline spec from_timeval(struct timeval t) { return (spec){t.tv_sec + t.tv_usec / 1000000, t.tv_usec % 1000000 * 1000}; }
static inline struct timeval as_timeval(int64_t n) { return (struct timeval){n / SECOND, n % SECOND / 1000}; }
/* Clocks of processor time do not jump. Those of other threads and processes have negative ids. */
static inline int is_moved(clockid_t c) { return c >= 0 && c != CLOCK_PROCESS_CPUTIME_ID && c != CLOCK_THREAD_CPUTIME_ID; }

#pragma GCC visibility push(hidden)
/* Null if the process has no clock. */
extern volatile struct shared *shared;
/* How far the virtual clock is ahead of the machine's. */
int64_t offset(void);
/* The real time on the clock `c`, and the virtual time. */
int64_t machine_now(clockid_t c);
int64_t now(clockid_t c);
/* Writes the deadline of the calling thread into the shared file. */
void publish(int64_t deadline);
/* Appends a line to $FINALITY_CLOCK.starts. */
void report(const char *line);
/* A system call, past this library's own `syscall`. */
long kernel(long number, long a, long b, long c, long d, long e, long f);
#pragma GCC visibility pop
