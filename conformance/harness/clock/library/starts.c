/* Tells the harness of each process and of each program that one starts, so that even a short one which ignores the clock is known.
 * A program that this library cannot reach is started through the launcher instead, which then makes the reports.
 * A line of $FINALITY_CLOCK.starts has, between tabs: the process; and of a start, whether it keeps the clock, the folder, PATH, the name. */
#include "programs.h"
#include <spawn.h>

/* They are empty if the process reports nothing, and launches nothing. */
static char clock_path[PATH_MAX], log_path[PATH_MAX], launcher_path[PATH_MAX];

static const char *search_path(const char *name) { return strchr(name, '/') ? "" : getenv("PATH") ?: "/bin:/usr/bin"; }

void report(const char *line) {
  int error = errno, file = kernel(SYS_openat, AT_FDCWD, (long)log_path, O_WRONLY | O_APPEND | O_CLOEXEC, 0, 0, 0);
  if (file >= 0) {
    kernel(SYS_write, file, (long)line, strlen(line), 0, 0, 0);
    close(file);
  }
  errno = error;
}

/*
 * Reports that this process is about to start the program `name`, or without a name only that the process exists. It runs after vfork too, so it allocates
 * nothing.
 */
static void tell(const char *name, char *const *env) {
  char line[3 * PATH_MAX], folder[PATH_MAX];
  int error = errno;
  if (!name) sprintf(line, "%d\n", getpid());
  else sprintf(line, "%d\t%d\t%.4000s\t%.4000s\t%.4000s\n", getpid(), keeps_clock(env), getcwd(folder, sizeof folder) ?: "/",
               search_path(name), name);
  report(line);
  errno = error;
}

static void announce(void) { publish(0); tell(0, 0); }
__attribute__((constructor)) static void begin(void) {
  if (!shared || getenv("FINALITY_GO")) return;
  const char *path = getenv("FINALITY_CLOCK"), *slash = strrchr(path, '/');
  snprintf(clock_path, sizeof clock_path, "%s", path);
  snprintf(log_path, sizeof log_path, "%s.starts", path);
  snprintf(launcher_path, sizeof launcher_path, "%.*s" LAUNCHER_NAME, slash ? (int)(slash + 1 - path) : 0, path);
  pthread_atfork(0, 0, announce);
  announce();
}

/* Finds a program in these folders as `execvp` does. An empty folder is the working one. */
static int find_program(const char *name, const char *folders, char path[PATH_MAX]) {
  for (;; folders++) {
    int length = strcspn(folders, ":");
    snprintf(path, PATH_MAX, "%.*s%s%s", length, folders, length ? "/" : "", name);
    if (!access(path, X_OK)) return 1;
    folders += length;
    if (!*folders) return 0;
  }
}

static int needs_launcher(const char *name, const char *folders, char path[PATH_MAX]) {
  int error = errno;
  int is_needed = *launcher_path && find_program(name, folders, path) && kind_of(path) != NOT_LAUNCHED && !access(launcher_path, X_OK);
  errno = error;
  return is_needed;
}

static size_t count_of(char *const *words) {
  size_t count = 0;
  while (words && words[count]) count++;
  return count;
}

/* The body of a function that starts the program `name`, which is in one of the `folders`. It returns the value of `call`, which may
 * find the launcher in `name` and `words`. */
#define START(folders, call) \
  char path[PATH_MAX]; \
  if (!needs_launcher(name, folders, path)) { \
    tell(name, env); \
    return call; \
  } \
  size_t count = count_of(words); \
  char *launch[3 + count + 1]; \
  launch[0] = LAUNCHER_NAME, launch[1] = clock_path, launch[2] = path, launch[3 + count] = 0; \
  memcpy(launch + 3, words, count * sizeof *words); \
  name = launcher_path, words = launch; \
  return call

int execve(const char *name, char *const words[], char *const env[]) { START("", kernel(SYS_execve, (long)name, (long)words, (long)env, 0, 0, 0)); }
int execvpe(const char *name, char *const words[], char *const env[]) { REAL(execvpe); START(search_path(name), real(name, words, env)); }
int execv(const char *name, char *const words[]) { return execve(name, words, environ); }
int execvp(const char *name, char *const words[]) { return execvpe(name, words, environ); }
#define SPAWN(spawn, folders) \
  int spawn(pid_t *pid, const char *name, const posix_spawn_file_actions_t *files, const posix_spawnattr_t *how, char *const words[], char *const env[]) { \
    REAL(spawn); \
    START(folders, real(pid, name, files, how, words, env)); \
  }
SPAWN(posix_spawn, "")
SPAWN(posix_spawnp, search_path(name))
