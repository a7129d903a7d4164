/* One clock for unmodified programs, by LD_PRELOAD: the machine's time plus an offset that the harness writes into the file
 * $FINALITY_CLOCK. A timed wait is cut into slices, so that a sleeper notices a jump. ../shared-clock.ts is the other side. */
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
#define NEVER (4000000000LL * SECOND)
#define REAL(name) static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name)
typedef struct timespec spec;

/* All times are in nanoseconds. */
struct shared {
  /* The harness writes the offset that is not in use, and then turns to it, so nobody reads half of one. */
  int64_t turn, offsets[2], jump_count;
  struct { int64_t at, offset; } jumps[1 << 16];
  /* By thread: when its wait ends, on the monotonic clock. 0 if it is in no timed wait. */
  int64_t deadlines[1 << 22];
};

static inline int64_t ns(const spec *t) { return t->tv_sec >= NEVER / SECOND ? NEVER : t->tv_sec * SECOND + t->tv_nsec; }
static inline spec as_spec(int64_t n) { return (spec){n / SECOND, n % SECOND}; }
static inline spec from_timeval(struct timeval t) { return (spec){t.tv_sec + t.tv_usec / 1000000, t.tv_usec % 1000000 * 1000}; }
static inline struct timeval as_timeval(int64_t n) { return (struct timeval){n / SECOND, n % SECOND / 1000}; }
static inline int is_moved(clockid_t c) { return c >= 0 && c != CLOCK_PROCESS_CPUTIME_ID && c != CLOCK_THREAD_CPUTIME_ID; }
static inline void block_signals(sigset_t *before) { sigset_t all; sigfillset(&all); pthread_sigmask(SIG_BLOCK, &all, before); }

#pragma GCC visibility push(hidden)
int64_t offset(void);
int64_t machine_now(clockid_t c);
int64_t now(clockid_t c);
/* How long a waiting thread may sleep before it looks at the offset again. */
int64_t slice(void);
void publish(int64_t deadline);
void shift_statx(struct statx *s);
long kernel(long number, long a, long b, long c, long d, long e, long f);
#pragma GCC visibility pop
