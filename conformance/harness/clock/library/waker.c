/*
 * The helper process by which the harness wakes one thread, since Node cannot signal a single thread. Any program that is started with this library and with
 * $FINALITY_WAKER becomes that helper. It reads requests from stdin (../waker.ts writes them), and signals the thread of each. A request of three zeros ends a
 * batch, and is acknowledged by one byte on stdout.
 */
#include "clock.h"

/* `launcher` is 0 unless a launcher ends the waits of that thread. */
struct request { int32_t process, thread, launcher; };

__attribute__((constructor(101))) static void serve_as_waker(void) {
  if (!getenv("FINALITY_WAKER")) return;
  struct request request;
  while (kernel(SYS_read, STDIN_FILENO, (long)&request, sizeof request, 0, 0, 0) == sizeof request) {
    if (request.launcher) sigqueue(request.launcher, WAKE_SIGNAL, (union sigval){.sival_int = request.thread});
    else if (request.process) kernel(SYS_tgkill, request.process, request.thread, WAKE_SIGNAL, 0, 0, 0);
    else kernel(SYS_write, STDOUT_FILENO, (long)".", 1, 0, 0, 0);
  }
  _exit(0);
}
