/* The harness sets the clock back between two programs, while their database server runs on. MariaDB's pool of threads starts no
 * thread while the time is before its last start of one, so the server would hang as soon as its only worker waits for another task.
 * That pool reads the time by C++'s `system_clock`, which SQL does not use. So in MariaDB, that one clock shows the machine's time. */
#include "clock.h"
#include <string.h>

/* Only on these processors is a `time_point` known to be returned like an integer. */
#if defined(__x86_64__) || defined(__aarch64__)
/* `std::chrono::system_clock::now()` */
int64_t _ZNSt6chrono3_V212system_clock3nowEv(void) {
  int is_mariadb = strcmp(program_invocation_short_name, "mariadbd") == 0;
  return is_mariadb ? machine_now(CLOCK_REALTIME) : now(CLOCK_REALTIME);
}
#endif
