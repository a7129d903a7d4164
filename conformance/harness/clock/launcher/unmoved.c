/* The timers that the kernel keeps, and counts in real time. The launcher does not move them, so it reports a program that sets one. Any
 * other wait that the launcher does not know has its timeout in the call, where ../unseen-waits.ts finds it. */
#include "launcher.h"
#include <stddef.h>
#include <sys/socket.h>

/* SO_RCVTIMEO and SO_SNDTIMEO, and their forms for the years after 2038, which older headers lack. */
static const uint32_t SOCKET_TIMEOUTS[] = {SO_RCVTIMEO, SO_SNDTIMEO, 66, 67};

void watch_unmoved_timers(void) {
  stop_always(SYS_timerfd_settime);
  stop_always(SYS_timer_create);
  stop_always(SYS_io_uring_setup);
  stop_if_positive(SYS_alarm, 0);
  stop_if_equal(SYS_setitimer, 0, ITIMER_REAL);
  for (size_t n = 0; n < COUNT(SOCKET_TIMEOUTS); n++) stop_if_equal(SYS_setsockopt, 2, SOCKET_TIMEOUTS[n]);
}

/* Whether there are seconds and a fraction at this address, and not both are zero. */
static bool is_set(const Call *call, Word address) {
  spec length;
  return read_memory(call->thread, address, &length, sizeof length) && (length.tv_sec || length.tv_nsec);
}

/* The name of what the call sets, or NULL. A timer of processor time, as a profiler has, need not move. */
static const char *unmoved_timer_of(const Call *call) {
  const Word *arguments = call->arguments;
  switch (call->number) {
    case SYS_timerfd_settime: return is_set(call, arguments[2] + offsetof(struct itimerspec, it_value)) ? "a timerfd" : NULL;
    case SYS_timer_create: return is_moved(arguments[0]) ? "a timer of timer_create" : NULL;
    case SYS_io_uring_setup: return "io_uring";
    case SYS_alarm: return "an alarm";
    case SYS_setitimer: return is_set(call, arguments[1] + offsetof(struct itimerval, it_value)) ? "a timer of setitimer" : NULL;
    case SYS_setsockopt: return (int)arguments[1] == SOL_SOCKET && is_set(call, arguments[3]) ? "a socket's timeout" : NULL;
    default: return NULL;
  }
}

void report_if_unmoved(const Call *call) {
  static bool has_reported;
  const char *timer = has_reported ? NULL : unmoved_timer_of(call);
  if (!timer) return;
  has_reported = true;
  char why[128];
  snprintf(why, sizeof why, "it uses %s, which keeps the real time in a program that is written in Go or linked statically", timer);
  report_stray(program_of(call->thread), why, 0);
}
