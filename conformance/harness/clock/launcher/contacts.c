/* The system calls by which a program reaches its data. They stop for the tracer only if the harness has asked for these reports. */
#include "launcher.h"
#include "contacts.h"

static const char *log_path(void) {
  static char path[PATH_MAX];
  if (!*path) snprintf(path, sizeof path, "%s" CONTACTS_SUFFIX, clock_path);
  return path;
}

void watch_contacts(void) {
  if (access(log_path(), W_OK)) return;
  stop_always(SYS_connect);
  stop_if_any_bit(SYS_open, 1, O_ACCMODE);
  stop_if_any_bit(SYS_openat, 2, O_ACCMODE);
}

bool is_contact(const Call *call) { return call->number == SYS_connect || call->number == SYS_open || call->number == SYS_openat; }

static bool read_peer(const Call *call, Peer *peer) {
  size_t size = size_in_peer(call->arguments[2]), whole_words = (size + sizeof(Word) - 1) / sizeof(Word);
  if (!read_memory(call->thread, call->arguments[1], peer, whole_words * sizeof(Word))) return false;
  memset(peer->bytes + size, 0, sizeof *peer - size);
  return true;
}

void report_contact_of(const Call *call) {
  char process[16];
  snprintf(process, sizeof process, "%d", status_field(call->thread, "Tgid"));
  long result = result_of(call->thread);
  Peer peer;
  if (call->number == SYS_connect) {
    if (read_peer(call, &peer)) report_connection(log_path(), process, call->arguments[0], &peer, -result);
  } else if (result >= 0) report_file(log_path(), process, result, call->arguments[call->number == SYS_open ? 1 : 2]);
}
