/* One page whose addresses are its offsets in the file. The page after it is the head of the clock's file. */
PHDRS {
  text PT_LOAD FLAGS(5) FILEHDR PHDRS;
  dynamic PT_DYNAMIC FLAGS(4);
}
SECTIONS {
  clock_file = . + 4096;
  . = SIZEOF_HEADERS;
  .hash : { *(.hash) } :text
  .dynamic : { *(.dynamic) } :text :dynamic
  .text : { *(.text*) *(.rodata*) } :text
  ASSERT(. <= 4096, "the vDSO must fit into one page")
}
VERSION { LINUX_2.6 { global: __vdso_*; local: *; }; }
