/* supervisor [--boot-id FILE] [--changes FOLDER [--only-changes]] COMMAND...: runs a command under a seccomp filter, and tells the harness
 * of every system call that changes or syncs a file, before the kernel carries it out. ../calls.ts reads the lines.
 * supervisor --sqlite FOLDER COMMAND... tells it only of the transactions of SQLite, and extras/effects/drivers/sqlite-watch.ts reads them.
 * --fence FOLDER may stand before any of these, and keeps the command from changing anything outside the test (fence.c).
 * With --alone before that, no harness is at descriptor 3, as for the child process of a function.
 * The first word of COMMAND is the path of a program. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/audit.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

#if defined(__x86_64__)
#define OWN_ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define OWN_ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#error "the supervisor knows the system calls of x86-64 and ARM64 only"
#endif

/* On x86-64, the numbers of the x32 calls begin here. */
#define FIRST_FOREIGN_CALL 0x40000000

/* Older headers lack these. */
#ifndef SYS_openat2
#define SYS_openat2 437
#endif
#ifndef SYS_fchmodat2
#define SYS_fchmodat2 452
#endif
#ifndef SYS_io_uring_setup
#define SYS_pidfd_send_signal 424
#define SYS_io_uring_setup 425
#endif
#ifndef SYS_clone3
#define SYS_pidfd_open 434
#define SYS_clone3 435
#endif
#ifndef SYS_close_range
#define SYS_close_range 436
#endif
#ifndef SYS_faccessat2
#define SYS_faccessat2 439
#endif
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif
#ifndef SYS_futex_waitv
#define SYS_futex_waitv 449
#endif

/* The socket to the harness, and the descriptor on which the kernel delivers the calls. */
enum { HARNESS = 3, LISTENER = 4 };

/* A system call whose thread waits. */
typedef struct seccomp_notif Call;

/* The harness answers each line with one byte, which is HOLD if a change is to wait. The other bytes may come at any later moment.
 * FAIL_CHANGES makes the held change fail with EIO, and every further change until ALLOW_CHANGES. */
enum { HOLD = 'h', RESUME = 'r', FAIL_CHANGES = 'f', ALLOW_CHANGES = 'a' };

/* main.c: false with --only-changes and --sqlite. No power is cut then, so the harness need not know what is durable. */
extern bool reports_syncs;
/* main.c: ends the supervisor with a message if the result is negative. */
int or_exit(int result, const char *what);
/* main.c: sends one line, and returns the answer of the harness. It does not return if the power is cut. */
char report(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* filter.c: puts this process and all its descendants under the filter. Returns the listener, or -1 with errno. */
int install_filter(bool is_for_sqlite);

/* boot-id.c: from now on, this process and its descendants read the boot id from that file. False if the system forbids it. */
bool take_boot_id(const char *file);

/* calls.c: reports the call if it matters. Returns 0 if the kernel is to carry it out, or else the error that it gets. */
int report_call(const Call *call);
/* calls.c: whether the call is one of another architecture, which has other numbers. */
bool is_foreign(const Call *call);
/* calls.c: whether the call sets up a queue whose writes are no system calls. */
bool sets_up_async_io(const Call *call);
/* calls.c: whether the call makes something durable. A write with O_DSYNC does so too. */
bool is_sync(const Call *call);
/* calls.c: tells the harness that this sync has begun, so that it does not count for later writes. */
void report_waiting_sync(const Call *call);

/* calls.c: a name may hold any byte. `into` has room for twice its length, and one more. */
char *in_hex(const char *text, char *into);

/* changes.c: the folder of --changes or --sqlite, without symbolic links, or NULL. */
extern const char *watched_folder;
/* changes.c: reports a call that changes the folder, and keeps it waiting if the harness says so. The harness holds one at a time. */
bool hold_if_asked(const Call *call);
/* changes.c: gives back the held call, if there is one. */
bool take_held_call(Call *call);
/* changes.c: whether the call changes the folder. It reports nothing. */
bool is_watched_change(const Call *call);

/* fence.c: the folder of --fence, or NULL. */
extern const char *fence_folder;
/* fence-journal.c: call this once, before the first call of the command. */
void open_journal(void);
/* fence.c: returns true if it has answered the call, which the kernel then does not carry out. */
bool stop_at_fence(const Call *call);

/* sqlite.c: answers or reports a call, and lets the call go on that the harness names next. Both return false if the harness is gone. */
bool serve_sqlite_call(const Call *call);
bool resume_sqlite_call(void);

/* slow-syncs.c: keeps a sync waiting, and gives it back when its time has come. */
bool delay_if_sync(const Call *call);
bool has_delayed_sync(void);
/* Called before another call overtakes them. */
void report_delayed_syncs(void);
bool take_due_sync(Call *call);

/* caller.c: each returns false if there is no such thing, and tells the harness if the process does not let us look. */
bool read_memory(const Call *call, uint64_t address, void *into, size_t size);
bool stat_descriptor(const Call *call, int descriptor, struct stat *status);
bool read_descriptor_state(const Call *call, int descriptor, long long *position, int *flags);
FILE *open_mappings(const Call *call);

/* A path that the caller has named, as one that leads to the same place from here. */
typedef struct { char text[PATH_MAX + 64]; } Path;
bool read_path(const Call *call, int folder, uint64_t address, Path *path);
/* changes.c: whether the descriptor is that of a file in the watched folder, and if so its path without symbolic links. */
bool is_watched_descriptor(const Call *call, int descriptor, Path *real);
/* An open that creates a file through a symbolic link makes the name that the link leads to. */
void follow_dangling_links(const Call *call, Path *path);
