/*
 * Makes the timeouts of sockets (SO_RCVTIMEO, SO_SNDTIMEO) run on the virtual clock. The kernel would count them in real time, so each read or write of such a
 * socket first waits in this library's `ppoll`.
 */
#include "wait.h"
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/uio.h>

/* True once this process has given any socket a timeout. Until then, reads and writes skip the `getsockopt`. */
static int has_timeouts;

static spec timeout_of(int file, int option) {
  struct timeval limit = {0};
  int error = errno;
  getsockopt(file, SOL_SOCKET, option, &limit, &(socklen_t){sizeof limit});
  errno = error;
  return from_timeval(limit);
}

/* The C library may also wait on the socket by itself, as in `fgets`. The harness must then know that this wait has a timeout. */
static void report_timeout(int file, int option) {
  struct stat status;
  char line[80];
  spec limit = timeout_of(file, option);
  if (kernel(SYS_fstat, file, (long)&status, 0, 0, 0, 0)) return;
  sprintf(line, "timeout\t%s socket:[%lu]\t%d\n", option == SO_RCVTIMEO ? "read" : "write", (unsigned long)status.st_ino, is_timed(&limit));
  report(line);
}

int setsockopt(int file, int level, int option, const void *value, socklen_t size) {
  int failed = kernel(SYS_setsockopt, file, level, option, (long)value, size, 0);
  if (failed || level != SOL_SOCKET || (option != SO_RCVTIMEO && option != SO_SNDTIMEO)) return failed;
  has_timeouts = 1;
  report_timeout(file, option);
  return 0;
}

/* Waits until the socket is ready, if it has a timeout. Returns false if the call must fail: with EAGAIN after its timeout, or with EINTR. */
static int gets_ready(int file, short event, int flags) {
  if (!has_timeouts || flags & MSG_DONTWAIT) return 1;
  spec limit = timeout_of(file, event == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO);
  if (!is_timed(&limit) || fcntl(file, F_GETFL) & O_NONBLOCK) return 1;
  int ready = ppoll(&(struct pollfd){file, event}, 1, &limit, 0);
  if (!ready) errno = EAGAIN;
  return ready > 0;
}

/* Defines the replacement for one function on sockets. `parameters` is its parameter list, and the last arguments name the parameters after `file`. */
#define ON_SOCKET(type, name, event, flags, parameters, ...) \
  type name parameters { \
    REAL(name); \
    return gets_ready(file, event, flags) ? real(file, __VA_ARGS__) : -1; \
  }
ON_SOCKET(ssize_t, read, POLLIN, 0, (int file, void *bytes, size_t size), bytes, size)
ON_SOCKET(ssize_t, readv, POLLIN, 0, (int file, const struct iovec *parts, int count), parts, count)
ON_SOCKET(ssize_t, recv, POLLIN, flags, (int file, void *bytes, size_t size, int flags), bytes, size, flags)
ON_SOCKET(ssize_t, recvfrom, POLLIN, flags, (int file, void *bytes, size_t size, int flags, __SOCKADDR_ARG from, socklen_t *length), bytes, size, flags, from, length)
ON_SOCKET(ssize_t, recvmsg, POLLIN, flags, (int file, struct msghdr *message, int flags), message, flags)
ON_SOCKET(int, accept, POLLIN, 0, (int file, __SOCKADDR_ARG from, socklen_t *length), from, length)
ON_SOCKET(int, accept4, POLLIN, 0, (int file, __SOCKADDR_ARG from, socklen_t *length, int flags), from, length, flags)
ON_SOCKET(ssize_t, write, POLLOUT, 0, (int file, const void *bytes, size_t size), bytes, size)
ON_SOCKET(ssize_t, writev, POLLOUT, 0, (int file, const struct iovec *parts, int count), parts, count)
ON_SOCKET(ssize_t, send, POLLOUT, flags, (int file, const void *bytes, size_t size, int flags), bytes, size, flags)
ON_SOCKET(ssize_t, sendto, POLLOUT, flags, (int file, const void *bytes, size_t size, int flags, __CONST_SOCKADDR_ARG to, socklen_t length), bytes, size, flags, to, length)
ON_SOCKET(ssize_t, sendmsg, POLLOUT, flags, (int file, const struct msghdr *message, int flags), message, flags)
/* Programs that were built with _FORTIFY_SOURCE call these. */
ON_SOCKET(ssize_t, __read_chk, POLLIN, 0, (int file, void *bytes, size_t size, size_t room), bytes, size, room)
ON_SOCKET(ssize_t, __recv_chk, POLLIN, flags, (int file, void *bytes, size_t size, size_t room, int flags), bytes, size, room, flags)
ON_SOCKET(ssize_t, __recvfrom_chk, POLLIN, flags, (int file, void *bytes, size_t size, size_t room, int flags, struct sockaddr *from, socklen_t *length), bytes, size, room, flags, from, length)

/* Nagle's algorithm keeps the second half of a request back while both sides sleep, and a timeout would fire meanwhile. */
int socket(int family, int type, int protocol) {
  REAL(socket);
  int file = real(family, type, protocol), error = errno, on = 1;
  if (file >= 0 && (family == AF_INET || family == AF_INET6)) setsockopt(file, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  errno = error;
  return file;
}
