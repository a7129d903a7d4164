/*
 * The system calls that pass the fence without a look, as the rules of a filter (filter.c). None of them can change a file, reach a server or disturb a
 * process. A call that neither this list nor an earlier rule names gets ENOSYS, so a call that a later kernel adds opens no hole.
 */

/* Memory. */
PASS(brk), PASS(mmap), PASS(munmap), PASS(mremap), PASS(mprotect), PASS(madvise), PASS(mincore), PASS(msync), PASS(membarrier), PASS(memfd_create),
PASS(mlock), PASS(mlock2), PASS(munlock), PASS(mlockall), PASS(munlockall), PASS(mbind), PASS(get_mempolicy), PASS(set_mempolicy),
PASS(pkey_alloc), PASS(pkey_free), PASS(pkey_mprotect), PASS(shmget), PASS(shmat), PASS(shmdt), PASS(process_vm_readv),

/* Threads and child processes. */
PASS(clone), PASS(clone3), PASS(execve), PASS(execveat), PASS(exit), PASS(exit_group), PASS(wait4), PASS(waitid), PASS(pidfd_open), PASS(unshare),
PASS(futex), PASS(futex_waitv), PASS(set_robust_list), PASS(get_robust_list), PASS(set_tid_address), PASS(rseq), PASS(semget), PASS(semop), PASS(semtimedop),

/* The settings of a process. */
PASS(prctl), PASS(seccomp), PASS(personality), PASS(umask), PASS(chdir), PASS(fchdir), PASS(chroot), PASS(getcwd), PASS(capget), PASS(capset),
PASS(getpid), PASS(getppid), PASS(gettid), PASS(getpgid), PASS(setpgid), PASS(getsid), PASS(setsid), PASS(getgroups), PASS(setgroups),
PASS(getuid), PASS(geteuid), PASS(getresuid), PASS(setuid), PASS(setreuid), PASS(setresuid), PASS(setfsuid),
PASS(getgid), PASS(getegid), PASS(getresgid), PASS(setgid), PASS(setregid), PASS(setresgid), PASS(setfsgid),
PASS(getrlimit), PASS(setrlimit), PASS(prlimit64), PASS(getrusage), PASS(times), PASS(getpriority), PASS(setpriority), PASS(ioprio_get), PASS(ioprio_set),
PASS(sched_yield), PASS(sched_getaffinity), PASS(sched_setaffinity), PASS(sched_getparam), PASS(sched_setparam), PASS(sched_getattr), PASS(sched_setattr),
PASS(sched_getscheduler), PASS(sched_setscheduler), PASS(sched_get_priority_max), PASS(sched_get_priority_min), PASS(sched_rr_get_interval),

/* The receipt of signals. */
PASS(rt_sigaction), PASS(rt_sigprocmask), PASS(rt_sigreturn), PASS(rt_sigpending), PASS(rt_sigsuspend), PASS(rt_sigtimedwait), PASS(sigaltstack),
PASS(signalfd4), PASS(restart_syscall),

/* Clocks, timers and facts about the machine. */
PASS(clock_gettime), PASS(clock_getres), PASS(gettimeofday), PASS(nanosleep), PASS(clock_nanosleep), PASS(getitimer), PASS(setitimer),
PASS(timer_create), PASS(timer_settime), PASS(timer_gettime), PASS(timer_getoverrun), PASS(timer_delete),
PASS(timerfd_create), PASS(timerfd_settime), PASS(timerfd_gettime), PASS(uname), PASS(sysinfo), PASS(getcpu), PASS(getrandom),

/* Descriptors, and waits for them. */
PASS(close), PASS(close_range), PASS(dup), PASS(dup3), PASS(fcntl), PASS(flock), PASS(pipe2), PASS(eventfd2), PASS(ppoll), PASS(pselect6),
PASS(epoll_create1), PASS(epoll_ctl), PASS(epoll_pwait), PASS(epoll_pwait2), PASS(inotify_init1), PASS(inotify_add_watch), PASS(inotify_rm_watch),

/* Reads and syncs of files. */
PASS(read), PASS(readv), PASS(pread64), PASS(preadv), PASS(preadv2), PASS(lseek), PASS(readahead), PASS(fadvise64), PASS(getdents64), PASS(readlinkat),
PASS(fstat), PASS(newfstatat), PASS(statx), PASS(statfs), PASS(fstatfs), PASS(faccessat), PASS(faccessat2),
PASS(getxattr), PASS(lgetxattr), PASS(fgetxattr), PASS(listxattr), PASS(llistxattr), PASS(flistxattr),
PASS(fsync), PASS(fdatasync), PASS(sync), PASS(syncfs), PASS(sync_file_range),

/* Sockets, as long as they send nothing. */
PASS(socket), PASS(socketpair), PASS(listen), PASS(accept), PASS(accept4), PASS(shutdown), PASS(recvfrom), PASS(recvmsg), PASS(recvmmsg),
PASS(getsockname), PASS(getpeername), PASS(getsockopt), PASS(setsockopt),

/* Older forms of all these, which ARM64 lacks. */
#ifdef SYS_open
PASS(fork), PASS(vfork), PASS(arch_prctl), PASS(getpgrp), PASS(pause), PASS(alarm), PASS(time), PASS(signalfd), PASS(dup2), PASS(pipe), PASS(eventfd),
PASS(poll), PASS(select), PASS(epoll_create), PASS(epoll_wait), PASS(inotify_init), PASS(getdents), PASS(readlink), PASS(stat), PASS(lstat), PASS(access),
#endif
