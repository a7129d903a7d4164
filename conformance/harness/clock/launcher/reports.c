/*
 * Appends the launcher's reports to the clock's .starts file. ../off-clock-detector.ts reads them, and shows each form. A line that begins with `stray` says
 * that a program is off the virtual clock, and why.
 */
#include "launcher.h"
#include <stdarg.h>

void report_line(const char *format, ...) {
  char path[PATH_MAX], line[2 * PATH_MAX];
  va_list values;
  va_start(values, format);
  vsnprintf(line, sizeof line - 1, format, values);
  va_end(values);
  strcat(line, "\n");
  snprintf(path, sizeof path, "%s.starts", clock_path);
  int file = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
  if (file < 0) return;
  if (write(file, line, strlen(line)) < 0) perror(path);
  close(file);
}

void report_stray(const char *program, const char *why, int error) {
  if (error) report_line("stray\t%s\t%s (%s)", program, why, strerror(error));
  else report_line("stray\t%s\t%s", program, why);
}

const char *program_of(pid_t thread) {
  static char path[PATH_MAX];
  char link[32];
  snprintf(link, sizeof link, "/proc/%d/exe", thread);
  ssize_t length = readlink(link, path, sizeof path - 1);
  if (length < 0) return "a program";
  path[length] = 0;
  return path;
}
