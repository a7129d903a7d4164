/*
 * Starts a command under the supervisor, and runs the loop that serves its system calls. supervisor.h explains the options.
 * There are three processes. The first stands in for the command: the harness waits for it, and it ends as the command does. Its child is the supervisor, which
 * leaves the process group so that it outlives a kill, and stays as long as any daemon does. The supervisor's child is the command, because many kernels let
 * only an ancestor read the memory of a process.
 */
#include "supervisor.h"
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>

enum { CANNOT_SUPERVISE = 125, NOT_FOUND = 127, RECHECK_MS = 1 };

/* Since Linux 6.6, the caller and the supervisor can hand the processor to each other, which is several times faster. */
#define SET_LISTENER_FLAGS _IOW('!', 4, __u64)
#define WAKE_ON_SAME_PROCESSOR 1UL

static const char USAGE[] =
    "usage: supervisor [--alone] [--fence FOLDER] [--boot-id FILE] [--changes FOLDER [--only-changes] | --sqlite FOLDER] COMMAND..., with a socket as descriptor 3\n";

static pid_t command;
/* The pipe on which the stand-in waits for the command's status. */
static int to_stand_in;
static char children_path[64];
static const char *boot_id_file;
bool reports_syncs = true;
static bool is_for_sqlite;
static bool is_resume_due;
static bool fails_changes;
/* With --alone, the stand-in has the other end of the harness's socket. So its death, by any signal, kills the command. */
static int end_of_stand_in = -1;

int or_exit(int result, const char *what) {
  if (result >= 0) return result;
  fprintf(stderr, "%s: %s\n", what, strerror(errno));
  _exit(CANNOT_SUPERVISE);
}

/* Ends the supervisor once it has no descendant left. */
static void reap(int options) {
  int status;
  pid_t ended;
  for (; (ended = waitpid(-1, &status, options | __WALL)) > 0; options = WNOHANG)
    if (ended == command && write(to_stand_in, &status, sizeof status) < 0) close(to_stand_in);
  if (ended < 0 && errno == ECHILD) _exit(0);
}

/* No call is answered any more, so nothing is written meanwhile. The orphans of each round are the children of the next. */
static void kill_all(void) {
  for (;;) {
    FILE *children = fopen(children_path, "r");
    if (!children) _exit(CANNOT_SUPERVISE);
    bool has_killed = false;
    for (int child; fscanf(children, "%d", &child) == 1;) has_killed |= kill(child, SIGKILL) == 0;
    fclose(children);
    if (!has_killed) usleep(1000);
    reap(has_killed ? 0 : WNOHANG);
  }
}

/* The harness cuts the power by closing its socket, and so does its death. */
static char read_from_harness(void) {
  char byte;
  if (read(HARNESS, &byte, 1) != 1) kill_all();
  is_resume_due |= byte == RESUME || byte == FAIL_CHANGES;
  if (byte == FAIL_CHANGES || byte == ALLOW_CHANGES) fails_changes = byte == FAIL_CHANGES;
  return byte;
}

char report(const char *format, ...) {
  char line[4 * PATH_MAX], answer;
  va_list values;
  va_start(values, format);
  int length = vsnprintf(line, sizeof line - 1, format, values);
  va_end(values);
  line[length++] = '\n';
  if (write(HARNESS, line, length) != length) kill_all();
  do answer = read_from_harness();
  while (answer == RESUME || answer == FAIL_CHANGES || answer == ALLOW_CHANGES);
  return answer;
}

static int error_of(const Call *call) {
  if (fails_changes && is_watched_change(call)) return EIO;
  return reports_syncs || sets_up_async_io(call) ? report_call(call) : 0;
}

static void answer_call(const Call *call) {
  int error = error_of(call);
  struct seccomp_notif_resp response = {.id = call->id, .error = -error, .flags = error ? 0 : SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_SEND, &response);
}

static void admit_call(const Call *call) {
  if (reports_syncs && delay_if_sync(call)) return;
  report_delayed_syncs();
  answer_call(call);
}

static void serve_call(void) {
  Call call = {0};
  if (ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0 || stop_at_fence(&call)) return;
  if (is_for_sqlite) {
    if (!serve_sqlite_call(&call)) kill_all();
  } else if (!hold_if_asked(&call)) admit_call(&call);
}

static void serve_harness(void) {
  if (!is_for_sqlite) read_from_harness();
  else if (!resume_sqlite_call()) kill_all();
}

static void serve_resumed_call(void) {
  if (!is_resume_due) return;
  is_resume_due = false;
  Call call;
  if (take_held_call(&call) && ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_ID_VALID, &call.id) == 0) admit_call(&call);
}

/* The sync of a thread that was killed meanwhile has never happened. */
static void serve_due_syncs(void) {
  for (Call call; take_due_sync(&call);)
    if (ioctl(LISTENER, SECCOMP_IOCTL_NOTIF_ID_VALID, &call.id) == 0) answer_call(&call);
}

