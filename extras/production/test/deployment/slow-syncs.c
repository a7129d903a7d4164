/* Preloaded into a party: each of its syncs takes SYNC_DELAY_MS longer. */
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int delayed(long call, int file) {
  usleep(1000 * atoi(getenv("SYNC_DELAY_MS")));
  return syscall(call, file);
}

int fsync(int file) { return delayed(SYS_fsync, file); }
int fdatasync(int file) { return delayed(SYS_fdatasync, file); }
