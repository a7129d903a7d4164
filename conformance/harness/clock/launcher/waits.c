/* The timed waits. The tracer publishes the deadline of each, and lets the call run with its own timeout, which is right as long as the
 * clock does not jump. After a jump, the tracer interrupts the call at its deadline, and gives it the result of a timeout. */
#include "launcher.h"
#include <linux/futex.h>

/* Older headers lack it. */
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif

/* The results of an interrupted call that only a tracer sees. After the last, the kernel goes on by `restart_syscall`. */
enum { ERESTARTSYS = 512, ERESTART_RESTARTBLOCK = 516 };
/* The form of a call's timeout: a number of ms, or a pointer to seconds and a fraction. Each value is the length of that form's unit, in ns. */
enum unit { IN_MS = 1000000, TIMEVAL = 1000, TIMESPEC = 1 };
/* A special value of `result_of_timeout`. The kernel restarts such a call with what is left in its timeout, so with nothing left it ends by itself. */
enum { COUNTS_DOWN = 1 };
/* Special results of `base_of`: the timeout is a length, or the launcher leaves the wait to the kernel. */
enum { RELATIVE = -1, NOT_MOVED = -2 };

static const struct timed_call {
  int number, timeout_argument;
  enum unit unit;
  int result_of_timeout;
} TIMED_CALLS[] = {
    {SYS_futex, 3, TIMESPEC, -ETIMEDOUT},
    {SYS_nanosleep, 0, TIMESPEC, 0},
    {SYS_clock_nanosleep, 2, TIMESPEC, 0},
    {SYS_epoll_wait, 3, IN_MS, 0},
    {SYS_epoll_pwait, 3, IN_MS, 0},
    {SYS_epoll_pwait2, 3, TIMESPEC, 0},
    {SYS_poll, 2, IN_MS, 0},
    {SYS_ppoll, 2, TIMESPEC, COUNTS_DOWN},
    {SYS_select, 4, TIMEVAL, COUNTS_DOWN},
    {SYS_pselect6, 4, TIMESPEC, COUNTS_DOWN},
    {SYS_rt_sigtimedwait, 2, TIMESPEC, -EAGAIN},
    {SYS_semtimedop, 3, TIMESPEC, -EAGAIN},
    {SYS_mq_timedsend, 4, TIMESPEC, -ETIMEDOUT},
    {SYS_mq_timedreceive, 4, TIMESPEC, -ETIMEDOUT},
};

static struct wait {
  pid_t thread;
  const struct timed_call *call;
  /* Where the program wants to be told what is left of the timeout, or 0. */
  Word rest_address;
  /* When the wait ends, on the virtual monotonic clock. */
  int64_t deadline;
  /* The offset of the clock when the wait began, and when it last noticed a jump. */
  int64_t first_offset, noticed_offset;
  /* The offset for which the kernel ends the call in time. */
  int64_t kernel_offset;
  enum { ASLEEP, INTERRUPTED, AWAITS_RESTART } state;
} *waits;
static size_t wait_count;

int64_t offset(void) { return offset_in(shared); }

int64_t machine_now(clockid_t clock) {
  spec time = {0};
  clock_gettime(clock, &time);
  return ns(&time);
}

void watch_waits(void) {
  for (const struct timed_call *call = TIMED_CALLS; call < TIMED_CALLS + COUNT(TIMED_CALLS); call++)
    (call->unit == IN_MS ? stop_if_positive : stop_if_pointer)(call->number, call->timeout_argument);
  stop_always(SYS_restart_syscall);
}

static const struct timed_call *timed_call_of(long number) {
  for (size_t n = 0; n < COUNT(TIMED_CALLS); n++) if (TIMED_CALLS[n].number == number) return &TIMED_CALLS[n];
  return NULL;
}

static struct wait *wait_of(pid_t thread) {
  for (size_t n = 0; n < wait_count; n++) if (waits[n].thread == thread) return &waits[n];
  return NULL;
}

static void publish_for(pid_t thread, int64_t deadline) { __atomic_store_n(&shared->deadlines[thread], deadline, __ATOMIC_SEQ_CST); }

void forget_wait(pid_t thread) {
  struct wait *wait = wait_of(thread);
  if (!wait) return;
  *wait = waits[--wait_count];
  publish_for(thread, 0);
}

/* Returns the clock on which the call's timeout is an absolute time, or RELATIVE or NOT_MOVED. */
static clockid_t base_of(const Call *call) {
  int first = call->arguments[0], flags = call->arguments[1];
  switch (call->number) {
    case SYS_futex:
      if ((flags & FUTEX_CMD_MASK) == FUTEX_WAIT) return RELATIVE;
      if ((flags & FUTEX_CMD_MASK) != FUTEX_WAIT_BITSET) return NOT_MOVED;
      return flags & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    case SYS_clock_nanosleep:
      if (!is_moved(first)) return NOT_MOVED;
      return flags & TIMER_ABSTIME ? first : RELATIVE;
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive:
      return CLOCK_REALTIME;
    default:
      return RELATIVE;
  }
}

