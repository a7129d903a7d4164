/* Abseil, which is a part of Node, Deno and gRPC, needs the rate of the processor's counter when one of its locks is first contended. It looks for that rate
 * in a file that most kernels lack, and otherwise measures it over up to eight sleeps, during which the lock's other users wait. The harness would take such a
 * process to be at rest, and would move the clock in the middle of its work. So this library supplies the file. On arm64, Abseil asks the processor. */
#include "clock.h"

#ifdef __x86_64__
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define RATE_FILE "/sys/devices/system/cpu/cpu0/tsc_freq_khz"

struct reading {
  int64_t time, count;
};

/* The thread may be preempted between the clock and the counter, so the quickest of several attempts counts. */
static struct reading read_counter(void) {
  struct reading best = {0};
  int64_t shortest = NEVER;
  for (int attempt = 0; attempt < 5; attempt++) {
    int64_t before = machine_now(CLOCK_MONOTONIC);
    int64_t count = __builtin_ia32_rdtsc();
    int64_t took = machine_now(CLOCK_MONOTONIC) - before;
    if (took >= shortest) continue;
    shortest = took;
    best = (struct reading){before, count};
  }
  return best;
}

/* The thread keeps running while it measures. */
static long counts_per_ms(void) {
  struct reading first = read_counter(), last;
  do last = read_counter();
  while (last.time - first.time < MS / 4);
  return (double)(last.count - first.count) * MS / (last.time - first.time);
}

/* Returns a descriptor from which the rate can be read, in kHz. */
static int open_rate(void) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC)) return -1;
  char line[32];
  int length = snprintf(line, sizeof line, "%ld\n", counts_per_ms());
  kernel(SYS_write, ends[1], (long)line, length, 0, 0, 0);
  close(ends[1]);
  return ends[0];
}

typedef int opener(const char *path, int flags, ...);
static opener *next_open, *next_open64;

/* An allocator may open a file before any constructor has run, when dlsym would call that allocator. So until this constructor has run, `open` makes
 * the system call itself, past any library that is preloaded after this one. */
__attribute__((constructor(102))) static void find_next_opens(void) {
  next_open = dlsym(RTLD_NEXT, "open");
  next_open64 = dlsym(RTLD_NEXT, "open64");
}

static int open_by(opener *next, const char *path, int flags, va_list rest) {
  int has_mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE;
  mode_t mode = has_mode ? va_arg(rest, mode_t) : 0;
  int file = next ? next(path, flags, mode) : kernel(SYS_openat, AT_FDCWD, (long)path, flags, mode, 0, 0);
  int lacks_rate = file < 0 && errno == ENOENT && shared && !strcmp(path, RATE_FILE);
  return lacks_rate ? open_rate() : file;
}

#define OPEN(name) \
  int name(const char *path, int flags, ...) { \
    va_list rest; \
    va_start(rest, flags); \
    int file = open_by(next_##name, path, flags, rest); \
    va_end(rest); \
    return file; \
  }
OPEN(open)
OPEN(open64)
#endif
