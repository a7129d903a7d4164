/* The journal of the fence is a file to which the harness and all supervisors of a case append lines of the form KIND, tab, VALUE. So a
 * restarted program finds what an earlier one has left, and no call ever waits for the harness, which may itself be waiting for the program. */
#include "fence.h"

enum { CHUNK = 65536, LONGEST_LINE = sizeof(Path) + 64 };

static int journal;
/* A copy of the file. It begins with a line break, so that one stands before every line. */
static char *text;
static size_t length = 1;

void open_journal(void) {
  Path path;
  snprintf(path.text, sizeof path.text, "%s/journal", fence_folder);
  journal = or_exit(open(path.text, O_RDWR | O_APPEND | O_CLOEXEC), "the journal of the fence");
  text = strdup("\n");
}

static void read_new_lines(void) {
  static char chunk[CHUNK];
  for (ssize_t size; (size = pread(journal, chunk, CHUNK, length - 1)) > 0; length += size) {
    text = realloc(text, length + size + 1);
    *(char *)mempcpy(text + length, chunk, size) = 0;
  }
}

static bool has_line(const char *kind, const char *value, int value_length) {
  char line[LONGEST_LINE];
  snprintf(line, sizeof line, "\n%s\t%.*s\n", kind, value_length, value);
  return strstr(text, line);
}

bool has_entry(const char *kind, const char *value) { return read_new_lines(), has_line(kind, value, strlen(value)); }

bool has_entry_above(const char *kind, const char *path) {
  read_new_lines();
  for (const char *end = path; *end;) {
    end = strchrnul(end + 1, '/');
    if (has_line(kind, path, end - path)) return true;
  }
  return false;
}

const char *first_entry(const char *kind) {
  char start[64];
  int start_length = snprintf(start, sizeof start, "\n%s\t", kind);
  const char *line = (read_new_lines(), strstr(text, start));
  return line ? line + start_length : NULL;
}

int harness_id(void) { return atoi(first_entry("harness")); }

void add_entry(const char *kind, const char *value) {
  char line[LONGEST_LINE], one_line[sizeof(Path)];
  snprintf(one_line, sizeof one_line, "%s", value);
  for (char *at = one_line; (at = strchr(at, '\n'));) *at = '?';
  if (has_entry(kind, one_line)) return;
  or_exit(write(journal, line, snprintf(line, sizeof line, "%s\t%s\n", kind, one_line)), "the journal of the fence");
}
