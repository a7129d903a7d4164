/*
 * With --fence FOLDER, the command changes no file, and reaches no server or process, outside the test while FOLDER has a file named "raised". The harness raises the fence
 * while the program's clock is far ahead, so that a clean-up job cannot delete real data. This file sorts the system calls, and fence-files.c,
 * fence-servers.c and fence-processes.c answer them.
 */
#include "fence.h"
#include <sys/socket.h>
#include <sys/uio.h>

enum { MAX_PIECES = 1024 };

const char *fence_folder;

/* The entry keeps the fence raised for a daemon that outlives the folder. */
bool is_fence_raised(void) {
  static Path flag;
  if (!flag.text[0]) snprintf(flag.text, sizeof flag.text, "%s/raised", fence_folder);
  return has_entry("stays", "raised") || access(flag.text, F_OK) == 0;
}

Answer pretend_written(const char *path, Answer result) { return add_entry("ignored", path), add_entry("written", path), result; }

Answer pretend_altered(const Call *call, const char *what, Answer result) { return add_entry("ignored", what), add_entry_of_caller(call, "altered", what), result; }

Answer refuse(const Call *call, const char *what, int error) { return add_entry_of_caller(call, "refused", what), -error; }

void note_outside_use(const Call *call, const char *what) {
  char path[64], name[32] = "";
  Path entry;
  snprintf(path, sizeof path, "/proc/%u/comm", call->pid);
  FILE *file = fopen(path, "r");
  if (file && fgets(name, sizeof name, file)) name[strcspn(name, "\t\n")] = 0;
  if (file) fclose(file);
  snprintf(entry.text, sizeof entry.text, "%s\t%s", name, what);
  add_entry("used", entry.text);
}

/* Before the fence is raised, such a call keeps the harness from raising it. */
Answer on_unfenceable(const Call *call, const char *what) { return is_fence_raised() ? refuse(call, what, EACCES) : (add_entry("unfenced", what), GO_ON); }

Answer on_unreadable(const Call *call) {
  if (errno == EACCES || errno == EPERM) return on_unfenceable(call, "a process that does not let the supervisor look into it");
  return is_fence_raised() ? -EFAULT : GO_ON;
}

static Answer length_of_pieces(const Call *call, uint64_t address, uint64_t count) {
  static struct iovec pieces[MAX_PIECES];
  uint64_t length = 0;
  if (count > MAX_PIECES || !read_memory(call, address, pieces, count * sizeof *pieces)) return -EINVAL;
  while (count) length += pieces[--count].iov_len;
  return length;
}

/* The descriptor may be that of a file or of a socket. */
static Answer on_write(const Call *call, int descriptor, Answer result) {
  Answer answer = on_send(call, descriptor, 0, 0, result);
  return answer == GO_ON ? on_file_write(call, descriptor, result) : answer;
}

/* Reading the pieces takes time, so they are counted only for a write that is ignored. */
static Answer on_write_of_pieces(const Call *call) {
  Answer answer = on_write(call, call->data.args[0], 0);
  return answer == 0 ? length_of_pieces(call, call->data.args[1], call->data.args[2]) : answer;
}

static Answer on_message(const Call *call, uint64_t address) {
  struct msghdr message;
  if (!is_fence_raised()) return GO_ON;
  if (!read_memory(call, address, &message, sizeof message)) return on_unreadable(call);
  Answer answer = on_send(call, call->data.args[0], (uint64_t)message.msg_name, message.msg_namelen, 0);
  return answer == 0 ? length_of_pieces(call, (uint64_t)message.msg_iov, message.msg_iovlen) : answer;
}

/* If one of the messages must not be sent, none is. */
static Answer on_messages(const Call *call) {
  unsigned count = call->data.args[2];
  for (unsigned n = 0; n < count && n < MAX_PIECES; n++) {
    Answer answer = on_message(call, call->data.args[1] + n * sizeof(struct mmsghdr));
    if (answer != GO_ON) return answer < 0 ? answer : count;
  }
  return GO_ON;
}