/* The call's timeout, or 0 if that is invalid. */
static int64_t limit_of(const Call *call, const struct timed_call *timed) {
  Word timeout = call->arguments[timed->timeout_argument];
  if (timed->unit == IN_MS) return (int)timeout * MS;
  spec limit;
  if (!read_memory(call->thread, timeout, &limit, sizeof limit)) return 0;
  if (limit.tv_sec < 0 || limit.tv_nsec < 0 || limit.tv_nsec >= SECOND) return 0;
  limit.tv_nsec *= timed->unit;
  return ns(&limit);
}

static Word rest_address_of(const Call *call, const struct timed_call *timed) {
  if (timed->result_of_timeout == COUNTS_DOWN) return call->arguments[timed->timeout_argument];
  bool is_sleep = call->number == SYS_nanosleep || call->number == SYS_clock_nanosleep;
  return is_sleep && base_of(call) == RELATIVE ? call->arguments[timed->timeout_argument + 1] : 0;
}

/*
 * Publishes the wait's deadline. The harness jumps and then reads the deadlines, and this function publishes and then reads the offset. So at least one of the
 * two sees what the other has done.
 */
static void fall_asleep(struct wait *wait) {
  wait->state = ASLEEP;
  publish_for(wait->thread, (wait->deadline & ~DEADLINE_FLAGS) | IS_LAUNCHED);
  wait->noticed_offset = offset();
}

bool begin_wait(const Call *call) {
  struct wait *earlier = wait_of(call->thread);
  if (earlier && call->number == SYS_restart_syscall) return fall_asleep(earlier), true;
  forget_wait(call->thread);
  const struct timed_call *timed = timed_call_of(call->number);
  clockid_t base = base_of(call);
  int64_t limit = timed && base != NOT_MOVED ? limit_of(call, timed) : 0;
  if (limit <= 0) return false;
  struct wait wait = {call->thread, timed, rest_address_of(call, timed), .first_offset = offset()};
  wait.deadline = limit + machine_now(CLOCK_MONOTONIC) + (base == RELATIVE ? wait.first_offset : -machine_now(base));
  /* The kernel takes a time on the clock for a time of the machine. */
  wait.kernel_offset = base == RELATIVE ? wait.first_offset : 0;
  waits = realloc(waits, (wait_count + 1) * sizeof *waits);
  waits[wait_count] = wait;
  fall_asleep(&waits[wait_count++]);
  return true;
}

/* A wait is also over if the clock was set back, as that of a server is between two runs of the program. */
static int64_t time_left(const struct wait *wait, int64_t clock_offset) {
  int64_t left = wait->deadline - machine_now(CLOCK_MONOTONIC) - clock_offset;
  return left < 0 || clock_offset < wait->first_offset ? 0 : left;
}

bool end_wait(pid_t thread) {
  struct wait *wait = wait_of(thread);
  if (!wait) return false;
  const struct timed_call *call = wait->call;
  long result = result_of(thread);
  int64_t left = time_left(wait, offset());
  bool is_cut_short = result == -EINTR || (result <= -ERESTARTSYS && result >= -ERESTART_RESTARTBLOCK);
  bool counts_down = call->result_of_timeout == COUNTS_DOWN;
  bool tells_rest = counts_down ? result != 0 : is_cut_short && left > 0;
  if (tells_rest && wait->rest_address)
    write_memory(thread, wait->rest_address, &(spec){left / SECOND, left % SECOND / call->unit}, sizeof(spec));
  if (is_cut_short && left == 0 && !counts_down) set_result(thread, result = call->result_of_timeout);
  if (result == -ERESTART_RESTARTBLOCK) {
    wait->state = AWAITS_RESTART;
    publish_for(thread, 0);
  } else forget_wait(thread);
  return true;
}

void notice_jumps(pid_t thread) {
  struct wait *wait = wait_of(thread);
  if (wait) wait->noticed_offset = offset();
}

/* Only the jumps that a wait has noticed count, so the harness decides in which order the threads wake. */
spec interrupt_due_waits(void) {
  int64_t soonest = NEVER;
  for (struct wait *wait = waits; wait < waits + wait_count; wait++) {
    bool ends_by_itself = wait->noticed_offset == wait->kernel_offset && wait->noticed_offset >= wait->first_offset;
    if (wait->state != ASLEEP || ends_by_itself) continue;
    int64_t left = time_left(wait, wait->noticed_offset);
    if (left == 0) {
      wait->state = INTERRUPTED;
      ptrace(PTRACE_INTERRUPT, wait->thread, 0, 0);
    } else if (left < soonest) soonest = left;
  }
  return as_spec(soonest);
}
