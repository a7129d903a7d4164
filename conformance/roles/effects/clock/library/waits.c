/* Every wait with a time limit. */
#include "clock.h"
#include <linux/futex.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <semaphore.h>
#include <stdarg.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>

struct wait { int64_t end, offset; };

static struct wait until(clockid_t c, int64_t end) {
  struct wait w = {c == CLOCK_MONOTONIC ? end : end - machine_now(c) + machine_now(CLOCK_MONOTONIC), offset()};
  publish(w.end);
  return w;
}
static struct wait lasting(const spec *t) { return until(CLOCK_MONOTONIC, now(CLOCK_MONOTONIC) + ns(t)); }
/* The clock of a database server is set back between two programs, which ends its waits. */
static int64_t left(struct wait w) { int64_t n = w.end - now(CLOCK_MONOTONIC); return n < 0 || offset() < w.offset ? 0 : n; }
static int64_t next(struct wait w) { int64_t all = left(w), most = slice(); return all < most ? all : most; }
static int is_timed(const spec *t) { return t && t->tv_sec >= 0 && t->tv_nsec >= 0 && t->tv_nsec < SECOND && ns(t) > 0; }

/* Repeats `call`, which waits for `part`, while its `result` is a timeout. `from`: what `part` is counted from. */
#define SLICED(from, call, is_timeout) \
  long result; \
  do { spec part = as_spec(from + next(w)); result = (call); } while ((is_timeout) && left(w)); \
  publish(0)

/* Signals get through only inside `call`: one that came between two slices would not interrupt the wait. */
#define MASKED(call) \
  sigset_t before; \
  block_signals(&before); \
  if (!mask) mask = &before; \
  SLICED(0, call, result == 0); \
  pthread_sigmask(SIG_SETMASK, &before, 0); \
  return result

static int poll_during(struct wait w, struct pollfd *f, nfds_t n, const sigset_t *mask) { REAL(ppoll); MASKED(real(f, n, &part, mask)); }
int ppoll(struct pollfd *f, nfds_t n, const spec *t, const sigset_t *mask) {
  REAL(ppoll);
  return is_timed(t) ? poll_during(lasting(t), f, n, mask) : real(f, n, t, mask);
}
int poll(struct pollfd *f, nfds_t n, int ms) { spec t = as_spec(ms * MS); return ppoll(f, n, ms < 0 ? 0 : &t, 0); }
int __poll_chk(struct pollfd *f, nfds_t n, int ms, size_t size) { return poll(f, n, ms); }
int __ppoll_chk(struct pollfd *f, nfds_t n, const spec *t, const sigset_t *mask, size_t size) { return ppoll(f, n, t, mask); }

int epoll_pwait2(int f, struct epoll_event *e, int n, const spec *t, const sigset_t *mask) {
  REAL(epoll_pwait);
  if (!is_timed(t)) return real(f, e, n, t ? 0 : -1, mask);
  struct wait w = lasting(t);
  MASKED(real(f, e, n, (ns(&part) + MS - 1) / MS, mask));
}
int epoll_pwait(int f, struct epoll_event *e, int n, int ms, const sigset_t *mask) {
  spec t = as_spec(ms * MS);
  return epoll_pwait2(f, e, n, ms < 0 ? 0 : &t, mask);
}
int epoll_wait(int f, struct epoll_event *e, int n, int ms) { return epoll_pwait(f, e, n, ms, 0); }

int pselect(int n, fd_set *in, fd_set *out, fd_set *odd, const spec *t, const sigset_t *mask) {
  REAL(pselect);
  if (!is_timed(t) || n < 0) return real(n, in, out, odd, t, mask);
  size_t size = (n + 7) / 8;
  fd_set *sets[] = {in, out, odd};
  char asked[3][size + 1];
  for (int i = 0; i < 3; i++) if (sets[i]) memcpy(asked[i], sets[i], size);
  struct wait w = lasting(t);
  MASKED(({ for (int i = 0; i < 3; i++) if (sets[i]) memcpy(sets[i], asked[i], size); real(n, in, out, odd, &part, mask); }));
}
int select(int n, fd_set *in, fd_set *out, fd_set *odd, struct timeval *limit) {
  if (!limit) return pselect(n, in, out, odd, 0, 0);
  spec t = from_timeval(*limit);
  struct wait w = {now(CLOCK_MONOTONIC) + ns(&t), offset()};
  int result = pselect(n, in, out, odd, &t, 0);
  *limit = as_timeval(left(w));
  return result;
}

