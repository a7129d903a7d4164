/*
 * Replaces the kernel's vDSO in a launched program. Each function reads the real time by a system call, and adds the clock's offset. This code must have no
 * data and no relocations, since no loader prepares it.
 */
#include "clock.h"
#include "mark.h"

/* vdso.lds puts it at the next page, where the launcher maps the head of the clock's file. */
extern volatile struct shared clock_file __attribute__((visibility("hidden")));

/* Returns 0, or minus the errno. The mark is erased, so that no later call of the program has it by chance. */
static inline long read_clock(long clock, spec *time) {
  long error;
  __asm__ volatile("mov %4, %%r9d; syscall; xor %%r9d, %%r9d"
                   : "=a"(error)
                   : "a"(SYS_clock_gettime), "D"(clock), "S"(time), "i"(VDSO_MARK)
                   : "rcx", "r9", "r11", "memory");
  if (!error && is_moved(clock)) *time = as_spec(ns(time) + offset_in(&clock_file));
  return error;
}

int __vdso_clock_gettime(clockid_t clock, spec *time) { return read_clock(clock, time); }

int __vdso_gettimeofday(struct timeval *into, struct timezone *zone) {
  spec time;
  read_clock(CLOCK_REALTIME, &time);
  if (into) *into = as_timeval(ns(&time));
  if (zone) *zone = (struct timezone){0};
  return 0;
}

time_t __vdso_time(time_t *into) {
  spec time;
  read_clock(CLOCK_REALTIME, &time);
  if (into) *into = time.tv_sec;
  return time.tv_sec;
}
