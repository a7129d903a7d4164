/* A machine has a new boot id after a loss of power, and stores such as LMDB trust their unsynced data while it is the old one.
 * The id is a file of the kernel, so the command gets a mount namespace in which another file lies over it. */
#include "supervisor.h"
#include <sched.h>
#include <sys/mount.h>
#include <sys/wait.h>

static bool write_text(const char *path, const char *text) {
  int file = open(path, O_WRONLY | O_CLOEXEC);
  if (file < 0) return false;
  bool is_written = write(file, text, strlen(text)) == (ssize_t)strlen(text);
  close(file);
  return is_written;
}

static bool map_to_itself(const char *path, unsigned id) {
  char line[32];
  snprintf(line, sizeof line, "%u %u 1", id, id);
  return write_text(path, line);
}

/* Anybody but root needs a user namespace for that. The command keeps its ids there, and loses the privileges at its exec. */
static bool enter_mount_namespace(void) {
  unsigned user = geteuid(), group = getegid();
  if (unshare(CLONE_NEWNS) == 0) return true;
  /* In a user namespace, root could no longer become another user, as the start of a database does. */
  if (user == 0 || unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) return false;
  return write_text("/proc/self/setgroups", "deny") && map_to_itself("/proc/self/uid_map", user) && map_to_itself("/proc/self/gid_map", group);
}

/* Where a user namespace can be entered but not set up, its process is of no use any more. So a child tries first. */
static bool has_succeeded_in_child(bool (*attempt)(const char *), const char *argument) {
  int status;
  pid_t child = fork();
  if (child == 0) _exit(!attempt(argument));
  return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

static bool cover_boot_id(const char *file) {
  /* No mount of this namespace may reach the machine's. */
  return enter_mount_namespace() && mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) == 0 &&
         mount(file, "/proc/sys/kernel/random/boot_id", NULL, MS_BIND, NULL) == 0;
}

bool take_boot_id(const char *file) { return (geteuid() == 0 || has_succeeded_in_child(cover_boot_id, file)) && cover_boot_id(file); }
