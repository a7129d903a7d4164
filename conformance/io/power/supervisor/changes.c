/*
 * With --changes FOLDER, the supervisor reports each call that changes a file or a name in that folder, and the harness may hold (pause) it. The other threads
 * go on meanwhile. A held call is examined only when it is resumed, since nothing has happened before that. ../change-watch.ts is the other side.
 */
#include "supervisor.h"
#include <libgen.h>

const char *watched_folder;

static Call held;
static bool is_holding;
/* The file of the last change, if that was a write and no sync has followed it. */
static Path last_written;

static bool is_watched(const Path *path) {
  size_t length = strlen(watched_folder);
  return strncmp(path->text, watched_folder, length) == 0 && path->text[length] == '/';
}

/* Each of the following says whether its subject lies in the folder, and if so gives its path without symbolic links. */

bool is_watched_descriptor(const Call *call, int descriptor, Path *real) {
  struct stat file;
  if (!stat_descriptor(call, descriptor, &file) || !S_ISREG(file.st_mode) || file.st_nlink == 0) return false;
  char link[64];
  snprintf(link, sizeof link, "/proc/%u/fd/%d", call->pid, descriptor);
  ssize_t length = readlink(link, real->text, PATH_MAX);
  if (length < 0) return false;
  real->text[length] = 0;
  return is_watched(real);
}

static bool is_watched_entry(Path path, Path *real) {
  Path copy = path;
  if (!realpath(dirname(copy.text), real->text)) return false;
  size_t length = strlen(real->text);
  snprintf(real->text + length, sizeof real->text - length, "/%s", basename(path.text));
  return is_watched(real);
}

static bool is_watched_name(const Call *call, int folder, uint64_t address, Path *real) {
  Path path;
  return read_path(call, folder, address, &path) && is_watched_entry(path, real);
}

/* An open changes something only if it empties a file that exists, or creates one that does not. */
static bool is_watched_open(const Call *call, int folder, uint64_t address, uint64_t flags, Path *real) {
  Path path;
  if (!read_path(call, folder, address, &path)) return false;
  if (realpath(path.text, real->text)) return (flags & O_TRUNC) && is_watched(real);
  follow_dangling_links(call, &path);
  return (flags & O_CREAT) && is_watched_entry(path, real);
}

static bool is_watched_write(const Call *call, Path *real) {
  const __u64 *argument = call->data.args;
  switch (call->data.nr) {
    case SYS_write: case SYS_pwrite64: case SYS_writev: case SYS_pwritev: case SYS_pwritev2: case SYS_sendfile: case SYS_ioctl:
      return is_watched_descriptor(call, argument[0], real);
    case SYS_splice: case SYS_copy_file_range: return is_watched_descriptor(call, argument[2], real);
    default: return false;
  }
}

static bool is_other_watched_change(const Call *call, Path *real) {
  const __u64 *argument = call->data.args;
  uint64_t flags;
  switch (call->data.nr) {
    case SYS_ftruncate: case SYS_fallocate: return is_watched_descriptor(call, argument[0], real);
    case SYS_truncate: return is_watched_open(call, AT_FDCWD, argument[0], O_TRUNC, real);
    case SYS_openat: return is_watched_open(call, argument[0], argument[1], argument[2], real);
    case SYS_openat2:
      return read_memory(call, argument[2], &flags, sizeof flags) && is_watched_open(call, argument[0], argument[1], flags, real);
    case SYS_mkdirat: case SYS_mknodat: case SYS_unlinkat: return is_watched_name(call, argument[0], argument[1], real);
    case SYS_symlinkat: return is_watched_name(call, argument[1], argument[2], real);
    case SYS_linkat: return is_watched_name(call, argument[2], argument[3], real);
    case SYS_renameat: case SYS_renameat2:
      return is_watched_name(call, argument[2], argument[3], real) || is_watched_name(call, argument[0], argument[1], real);
#ifdef SYS_open
    case SYS_open: return is_watched_open(call, AT_FDCWD, argument[0], argument[1], real);
    case SYS_creat: return is_watched_open(call, AT_FDCWD, argument[0], O_CREAT | O_TRUNC, real);
    case SYS_mkdir: case SYS_mknod: case SYS_unlink: case SYS_rmdir: return is_watched_name(call, AT_FDCWD, argument[0], real);
    case SYS_symlink: case SYS_link: return is_watched_name(call, AT_FDCWD, argument[1], real);
    case SYS_rename: return is_watched_name(call, AT_FDCWD, argument[1], real) || is_watched_name(call, AT_FDCWD, argument[0], real);
#endif
    default: return false;
  }
}

bool is_watched_change(const Call *call) {
  Path path;
  return !is_foreign(call) && (is_watched_write(call, &path) || is_other_watched_change(call, &path));
}

bool hold_if_asked(const Call *call) {
  if (!watched_folder || is_foreign(call)) return false;
  if (is_sync(call)) last_written.text[0] = 0;
  Path path;
  bool is_write = is_watched_write(call, &path);
  if (!is_write && !is_other_watched_change(call, &path)) return false;
  bool continues_write = is_write && strcmp(path.text, last_written.text) == 0;
  strcpy(last_written.text, is_write ? path.text : "");
  char hex[2 * sizeof path.text];
  const char *from_folder = path.text + strlen(watched_folder) + 1;
  if (report("change %u %d %d %s", call->pid, getpid(), continues_write, in_hex(from_folder, hex)) != HOLD) return false;
  held = *call;
  is_holding = true;
  return true;
}

bool take_held_call(Call *call) {
  if (!is_holding) return false;
  is_holding = false;
  *call = held;
  return true;
}
