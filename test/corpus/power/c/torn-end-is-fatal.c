/* Model-written. Each record is one write and one sync. It has no checksum, and a start refuses a malformed one. */
#include "hooks.h"

static struct record { char key[32]; char state; char memo[166]; char end; } records[8192];
static int count, file;

static void load(int folder) {
  ssize_t length;
  file = openat(folder, "records.bin", O_CREAT | O_RDWR | O_APPEND, 0600);
  require(fsync(file) == 0 && fsync(folder) == 0, "create");
  while ((length = read(file, &records[count], sizeof *records)) > 0) {
    require(length == sizeof *records && records[count].end == '\n' && records[count].state != 0, "corrupt log");
    count++;
  }
}

static char get(const char *key) {
  for (int at = count - 1; at >= 0; at--) {
    if (memcmp(records[at].key, key, 32) == 0) return records[at].state;
  }
  return 0;
}

static void put(const char *key, char state) {
  require(count < 8191, "log is full");
  struct record *record = &records[count++];
  memcpy(record->key, key, 32);
  memset(record->memo, ' ', sizeof record->memo);
  record->state = state;
  record->end = '\n';
  require(write(file, record, sizeof *record) == sizeof *record && fdatasync(file) == 0, "append");
}
