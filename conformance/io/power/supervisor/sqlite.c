/* With --sqlite FOLDER, the harness hears of each transaction that writes to a database of SQLite in that folder, at two moments: before
 * its first write to the journal or the WAL, and when it has committed or rolled back and gives up its write lock. The thread waits
 * there until the harness sends the id of its call back. Other threads go on, and several may wait at once.
 *
 * The first moment is not the call that takes the lock. SQLite makes that call under a mutex which every thread of the process needs even
 * in order to read, so no other thread could run there. A transaction that writes nothing takes that lock too. */
#include "supervisor.h"
#include <sys/socket.h>

/* The bytes that SQLite locks (https://sqlite.org/walformat.html). A writer of a rollback journal gives up two bytes of the database
 * in one call, and a writer of a WAL one byte of the file -shm. */
enum { PENDING_BYTE = 0x40000000, WAL_WRITE_BYTE = 120 };
enum { MAX_WRITING = 32 };

/* The databases whose transaction has written, and still has the lock. */
static Path writing[MAX_WRITING];
static int writing_count;

static int place_of(const Path *database) {
  for (int place = 0; place < writing_count; place++)
    if (strcmp(writing[place].text, database->text) == 0) return place;
  return -1;
}

static bool remove_suffix(Path *path, const char *suffix) {
  size_t length = strlen(path->text), suffix_length = strlen(suffix);
  if (length <= suffix_length || strcmp(path->text + length - suffix_length, suffix) != 0) return false;
  path->text[length - suffix_length] = 0;
  return true;
}

static bool is_first_write(const Call *call, Path *database) {
  if (!is_watched_descriptor(call, call->data.args[0], database)) return false;
  bool is_log = remove_suffix(database, "-journal") || remove_suffix(database, "-wal");
  if (!is_log || place_of(database) >= 0 || writing_count == MAX_WRITING) return false;
  writing[writing_count++] = *database;
  return true;
}

static bool is_unlock_after_write(const Call *call, Path *database) {
  struct flock lock;
  if (writing_count == 0 || !read_memory(call, call->data.args[2], &lock, sizeof lock) || lock.l_type != F_UNLCK) return false;
  if (!is_watched_descriptor(call, call->data.args[0], database)) return false;
  bool is_write_lock = remove_suffix(database, "-shm") ? lock.l_start == WAL_WRITE_BYTE : lock.l_start == PENDING_BYTE && lock.l_len == 2;
  int place = place_of(database);
  if (!is_write_lock || place < 0) return false;
  writing[place] = writing[--writing_count];
  return true;
}

static void let_go_on(__u64 id) {
  struct seccomp_notif_resp response = {.id = id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_SEND, &response);
}

bool serve_sqlite_call(const Call *call) {
  Path database;
  bool is_write = call->data.nr == SYS_pwrite64;
  bool is_step = is_write ? is_first_write(call, &database) : call->data.nr == SYS_fcntl && is_unlock_after_write(call, &database);
  if (is_foreign(call) || !is_step) return let_go_on(call->id), true;
  char hex[2 * sizeof database.text];
  in_hex(database.text + strlen(watched_folder) + 1, hex);
  return dprintf(HARNESS, "%s %llu %u %s\n", is_write ? "write" : "unlock", (unsigned long long)call->id, call->pid, hex) > 0;
}

bool resume_sqlite_call(void) {
  __u64 id;
  if (recv(HARNESS, &id, sizeof id, MSG_WAITALL) != sizeof id) return false;
  let_go_on(id);
  return true;
}
