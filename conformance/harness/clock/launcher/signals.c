/* Whoever has started the program knows only the stand-in's id. So the stand-in passes each signal on, and ends as the program does. */
#include "launcher.h"
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/wait.h>

/* The two copies of a signal to the whole process group arrive within so long. */
#define SAME_SIGNAL_WITHIN SECOND

static int end_by(int signal_number) {
  sigset_t only;
  sigemptyset(&only);
  sigaddset(&only, signal_number);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  signal(signal_number, SIG_DFL);
  raise(signal_number);
  sigprocmask(SIG_UNBLOCK, &only, NULL);
  return 128 + signal_number;
}

int stand_in_for(pid_t command, int from_tracer) {
  sigset_t passed_on;
  sigfillset(&passed_on);
  sigdelset(&passed_on, SIGCHLD);
  enum { STATUS, SIGNALS };
  struct pollfd sources[] = {{from_tracer, POLLIN, 0}, {signalfd(-1, &passed_on, 0), POLLIN, 0}};
  while (poll(sources, COUNT(sources), -1) < 0 || !sources[STATUS].revents) {
    struct signalfd_siginfo received;
    if (sources[SIGNALS].revents && read(sources[SIGNALS].fd, &received, sizeof received) > 0)
      sigqueue(command, received.ssi_signo, (union sigval){.sival_int = received.ssi_pid});
  }
  int status;
  /* If the tracer was killed, the kernel has killed the program too. */
  if (read(from_tracer, &status, sizeof status) != sizeof status) return end_by(SIGKILL);
  return WIFEXITED(status) ? WEXITSTATUS(status) : end_by(WTERMSIG(status));
}

/* A signal to the process group reaches the command directly, and once more through the stand-in, which cannot tell it from one to
 * itself. Many servers take a second SIGTERM as the order to give up their shutdown. */
bool is_second_copy(pid_t thread, pid_t command, pid_t stand_in) {
  static struct arrival { pid_t sender; bool is_passed_on; int64_t at; } latest[NSIG];
  siginfo_t info;
  if (ptrace(PTRACE_GETSIGINFO, thread, 0, &info) < 0) return false;
  bool is_passed_on = info.si_code == SI_QUEUE && info.si_pid == stand_in;
  if ((!is_passed_on && info.si_code != SI_USER) || status_field(thread, "Tgid") != command) return false;
  struct arrival arrival = {is_passed_on ? info.si_int : info.si_pid, is_passed_on, machine_now(CLOCK_MONOTONIC)};
  struct arrival *before = &latest[info.si_signo];
  bool is_copy = before->sender == arrival.sender && before->is_passed_on != is_passed_on && arrival.at - before->at < SAME_SIGNAL_WITHIN;
  *before = is_copy ? (struct arrival){0} : arrival;
  return is_copy;
}
