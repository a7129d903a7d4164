/*
 * Replaces the functions that read the times of a file (stat and its relatives), so that a program sees those times on the virtual clock. Each makes the raw
 * system call, and converts the result by `shift` of file-times.h.
 */
#include "file-times.h"

/* `syscall` here is the library's own replacement (locks.c), which converts the times. */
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
