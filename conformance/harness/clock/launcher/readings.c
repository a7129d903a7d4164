/*
 * Shifts the results of the system calls that return a time, such as clock_gettime and stat, by the clock's offset. A program usually reads the time from the
 * vDSO, but some ask the kernel, as the SQLite that is translated to Go does. The tracer calls shift_result at the end of such a call.
 */
#include "launcher.h"
#include "file-times.h"
#include "vdso/mark.h"
#include <stddef.h>

enum shape { SECONDS, TIME, STAT, STATX };

static const struct reading {
  int number, result_argument;
  enum shape shape;
} READINGS[] = {
    {SYS_clock_gettime, 1, TIME}, {SYS_gettimeofday, 0, TIME}, {SYS_time, 0, SECONDS},    {SYS_stat, 1, STAT},
    {SYS_lstat, 1, STAT},         {SYS_fstat, 1, STAT},        {SYS_newfstatat, 2, STAT}, {SYS_statx, 4, STATX},
};

void watch_readings(void) {
  for (size_t n = 0; n < COUNT(READINGS); n++) {
    if (READINGS[n].number == SYS_clock_gettime) stop_unless_equal(SYS_clock_gettime, VDSO_MARK_ARGUMENT, VDSO_MARK);
    else stop_always(READINGS[n].number);
  }
}

static const struct reading *reading_of(const Call *call) {
  if (call->number == SYS_clock_gettime && !is_moved(call->arguments[0])) return NULL;
  for (size_t n = 0; n < COUNT(READINGS); n++) if (READINGS[n].number == call->number) return &READINGS[n];
  return NULL;
}

bool needs_shift(const Call *call) { return offset() != 0 && reading_of(call); }

static void shift_seconds(pid_t thread, Word address) {
  int64_t seconds = (machine_now(CLOCK_REALTIME) + offset()) / SECOND;
  set_result(thread, seconds);
  if (address) write_memory(thread, address, &seconds, sizeof seconds);
}

/* `unit` is that of the fraction, in ns. */
static void shift_time(pid_t thread, Word address, int unit) {
  spec time;
  if (!read_memory(thread, address, &time, sizeof time)) return;
  time = as_spec(time.tv_sec * SECOND + time.tv_nsec * unit + offset());
  time.tv_nsec /= unit;
  write_memory(thread, address, &time, sizeof time);
}

static void shift_stat_at(pid_t thread, Word address) {
  struct { spec written, changed; } times;
  address += offsetof(struct stat, st_mtim);
  if (!read_memory(thread, address, &times, sizeof times)) return;
  shift(&times.written, &times.changed);
  write_memory(thread, address, &times, sizeof times);
}

static void shift_statx_at(pid_t thread, Word address) {
  struct statx status;
  if (!read_memory(thread, address, &status, sizeof status)) return;
  shift_statx(&status);
  write_memory(thread, address, &status, sizeof status);
}

void shift_result(const Call *call) {
  const struct reading *reading = reading_of(call);
  if (!reading || result_of(call->thread) < 0) return;
  Word address = call->arguments[reading->result_argument];
  switch (reading->shape) {
    case SECONDS: return shift_seconds(call->thread, address);
    case TIME: return shift_time(call->thread, address, call->number == SYS_gettimeofday ? 1000 : 1);
    case STAT: return shift_stat_at(call->thread, address);
    case STATX: return shift_statx_at(call->thread, address);
  }
}
