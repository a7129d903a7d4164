/* The functions by which a program reaches its data. Calls within the C library do not come here, such as those for nscd and syslog. */
#undef _FILE_OFFSET_BITS
#include "contacts.h"
#include <stdarg.h>

/* It is empty if the process reports nothing. */
static char log_path[PATH_MAX];

__attribute__((constructor(102))) static void find_log(void) {
  if (!shared) return;
  int error = errno;
  snprintf(log_path, sizeof log_path, "%s" CONTACTS_SUFFIX, getenv("FINALITY_CLOCK"));
  if (access(log_path, W_OK)) *log_path = 0;
  errno = error;
}

int connect(int file, __CONST_SOCKADDR_ARG to, socklen_t size) {
  REAL(connect);
  int failed = real(file, to, size), error = errno;
  if (!*log_path || (failed && error == EFAULT)) return failed;
  Peer peer = {.bytes = ""};
  memcpy(&peer, to.__sockaddr__, size_in_peer(size));
  report_connection(log_path, "self", file, &peer, failed ? error : 0);
  errno = error;
  return failed;
}

/* It is a function of its own, so that any other call needs no room on the stack for a path. */
__attribute__((noinline)) static void report_own_file(int file, int flags) {
  int error = errno;
  report_file(log_path, "self", file, flags);
  errno = error;
}

static int opened(int file, int flags) {
  if (*log_path && file >= 0 && (flags & O_ACCMODE) != O_RDONLY) report_own_file(file, flags);
  return file;
}

/* The last arguments are the parameters before the mode, by their names. */
#define OPEN(name, parameters, ...) \
  int name parameters { \
    REAL(name); \
    va_list rest; \
    va_start(rest, flags); \
    mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0; \
    va_end(rest); \
    return opened(real(__VA_ARGS__, mode), flags); \
  }

/* Programs that were built with _FORTIFY_SOURCE call the functions that end in _2. */
#define OPENS(size) \
  OPEN(open##size, (const char *path, int flags, ...), path, flags) \
  OPEN(openat##size, (int folder, const char *path, int flags, ...), folder, path, flags) \
  int __open##size##_2(const char *path, int flags) { return open##size(path, flags, 0); } \
  int __openat##size##_2(int folder, const char *path, int flags) { return openat##size(folder, path, flags, 0); } \
  FILE *fopen##size(const char *path, const char *mode) { \
    REAL(fopen##size); \
    FILE *stream = real(path, mode); \
    if (stream) opened(fileno(stream), *mode != 'r' ? O_WRONLY : strchr(mode, '+') ? O_RDWR : O_RDONLY); \
    return stream; \
  }
OPENS()
OPENS(64)
