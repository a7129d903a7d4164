/*
 * Reads the memory, the descriptors and the paths of the thread that waits in a system call, through /proc. The other files use these functions to find out
 * which file a call is about. `call->pid` is the id of that thread.
 */
#include "supervisor.h"

enum { SMALLEST_PAGE = 4096, MAX_LINKS = 40 };

/*
 * Call this after a look into the thread has failed. It tells the harness if permission was refused, unless the thread was killed meanwhile. It always returns
 * false.
 */
static bool failed(const Call *call) {
  bool is_refused = errno == EACCES || errno == EPERM;
  if (is_refused && reports_syncs && ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_ID_VALID, &call->id) == 0) report("hidden %u", call->pid);
  return false;
}

static int open_proc_file(const Call *call, const char *name) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%u/%s", call->pid, name);
  int descriptor = open(path, O_RDONLY);
  if (descriptor < 0) failed(call);
  return descriptor;
}

bool read_memory(const Call *call, uint64_t address, void *into, size_t size) {
  int memory = open_proc_file(call, "mem");
  if (memory < 0) return false;
  bool is_whole = pread(memory, into, size, address) == (ssize_t)size;
  close(memory);
  return is_whole;
}

bool stat_descriptor(const Call *call, int descriptor, struct stat *status) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%u/fd/%d", call->pid, descriptor);
  return stat(path, status) == 0 || failed(call);
}

bool read_descriptor_state(const Call *call, int descriptor, long long *position, int *flags) {
  char name[32], text[128] = "";
  snprintf(name, sizeof name, "fdinfo/%d", descriptor);
  int info = open_proc_file(call, name);
  if (info < 0) return false;
  bool is_read = read(info, text, sizeof text - 1) > 0;
  close(info);
  return is_read && sscanf(text, "pos: %lld flags: %o", position, (unsigned *)flags) == 2;
}

FILE *open_mappings(const Call *call) {
  int mappings = open_proc_file(call, "maps");
  return mappings < 0 ? NULL : fdopen(mappings, "r");
}

/* Reads page by page, because the page after the end of the string may not exist. */
static bool read_string(const Call *call, uint64_t address, char text[PATH_MAX]) {
  for (size_t length = 0; length < PATH_MAX;) {
    size_t size = SMALLEST_PAGE - (address + length) % SMALLEST_PAGE;
    if (size > PATH_MAX - length) size = PATH_MAX - length;
    if (!read_memory(call, address + length, text + length, size)) return false;
    if (memchr(text + length, 0, size)) return true;
    length += size;
  }
  return false;
}

bool read_path(const Call *call, int folder, uint64_t address, Path *path) {
  static const char SELF[] = "/proc/self/";
  char named[PATH_MAX];
  if (!read_string(call, address, named)) return false;
  size_t room = sizeof path->text;
  if (strncmp(named, SELF, strlen(SELF)) == 0) snprintf(path->text, room, "/proc/%u/%s", call->pid, named + strlen(SELF));
  else if (named[0] == '/') snprintf(path->text, room, "/proc/%u/root%s", call->pid, named);
  else if (folder == AT_FDCWD) snprintf(path->text, room, "/proc/%u/cwd/%s", call->pid, named);
  else snprintf(path->text, room, "/proc/%u/fd/%d/%s", call->pid, folder, named);
  return true;
}

void follow_dangling_links(const Call *call, Path *path) {
  struct stat status;
  if (stat(path->text, &status) == 0 || errno != ENOENT) return;
  for (int links = 0; links < MAX_LINKS; links++) {
    char target[PATH_MAX] = "";
    if (readlink(path->text, target, sizeof target - 1) < 0) return;
    char *name = strrchr(path->text, '/') + 1;
    if (target[0] == '/') snprintf(path->text, sizeof path->text, "/proc/%u/root%s", call->pid, target);
    else snprintf(name, path->text + sizeof path->text - name, "%s", target);
  }
}
