/* Turns a system call into a line for the harness. A file or folder is named by DEVICE:INODE, so it does not matter through which
 * descriptor, link, thread or process it is reached. */
#include "supervisor.h"
#include <libgen.h>
#include <sys/mman.h>
#include <sys/uio.h>

/* The flags of pwritev2, which not every C library names. */
enum { WRITE_DSYNC = 0x02, WRITE_SYNC = 0x04, WRITE_APPEND = 0x10 };
enum { AT_OWN_POSITION = -1, NO_DESCRIPTOR = -1, MAX_PIECES = 1024, MAX_REMEMBERED = 64 };

#define ID "%llu:%llu"
#define ID_OF(status) (unsigned long long)(status).st_dev, (unsigned long long)(status).st_ino

/*
 * The files with a plain write (one that is no sync) that the harness knows of. A further write to one of them is not reported. REPORT_AND_FORGET sends each
 * line about a sync, a size, a mapping or a name, and empties this list.
 */
static struct stat remembered[MAX_REMEMBERED];
static int remembered_count;
#define REPORT_AND_FORGET(...) (remembered_count = 0, report(__VA_ARGS__))

static void report_plain_write(const Call *call, int descriptor, const struct stat *file) {
  for (int i = 0; i < remembered_count; i++)
    if (remembered[i].st_dev == file->st_dev && remembered[i].st_ino == file->st_ino) return;
  if (remembered_count < MAX_REMEMBERED) remembered[remembered_count++] = *file;
  report("write %u %d " ID, call->pid, descriptor, ID_OF(*file));
}

static bool is_file(const Call *call, int descriptor, struct stat *file) {
  return stat_descriptor(call, descriptor, file) && S_ISREG(file->st_mode);
}

char *in_hex(const char *text, char *into) {
  *into = 0;
  for (size_t i = 0; text[i]; i++) sprintf(into + 2 * i, "%02x", (unsigned char)text[i]);
  return into;
}

/* O_SYNC includes the bit of O_DSYNC. */
static bool is_synchronous(int flags, int write_flags) { return (flags & O_DSYNC) || (write_flags & (WRITE_DSYNC | WRITE_SYNC)); }

static bool is_synchronous_write(const Call *call, int write_flags) {
  struct stat file;
  long long position;
  int flags, descriptor = call->data.args[0];
  return is_file(call, descriptor, &file) && read_descriptor_state(call, descriptor, &position, &flags) && is_synchronous(flags, write_flags);
}

bool is_foreign(const Call *call) { return call->data.arch != OWN_ARCHITECTURE || call->data.nr >= FIRST_FOREIGN_CALL; }

bool sets_up_async_io(const Call *call) { return call->data.nr == SYS_io_uring_setup || call->data.nr == SYS_io_setup; }

bool is_sync(const Call *call) {
  if (is_foreign(call)) return false;
  switch (call->data.nr) {
    case SYS_fsync: case SYS_fdatasync: case SYS_msync: case SYS_sync: case SYS_syncfs: return true;
    case SYS_write: case SYS_pwrite64: case SYS_writev: case SYS_pwritev: return is_synchronous_write(call, 0);
    case SYS_pwritev2: return is_synchronous_write(call, call->data.args[5]);
    default: return false;
  }
}

static void on_write(const Call *call, int descriptor, long long offset, uint64_t length, int write_flags) {
  struct stat file;
  long long position;
  int flags;
  if (!is_file(call, descriptor, &file) || !read_descriptor_state(call, descriptor, &position, &flags)) return;
  if ((flags & O_ACCMODE) == O_RDONLY) return;
  if (!is_synchronous(flags, write_flags)) return report_plain_write(call, descriptor, &file);
  if ((flags & O_APPEND) || (write_flags & WRITE_APPEND)) offset = file.st_size;
  else if (offset == AT_OWN_POSITION) offset = position;
  if (length == 0 || offset < 0) return;
  REPORT_AND_FORGET("sync-write %u %d " ID " %lld %llu", call->pid, descriptor, ID_OF(file), offset, (unsigned long long)length);
}

static void on_write_of_pieces(const Call *call, long long offset, int write_flags) {
  static struct iovec pieces[MAX_PIECES];
  const __u64 *arguments = call->data.args;
  struct stat file;
  uint64_t count = arguments[2], length = 0;
  if (count > MAX_PIECES || !is_file(call, arguments[0], &file)) return;
  if (!read_memory(call, arguments[1], pieces, count * sizeof *pieces)) return;
  for (uint64_t i = 0; i < count; i++) length += pieces[i].iov_len;
  on_write(call, arguments[0], offset, length, write_flags);
}

