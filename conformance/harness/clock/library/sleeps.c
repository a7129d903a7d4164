/*
 * Replaces the functions that wait for time, for descriptors and for signals (sleep, poll, select, epoll_wait, sigtimedwait and their relatives), so that their
 * timeouts run on the virtual clock. Most are reduced to ppoll, pselect or epoll_pwait, which take a signal mask and so let WAKE_SIGNAL in only during the
 * sleep. A call without a timeout goes straight to the C library.
 */
#include "wait.h"
#include <limits.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <threads.h>

/* The mask that the program has asked for, or else the thread's own, with WAKE_SIGNAL let in. */
static const sigset_t *mask_during(const struct wait *w, const sigset_t *asked, sigset_t *mask) {
  *mask = asked ? *asked : w->mask;
  if (!(w->flags & WAKES_ITSELF)) sigdelset(mask, WAKE_SIGNAL);
  return mask;
}

static int poll_during(struct wait w, struct pollfd *files, nfds_t count, const sigset_t *asked) {
  REAL(ppoll);
  sigset_t mask;
  SLEEP_THROUGH(w, RELATIVE, SIG_BLOCK, real(files, count, &timeout, mask_during(&w, asked, &mask)), result == 0);
  return result;
}

int ppoll(struct pollfd *files, nfds_t count, const spec *limit, const sigset_t *mask) {
  REAL(ppoll);
  return is_timed(limit) ? poll_during(new_wait(RELATIVE, limit), files, count, mask) : real(files, count, limit, mask);
}

int poll(struct pollfd *files, nfds_t count, int ms) {
  spec limit = as_spec(ms * MS);
  return ppoll(files, count, ms < 0 ? 0 : &limit, 0);
}

/* Programs that were built with _FORTIFY_SOURCE call these. */
int __poll_chk(struct pollfd *files, nfds_t count, int ms, size_t size) { return poll(files, count, ms); }
int __ppoll_chk(struct pollfd *files, nfds_t count, const spec *limit, const sigset_t *mask, size_t size) {
  return ppoll(files, count, limit, mask);
}

static int whole_ms(const spec *t) {
  int64_t ms = (ns(t) + MS - 1) / MS;
  return ms > INT_MAX ? INT_MAX : ms;
}

int epoll_pwait2(int file, struct epoll_event *events, int count, const spec *limit, const sigset_t *asked) {
  REAL(epoll_pwait);
  if (!is_timed(limit)) return real(file, events, count, limit ? whole_ms(limit) : -1, asked);
  struct wait w = new_wait(RELATIVE, limit);
  sigset_t mask;
  SLEEP_THROUGH(w, RELATIVE, SIG_BLOCK, real(file, events, count, whole_ms(&timeout), mask_during(&w, asked, &mask)), result == 0);
  return result;
}

int epoll_pwait(int file, struct epoll_event *events, int count, int ms, const sigset_t *mask) {
  spec limit = as_spec(ms * MS);
  return epoll_pwait2(file, events, count, ms < 0 ? 0 : &limit, mask);
}

int epoll_wait(int file, struct epoll_event *events, int count, int ms) { return epoll_pwait(file, events, count, ms, 0); }

int pselect(int count, fd_set *in, fd_set *out, fd_set *odd, const spec *limit, const sigset_t *asked) {
  REAL(pselect);
  if (!is_timed(limit) || count < 0) return real(count, in, out, odd, limit, asked);
  /* Each sleep overwrites the three sets, so they are put back before the next. */
  size_t size = (count + 7) / 8;
  fd_set *sets[] = {in, out, odd};
  char saved[3][size + 1];
  for (int i = 0; i < 3; i++)
    if (sets[i]) memcpy(saved[i], sets[i], size);
  struct wait w = new_wait(RELATIVE, limit);
  sigset_t mask;
  SLEEP_THROUGH(w, RELATIVE, SIG_BLOCK, ({
    for (int i = 0; i < 3; i++)
      if (sets[i]) memcpy(sets[i], saved[i], size);
    real(count, in, out, odd, &timeout, mask_during(&w, asked, &mask));
  }), result == 0);
  return result;
}

int select(int count, fd_set *in, fd_set *out, fd_set *odd, struct timeval *limit) {
  if (!limit) return pselect(count, in, out, odd, 0, 0);
  spec length = from_timeval(*limit);
  /* This wait only measures the time that is left, which Linux writes back into `limit`. */
  struct wait w = new_wait(RELATIVE, &length);
  int result = pselect(count, in, out, odd, &length, 0);
  *limit = as_timeval(time_left(&w));
  return result;
}

int clock_nanosleep(clockid_t c, int flags, const spec *limit, spec *rest) {
  REAL(clock_nanosleep);
  if (!is_timed(limit) || !is_moved(c)) return real(c, flags, limit, rest);
  int is_absolute = flags & TIMER_ABSTIME, old_error = errno;
  struct wait w = new_wait(is_absolute ? c : RELATIVE, limit);
  int error = poll_during(w, 0, 0, 0) ? errno : 0;
  if (error && rest && !is_absolute) *rest = as_spec(time_left(&w));
  errno = old_error;
  return error;
}

int nanosleep(const spec *length, spec *rest) {
  int error = clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest);
  if (error) errno = error;
  return error ? -1 : 0;
}

int usleep(useconds_t us) {
  spec length = as_spec(us * 1000LL);
  return nanosleep(&length, 0);
}

unsigned sleep(unsigned seconds) {
  spec length = {seconds, 0};
  return nanosleep(&length, &length) ? length.tv_sec : 0;
}

int thrd_sleep(const spec *length, spec *rest) {
  int error = clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest);
  if (!error) return 0;
  return error == EINTR ? -1 : -2;
}

int sigtimedwait(const sigset_t *set, siginfo_t *info, const spec *limit) {
  REAL(sigtimedwait);
  if (!is_timed(limit)) return real(set, info, limit);
  struct wait w = new_wait(RELATIVE, limit);
  sigset_t wanted = *set;
  SLEEP_THROUGH(w, RELATIVE, SIG_UNBLOCK, ({
    if (!(w.flags & WAKES_ITSELF)) sigdelset(&wanted, WAKE_SIGNAL);
    real(&wanted, info, &timeout);
  }), result < 0 && errno == EAGAIN);
  return result;
}
