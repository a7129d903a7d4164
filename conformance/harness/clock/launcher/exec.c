/*
 * Prepares a traced process before the first instruction of its new program. Go and the C libraries read the time from the vDSO, a small library that the
 * kernel maps into each process. The tracer makes the process map our replacement (vdso/), with the head of the clock's file behind it, and then points the
 * process's auxiliary vector at that replacement.
 */
#include "launcher.h"
#include <sys/mman.h>
#include <sys/wait.h>

#define SYSCALL_INSTRUCTION 0x050f

/* A stopped process in which the tracer runs system calls of its own, by setting the registers. */
struct puppet {
  pid_t process;
  struct user_regs_struct registers;
  /* SIGSTOP cannot be blocked, so it is sent again afterwards. */
  bool was_stopped;
};

/* If the process dies meanwhile, its status is left for the tracer's loop. */
static void run_to_next_call_stop(struct puppet *puppet) {
  for (siginfo_t stop; ptrace(PTRACE_SYSCALL, puppet->process, 0, 0) == 0;) {
    if (waitid(P_PID, puppet->process, &stop, WEXITED | WSTOPPED | WNOWAIT | __WALL) < 0 || stop.si_code != CLD_TRAPPED) return;
    if (stop.si_status == (SIGTRAP | 0x80)) return;
    puppet->was_stopped |= stop.si_status == SIGSTOP;
  }
}

/* Returns the result of the call, which is minus the errno if it fails. */
static long call_in(struct puppet *puppet, long number, const Word arguments[5]) {
  struct user_regs_struct registers = puppet->registers;
  registers.rax = number, registers.rdi = arguments[0], registers.rsi = arguments[1], registers.rdx = arguments[2];
  registers.r10 = arguments[3], registers.r8 = arguments[4], registers.r9 = 0;
  long result;
  /* SIGSTOP may interrupt a call that waits for the supervisor. Only a tracer sees the results from -512 down. */
  do {
    ptrace(PTRACE_SETREGS, puppet->process, 0, &registers);
    run_to_next_call_stop(puppet);
    run_to_next_call_stop(puppet);
    result = result_of(puppet->process);
  } while (result <= -512);
  return result;
}

static long map_in(struct puppet *puppet, const char *suffix, Word address, Word size, int access, int flags) {
  char path[PATH_MAX] = "";
  int length = snprintf(path, sizeof path, "%.4000s%s", clock_path, suffix);
  Word below_stack = puppet->registers.rsp - sizeof path;
  write_memory(puppet->process, below_stack, path, (length / 8 + 1) * 8);
  long file = call_in(puppet, SYS_open, (Word[5]){below_stack, O_RDONLY});
  if (file < 0) return file;
  long mapped = call_in(puppet, SYS_mmap, (Word[5]){address, size, access, flags, file});
  call_in(puppet, SYS_close, (Word[5]){file});
  return mapped;
}

/* Returns the address of the vDSO, or minus the errno. */
static long map_vdso(struct puppet *puppet) {
  const long instruction = SYSCALL_INSTRUCTION;
  long first_code;
  if (!read_memory(puppet->process, puppet->registers.rip, &first_code, sizeof first_code)) return -errno;
  write_memory(puppet->process, puppet->registers.rip, &instruction, sizeof instruction);
  long vdso = map_in(puppet, ".vdso", 0, 2 * PAGE, PROT_READ | PROT_EXEC, MAP_PRIVATE);
  long clock = vdso < 0 ? vdso : map_in(puppet, "", vdso + PAGE, PAGE, PROT_READ, MAP_SHARED | MAP_FIXED);
  write_memory(puppet->process, puppet->registers.rip, &first_code, sizeof first_code);
  ptrace(PTRACE_SETREGS, puppet->process, 0, &puppet->registers);
  return clock < 0 ? clock : vdso;
}

static Word after_next_null(pid_t process, Word address) {
  for (Word word = 1; word && read_memory(process, address, &word, sizeof word);) address += sizeof word;
  return address;
}

/* The stack has the number of the arguments, the arguments, the environment, and then a list with the address of the vDSO. Returns false
 * if that list has none. */
static bool show_vdso(pid_t process, Word stack, Word vdso) {
  unsigned char identity[EI_NIDENT];
  read_memory(process, vdso, identity, sizeof identity);
  identity[EI_PAD] = LAUNCHED_MARK;
  write_memory(process, vdso, identity, sizeof identity);
  Word address = after_next_null(process, after_next_null(process, stack + sizeof(Word)));
  for (Elf64_auxv_t entry; read_memory(process, address, &entry, sizeof entry) && entry.a_type != AT_NULL; address += sizeof entry) {
    if (entry.a_type != AT_SYSINFO_EHDR) continue;
    write_memory(process, address, &(Elf64_auxv_t){AT_SYSINFO_EHDR, {vdso}}, sizeof entry);
    return true;
  }
  return false;
}

/* Returns 0, or an errno. */
static int replace_vdso(pid_t process) {
  struct puppet puppet = {process};
  uint64_t first_mask, all_signals = ~0ULL;
  ptrace(PTRACE_GETSIGMASK, process, sizeof first_mask, &first_mask);
  ptrace(PTRACE_SETSIGMASK, process, sizeof all_signals, &all_signals);
  /* The process is still within its execve. */
  run_to_next_call_stop(&puppet);
  long vdso = ptrace(PTRACE_GETREGS, process, 0, &puppet.registers) < 0 ? -errno : map_vdso(&puppet);
  int error = vdso < 0 ? -vdso : show_vdso(process, puppet.registers.rsp, vdso) ? 0 : ENOSYS;
  /* This fails only if the process was killed meanwhile, which says nothing about its clock. */
  if (ptrace(PTRACE_SETSIGMASK, process, sizeof first_mask, &first_mask) < 0) return 0;
  if (puppet.was_stopped) kill(process, SIGSTOP);
  return error;
}

/* Reports the start of a program that is left to the library, in the form that the library uses. */
static void report_start(pid_t process) {
  char path[32], *variable = NULL, *wanted[3] = {NULL};
  size_t capacity = 0;
  snprintf(path, sizeof path, "/proc/%d/environ", process);
  FILE *environment = fopen(path, "r");
  while (environment && getdelim(&variable, &capacity, 0, environment) > 0) {
    if (!wanted[0] && !strncmp(variable, "FINALITY_CLOCK=", strlen("FINALITY_CLOCK="))) wanted[0] = strdup(variable);
    if (!wanted[1] && !strncmp(variable, "LD_PRELOAD=", strlen("LD_PRELOAD="))) wanted[1] = strdup(variable);
  }
  if (environment) fclose(environment);
  report_line("%d\t%d\t/\t\t%s", process, keeps_clock(wanted), program_of(process));
  free(variable), free(wanted[0]), free(wanted[1]);
}

enum program_kind kind_of_thread(pid_t thread) {
  char path[32];
  snprintf(path, sizeof path, "/proc/%d/exe", thread);
  return kind_of(path);
}

bool prepare_program(pid_t process) {
  enum program_kind kind = kind_of_thread(process);
  if (kind == NOT_LAUNCHED) report_start(process);
  if (kind == GO_TOOL) report_line("loader\t%s", program_of(process));
  if (kind != LAUNCHED) return false;
  int error = replace_vdso(process);
  if (error) report_stray(program_of(process), "the launcher could not give it the clock's file", error);
  else report_line("%d", process);
  return !error;
}