static void serve(void) {
  sigset_t of_children;
  sigemptyset(&of_children);
  sigaddset(&of_children, SIGCHLD);
  enum { CALLS, FROM_HARNESS, ENDS };
  struct pollfd sources[] = {{LISTENER, POLLIN, 0}, {HARNESS, POLLIN, 0}, {signalfd(-1, &of_children, 0), POLLIN, 0}};
  struct signalfd_siginfo ended;
  ioctl(LISTENER, SET_LISTENER_FLAGS, WAKE_ON_SAME_PROCESSOR);
  for (;;) {
    if (poll(sources, 3, has_delayed_sync() ? RECHECK_MS : -1) < 0) continue;
    if (sources[FROM_HARNESS].revents) serve_harness();
    serve_resumed_call();
    if (sources[CALLS].revents & POLLIN) serve_call();
    else if (sources[CALLS].revents & POLLHUP) sources[CALLS].fd = -1;
    serve_due_syncs();
    serve_resumed_call();
    if (sources[ENDS].revents && read(sources[ENDS].fd, &ended, sizeof ended) > 0) reap(WNOHANG);
  }
}

/* Until its exec it shares the supervisor's descriptors, which is how the listener gets there. It must not write after the filter
 * is installed, since the supervisor is suspended until the exec. So it makes the system call itself: the library of the harness's
 * clock replaces each exec function by one that first writes to a log. */
static void become_command(char **words, const sigset_t *signals) {
  if (boot_id_file && !take_boot_id(boot_id_file)) report("same-boot %u", getpid());
  int listener = or_exit(install_filter(is_for_sqlite), "seccomp");
  dup3(listener, LISTENER, O_CLOEXEC);
  close(listener);
  sigprocmask(SIG_SETMASK, signals, NULL);
  syscall(SYS_execve, words[0], words, environ);
  _exit(NOT_FOUND);
}

static void become_supervisor(char **words, const sigset_t *signals) {
  pid_t group = getpgrp();
  or_exit(prctl(PR_SET_CHILD_SUBREAPER, 1), "subreaper");
  snprintf(children_path, sizeof children_path, "/proc/self/task/%d/children", getpid());
  or_exit(access(children_path, R_OK), "the list of a process's children");
  /* A kill of the group, however early, must hit the command and spare the supervisor. */
  or_exit(setpgid(0, 0), "setpgid");
  command = or_exit(syscall(SYS_clone, CLONE_FILES | CLONE_VFORK | SIGCHLD, 0, 0, 0, 0), "clone");
  if (command == 0) {
    or_exit(setpgid(0, group), "setpgid");
    become_command(words, signals);
  }
  /* The harness waits for the command's pipes to close. */
  int nothing = open("/dev/null", O_RDWR);
  for (int stream = 0; stream <= STDERR_FILENO; stream++) dup2(nothing, stream);
  serve();
}

static int stand_in(int from_supervisor) {
  int status;
  close(HARNESS);
  for (int stream = 0; stream <= STDERR_FILENO; stream++) close(stream);
  if (read(from_supervisor, &status, sizeof status) != sizeof status) return CANNOT_SUPERVISE;
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  sigset_t none;
  sigemptyset(&none);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  signal(WTERMSIG(status), SIG_DFL);
  raise(WTERMSIG(status));
  sigprocmask(SIG_SETMASK, &none, NULL);
  return 128 + WTERMSIG(status);
}

static void stand_in_for_harness(void) {
  int ends[2];
  or_exit(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), "socketpair");
  end_of_stand_in = or_exit(fcntl(ends[1], F_DUPFD_CLOEXEC, LISTENER + 1), "fcntl");
  close(ends[1]);
  if (ends[0] != HARNESS) or_exit(dup2(ends[0], HARNESS), "dup2"), close(ends[0]);
}

int main(int count, char **words) {
  if (count > 1 && strcmp(words[1], "--alone") == 0) stand_in_for_harness(), words++, count--;
  if (count > 2 && strcmp(words[1], "--fence") == 0) fence_folder = words[2], words += 2, count -= 2;
  if (count > 2 && strcmp(words[1], "--boot-id") == 0) boot_id_file = words[2], words += 2, count -= 2;
  if (count > 2 && strcmp(words[1], "--changes") == 0) watched_folder = words[2], words += 2, count -= 2;
  if (count > 1 && strcmp(words[1], "--only-changes") == 0) reports_syncs = false, words++, count--;
  if (count > 2 && strcmp(words[1], "--sqlite") == 0) is_for_sqlite = true, reports_syncs = false, watched_folder = words[2], words += 2, count -= 2;
  if (count < 2) return fputs(USAGE, stderr), CANNOT_SUPERVISE;
  /* A signal to the group is for the command alone. */
  sigset_t all, before;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &before);
  or_exit(fcntl(HARNESS, F_SETFD, FD_CLOEXEC), "the socket of the harness");
  or_exit(fcntl(HARNESS, F_SETFL, 0), "the socket of the harness");
  /* Keeps the number free for the listener. */
  or_exit(dup3(STDIN_FILENO, LISTENER, O_CLOEXEC), "dup3");
  if (fence_folder) open_journal();
  int status_pipe[2];
  or_exit(pipe2(status_pipe, O_CLOEXEC), "pipe");
  if (or_exit(fork(), "fork") == 0) {
    close(status_pipe[0]);
    close(end_of_stand_in);
    to_stand_in = status_pipe[1];
    become_supervisor(words + 1, &before);
  }
  close(status_pipe[1]);
  close(LISTENER);
  if (end_of_stand_in >= 0) sigprocmask(SIG_SETMASK, &before, NULL);
  return stand_in(status_pipe[0]);
}
