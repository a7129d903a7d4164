/* Builds the seccomp filter by which a system call stops for the tracer. Any other call runs at its full speed. */
#include "launcher.h"
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/prctl.h>

#define LOAD_AT(offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define LOAD(field) LOAD_AT(offsetof(struct seccomp_data, field))
#define LOAD_LOW_HALF(argument) LOAD_AT(offsetof(struct seccomp_data, args) + 8 * (argument))
#define LOAD_HIGH_HALF(argument) LOAD_AT(offsetof(struct seccomp_data, args) + 8 * (argument) + 4)
#define SKIP_IF(test, value, skipped) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, skipped, 0)
#define SKIP_UNLESS(test, value, skipped) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, 0, skipped)
#define STOP BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE)
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)

/* The calls of another architecture have other numbers. */
static struct sock_filter rules[BPF_MAXINSNS] = {LOAD(arch), SKIP_IF(BPF_JEQ, AUDIT_ARCH_X86_64, 1), ALLOW};
static unsigned short rule_count = 3;

static void add_for_call(int number, const struct sock_filter *steps, size_t count) {
  rules[rule_count++] = (struct sock_filter)LOAD(nr);
  rules[rule_count++] = (struct sock_filter)SKIP_UNLESS(BPF_JEQ, number, count);
  memcpy(rules + rule_count, steps, count * sizeof *steps);
  rule_count += count;
}

/* A call with this number takes these steps. If they do not stop it, it goes on to the next rule. */
#define RULE(number, ...) \
  const struct sock_filter steps[] = {__VA_ARGS__}; \
  add_for_call(number, steps, COUNT(steps))

void stop_always(int number) { RULE(number, STOP); }

void stop_if_pointer(int number, int argument) {
  RULE(number, LOAD_LOW_HALF(argument), SKIP_UNLESS(BPF_JEQ, 0, 2), LOAD_HIGH_HALF(argument), SKIP_IF(BPF_JEQ, 0, 1), STOP);
}

void stop_if_positive(int number, int argument) {
  RULE(number, LOAD_LOW_HALF(argument), SKIP_IF(BPF_JEQ, 0, 2), SKIP_IF(BPF_JGT, INT32_MAX, 1), STOP);
}

void stop_if_equal(int number, int argument, uint32_t value) {
  RULE(number, LOAD_LOW_HALF(argument), SKIP_UNLESS(BPF_JEQ, value, 1), STOP);
}

void stop_unless_equal(int number, int argument, uint32_t value) {
  RULE(number, LOAD_LOW_HALF(argument), SKIP_IF(BPF_JEQ, value, 1), STOP);
}

void stop_if_any_bit(int number, int argument, uint32_t bits) {
  RULE(number, LOAD_LOW_HALF(argument), SKIP_UNLESS(BPF_JSET, bits, 1), STOP);
}

static bool install(void) {
  /* Without the flag, older kernels slow down a process that has a filter, to guard it against speculative execution. */
  return !syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &(struct sock_fprog){rule_count, rules});
}

bool install_filter(void) {
  rules[rule_count++] = (struct sock_filter)ALLOW;
  /* Anybody but root must first give up setuid programs. */
  return install() || (errno == EACCES && !prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) && install());
}