static Answer answer_to(const Call *call) {
  const __u64 *argument = call->data.args;
  uint64_t flags;
  if (is_foreign(call)) return on_unfenceable(call, "a program of another architecture");
  if (sets_up_async_io(call)) return reports_syncs ? GO_ON : -ENOSYS;
  switch (call->data.nr) {
    case SYS_connect: return on_connect(call);
    case SYS_bind: return on_bind(call);
    case SYS_sendto: return on_send(call, argument[0], argument[4], argument[5], argument[2]);
    case SYS_sendmsg: return on_message(call, argument[1]);
    case SYS_sendmmsg: return on_messages(call);

    case SYS_kill: case SYS_tkill: case SYS_tgkill: case SYS_rt_sigqueueinfo: case SYS_rt_tgsigqueueinfo: return on_signal(call, argument[0]);
    case SYS_pidfd_send_signal: return on_signal_by_descriptor(call);
    case SYS_ptrace: return on_control_of_process(call, argument[1]);
    case SYS_process_vm_writev: return on_control_of_process(call, argument[0]);
    case SYS_shmctl: case SYS_semctl: return is_fence_raised() ? refuse(call, "shared memory or semaphores of System V", EPERM) : GO_ON;

    case SYS_write: case SYS_pwrite64: return on_write(call, argument[0], argument[2]);
    case SYS_writev: case SYS_pwritev: case SYS_pwritev2: return on_write_of_pieces(call);
    /* Upon this error, a program copies by `write`. */
    case SYS_sendfile: case SYS_ioctl: return on_write(call, argument[0], -EINVAL);
    case SYS_splice: case SYS_copy_file_range: return on_write(call, argument[2], -EINVAL);
    case SYS_ftruncate: case SYS_fallocate: return on_file_write(call, argument[0], 0);
    case SYS_mmap: return on_map(call);

    case SYS_openat: return on_open(call, argument[0], argument[1], argument[2]);
    case SYS_openat2: return read_memory(call, argument[2], &flags, sizeof flags) ? on_open(call, argument[0], argument[1], flags) : on_unreadable(call);
    case SYS_fchmod: case SYS_fchown: case SYS_fsetxattr: case SYS_fremovexattr: return on_change_of_descriptor(call, argument[0]);
    case SYS_fchmodat: return on_change(call, argument[0], argument[1], true);
    case SYS_utimensat: case SYS_fchmodat2: return on_change(call, argument[0], argument[1], !(argument[3] & AT_SYMLINK_NOFOLLOW));
    case SYS_fchownat: return on_change(call, argument[0], argument[1], !(argument[4] & AT_SYMLINK_NOFOLLOW));
    case SYS_truncate: case SYS_setxattr: case SYS_removexattr: return on_change(call, AT_FDCWD, argument[0], true);
    case SYS_lsetxattr: case SYS_lremovexattr: return on_change(call, AT_FDCWD, argument[0], false);
    case SYS_unlinkat: return on_change(call, argument[0], argument[1], false);
    case SYS_mkdirat: case SYS_mknodat: return on_new_name(call, argument[0], argument[1]);
    case SYS_symlinkat: return on_new_name(call, argument[1], argument[2]);
    case SYS_linkat: case SYS_renameat: case SYS_renameat2: return on_move(call, argument[0], argument[1], argument[2], argument[3]);
#ifdef SYS_open
    case SYS_open: return on_open(call, AT_FDCWD, argument[0], argument[1]);
    case SYS_creat: return on_open(call, AT_FDCWD, argument[0], O_WRONLY | O_CREAT | O_TRUNC);
    case SYS_chmod: case SYS_chown: case SYS_utime: case SYS_utimes: return on_change(call, AT_FDCWD, argument[0], true);
    case SYS_futimesat: return on_change(call, argument[0], argument[1], true);
    case SYS_unlink: case SYS_rmdir: case SYS_lchown: return on_change(call, AT_FDCWD, argument[0], false);
    case SYS_mkdir: case SYS_mknod: return on_new_name(call, AT_FDCWD, argument[0]);
    case SYS_symlink: return on_new_name(call, AT_FDCWD, argument[1]);
    case SYS_link: case SYS_rename: return on_move(call, AT_FDCWD, argument[0], AT_FDCWD, argument[1]);
#endif
    default: return GO_ON;
  }
}

bool stop_at_fence(const Call *call) {
  Answer answer = fence_folder ? answer_to(call) : GO_ON;
  if (answer == GO_ON) return false;
  struct seccomp_notif_resp response = {.id = call->id, .val = answer < 0 ? 0 : answer, .error = answer < 0 ? answer : 0};
  if (answer != ANSWERED) ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_SEND, &response);
  return true;
}
