/*
 * Starts a program under the launcher, which takes three processes. The first stands in for the program: whoever has started the program waits for the
 * stand-in, and sends it signals. Its child is the tracer, which leaves the process group and stays as long as any descendant does, since a call that the
 * filter stops fails without a tracer. The tracer's child is the command, which becomes the program.
 */
#include "launcher.h"
#include <dirent.h>
#include <sys/mman.h>
#include <sys/wait.h>

enum { CANNOT_LAUNCH = 125, CANNOT_EXECUTE = 126 };

static const long TRACE_OPTIONS = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC |
                                  PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK;

const char *clock_path;
volatile struct shared *shared;

static const char *program;
static char **program_words;
/* What the program inherits, as the launcher has found it. */
static sigset_t first_mask;
static struct sigaction first_child_action;

/* It makes the system call itself, since the library's `execve` would report the start. */
__attribute__((noreturn)) static void become_program(void) {
  sigaction(SIGCHLD, &first_child_action, NULL);
  sigprocmask(SIG_SETMASK, &first_mask, NULL);
  syscall(SYS_execve, program, program_words, environ);
  perror(program);
  _exit(CANNOT_EXECUTE);
}

/* A launcher traces all its descendants, and a process has only one tracer. */
static bool is_below_launcher(void) {
  char path[32], name[32] = "";
  snprintf(path, sizeof path, "/proc/%d/comm", status_field(getpid(), "TracerPid"));
  int file = open(path, O_RDONLY);
  if (file < 0) return false;
  bool is_launcher = read(file, name, sizeof name - 1) > 0 && !strcmp(name, LAUNCHER_NAME "\n");
  close(file);
  return is_launcher;
}

/* Others wait for the program's pipes and sockets to close. */
static void close_all_but(int kept) {
  DIR *files = opendir("/proc/self/fd");
  if (!files) return;
  for (struct dirent *each; (each = readdir(files));) {
    int file = atoi(each->d_name);
    if (each->d_name[0] != '.' && file != kept && file != dirfd(files)) close(file);
  }
  closedir(files);
}

static bool map_clock(void) {
  int file = open(clock_path, O_RDWR);
  if (file < 0) return false;
  void *mapped = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (mapped == MAP_FAILED) return false;
  madvise(mapped, sizeof *shared, MADV_RANDOM);
  shared = mapped;
  return true;
}

/* `gate` is a pipe, through which the tracer sends one byte as soon as it traces this process. */
__attribute__((noreturn)) static void become_command(const int gate[2]) {
  char byte;
  close(gate[1]);
  if (read(gate[0], &byte, 1) != 1) _exit(CANNOT_LAUNCH);
  watch_waits();
  watch_readings();
  watch_unmoved_timers();
  if (!install_filter()) report_stray(program, "this system does not allow the launcher's seccomp filter", errno);
  become_program();
}

/* Writes the id of the command to the stand-in, or ends without that if it cannot trace. */
__attribute__((noreturn)) static void become_tracer(pid_t stand_in, int to_stand_in) {
  int gate[2];
  pid_t command = map_clock() && !pipe2(gate, O_CLOEXEC) ? fork() : -1;
  if (command == 0) become_command(gate);
  if (command < 0) {
    report_stray(program, "the launcher could not start it", errno);
    _exit(CANNOT_LAUNCH);
  }
  if (ptrace(PTRACE_SEIZE, command, 0, TRACE_OPTIONS) < 0) {
    report_stray(program, "it needs to be traced, and this system or a debugger does not allow ptrace", errno);
    close(gate[1]);
    waitpid(command, NULL, 0);
    _exit(CANNOT_LAUNCH);
  }
  setpgid(0, 0);
  report_line("%d", getpid());
  if (write(to_stand_in, &command, sizeof command) < 0 || write(gate[1], "", 1) < 0) _exit(CANNOT_LAUNCH);
  close_all_but(to_stand_in);
  trace(command, stand_in, to_stand_in);
}

int main(int count, char **words) {
  if (count < 3) return fputs("usage: " LAUNCHER_NAME " CLOCK PROGRAM WORD...\n", stderr), CANNOT_LAUNCH;
  clock_path = words[1], program = words[2], program_words = words + 3;
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &first_mask);
  sigaction(SIGCHLD, &(struct sigaction){.sa_handler = SIG_DFL}, &first_child_action);
  if (is_below_launcher()) become_program();
  int channel[2];
  pid_t stand_in = getpid(), command, tracer = pipe2(channel, O_CLOEXEC) ? -1 : fork();
  if (tracer < 0) {
    report_stray(program, "the launcher could not start it", errno);
    become_program();
  }
  if (tracer == 0) become_tracer(stand_in, channel[1]);
  close(channel[1]);
  /* A program that cannot be traced still runs, in real time. */
  if (read(channel[0], &command, sizeof command) != sizeof command) {
    waitpid(tracer, NULL, 0);
    become_program();
  }
  close_all_but(channel[0]);
  return stand_in_for(command, channel[0]);
}
