/*
 * Tells from a program's ELF headers whether this library cannot reach it, so that it needs the launcher (../launcher/). Both the library and the launcher
 * include this file. These functions also run after vfork, so they must allocate nothing.
 */
#pragma once
#include "clock.h"
#include <elf.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

/* The name of the launcher's file, which lies beside the clock's. */
#define LAUNCHER_NAME "clock-launcher"
/* The launcher puts this byte at EI_PAD of the vDSO that it gives to a process. */
#define LAUNCHED_MARK 'L'

enum program_kind {
  /* It takes its time from the C library, or nothing can move its clock. */
  NOT_LAUNCHED,
  /* It is written in Go, is linked statically, or is Bun, which waits past the C library. */
  LAUNCHED,
  /* The command `go`, its compiler or its linker. They keep the real time, by which `go` removes old entries from its cache. They are
   * traced all the same, since `go run` starts the program. */
  GO_TOOL
};

static inline int has_variable(char *const *env, const char *name, const char *part) {
  for (; env && *env; env++) if (!strncmp(*env, name, strlen(name)) && strstr(*env, part)) return 1;
  return 0;
}

static inline int keeps_clock(char *const *env) {
  return has_variable(env, "FINALITY_CLOCK=", "/") && has_variable(env, "LD_PRELOAD=", "/clock.so");
}

/* ../executables.ts defines UNLAUNCHED_NAMES, with a slash before and after each name. */
static inline int has_unlaunched_name(const char *path) {
  const char *slash = strrchr(path, '/');
  char name[NAME_MAX + 3];
  snprintf(name, sizeof name, "/%.255s/", slash ? slash + 1 : path);
  return strstr(UNLAUNCHED_NAMES, name) != 0;
}

/* The same for the file that symbolic links have led to. */
static inline int is_unlaunched_file(int file) {
  char link[32], path[PATH_MAX] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  return readlink(link, path, sizeof path - 1) > 0 && has_unlaunched_name(path);
}

static inline int is_static(int file, const Elf64_Ehdr *header) {
  Elf64_Phdr segment;
  for (int n = 0; n < header->e_phnum; n++)
    if (pread(file, &segment, sizeof segment, header->e_phoff + n * sizeof segment) < 0 || segment.p_type == PT_INTERP) return 0;
  return 1;
}

/* Where the section of this name begins, or 0 if there is none. */
static inline off_t section_of(int file, const Elf64_Ehdr *header, const char *wanted) {
  const ssize_t size = strlen(wanted) + 1;
  Elf64_Shdr sections[64];
  char names[2048];
  ssize_t count = pread(file, sections, sizeof sections, header->e_shoff) / (ssize_t)sizeof *sections;
  if (header->e_shstrndx >= count) return 0;
  ssize_t length = pread(file, names, sizeof names, sections[header->e_shstrndx].sh_offset);
  for (int n = 0; n < count && n < header->e_shnum; n++) {
    int is_name_read = sections[n].sh_name + size <= length;
    if (is_name_read && !memcmp(names + sections[n].sh_name, wanted, size)) return sections[n].sh_offset;
  }
  return 0;
}

/* The package of a tool is below cmd/, and belongs to no module. `go version -m FILE` prints the lines that are read here. */
static inline int is_go_tool(int file, off_t build_info) {
  static const char PACKAGE[] = "path\tcmd/";
  char text[512] = "";
  if (pread(file, text, sizeof text - 1, build_info) < 0) return 0;
  const char *package = memmem(text, sizeof text, PACKAGE, strlen(PACKAGE));
  return package && !strstr(package, "\nmod\t");
}

static inline enum program_kind kind_of_file(int file) {
  Elf64_Ehdr header;
  struct stat status;
  int is_elf = pread(file, &header, sizeof header, 0) == sizeof header && !memcmp(header.e_ident, ELFMAG, SELFMAG);
  if (!is_elf || header.e_ident[EI_CLASS] != ELFCLASS64 || header.e_machine != EM_X86_64) return NOT_LAUNCHED;
  /* Go's linker describes the build in the first of these sections. The second is that of Bun's engine. */
  off_t build_info = section_of(file, &header, ".go.buildinfo");
  if (!build_info && !section_of(file, &header, "__DATA,__jsc_opcodes") && !is_static(file, &header)) return NOT_LAUNCHED;
  /* A traced program would not gain its privileges. */
  if (fstat(file, &status) || status.st_mode & (S_ISUID | S_ISGID) || is_unlaunched_file(file)) return NOT_LAUNCHED;
  return build_info && is_go_tool(file, build_info) ? GO_TOOL : LAUNCHED;
}

/* A script has the kind of its interpreter. */
static inline enum program_kind kind_of(const char *path) {
  const int flags = O_RDONLY | O_CLOEXEC | O_NONBLOCK;
  char line[256] = "";
  int file = has_unlaunched_name(path) ? -1 : open(path, flags);
  if (file >= 0 && pread(file, line, sizeof line - 1, 0) > 2 && !strncmp(line, "#!", 2)) {
    char *interpreter = line + 2 + strspn(line + 2, " \t");
    interpreter[strcspn(interpreter, " \t\n")] = 0;
    close(file);
    file = open(interpreter, flags);
  }
  if (file < 0) return NOT_LAUNCHED;
  enum program_kind kind = kind_of_file(file);
  close(file);
  return kind;
}
