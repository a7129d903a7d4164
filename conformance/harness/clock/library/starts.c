/* Tells the harness of each process and of each program that one starts, so that even a short one which ignores the clock is known.
 * A line of $FINALITY_CLOCK.starts has, between tabs: the process; and of a start, whether it keeps the clock, the folder, PATH, the name. */
#include "clock.h"
#include <limits.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>

static char log_path[PATH_MAX];

static int has(char *const *env, const char *name, const char *part) {
  for (; env && *env; env++) if (!strncmp(*env, name, strlen(name)) && strstr(*env, part)) return 1;
  return 0;
}

void report(const char *line) {
  int error = errno, file = open(log_path, O_WRONLY | O_APPEND | O_CLOEXEC);
  if (file >= 0) {
    kernel(SYS_write, file, (long)line, strlen(line), 0, 0, 0);
    close(file);
  }
  errno = error;
}

/* It runs after vfork too, so it allocates nothing. Without a name, it only tells of the process. */
static void tell(const char *name, char *const *env) {
  char line[3 * PATH_MAX], folder[PATH_MAX];
  int error = errno, is_kept = has(env, "FINALITY_CLOCK=", "/") && has(env, "LD_PRELOAD=", "/clock.so");
  if (!name) sprintf(line, "%d\n", getpid());
  else sprintf(line, "%d\t%d\t%.4000s\t%.4000s\t%.4000s\n", getpid(), is_kept, getcwd(folder, sizeof folder) ?: "/",
               strchr(name, '/') ? "" : getenv("PATH") ?: "/bin:/usr/bin", name);
  report(line);
  errno = error;
}

static void announce(void) { publish(0); tell(0, 0); }
__attribute__((constructor)) static void begin(void) {
  if (!getenv("FINALITY_CLOCK") || getenv("FINALITY_GO")) return;
  snprintf(log_path, sizeof log_path, "%s.starts", getenv("FINALITY_CLOCK"));
  pthread_atfork(0, 0, announce);
  announce();
}

int execve(const char *name, char *const words[], char *const env[]) { tell(name, env); return kernel(SYS_execve, (long)name, (long)words, (long)env, 0, 0, 0); }
int execvpe(const char *name, char *const words[], char *const env[]) { REAL(execvpe); tell(name, env); return real(name, words, env); }
int execv(const char *name, char *const words[]) { return execve(name, words, environ); }
int execvp(const char *name, char *const words[]) { return execvpe(name, words, environ); }
#define SPAWN(spawn) \
  int spawn(pid_t *pid, const char *name, const posix_spawn_file_actions_t *files, const posix_spawnattr_t *how, char *const words[], char *const env[]) { \
    REAL(spawn); \
    tell(name, env); \
    return real(pid, name, files, how, words, env); \
  }
SPAWN(posix_spawn)
SPAWN(posix_spawnp)