/* splice and copy_file_range have the same arguments. */
static void on_copy(const Call *call) {
  const __u64 *arguments = call->data.args;
  long long offset = AT_OWN_POSITION;
  if (arguments[3] == 0 || read_memory(call, arguments[3], &offset, sizeof offset))
    on_write(call, arguments[2], offset, arguments[4], 0);
}

static void on_resize(const Call *call, int descriptor, long long size) {
  struct stat file;
  if (is_file(call, descriptor, &file)) REPORT_AND_FORGET("resize %u %d " ID " %lld", call->pid, descriptor, ID_OF(file), size);
}

static void on_resize_by_path(const Call *call, int folder, uint64_t address, long long size) {
  Path path;
  struct stat file;
  if (read_path(call, folder, address, &path) && stat(path.text, &file) == 0 && S_ISREG(file.st_mode))
    REPORT_AND_FORGET("resize %u %d " ID " %lld", call->pid, NO_DESCRIPTOR, ID_OF(file), size);
}

static void on_map(const Call *call, int descriptor) {
  struct stat file;
  if (is_file(call, descriptor, &file)) REPORT_AND_FORGET("map %u %d " ID, call->pid, descriptor, ID_OF(file));
}

static void on_sync(const Call *call, int descriptor) {
  struct stat status;
  long long position;
  int flags;
  if (!stat_descriptor(call, descriptor, &status) || !(S_ISREG(status.st_mode) || S_ISDIR(status.st_mode))) return;
  /* The kernel refuses to sync a descriptor that is only a path. */
  if (!read_descriptor_state(call, descriptor, &position, &flags) || (flags & O_PATH)) return;
  REPORT_AND_FORGET("sync %u %d " ID, call->pid, descriptor, ID_OF(status));
}

void report_waiting_sync(const Call *call) {
  struct stat file;
  int descriptor = call->data.args[0];
  bool syncs_one_file = call->data.nr == SYS_fsync || call->data.nr == SYS_fdatasync;
  if (syncs_one_file && is_file(call, descriptor, &file))
    REPORT_AND_FORGET("sync-waits %u %d " ID, call->pid, descriptor, ID_OF(file));
}

static void on_sync_of_file_system(const Call *call, int descriptor) {
  struct stat status;
  if (stat_descriptor(call, descriptor, &status)) REPORT_AND_FORGET("sync-all %u " ID, call->pid, ID_OF(status));
}

/* One line for each shared mapping that the addresses overlap. The kernel refuses a start in the middle of a page. */
static void on_sync_of_memory(const Call *call, unsigned long long start, unsigned long long length) {
  unsigned long long page = sysconf(_SC_PAGESIZE), end = (start + length + page - 1) / page * page;
  FILE *mappings = start % page == 0 ? open_mappings(call) : NULL;
  if (!mappings) return;
  char line[PATH_MAX + 128], hex[2 * sizeof line], access[5];
  while (fgets(line, sizeof line, mappings)) {
    unsigned long long from, to, offset, inode;
    int path_at;
    line[strcspn(line, "\n")] = 0;
    if (sscanf(line, "%llx-%llx %4s %llx %*s %llu %n", &from, &to, access, &offset, &inode, &path_at) < 5) continue;
    unsigned long long first = from > start ? from : start, last = to < end ? to : end;
    if (access[3] != 's' || first >= last) continue;
    REPORT_AND_FORGET("sync-map %u %llu %llu %llu %s", call->pid, inode, offset + first - from, last - first, in_hex(line + path_at, hex));
  }
  fclose(mappings);
}

/* A directory entry as a part of a line: " FOLDER NAME". It is empty if there is no such folder. */
typedef struct { char text[2 * NAME_MAX + 64]; } Entry;

static Entry entry_of(Path path) {
  Entry entry = {""};
  struct stat parent;
  char hex[2 * NAME_MAX + 1];
  Path copy = path;
  const char *name = basename(copy.text);
  if (strlen(name) <= NAME_MAX && stat(dirname(path.text), &parent) == 0)
    snprintf(entry.text, sizeof entry.text, " " ID " %s", ID_OF(parent), in_hex(name, hex));
  return entry;
}

static Entry entry_at(const Call *call, int folder, uint64_t address) {
  Path path;
  return read_path(call, folder, address, &path) ? entry_of(path) : (Entry){""};
}

