/* Model-written. The four hooks on stdio. A state is 'h' (held), 'p' (paid), 'v' (void) or 0. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void load(int folder);
static char get(const char *key);
static void put(const char *key, char state);

static void require(int condition, const char *what) {
  if (condition) return;
  fprintf(stderr, "fatal: %s\n", what);
  exit(1);
}

static const char *answer(const char *hook, const char *key) {
  char state = get(key);
  if (strcmp(hook, "reserve") == 0) {
    if (state == 0) put(key, 'h');
    return state == 'v' ? "refused" : "done";
  }
  if (strcmp(hook, "post") == 0) {
    if (state == 'h') put(key, 'p');
    return state == 'h' || state == 'p' ? "done" : "refused";
  }
  if (strcmp(hook, "release") == 0) {
    if (state == 0 || state == 'h') put(key, 'v');
    return state == 'p' ? "unknown" : "done";
  }
  return state == 'p' ? "done" : "absent";
}

int main(void) {
  char *line = NULL;
  size_t room = 0;
  load(open(getenv("FINALITY_DATA_DIR"), O_RDONLY | O_DIRECTORY));
  while (getline(&line, &room, stdin) > 0) {
    char *number = strtok(line, " "), *hook = strtok(NULL, " "), *field = strtok(NULL, "&\n");
    while (strncmp(field, "key=", 4) != 0) field = strtok(NULL, "&\n");
    printf("%s %s\n", number, answer(hook, field + 4));
    fflush(stdout);
  }
}
