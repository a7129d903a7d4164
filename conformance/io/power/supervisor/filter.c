/*
 * Builds and installs the seccomp filter, which says at which system calls a thread must wait for the supervisor. The filter survives fork and exec, and holds
 * for static programs too. WATCH stops a call always, and its other forms only for some values of the given argument.
 */
#include "supervisor.h"
#include <linux/filter.h>
#include <linux/fs.h>
#include <stddef.h>
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>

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
#define WATCH_WITH_VALUES(name, argument, one, other) \
  IF(BPF_JEQ, SYS_##name, 6), LOAD(args[argument]), IF(BPF_JEQ, one, 1), WAIT, IF(BPF_JEQ, other, 1), WAIT, ALLOW
#define WATCH_UNLESS_ZERO(name, argument) WATCH_WITH_FLAG(name, argument, UINT32_MAX)
#define PASS(name) IF(BPF_JEQ, SYS_##name, 1), ALLOW

/* The filter is made of these groups of rules. The first that names a call decides. */

/* The calls of another architecture have other numbers, so the supervisor must know that it cannot read them. */
static const struct sock_filter FOREIGN_CALLS[] = {
    LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCHITECTURE, 1, 0), WAIT,
    LOAD(nr), IF(BPF_JGE, FIRST_FOREIGN_CALL, 1), WAIT,
};

/* sync_file_range is no sync: it neither writes metadata nor flushes the cache of the disk. */
static const struct sock_filter SYNCS[] = {WATCH(fsync), WATCH(fdatasync), WATCH(sync), WATCH(syncfs), WATCH_WITH_FLAG(msync, 2, MS_SYNC)};

static const struct sock_filter SQLITE_STEPS[] = {WATCH(pwrite64), IF(BPF_JEQ, SYS_fcntl, 4), LOAD(args[1]), IF(BPF_JEQ, F_SETLK, 1), WAIT, ALLOW};

/* What the fence needs besides CHANGES: the calls that reach a server or a process, change the attributes of a file, or open one. */
static const struct sock_filter FENCED_CALLS[] = {
    WATCH(connect), WATCH(bind), WATCH(sendto), WATCH(sendmsg), WATCH(sendmmsg),
    WATCH(fchmod), WATCH(fchmodat), WATCH(fchmodat2), WATCH(fchown), WATCH(fchownat), WATCH(utimensat),
    WATCH(setxattr), WATCH(lsetxattr), WATCH(fsetxattr), WATCH(removexattr), WATCH(lremovexattr), WATCH(fremovexattr),
    WATCH(openat),
    /* The signal 0 only asks whether a process exists. */
    WATCH_UNLESS_ZERO(kill, 1), WATCH_UNLESS_ZERO(tkill, 1), WATCH_UNLESS_ZERO(tgkill, 2), WATCH_UNLESS_ZERO(pidfd_send_signal, 1),
    WATCH_UNLESS_ZERO(rt_sigqueueinfo, 1), WATCH_UNLESS_ZERO(rt_tgsigqueueinfo, 2),
    WATCH_WITH_VALUES(ptrace, 0, PTRACE_ATTACH, PTRACE_SEIZE), WATCH(process_vm_writev),
    WATCH_WITH_VALUES(shmctl, 1, IPC_RMID, IPC_SET), WATCH_WITH_VALUES(semctl, 2, IPC_RMID, IPC_SET),
#ifdef SYS_open
    WATCH(chmod), WATCH(chown), WATCH(lchown), WATCH(utime), WATCH(utimes), WATCH(futimesat), WATCH(open),
#endif
};

static const struct sock_filter CHANGES[] = {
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
    WATCH_WITH_VALUES(ioctl, 1, FICLONE, FICLONERANGE),
};

static const struct sock_filter OTHER_CALLS[] = {ALLOW};

static const struct sock_filter OTHER_CALLS_BEHIND_FENCE[] = {
#include "harmless-calls.h"
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
};

#define APPEND(group) (end = mempcpy(end, group, sizeof group))

static int install(bool is_for_sqlite) {
  struct sock_filter rules[BPF_MAXINSNS], *end = rules;
  APPEND(FOREIGN_CALLS);
  if (is_for_sqlite) APPEND(SQLITE_STEPS);
  else if (reports_syncs || watched_folder) APPEND(SYNCS);
  if (fence_folder) APPEND(FENCED_CALLS);
  if (fence_folder || !is_for_sqlite) APPEND(CHANGES);
  if (fence_folder) APPEND(OTHER_CALLS_BEHIND_FENCE);
  else APPEND(OTHER_CALLS);
  struct sock_fprog program = {end - rules, rules};
  unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
}

int install_filter(bool is_for_sqlite) {
  int listener = install(is_for_sqlite);
  if (listener >= 0 || errno != EACCES) return listener;
  /* Anybody but root must first give up setuid programs. */
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) < 0 ? -1 : install(is_for_sqlite);
}
