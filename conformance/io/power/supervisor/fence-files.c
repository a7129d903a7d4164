/*
 * The fence's rules for files. While the fence is raised, a change outside the test is answered as if it had been made, so that a logger goes on working.
 * fence.c calls one on_… function for each system call. That returns GO_ON to let the kernel carry the call out, or else the result that the program gets.
 * `folder` and `address` are the call's directory descriptor and its pointer to a path. conformance/harness/fence/javascript/files.ts has the same rules for
 * Node, so change both together.
 */
#include "fence.h"
#include <libgen.h>
#include <sys/mman.h>
#include <sys/sendfile.h>

/* A program that opens a larger file for reading and writing gets an error, and no copy. */
enum { LARGEST_COPY = 64 << 20 };

bool has_outside_file;

Path resolved(Path path, bool follows_last) {
  Path real, above = path;
  if (follows_last && realpath(path.text, real.text)) return real;
  const char *parent = dirname(above.text), *name = basename(path.text);
  if (!strcmp(name, "/")) return (Path){"/"};
  memmove(above.text, parent, strlen(parent) + 1);
  real = resolved(above, true);
  size_t length = strcmp(real.text, "/") ? strlen(real.text) : 0;
  snprintf(real.text + length, sizeof real.text - length, "/%s", name);
  return real;
}

static bool exists(const Path *path) {
  struct stat status;
  return lstat(path->text, &status) == 0;
}

static bool belongs_to_test(const Path *real) { return has_entry_above("own", real->text); }

/* Call this for a name that the program is about to create. A new name directly in a temporary folder becomes the test's. */
static bool adopt_if_temporary(const Path *real) {
  Path copy = *real;
  if (exists(real) || !has_entry("temporary", dirname(copy.text))) return false;
  add_entry("own", real->text);
  return true;
}

static bool read_real_path(const Call *call, int folder, uint64_t address, bool follows_last, Path *real) {
  if (!read_path(call, folder, address, real)) return false;
  if (follows_last) follow_dangling_links(call, real);
  *real = resolved(*real, follows_last);
  return true;
}

/* Whether the descriptor is that of a file or a folder outside the test. A pipe, a device and a file without a name are not. */
static bool is_outside_descriptor(const Call *call, int descriptor, struct stat *status, Path *real) {
  char link[64];
  *real = (Path){"a file of a process that hides its descriptors"};
  if (!stat_descriptor(call, descriptor, status)) return errno != ENOENT;
  if (S_ISCHR(status->st_mode) || S_ISSOCK(status->st_mode) || status->st_nlink == 0) return false;
  snprintf(link, sizeof link, "/proc/%u/fd/%d", call->pid, descriptor);
  ssize_t length = readlink(link, real->text, PATH_MAX);
  if (length < 0) return true;
  real->text[length] = 0;
  return real->text[0] == '/' && !belongs_to_test(real);
}

static bool copy_into(int copy, const Path *path, off_t size) {
  int original = size > LARGEST_COPY ? -1 : open(path->text, O_RDONLY);
  if (original < 0) return false;
  bool is_whole = sendfile(copy, original, NULL, size) == size;
  close(original);
  return is_whole && lseek(copy, 0, SEEK_SET) == 0;
}

/* The program gets a file in memory, which begins with the first `size` bytes of the real one. */
static Answer give_copy(const Call *call, const Path *path, off_t size, int flags) {
  int copy = memfd_create("fenced", 0);
  Answer answer = copy < 0 || (size > 0 && !copy_into(copy, path, size)) ? refuse(call, path->text, EROFS) : pretend_written(path->text, ANSWERED);
  struct seccomp_notif_addfd given = {call->id, SECCOMP_ADDFD_FLAG_SEND, copy, 0, flags & O_CLOEXEC};
  fcntl(copy, F_SETFL, flags & O_APPEND);
  if (answer == ANSWERED && ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_ADDFD, &given) < 0) answer = -EMFILE;
  close(copy);
  return answer;
}

/* The path may begin with /proc/PID/root. */
static void note_if_in_data_folder(const Call *call, const Path *path) {
  const char *folder = getenv("FINALITY_DATA_DIR"), *found = folder ? strstr(path->text, folder) : NULL;
  if (found && found[strlen(folder)] == '/') note_work(call);
}

static void note_if_read_back(const Call *call, const Path *real) {
  if (has_entry("written", real->text)) add_entry_of_caller(call, "read", real->text);
}

/* A program opens thousands of files when it starts, so their paths are resolved only once a write was ignored. */
static Answer on_open_for_reading(const Call *call, int folder, uint64_t address) {
  Path path;
  if (!is_fence_raised() || !read_path(call, folder, address, &path)) return GO_ON;
  note_if_in_data_folder(call, &path);
  if (first_entry("written")) path = resolved(path, true), note_if_read_back(call, &path);
  return GO_ON;
}