int clock_nanosleep(clockid_t c, int flags, const spec *t, spec *rest) {
  REAL(clock_nanosleep);
  if (!is_timed(t) || !is_moved(c)) return real(c, flags, t, rest);
  struct wait w = flags & TIMER_ABSTIME ? until(c, ns(t)) : lasting(t);
  if (!poll_during(w, 0, 0, 0)) return 0;
  if (rest && !(flags & TIMER_ABSTIME)) *rest = as_spec(left(w));
  return errno;
}
int nanosleep(const spec *t, spec *rest) { int error = clock_nanosleep(CLOCK_MONOTONIC, 0, t, rest); return error ? errno = error, -1 : 0; }
int usleep(useconds_t us) { spec t = as_spec(us * 1000LL); return nanosleep(&t, 0); }
unsigned sleep(unsigned seconds) { spec t = {seconds, 0}; return nanosleep(&t, &t) ? t.tv_sec : 0; }

int sigtimedwait(const sigset_t *set, siginfo_t *info, const spec *t) {
  REAL(sigtimedwait);
  if (!is_timed(t)) return real(set, info, t);
  struct wait w = lasting(t);
  SLICED(0, real(set, info, &part), result < 0 && errno == EAGAIN);
  return result;
}

#define LOCK(on_clock, on_wall_clock, type) \
  int on_clock(type *lock, clockid_t c, const spec *t) { \
    REAL(on_clock); \
    if (!is_timed(t)) return real(lock, c, t); \
    struct wait w = until(c, ns(t)); \
    SLICED(machine_now(c), real(lock, c, &part), (result < 0 ? errno : result) == ETIMEDOUT); \
    return result; \
  } \
  int on_wall_clock(type *lock, const spec *t) { return on_clock(lock, CLOCK_REALTIME, t); }
LOCK(sem_clockwait, sem_timedwait, sem_t)
LOCK(pthread_mutex_clocklock, pthread_mutex_timedlock, pthread_mutex_t)
LOCK(pthread_rwlock_clockrdlock, pthread_rwlock_timedrdlock, pthread_rwlock_t)
LOCK(pthread_rwlock_clockwrlock, pthread_rwlock_timedwrlock, pthread_rwlock_t)

/* A signal to a condition between two slices finds no waiter, so signals are counted. Conditions that share a count, and those
 * of several processes, get spurious wake-ups, which POSIX allows. glibc keeps the attributes in the lowest bits of __wrefs. */
