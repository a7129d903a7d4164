/*
 * Gives a Go program the virtual time where the launcher cannot run. Go reads the time from the vDSO, a small library that the kernel maps into each process,
 * and not through the C library. If $FINALITY_GO is set, this constructor points Go at `image` instead: a minimal ELF file in memory whose one symbol is this
 * library's clock_gettime. Go's waits stay in real time, so this serves only a server that the harness wakes after each jump.
 */
#include "clock.h"
#include <elf.h>
#include <stddef.h>

#if defined(__aarch64__)
#define NAMES "\0__kernel_clock_gettime"
#else
#define NAMES "\0__vdso_clock_gettime"
#endif
#define AT(field) offsetof(struct image, field)

static struct image {
  Elf64_Ehdr header;
  Elf64_Phdr segments[2];
  Elf64_Dyn tables[5];
  Elf64_Sym symbols[2];
  struct { uint32_t bucket_count, chain_count, bucket, chain[2]; } hash;
  Elf64_Verdef version;
  char names[sizeof NAMES];
} image = {
  .header = {.e_phoff = AT(segments), .e_phnum = 2},
  .segments = {{.p_type = PT_LOAD}, {.p_type = PT_DYNAMIC, .p_offset = AT(tables)}},
  .tables = {{DT_STRTAB, {AT(names)}}, {DT_SYMTAB, {AT(symbols)}}, {DT_HASH, {AT(hash)}}, {DT_VERDEF, {AT(version)}}},
  .symbols = {[1] = {.st_name = 1, .st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC), .st_shndx = 1}},
  .hash = {.bucket_count = 1, .chain_count = 2, .bucket = 1},
  .version = {.vd_flags = VER_FLG_BASE},
  .names = NAMES,
};

/* Go finds the vDSO's address in the auxiliary vector, which follows the environment on the stack. */
__attribute__((constructor(103))) static void replace_vdso(int count, char **words, char **env) {
  if (!getenv("FINALITY_GO")) return;
  image.symbols[1].st_value = (uintptr_t)clock_gettime - (uintptr_t)&image;
  while (*env) env++;
  for (Elf64_auxv_t *entry = (Elf64_auxv_t *)(env + 1); entry->a_type != AT_NULL; entry++)
    if (entry->a_type == AT_SYSINFO_EHDR) entry->a_un.a_val = (uintptr_t)&image;
}
