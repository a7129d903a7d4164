/* The tracer's loop. It traces every descendant of the command, since they inherit the filter. But it moves the clock only for those that
 * the library cannot reach, and lets the calls of all others go on at once. */
#include "launcher.h"
#include <sys/prctl.h>
#include <sys/wait.h>

/* The kernel sends it to the tracer when the stand-in dies. */
#define STAND_IN_SIGNAL SIGHUP
/* The signal of a stop at the end of a system call. */
#define END_OF_CALL (SIGTRAP | 0x80)
/* A busy program always has a stop to serve, so the deadlines get their turn after so many. */
#define STOPS_IN_A_ROW 16

/* By thread id. A thread may stop before its creator does, so its role is read from its program. */
static enum __attribute__((packed)) { UNKNOWN, MOVED, LEFT_ALONE } roles[COUNT(shared->deadlines)];

/* `command` is 0 once it has ended. */
static pid_t command, stand_in;
static int to_stand_in;

static bool is_moved_thread(pid_t thread) {
  if (roles[thread] == UNKNOWN) roles[thread] = kind_of_thread(thread) == LAUNCHED ? MOVED : LEFT_ALONE;
  return roles[thread] == MOVED;
}

static void forget_thread(pid_t thread) {
  forget_wait(thread);
  roles[thread] = UNKNOWN;
}

/* The thread that an event has created, or the id that a thread had before its exec. */
static pid_t other_thread_of_event(pid_t thread) {
  unsigned long other = 0;
  ptrace(PTRACE_GETEVENTMSG, thread, 0, &other);
  return other;
}

/* Returns true if the thread must stop again at the end of its call. */
static bool begin_call(pid_t thread) {
  Call call;
  if (!is_moved_thread(thread) || !read_call(thread, &call)) return false;
  report_if_unmoved(&call);
  return begin_wait(&call) || needs_shift(&call);
}

static void end_call(pid_t thread) {
  Call call;
  if (end_wait(thread) || !read_call(thread, &call)) return;
  shift_result(&call);
}

static void serve_stop(pid_t thread, int event, int signal) {
  enum __ptrace_request resume = PTRACE_CONT;
  int delivered = 0;
  switch (event) {
    case PTRACE_EVENT_SECCOMP:
      if (begin_call(thread)) resume = PTRACE_SYSCALL;
      break;
    case PTRACE_EVENT_EXEC:
      forget_thread(other_thread_of_event(thread));
      forget_thread(thread);
      roles[thread] = prepare_program(thread) ? MOVED : LEFT_ALONE;
      break;
    case PTRACE_EVENT_FORK:
      if (is_moved_thread(thread)) report_line("%d", other_thread_of_event(thread));
      break;
    case PTRACE_EVENT_STOP:
      /* Any other signal has stopped the whole process, which stays stopped until SIGCONT. */
      if (signal != SIGTRAP) resume = PTRACE_LISTEN;
      break;
    case 0:
      if (signal == END_OF_CALL) end_call(thread);
      else if (!is_second_copy(thread, command, stand_in)) delivered = signal;
  }
  ptrace(resume, thread, 0, delivered);
}

static void serve_end(pid_t thread, int status) {
  forget_thread(thread);
  if (thread != command) return;
  command = 0;
  if (write(to_stand_in, &status, sizeof status) < 0) close(to_stand_in);
}

/* Returns false if further stops may be waiting. Ends the tracer once it has nobody left to trace. */
static bool serve_stops(void) {
  for (int served = 0, status; served < STOPS_IN_A_ROW; served++) {
    pid_t thread = waitpid(-1, &status, WNOHANG | __WALL);
    if (thread < 0) _exit(0);
    if (thread == 0) return true;
    if (WIFSTOPPED(status)) serve_stop(thread, status >> 16, WSTOPSIG(status));
    else serve_end(thread, status);
  }
  return false;
}

/* Only SIGKILL ends the stand-in before the command, and that signal was meant for the command. */
static void follow_stand_in(void) {
  if (command && getppid() != stand_in) kill(command, SIGKILL);
}

void trace(pid_t started_command, pid_t own_stand_in, int channel) {
  command = started_command, stand_in = own_stand_in, to_stand_in = channel;
  prctl(PR_SET_PDEATHSIG, STAND_IN_SIGNAL);
  follow_stand_in();
  sigset_t awaited;
  sigemptyset(&awaited);
  sigaddset(&awaited, SIGCHLD), sigaddset(&awaited, STAND_IN_SIGNAL), sigaddset(&awaited, WAKE_SIGNAL);
  for (;;) {
    bool is_idle = serve_stops();
    spec until_due = interrupt_due_waits();
    siginfo_t received;
    int signal = sigtimedwait(&awaited, &received, is_idle ? &until_due : &(spec){0});
    if (signal == STAND_IN_SIGNAL) follow_stand_in();
    if (signal == WAKE_SIGNAL) notice_jumps(received.si_int);
  }
}