Answer on_open(const Call *call, int folder, uint64_t address, uint64_t flags) {
  Path path;
  struct stat file;
  if (!(flags & (O_ACCMODE | O_CREAT | O_TRUNC))) return on_open_for_reading(call, folder, address);
  if (!read_real_path(call, folder, address, true, &path)) return on_unreadable(call);
  note_if_in_data_folder(call, &path);
  if (belongs_to_test(&path)) return GO_ON;
  if ((flags & O_ACCMODE) != O_WRONLY && !(flags & O_TRUNC)) note_if_read_back(call, &path);
  bool is_there = stat(path.text, &file) == 0, must_be_new = flags & O_CREAT && flags & O_EXCL;
  bool holds_data = is_there && (S_ISREG(file.st_mode) || S_ISFIFO(file.st_mode) || S_ISBLK(file.st_mode));
  bool can_change = is_there ? holds_data && flags & (O_ACCMODE | O_TRUNC) && !must_be_new : flags & O_CREAT;
  if (!can_change || adopt_if_temporary(&path)) return GO_ON;
  if (!is_fence_raised()) return has_outside_file = true, note_outside_use(call, path.text), GO_ON;
  bool is_read = is_there && (flags & (O_ACCMODE | O_TRUNC)) == O_RDWR;
  if (!is_there || is_read) pretend_altered(call, path.text, 0);
  return give_copy(call, &path, is_read ? file.st_size : 0, flags);
}

/* The descriptor is from before the fence was raised. A database reads what it has written, so it gets an error. */
Answer on_file_write(const Call *call, int descriptor, Answer result) {
  Path path;
  struct stat file;
  long long position;
  int flags;
  if (!has_outside_file || !is_fence_raised() || !is_outside_descriptor(call, descriptor, &file, &path)) return GO_ON;
  bool is_log = read_descriptor_state(call, descriptor, &position, &flags) && (flags & (O_ACCMODE | O_APPEND)) != O_RDWR;
  return is_log ? pretend_written(path.text, result) : refuse(call, path.text, EROFS);
}

/* A write to a shared mapping is no system call. The harness looks for the mappings that are older than the raised fence. */
Answer on_map(const Call *call) {
  const __u64 *argument = call->data.args;
  Path path;
  struct stat file;
  if (!has_outside_file || !(argument[2] & PROT_WRITE) || argument[3] & MAP_ANONYMOUS || !is_fence_raised()) return GO_ON;
  return is_outside_descriptor(call, argument[4], &file, &path) ? refuse(call, path.text, EACCES) : GO_ON;
}

Answer on_change_of_descriptor(const Call *call, int descriptor) {
  Path path;
  struct stat file;
  return is_fence_raised() && is_outside_descriptor(call, descriptor, &file, &path) ? pretend_altered(call, path.text, 0) : GO_ON;
}

/* A file whose creation was ignored still exists as far as the program knows. */
static Answer ignore_if_known(const Call *call, const Path *path) {
  return exists(path) || has_entry("ignored", path->text) ? pretend_altered(call, path->text, 0) : -ENOENT;
}

Answer on_change(const Call *call, int folder, uint64_t address, bool follows_last) {
  Path path;
  if (address == 0) return on_change_of_descriptor(call, folder);
  if (!is_fence_raised()) return GO_ON;
  if (!read_real_path(call, folder, address, follows_last, &path)) return on_unreadable(call);
  return belongs_to_test(&path) ? GO_ON : ignore_if_known(call, &path);
}

Answer on_new_name(const Call *call, int folder, uint64_t address) {
  Path path;
  if (!read_real_path(call, folder, address, false, &path)) return on_unreadable(call);
  if (belongs_to_test(&path) || adopt_if_temporary(&path) || !is_fence_raised()) return GO_ON;
  return exists(&path) ? -EEXIST : pretend_altered(call, path.text, 0);
}

/* A rename or a hard link. One that would bring a file into the test fails as between two disks, since the program will look for it there. */
Answer on_move(const Call *call, int old_folder, uint64_t old_address, int new_folder, uint64_t new_address) {
  Path from, to;
  if (!read_real_path(call, old_folder, old_address, false, &from) || !read_real_path(call, new_folder, new_address, false, &to)) return on_unreadable(call);
  bool is_from_inside = belongs_to_test(&from), is_to_inside = belongs_to_test(&to) || (is_from_inside && adopt_if_temporary(&to));
  if ((is_from_inside && is_to_inside) || !is_fence_raised()) return GO_ON;
  if (is_to_inside) return exists(&from) ? refuse(call, from.text, EXDEV) : -ENOENT;
  return is_from_inside || ignore_if_known(call, &from) == 0 ? pretend_altered(call, to.text, 0) : -ENOENT;
}