static _Atomic unsigned signals[4093];
#define SIGNALS(v) signals[(uintptr_t)(v) % 4093]
enum { IS_SHARED = 1, IS_MONOTONIC = 2 };
#define COUNTED(name) \
  int name(pthread_cond_t *v) { \
    static __typeof__(name) *real; \
    if (!real) real = dlvsym(RTLD_NEXT, #name, "GLIBC_2.3.2") ?: dlsym(RTLD_NEXT, #name); \
    SIGNALS(v)++; \
    return real(v); \
  }
COUNTED(pthread_cond_signal)
COUNTED(pthread_cond_broadcast)
int pthread_cond_clockwait(pthread_cond_t *v, pthread_mutex_t *m, clockid_t c, const spec *t) {
  REAL(pthread_cond_clockwait);
  if (!is_timed(t)) return real(v, m, c, t);
  unsigned seen = SIGNALS(v), is_shared = v->__data.__wrefs & IS_SHARED;
  struct wait w = until(c, ns(t));
  SLICED(machine_now(c), real(v, m, c, &part), result == ETIMEDOUT && SIGNALS(v) == seen && !is_shared);
  return result == ETIMEDOUT && left(w) ? 0 : result;
}
int pthread_cond_timedwait(pthread_cond_t *v, pthread_mutex_t *m, const spec *t) {
  return pthread_cond_clockwait(v, m, v->__data.__wrefs & IS_MONOTONIC ? CLOCK_MONOTONIC : CLOCK_REALTIME, t);
}

/* Rust and C++ wait on futexes this way, and libuv asks for the times of files. */
long syscall(long number, ...) {
  long a[6];
  va_list given;
  va_start(given, number);
  for (int i = 0; i < 6; i++) a[i] = va_arg(given, long);
  va_end(given);
  if (number == SYS_clock_gettime) return clock_gettime(a[0], (spec *)a[1]);
  int command = a[1] & FUTEX_CMD_MASK, is_absolute = command == FUTEX_WAIT_BITSET;
  if (number == SYS_futex && (is_absolute || command == FUTEX_WAIT) && is_timed((spec *)a[3])) {
    clockid_t c = a[1] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    struct wait w = is_absolute ? until(c, ns((spec *)a[3])) : lasting((spec *)a[3]);
    SLICED((is_absolute ? machine_now(c) : 0), kernel(number, a[0], a[1], a[2], (long)&part, a[4], a[5]), result < 0 && errno == ETIMEDOUT);
    return result;
  }
  long result = kernel(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  if (number == SYS_statx && !result) shift_statx((struct statx *)a[4]);
  return result;
}

/* Only a process that has given a socket a time limit pays for the question before each read. */
static int has_limits;
int setsockopt(int f, int level, int name, const void *value, socklen_t size) {
  has_limits |= level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO);
  return kernel(SYS_setsockopt, f, level, name, (long)value, size, 0);
}
static int gets_ready(int f, short event, int flags) {
  struct timeval limit = {0};
  int error = errno;
  if (!has_limits || flags & MSG_DONTWAIT) return 1;
  getsockopt(f, SOL_SOCKET, event == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &limit, &(socklen_t){sizeof limit});
  errno = error;
  spec t = from_timeval(limit);
  int ready = !is_timed(&t) || fcntl(f, F_GETFL) & O_NONBLOCK ? 1 : ppoll(&(struct pollfd){f, event}, 1, &t, 0);
  if (!ready) errno = EAGAIN;
  return ready > 0;
}
#define SOCKET(type, name, event, flags, parameters, ...) \
  type name parameters { REAL(name); return gets_ready(f, event, flags) ? real(f, __VA_ARGS__) : -1; }
SOCKET(ssize_t, read, POLLIN, 0, (int f, void *b, size_t n), b, n)
SOCKET(ssize_t, recv, POLLIN, how, (int f, void *b, size_t n, int how), b, n, how)
SOCKET(ssize_t, recvfrom, POLLIN, how, (int f, void *b, size_t n, int how, __SOCKADDR_ARG a, socklen_t *l), b, n, how, a, l)
SOCKET(ssize_t, recvmsg, POLLIN, how, (int f, struct msghdr *m, int how), m, how)
SOCKET(int, accept, POLLIN, 0, (int f, __SOCKADDR_ARG a, socklen_t *l), a, l)
SOCKET(int, accept4, POLLIN, 0, (int f, __SOCKADDR_ARG a, socklen_t *l, int how), a, l, how)
SOCKET(ssize_t, write, POLLOUT, 0, (int f, const void *b, size_t n), b, n)
SOCKET(ssize_t, send, POLLOUT, how, (int f, const void *b, size_t n, int how), b, n, how)
SOCKET(ssize_t, sendmsg, POLLOUT, how, (int f, const struct msghdr *m, int how), m, how)

/* Nagle's algorithm keeps the second half of a request back while both sides sleep, and a timeout would fire meanwhile. */
int socket(int family, int type, int protocol) {
  REAL(socket);
  int f = real(family, type, protocol), error = errno, on = 1;
  if (f >= 0 && (family == AF_INET || family == AF_INET6)) setsockopt(f, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  errno = error;
  return f;
}
