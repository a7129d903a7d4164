/* Which system calls wait for the supervisor. The filter survives fork and exec, and holds for static programs too. */
#include "supervisor.h"
#include <linux/filter.h>
#include <linux/fs.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/prctl.h>

/* This flag keeps a signal from making a waiting fsync fail with EINTR. It is always passed, so the kernel must be Linux 5.19 or
 * later. Only the headers may be older. */
#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define WAIT BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF)
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define IF(test, value, skipped_otherwise) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, 0, skipped_otherwise)

#define WATCH(name) IF(BPF_JEQ, SYS_##name, 1), WAIT
#define WATCH_WITH_FLAG(name, argument, flags) \
  IF(BPF_JEQ, SYS_##name, 4), LOAD(args[argument]), IF(BPF_JSET, flags, 1), WAIT, ALLOW

static struct sock_filter rules[] = {
    /* The calls of another architecture have other numbers, so the harness is told that it cannot see them. */
    LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCHITECTURE, 1, 0), WAIT,
    LOAD(nr), IF(BPF_JGE, FIRST_FOREIGN_CALL, 1), WAIT,

    /* Syncs. sync_file_range is none: it neither writes metadata nor flushes the cache of the disk. */
    WATCH(fsync), WATCH(fdatasync), WATCH(sync), WATCH(syncfs), WATCH_WITH_FLAG(msync, 2, MS_SYNC),

    /* Changes of a file's bytes. Each write may be a sync too, by the flags of its descriptor. */
    WATCH(write), WATCH(writev), WATCH(pwrite64), WATCH(pwritev), WATCH(pwritev2),
    WATCH(sendfile), WATCH(splice), WATCH(copy_file_range),
    WATCH(truncate), WATCH(ftruncate), WATCH(fallocate), WATCH_WITH_FLAG(mmap, 3, MAP_SHARED),

    /* Changes of a folder's names. */
    WATCH_WITH_FLAG(openat, 2, O_CREAT | O_TRUNC), WATCH(openat2), WATCH(mkdirat), WATCH(mknodat), WATCH(symlinkat),
    WATCH(linkat), WATCH(unlinkat), WATCH(renameat), WATCH(renameat2),
#ifdef SYS_open
    WATCH_WITH_FLAG(open, 1, O_CREAT | O_TRUNC), WATCH(creat), WATCH(mkdir), WATCH(mknod), WATCH(symlink),
    WATCH(link), WATCH(unlink), WATCH(rmdir), WATCH(rename),
#endif

    /* Queues whose writes and syncs are no system calls. */
    WATCH(io_uring_setup), WATCH(io_setup),

    /* A clone replaces the bytes of a file by those of another. */
    IF(BPF_JEQ, SYS_ioctl, 5), LOAD(args[1]), IF(BPF_JEQ, FICLONE, 1), WAIT, IF(BPF_JEQ, FICLONERANGE, 1), WAIT,
    ALLOW,
};

static struct sock_filter rules_for_sqlite[] = {
    LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCHITECTURE, 1, 0), ALLOW,
    LOAD(nr), WATCH(pwrite64),
    IF(BPF_JEQ, SYS_fcntl, 3), LOAD(args[1]), IF(BPF_JEQ, F_SETLK, 1), WAIT,
    ALLOW,
};

#define PROGRAM_OF(all) (struct sock_fprog){sizeof all / sizeof *all, all}

static int install(bool is_for_sqlite) {
  struct sock_fprog program = is_for_sqlite ? PROGRAM_OF(rules_for_sqlite) : PROGRAM_OF(rules);
  unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
}

int install_filter(bool is_for_sqlite) {
  int listener = install(is_for_sqlite);
  if (listener >= 0 || errno != EACCES) return listener;
  /* Anybody but root must first give up setuid programs. */
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) < 0 ? -1 : install(is_for_sqlite);
}
