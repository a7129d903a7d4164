/* clock-launcher CLOCK PROGRAM WORD...: runs the file PROGRAM with these words, the first of which is its name, on the clock in the file
 * CLOCK. The library starts it in place of a program that it cannot reach. It traces its own descendants, on x86-64 only. */
#pragma once
#include "programs.h"
#include <stdbool.h>
#include <sys/ptrace.h>
#include <sys/user.h>

#define COUNT(all) (sizeof all / sizeof *all)
#define PAGE 4096

typedef unsigned long long Word;

/* A system call, as its thread has made it. */
typedef struct {
  pid_t thread;
  long number;
  Word arguments[6];
} Call;

/* main.c: the file of the clock. That file's name with .vdso after it is the vDSO's. */
extern const char *clock_path;

/* reports.c: appends a line for the harness. */
void report_line(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* reports.c: tells the harness why this program is off the virtual clock, by a line that begins with `stray`. `error` is an errno that explains it, or 0. */
void report_stray(const char *program, const char *why, int error);
/* reports.c: the path of the thread's program, until the next call. */
const char *program_of(pid_t thread);

/* tracee.c: these need a thread that is stopped. Each `size` is a multiple of eight bytes. */
bool read_call(pid_t thread, Call *call);
long result_of(pid_t thread);
void set_result(pid_t thread, long result);
bool read_memory(pid_t thread, Word address, void *into, size_t size);
void write_memory(pid_t thread, Word address, const void *from, size_t size);
/* tracee.c: a number in /proc/THREAD/status, such as that of "Tgid". 0 if there is none. */
int status_field(pid_t thread, const char *name);

/* filter.c: each adds a rule by which a call stops for the tracer. `argument` counts from 0. */
void stop_always(int number);
void stop_if_pointer(int number, int argument);
void stop_if_positive(int number, int argument);
void stop_if_equal(int number, int argument, uint32_t value);
void stop_unless_equal(int number, int argument, uint32_t value);
void stop_if_any_bit(int number, int argument, uint32_t bits);
/* filter.c: puts this process and all its descendants under those rules. Returns false with errno if that is refused. */
bool install_filter(void);

/* waits.c, readings.c and unmoved.c each add the rules for their calls. */
void watch_waits(void);
void watch_readings(void);
void watch_unmoved_timers(void);

/* waits.c: returns true if the call is a timed wait, whose end the tracer must then pass to `end_wait`. */
bool begin_wait(const Call *call);
/* waits.c: returns false if the thread was in no timed wait. */
bool end_wait(pid_t thread);
void forget_wait(pid_t thread);
/* waits.c: from now on, the thread's wait counts the jumps that the clock has made so far. */
void notice_jumps(pid_t thread);
/* waits.c: interrupts the waits that are due, and returns how long it is until the next one is. */
spec interrupt_due_waits(void);

/* readings.c: whether the call returns a time of the machine that differs from the clock's. */
bool needs_shift(const Call *call);
/* readings.c: turns the times that the call has returned into times on the clock. */
void shift_result(const Call *call);

/* unmoved.c: tells the harness if the call sets a timer that the kernel keeps. */
void report_if_unmoved(const Call *call);

/* exec.c: prepares a process that has just loaded a program, and tells the harness of it. Returns whether the launcher moves its clock. */
bool prepare_program(pid_t process);
/* exec.c: the kind of the program that the thread runs. */
enum program_kind kind_of_thread(pid_t thread);

/* signals.c: serves as the program for its parent, until the tracer writes the program's status to `from_tracer`. */
int stand_in_for(pid_t command, int from_tracer);
/* signals.c: whether the signal at which this thread has stopped is one that the command has got already, by another way. */
bool is_second_copy(pid_t thread, pid_t command, pid_t stand_in);

/* tracer.c: serves the command and its descendants until the last has ended, and writes the command's status to `to_stand_in`. */
void trace(pid_t command, pid_t stand_in, int to_stand_in) __attribute__((noreturn));
