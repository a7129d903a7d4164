/* The vDSO puts this value into the sixth argument of its clock_gettime, which the kernel ignores. The filter lets such a call through,
 * since the vDSO adds the offset itself. */
#pragma once
#define VDSO_MARK 0x636c6f63
#define VDSO_MARK_ARGUMENT 5
