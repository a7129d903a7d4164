/* Model-written. A table in a mapped file. No slot crosses a sector, and its state is written last. */
#include "hooks.h"
#include <stdint.h>
#include <sys/mman.h>

enum { SLOTS = 4096 };
static struct slot { char key[32]; char state; char padding[31]; } *table;

static void load(int folder) {
  int file = openat(folder, "table.map", O_CREAT | O_RDWR, 0600);
  require(ftruncate(file, SLOTS * sizeof *table) == 0 && fsync(file) == 0 && fsync(folder) == 0, "create");
  table = mmap(NULL, SLOTS * sizeof *table, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  require(table != MAP_FAILED, "mmap");
}

static struct slot *find(const char *key) {
  struct slot *slot = table;
  while (slot->state != 0 && memcmp(slot->key, key, 32) != 0) require(++slot < table + SLOTS, "table is full");
  return slot;
}

static char get(const char *key) { return find(key)->state; }

static void put(const char *key, char state) {
  struct slot *slot = find(key);
  memcpy(slot->key, key, 32);
  __atomic_store_n(&slot->state, state, __ATOMIC_RELEASE);
  uintptr_t page = sysconf(_SC_PAGESIZE);
  require(msync((void *)((uintptr_t)slot / page * page), page, MS_ASYNC) == 0, "msync");
}
