/* Reports of the data that a program uses: each server that it connects to, and each file that it opens for writing. The library and the
 * launcher append them to the clock's .contacts file, if the harness has made one. ../contacts.ts reads them, and shows each form.
 *
 * `process` is the name of a folder in /proc, such as "self". These functions may run in a signal handler, so they allocate nothing. */
#pragma once
#include "clock.h"
#include <arpa/inet.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/un.h>
#include <sys/xattr.h>

#define CONTACTS_SUFFIX ".contacts"

/* An address as a program has passed it to `connect`. The bytes after it are zero, so that a path has an end. */
typedef union {
  struct sockaddr any;
  struct sockaddr_in ip4;
  struct sockaddr_in6 ip6;
  struct sockaddr_un local;
  char bytes[sizeof(struct sockaddr_storage)];
} Peer;

static inline size_t size_in_peer(socklen_t size) { return size < sizeof(struct sockaddr_un) ? size : sizeof(struct sockaddr_un); }

/* Leaves `path` as it is if there is no such link. */
static inline void read_link(const char *process, const char *name, char path[PATH_MAX]) {
  char link[64];
  snprintf(link, sizeof link, "/proc/%s/%s", process, name);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  if (length >= 0) path[length] = 0;
}

static inline void report_contact(const char *log, const char *process, const char *kind, const char *what) {
  char line[PATH_MAX + 64], name[32] = "";
  snprintf(line, sizeof line, "/proc/%s/comm", process);
  int file = open(line, O_RDONLY | O_CLOEXEC);
  if (file >= 0) {
    if (pread(file, name, sizeof name - 1, 0) > 0) name[strcspn(name, "\t\n")] = 0;
    close(file);
  }
  int length = snprintf(line, sizeof line, "%s\t%s\t%.4000s\n", kind, name, what);
  /* The library's own `open` would report this file too. */
  file = syscall(SYS_openat, AT_FDCWD, log, O_WRONLY | O_APPEND | O_CLOEXEC);
  if (file < 0) return;
  syscall(SYS_write, file, line, length);
  close(file);
}

/* No store is reached by UDP. A resolver uses it, and also connects such a socket just to learn the route to a host. */
static inline int is_udp(const char *process, int socket) {
  char link[64], protocol[32] = "";
  snprintf(link, sizeof link, "/proc/%s/fd/%d", process, socket);
  return getxattr(link, "system.sockprotoname", protocol, sizeof protocol - 1) > 0 && !strncmp(protocol, "UDP", 3);
}

/* Call this after `connect`. `error` is its errno, or 0. */
static inline void report_connection(const char *log, const char *process, int socket, const Peer *peer, int error) {
  if ((error && error != EINPROGRESS) || is_udp(process, socket)) return;
  char what[PATH_MAX] = "";
  const int family = peer->any.sa_family;
  const char *path = peer->local.sun_path;
  if (family == AF_INET || family == AF_INET6) {
    inet_ntop(family, family == AF_INET ? (const void *)&peer->ip4.sin_addr : &peer->ip6.sin6_addr, what, sizeof what);
    sprintf(what + strlen(what), "\t%d", ntohs(family == AF_INET ? peer->ip4.sin_port : peer->ip6.sin6_port));
    report_contact(log, process, "tcp", what);
  } else if (family == AF_UNIX) {
    const int is_relative = *path && *path != '/';
    if (is_relative) read_link(process, "cwd", what);
    /* An abstract name begins with a zero byte, for which /proc/net/unix shows an @. */
    snprintf(what + strlen(what), sizeof what - strlen(what), "%s%s", is_relative ? "/" : *path ? "" : "@", *path ? path : path + 1);
    report_contact(log, process, "socket", what);
  }
}

/* Call this after a file was opened for writing, with these flags. */
static inline void report_file(const char *log, const char *process, int file, int flags) {
  char name[32], path[PATH_MAX] = "";
  snprintf(name, sizeof name, "fd/%d", file);
  read_link(process, name, path);
  const int is_updated = (flags & (O_ACCMODE | O_APPEND | O_TRUNC)) == O_RDWR;
  if (*path == '/') report_contact(log, process, is_updated ? "updated" : "written", path);
}
