/*
 * The fence's rules for processes. While the fence is raised, a signal to a process outside the test is dropped. This file also notes which processes work on
 * the test's data, so that the harness can tell them from their launchers. conformance/harness/fence/javascript/signals.ts has the same rules for Node.
 */
#include "fence.h"
#include <dirent.h>

/* Returns the number in a line such as "PPid:" of a file in /proc/PID, or 0. */
static int number_in_proc(int pid, const char *file_name, const char *label) {
  char line[256];
  int number = 0;
  snprintf(line, sizeof line, "/proc/%d/%s", pid, file_name);
  FILE *file = fopen(line, "r");
  while (file && !number && fgets(line, sizeof line, file))
    if (!strncmp(line, label, strlen(label))) number = atoi(line + strlen(label));
  if (file) fclose(file);
  return number;
}

static int process_of(int thread) { return number_in_proc(thread, "status", "Tgid:"); }
static int parent_of(int pid) { return number_in_proc(pid, "status", "PPid:"); }

void add_entry_of_caller(const Call *call, const char *kind, const char *what) {
  Path value;
  snprintf(value.text, sizeof value.text, "%d\t%s", process_of(call->pid), what);
  add_entry(kind, value.text);
}

static void add_process(const char *kind, int pid) {
  char number[16];
  snprintf(number, sizeof number, "%d", pid);
  add_entry(kind, number);
}

void note_work(const Call *call) {
  static unsigned last_thread;
  if (call->pid == last_thread) return;
  last_thread = call->pid;
  add_process("works", process_of(call->pid));
  for (int pid = parent_of(call->pid); pid > 1 && pid != getpid(); pid = parent_of(pid)) add_process("above", pid);
}

/* A daemon may have left the harness's tree, but stays a descendant of its supervisor. A process that is gone gets the kernel's own error. */
static bool is_outside(int target) {
  const int harness = harness_id(), process = process_of(target);
  for (int pid = process; pid > 0; pid = parent_of(pid))
    if (pid == getpid() || pid == harness) return false;
  return process > 0;
}

static bool has_member_outside(int group) {
  DIR *processes = opendir("/proc");
  bool is_found = false;
  for (struct dirent *each; processes && !is_found && (each = readdir(processes));) {
    int pid = atoi(each->d_name);
    is_found = pid > 0 && getpgid(pid) == group && is_outside(pid);
  }
  if (processes) closedir(processes);
  return is_found;
}

/* Such a caller counts its processes by other numbers, and can name only those of its own namespace. */
static bool has_own_pid_namespace(const Call *call) {
  char path[64];
  struct stat ours, theirs;
  snprintf(path, sizeof path, "/proc/%u/ns/pid", call->pid);
  return stat(path, &theirs) == 0 && stat("/proc/self/ns/pid", &ours) == 0 && ours.st_ino != theirs.st_ino;
}

static bool reaches_outside(const Call *call, int target) {
  if (!is_fence_raised() || has_own_pid_namespace(call)) return false;
  if (target > 0) return is_outside(target);
  return target == -1 || has_member_outside(target == 0 ? getpgid(call->pid) : -target);
}

static Path name_of(int target, const char *means) {
  Path name;
  snprintf(name.text, sizeof name.text, "the process %s%d (by %s)", target > 0 ? "" : "group ", abs(target), means);
  return name;
}

Answer on_signal(const Call *call, int target) { return reaches_outside(call, target) ? pretend_altered(call, name_of(target, "a signal").text, 0) : GO_ON; }

/* The descriptor is a pidfd, or else a folder of /proc, which names no process in its information. */
Answer on_signal_by_descriptor(const Call *call) {
  char information[32];
  snprintf(information, sizeof information, "fdinfo/%d", (int)call->data.args[0]);
  int target = number_in_proc(call->pid, information, "Pid:");
  if (target == 0) return on_unfenceable(call, "a process that it names by a folder of /proc");
  return target < 0 ? GO_ON : on_signal(call, target);
}

Answer on_control_of_process(const Call *call, int target) { return reaches_outside(call, target) ? refuse(call, name_of(target, "ptrace").text, EPERM) : GO_ON; }
