/* When a file was written. The kernel stamps files with the machine's time, so a lock file would be old as soon as it is made. These
 * functions turn its stamps into times on the clock, for this library and for the launcher. */
#pragma once
#include "clock.h"

/* Converts a time of the machine to the virtual clock, by adding the offset of the last jump before that time. */
static inline spec on_clock(spec t) {
  uint16_t count = shared ? shared->jump_count : 0;
  if (!count || ns(&t) < shared->jumps[0].at) return t;
  while (count > 1 && shared->jumps[count - 1].at > ns(&t)) count--;
  return as_spec(ns(&t) + shared->jumps[count - 1].offset);
}

/*
 * Converts a file's mtime (`written`) and ctime (`changed`). An mtime after the ctime was set by a program, which has read it from the virtual clock, so it
 * stays.
 */
static inline void shift(spec *written, spec *changed) {
  if (ns(written) <= ns(changed)) *written = on_clock(*written);
  *changed = on_clock(*changed);
}

static inline void shift_statx(struct statx *s) {
  struct statx_timestamp *all[] = {&s->stx_mtime, &s->stx_ctime, &s->stx_btime};
  spec times[3];
  for (int i = 0; i < 3; i++) times[i] = (spec){all[i]->tv_sec, all[i]->tv_nsec};
  shift(&times[0], &times[1]);
  times[2] = on_clock(times[2]);
  for (int i = 0; i < 3; i++) {
    all[i]->tv_sec = times[i].tv_sec;
    all[i]->tv_nsec = times[i].tv_nsec;
  }
}
