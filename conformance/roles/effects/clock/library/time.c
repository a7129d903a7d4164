/* What time it is, and when a file was written. */
#include "clock.h"
#include <sys/mman.h>

static volatile struct shared *shared;
static int (*fast_clock)(clockid_t, spec *);

/* An allocator may read the clock before any constructor has run, when dlsym would call that allocator. */
long kernel(long number, long a, long b, long c, long d, long e, long f) {
#if defined(__x86_64__)
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  long result;
  __asm__ volatile("syscall" : "=a"(result) : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
  return result < 0 && result > -4096 ? (errno = -result, -1) : result;
#else
  REAL(syscall);
  return real(number, a, b, c, d, e, f);
#endif
}

__attribute__((constructor(101))) static void attach(void) {
  const char *path = getenv("FINALITY_CLOCK");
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

static int read_clock(clockid_t c, spec *t) { return fast_clock ? fast_clock(c, t) : kernel(SYS_clock_gettime, c, (long)t, 0, 0, 0, 0); }
int64_t offset(void) { return shared ? shared->offsets[__atomic_load_n(&shared->turn, __ATOMIC_ACQUIRE) & 1] : 0; }
int64_t machine_now(clockid_t c) { spec t = {0}; read_clock(c, &t); return ns(&t); }
int64_t now(clockid_t c) { return machine_now(c) + offset(); }
void publish(int64_t deadline) { if (shared) shared->deadlines[kernel(SYS_gettid, 0, 0, 0, 0, 0, 0)] = deadline; }

/* One jump is mostly followed by another. */
int64_t slice(void) {
  uint16_t count = shared ? shared->jump_count : 0;
  return count && machine_now(CLOCK_REALTIME) - shared->jumps[count - 1].at < 50 * MS ? 3 * MS : 20 * MS;
}

int clock_gettime(clockid_t c, spec *t) {
  int failed = read_clock(c, t);
  if (!failed && is_moved(c)) *t = as_spec(ns(t) + offset());
  return failed;
}
int gettimeofday(struct timeval *t, void *zone) {
  struct timeval *volatile wanted = t;
  if (zone) kernel(SYS_gettimeofday, 0, (long)zone, 0, 0, 0, 0);
  if (wanted) *wanted = as_timeval(now(CLOCK_REALTIME));
  return 0;
}
time_t time(time_t *t) { time_t seconds = now(CLOCK_REALTIME) / SECOND; return t ? *t = seconds : seconds; }
int timespec_get(spec *t, int base) { return base == TIME_UTC && !clock_gettime(CLOCK_REALTIME, t) ? base : 0; }

/* The kernel stamps files with the machine's time, so a lock file would be old as soon as it is made. */
static spec stamp(spec t) {
  uint16_t count = shared ? shared->jump_count : 0;
  if (!count || ns(&t) < shared->jumps[0].at) return t;
  while (count > 1 && shared->jumps[count - 1].at > ns(&t)) count--;
  return as_spec(ns(&t) + shared->jumps[count - 1].offset);
}
/* A time after the last change was set by a program, which has read it from this clock. */
static void shift(spec *written, spec *changed) {
  if (ns(written) <= ns(changed)) *written = stamp(*written);
  *changed = stamp(*changed);
}
void shift_statx(struct statx *s) {
  struct statx_timestamp *all[] = {&s->stx_mtime, &s->stx_ctime, &s->stx_btime};
  spec times[3];
  for (int i = 0; i < 3; i++) times[i] = (spec){all[i]->tv_sec, all[i]->tv_nsec};
  shift(&times[0], &times[1]);
  times[2] = stamp(times[2]);
  for (int i = 0; i < 3; i++) all[i]->tv_sec = times[i].tv_sec, all[i]->tv_nsec = times[i].tv_nsec;
}
int statx(int at, const char *path, int flags, unsigned mask, struct statx *s) { return syscall(SYS_statx, at, path, flags, mask, s); }

#if __GLIBC_PREREQ(2, 33)
#define STAT(name, parameters, ...) \
  int name parameters { REAL(name); int failed = real(__VA_ARGS__); if (!failed) shift(&s->st_mtim, &s->st_ctim); return failed; }
#define STATS(size) \
  STAT(stat##size, (const char *path, struct stat##size *s), path, s) \
  STAT(lstat##size, (const char *path, struct stat##size *s), path, s) \
  STAT(fstat##size, (int file, struct stat##size *s), file, s) \
  STAT(fstatat##size, (int at, const char *path, struct stat##size *s, int flags), at, path, s, flags)
STATS()
STATS(64)
#endif
