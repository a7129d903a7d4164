/* Valkey, and some builds of Redis, time their periodic work by the processor's counter, which no library can move. Both choose their
 * source of time only if the pointer `getMonotonicUs` is still null at their start. So this library chooses first. */
#include "clock.h"

static uint64_t monotonic_microseconds(void) { return now(CLOCK_MONOTONIC) / 1000; }

__attribute__((constructor(102))) static void choose_source_of_time(void) {
  uint64_t (**source)(void) = shared ? dlsym(RTLD_DEFAULT, "getMonotonicUs") : 0;
  if (source && dlsym(RTLD_DEFAULT, "monotonicInit") && !*source) *source = monotonic_microseconds;
  /* The program must not find the error of a symbol that it lacks. */
  dlerror();
}
