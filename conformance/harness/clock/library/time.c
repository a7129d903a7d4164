/*
 * Maps the clock's shared file when the process starts, and replaces the functions that read the time, such as clock_gettime and time. Each returns the
 * machine's time plus the offset in that file. This file also defines the basics that clock.h declares.
 */
#include "programs.h"
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/sysinfo.h>
#include <sys/timeb.h>
#include <sys/times.h>
#include <sys/timex.h>

volatile struct shared *shared;
static int (*fast_clock)(clockid_t, spec *);

/* An allocator may read the clock before any constructor has run, when dlsym would call that allocator. So on x86-64 the call is
 * made in assembly. */
long kernel(long number, long a, long b, long c, long d, long e, long f) {
#if defined(__x86_64__)
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  long result;
  __asm__ volatile("syscall" : "=a"(result) : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
  if (result >= 0 || result <= -4096) return result;
  errno = -result;
  return -1;
#else
  REAL(syscall);
  return real(number, a, b, c, d, e, f);
#endif
}

/* The launcher needs the machine's time. And in a program that it has given the clock, this library would add the offset once more. */
static int is_left_to_launcher(void) {
  const char *vdso = (const char *)getauxval(AT_SYSINFO_EHDR);
  return !strcmp(program_invocation_short_name, LAUNCHER_NAME) || (vdso && vdso[EI_PAD] == LAUNCHED_MARK);
}

__attribute__((constructor(101))) static void attach(void) {
  const char *path = is_left_to_launcher() ? 0 : getenv("FINALITY_CLOCK");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  fast_clock = dlsym(RTLD_NEXT, "clock_gettime");
  if (file < 0) return;
  void *mapped = mmap(0, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (mapped == MAP_FAILED) return;
  madvise(mapped, sizeof *shared, MADV_RANDOM);
  shared = mapped;
  publish(0);
}

static int read_clock(clockid_t c, spec *t) {
  return fast_clock ? fast_clock(c, t) : kernel(SYS_clock_gettime, c, (long)t, 0, 0, 0, 0);
}

int64_t offset(void) { return shared ? offset_in(shared) : 0; }

int64_t machine_now(clockid_t c) {
  spec t = {0};
  read_clock(c, &t);
  return ns(&t);
}

int64_t now(clockid_t c) { return machine_now(c) + offset(); }

/* The harness jumps and then reads the deadlines. A thread publishes and then reads the offset. So at least one of the two sees what the other has done. */
void publish(int64_t deadline) {
  if (shared) __atomic_store_n(&shared->deadlines[kernel(SYS_gettid, 0, 0, 0, 0, 0, 0)], deadline, __ATOMIC_SEQ_CST);
}

int clock_gettime(clockid_t c, spec *t) {
  int failed = read_clock(c, t);
  if (!failed && is_moved(c)) *t = as_spec(ns(t) + offset());
  return failed;
}

int gettimeofday(struct timeval *t, void *zone) {
  /* The header says that `t` is never null, and Linux allows it. */
  struct timeval *volatile wanted = t;
  if (zone) kernel(SYS_gettimeofday, 0, (long)zone, 0, 0, 0, 0);
  if (wanted) *wanted = as_timeval(now(CLOCK_REALTIME));
  return 0;
}

time_t time(time_t *t) {
  time_t seconds = now(CLOCK_REALTIME) / SECOND;
  if (t) *t = seconds;
  return seconds;
}

int timespec_get(spec *t, int base) { return base == TIME_UTC && !clock_gettime(CLOCK_REALTIME, t) ? base : 0; }

int ftime(struct timeb *t) {
  int64_t time = now(CLOCK_REALTIME);
  *t = (struct timeb){.time = time / SECOND, .millitm = time % SECOND / MS};
  return 0;
}

clock_t times(struct tms *used) {
  REAL(times);
  return real(used) + offset() / (SECOND / sysconf(_SC_CLK_TCK));
}

int sysinfo(struct sysinfo *info) {
  int failed = kernel(SYS_sysinfo, (long)info, 0, 0, 0, 0, 0);
  if (!failed) info->uptime += offset() / SECOND;
  return failed;
}

int clock_adjtime(clockid_t c, struct timex *state) {
  int result = kernel(SYS_clock_adjtime, c, (long)state, 0, 0, 0, 0);
  if (result >= 0) state->time.tv_sec += offset() / SECOND;
  return result;
}
int adjtimex(struct timex *state) { return clock_adjtime(CLOCK_REALTIME, state); }
int ntp_adjtime(struct timex *state) { return adjtimex(state); }

int ntp_gettimex(struct ntptimeval *state) {
  REAL(ntp_gettimex);
  int result = real(state);
  if (result >= 0) state->time.tv_sec += offset() / SECOND;
  return result;
}
