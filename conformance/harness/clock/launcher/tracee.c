/*
 * Reads and changes the registers and the memory of a thread that is stopped under ptrace. The registers are those of x86-64: a system call has its number in
 * orig_rax, its six arguments in rdi, rsi, rdx, r10, r8 and r9, and its result in rax.
 */
#include "launcher.h"
#include <stddef.h>

#define RESULT_REGISTER offsetof(struct user_regs_struct, rax)

bool read_call(pid_t thread, Call *call) {
  struct user_regs_struct all;
  if (ptrace(PTRACE_GETREGS, thread, 0, &all) < 0) return false;
  *call = (Call){thread, all.orig_rax, {all.rdi, all.rsi, all.rdx, all.r10, all.r8, all.r9}};
  return true;
}

long result_of(pid_t thread) { return ptrace(PTRACE_PEEKUSER, thread, RESULT_REGISTER, 0); }

void set_result(pid_t thread, long result) { ptrace(PTRACE_POKEUSER, thread, RESULT_REGISTER, result); }

bool read_memory(pid_t thread, Word address, void *into, size_t size) {
  errno = 0;
  for (size_t done = 0; done < size && !errno; done += sizeof(long)) {
    long word = ptrace(PTRACE_PEEKDATA, thread, address + done, 0);
    memcpy((char *)into + done, &word, sizeof word);
  }
  return !errno;
}

void write_memory(pid_t thread, Word address, const void *from, size_t size) {
  for (size_t done = 0; done < size; done += sizeof(long)) {
    long word;
    memcpy(&word, (const char *)from + done, sizeof word);
    ptrace(PTRACE_POKEDATA, thread, address + done, word);
  }
}

int status_field(pid_t thread, const char *name) {
  char path[32], label[32], text[1024] = "";
  snprintf(path, sizeof path, "/proc/%d/status", thread);
  snprintf(label, sizeof label, "\n%s:", name);
  int file = open(path, O_RDONLY);
  if (file < 0) return 0;
  const char *line = read(file, text, sizeof text - 1) > 0 ? strstr(text, label) : NULL;
  close(file);
  return line ? atoi(line + strlen(label)) : 0;
}
