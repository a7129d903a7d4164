/* On a real disk a sync takes time, in which the other threads of its process go on. So a sync waits here until they have nothing more
 * to do, and only then counts as done. A program that starts a sync and does not wait for it thus responds before that sync. */
#include "supervisor.h"
#include <dirent.h>
#include <time.h>

/* A thread that is always busy delays each sync by LONGEST_WAIT_MS. */
enum { MAX_WAITING = 64, LONGEST_WAIT_MS = 30 };

static struct { Call call; long long until_ms; bool is_reported; } waiting[MAX_WAITING];
static int waiting_count;

static long long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static bool is_runnable(DIR *threads, const char *thread) {
  char path[NAME_MAX + 8], text[128] = "";
  snprintf(path, sizeof path, "%s/stat", thread);
  int status = openat(dirfd(threads), path, O_RDONLY);
  if (status < 0) return false;
  /* The state follows the thread's name, which is in parentheses. */
  const char *end_of_name = read(status, text, sizeof text - 1) > 0 ? strrchr(text, ')') : NULL;
  close(status);
  /* A thread in the state t has stopped for the clock's launcher, and goes on in a moment. */
  return end_of_name && (strncmp(end_of_name, ") R", 3) == 0 || strncmp(end_of_name, ") t", 3) == 0);
}

static bool has_busy_sibling(const Call *call) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%u/task", call->pid);
  DIR *threads = opendir(path);
  if (!threads) return false;
  bool is_busy = false;
  for (struct dirent *each; !is_busy && (each = readdir(threads));) {
    unsigned thread = atoi(each->d_name);
    is_busy = thread != 0 && thread != call->pid && is_runnable(threads, each->d_name);
  }
  closedir(threads);
  return is_busy;
}

static bool has_unread_call(void) {
  struct pollfd listener = {LISTENER, POLLIN, 0};
  return poll(&listener, 1, 0) > 0 && (listener.revents & POLLIN);
}

bool delay_if_sync(const Call *call) {
  if (waiting_count == MAX_WAITING || !is_sync(call)) return false;
  waiting[waiting_count].call = *call;
  waiting[waiting_count].is_reported = false;
  waiting[waiting_count++].until_ms = now_ms() + LONGEST_WAIT_MS;
  return true;
}

bool has_delayed_sync(void) { return waiting_count > 0; }

void report_delayed_syncs(void) {
  for (int i = 0; i < waiting_count; i++) {
    bool needs_report = !waiting[i].is_reported && ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_ID_VALID, &waiting[i].call.id) == 0;
    if (needs_report) report_waiting_sync(&waiting[i].call);
    waiting[i].is_reported = true;
  }
}

bool take_due_sync(Call *call) {
  if (waiting_count == 0) return false;
  /* In this order, since a busy thread may make a call at any moment. */
  if (now_ms() < waiting[0].until_ms && (has_busy_sibling(&waiting[0].call) || has_unread_call())) return false;
  *call = waiting[0].call;
  memmove(waiting, waiting + 1, --waiting_count * sizeof *waiting);
  return true;
}
