/* When a file was written. The kernel stamps files with the machine's time, so a lock file would be old as soon as it is made. */
#include "clock.h"

/* What the clock showed when the machine showed this time. */
static spec on_clock(spec t) {
  uint16_t count = shared ? shared->jump_count : 0;
  if (!count || ns(&t) < shared->jumps[0].at) return t;
  while (count > 1 && shared->jumps[count - 1].at > ns(&t)) count--;
  return as_spec(ns(&t) + shared->jumps[count - 1].offset);
}

/* A time after the last change was set by a program, which has read it from this clock. */
static void shift(spec *written, spec *changed) {
  if (ns(written) <= ns(changed)) *written = on_clock(*written);
  *changed = on_clock(*changed);
}

void shift_statx(struct statx *s) {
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

/* This is the library's own `syscall` (locks.c), which shifts the times. */
int statx(int folder, const char *path, int flags, unsigned mask, struct statx *s) {
  return syscall(SYS_statx, folder, path, flags, mask, s);
}

/* On a 64-bit system, `struct stat` and `struct stat64` are both the kernel's own. */
static int shifted(long failed, void *status) {
  struct stat *s = status;
  if (!failed) shift(&s->st_mtim, &s->st_ctim);
  return failed;
}
static int stat_at(int folder, const char *path, void *s, int flags) {
  return shifted(kernel(SYS_newfstatat, folder, (long)path, (long)s, flags, 0, 0), s);
}
static int stat_of(int file, void *s) { return shifted(kernel(SYS_fstat, file, (long)s, 0, 0, 0, 0), s); }

/* Programs that were built for glibc before 2.33 call these, with the version of the structure first. */
#define OLD_STATS(size) \
  int __xstat##size(int version, const char *path, struct stat##size *s) { return stat_at(AT_FDCWD, path, s, 0); } \
  int __lxstat##size(int version, const char *path, struct stat##size *s) { return stat_at(AT_FDCWD, path, s, AT_SYMLINK_NOFOLLOW); } \
  int __fxstat##size(int version, int file, struct stat##size *s) { return stat_of(file, s); } \
  int __fxstatat##size(int version, int folder, const char *path, struct stat##size *s, int flags) { return stat_at(folder, path, s, flags); }
OLD_STATS()
OLD_STATS(64)

#if __GLIBC_PREREQ(2, 33)
#define STATS(size) \
  int stat##size(const char *path, struct stat##size *s) { return stat_at(AT_FDCWD, path, s, 0); } \
  int lstat##size(const char *path, struct stat##size *s) { return stat_at(AT_FDCWD, path, s, AT_SYMLINK_NOFOLLOW); } \
  int fstat##size(int file, struct stat##size *s) { return stat_of(file, s); } \
  int fstatat##size(int folder, const char *path, struct stat##size *s, int flags) { return stat_at(folder, path, s, flags); }
STATS()
STATS(64)
#endif
