/*
 * Finds out whether a server on this machine belongs to the test, from the tables in /proc/PID/net. It does if its socket is open in the harness, in a
 * descendant of the harness, or in a descendant of this supervisor. The last case is for a daemon, which may have left the harness's tree.
 */
#include "fence.h"
#include <dirent.h>

enum { CONNECTED = 1, UNCONNECTED = 7, LISTENING = 10, UNIX_LISTENS = 0x10000 };

static bool has_socket_open(int pid, const char *socket) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd", pid);
  DIR *descriptors = opendir(path);
  bool is_found = false;
  for (struct dirent *each; descriptors && !is_found && (each = readdir(descriptors));) {
    char target[64] = "";
    is_found = readlinkat(dirfd(descriptors), each->d_name, target, sizeof target - 1) > 0 && !strcmp(target, socket);
  }
  if (descriptors) closedir(descriptors);
  return is_found;
}

static bool is_open_in_tree(int pid, const char *socket) {
  char path[PATH_MAX];
  bool is_found = has_socket_open(pid, socket);
  snprintf(path, sizeof path, "/proc/%d/task", pid);
  DIR *threads = opendir(path);
  for (struct dirent *thread; threads && !is_found && (thread = readdir(threads));) {
    snprintf(path, sizeof path, "/proc/%d/task/%s/children", pid, thread->d_name);
    FILE *children = fopen(path, "r");
    for (int child; children && !is_found && fscanf(children, "%d", &child) == 1;) is_found = is_open_in_tree(child, socket);
    if (children) fclose(children);
  }
  if (threads) closedir(threads);
  return is_found;
}

static enum listener owner_of(unsigned long inode) {
  char socket[64];
  snprintf(socket, sizeof socket, "socket:[%lu]", inode);
  return is_open_in_tree(getpid(), socket) || is_open_in_tree(harness_id(), socket) ? OF_TEST : OUTSIDE;
}

static FILE *open_table(const Call *call, const char *protocol, const char *version) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%u/net/%s%s", call->pid, protocol, version);
  return fopen(path, "r");
}

/* A port that the kernel forwards, as to a container, has no listener. Only a connection to it shows its server. */
enum listener listener_at_port(const Call *call, const char *protocol, int port) {
  enum listener found = NOBODY;
  for (int is_ip6 = 0; is_ip6 < 2 && found != OF_TEST; is_ip6++) {
    FILE *table = open_table(call, protocol, is_ip6 ? "6" : "");
    for (char row[512]; table && found != OF_TEST && fgets(row, sizeof row, table);) {
      int own_port, peer_port, state;
      unsigned long inode;
      if (sscanf(row, "%*d: %*[^:]:%x %*[^:]:%x %x %*s %*s %*s %*s %*s %lu", &own_port, &peer_port, &state, &inode) < 4) continue;
      if (own_port == port && inode && (state == LISTENING || state == UNCONNECTED)) found = owner_of(inode);
      else if (peer_port == port && state == CONNECTED) found = OUTSIDE;
    }
    if (table) fclose(table);
  }
  return found;
}

/* The socket of a server in a container is in no table of this network, so its file decides. */
enum listener listener_at_path(const Call *call, const char *path) {
  enum listener found = path[0] == '/' && access(path, F_OK) == 0 ? OUTSIDE : NOBODY;
  FILE *table = open_table(call, "unix", "");
  for (char row[512]; table && found != OF_TEST && fgets(row, sizeof row, table);) {
    unsigned long flags, inode;
    Path bound;
    if (sscanf(row, "%*s %*s %*s %lx %*s %*s %lu %400[^\n]", &flags, &inode, bound.text) < 3 || !(flags & UNIX_LISTENS)) continue;
    if (!strcmp(path, (bound.text[0] == '/' ? resolved(bound, true) : bound).text)) found = owner_of(inode);
  }
  if (table) fclose(table);
  return found;
}