static void report_name(const Call *call, Entry entry) {
  if (entry.text[0]) REPORT_AND_FORGET("name %u%s", call->pid, entry.text);
}

static void on_name(const Call *call, int folder, uint64_t address) { report_name(call, entry_at(call, folder, address)); }

static void on_rename(const Call *call, int old_folder, uint64_t old_address, int new_folder, uint64_t new_address) {
  Entry from = entry_at(call, old_folder, old_address), to = entry_at(call, new_folder, new_address);
  if (from.text[0] && to.text[0]) REPORT_AND_FORGET("name %u%s%s", call->pid, from.text, to.text);
}

static void on_open(const Call *call, int folder, uint64_t address, uint64_t flags) {
  if (flags & O_TRUNC) on_resize_by_path(call, folder, address, 0);
  Path path;
  if (!(flags & O_CREAT) || !read_path(call, folder, address, &path)) return;
  follow_dangling_links(call, &path);
  report_name(call, entry_of(path));
}

int report_call(const Call *call) {
  static bool has_reported_foreign;
  const __u64 *argument = call->data.args;
  uint64_t flags;
  if (is_foreign(call)) {
    if (!has_reported_foreign) report("foreign %u", call->pid);
    has_reported_foreign = true;
    return 0;
  }
  if (sets_up_async_io(call)) {
    report("refused %u", call->pid);
    /* The answer of a kernel without them, upon which libuv and MariaDB fall back to ordinary calls. */
    return ENOSYS;
  }
  switch (call->data.nr) {
    case SYS_fsync: case SYS_fdatasync: on_sync(call, argument[0]); break;
    case SYS_sync: REPORT_AND_FORGET("sync-all %u", call->pid); break;
    case SYS_syncfs: on_sync_of_file_system(call, argument[0]); break;
    case SYS_msync: on_sync_of_memory(call, argument[0], argument[1]); break;

    case SYS_write: on_write(call, argument[0], AT_OWN_POSITION, argument[2], 0); break;
    case SYS_pwrite64: on_write(call, argument[0], argument[3], argument[2], 0); break;
    case SYS_writev: on_write_of_pieces(call, AT_OWN_POSITION, 0); break;
    case SYS_pwritev: on_write_of_pieces(call, argument[3], 0); break;
    case SYS_pwritev2: on_write_of_pieces(call, argument[3], argument[5]); break;
    case SYS_sendfile: on_write(call, argument[0], AT_OWN_POSITION, argument[3], 0); break;
    case SYS_splice: case SYS_copy_file_range: on_copy(call); break;
    /* The filter stops only the ioctls that clone the bytes of another file. */
    case SYS_ioctl: on_write(call, argument[0], 0, 0, 0); break;
    case SYS_ftruncate: on_resize(call, argument[0], argument[1]); break;
    case SYS_fallocate: on_resize(call, argument[0], argument[2] + argument[3]); break;
    case SYS_truncate: on_resize_by_path(call, AT_FDCWD, argument[0], argument[1]); break;
    case SYS_mmap: if (!(argument[3] & MAP_ANONYMOUS)) on_map(call, argument[4]); break;

    case SYS_openat: on_open(call, argument[0], argument[1], argument[2]); break;
    /* The flags are the first field of its `struct open_how`. */
    case SYS_openat2: if (read_memory(call, argument[2], &flags, sizeof flags)) on_open(call, argument[0], argument[1], flags); break;
    case SYS_mkdirat: case SYS_mknodat: case SYS_unlinkat: on_name(call, argument[0], argument[1]); break;
    case SYS_symlinkat: on_name(call, argument[1], argument[2]); break;
    case SYS_linkat: on_name(call, argument[2], argument[3]); break;
    case SYS_renameat: case SYS_renameat2: on_rename(call, argument[0], argument[1], argument[2], argument[3]); break;
#ifdef SYS_open
    case SYS_open: on_open(call, AT_FDCWD, argument[0], argument[1]); break;
    case SYS_creat: on_open(call, AT_FDCWD, argument[0], O_CREAT | O_TRUNC); break;
    case SYS_mkdir: case SYS_mknod: case SYS_unlink: case SYS_rmdir: on_name(call, AT_FDCWD, argument[0]); break;
    case SYS_symlink: case SYS_link: on_name(call, AT_FDCWD, argument[1]); break;
    case SYS_rename: on_rename(call, AT_FDCWD, argument[0], AT_FDCWD, argument[1]); break;
#endif
  }
  return 0;
}
