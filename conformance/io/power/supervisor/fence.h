/* What the files of the fence share. conformance/harness/fence/README.md states its rules, and journal.ts there the lines of its journal. */
#include "supervisor.h"

/* An answer is the result of a call that the kernel does not carry out, or the negative of its error, or one of these two. */
typedef long long Answer;
#define GO_ON LLONG_MIN
#define ANSWERED (LLONG_MIN + 1)

/* fence.c: whether the clock is so far ahead that nothing outside the test may change. */
bool is_fence_raised(void);
/* fence.c: each notes what the fence has kept from the program, and returns the answer. A write shows only if the file is read, and any other change at once. */
Answer pretend_written(const char *path, Answer result);
Answer pretend_altered(const Call *call, const char *what, Answer result);
Answer refuse(const Call *call, const char *what, int error);
/* fence.c: answers a call whose target the fence cannot examine. */
Answer on_unfenceable(const Call *call, const char *what);
/* fence.c: notes that the program has used something outside the test before the fence was raised. */
void note_outside_use(const Call *call, const char *what);
/* fence.c: answers a call whose arguments could not be read. */
Answer on_unreadable(const Call *call);

/* fence-journal.c */
bool has_entry(const char *kind, const char *value);
/* Whether the path, or a folder above it, has an entry of this kind. */
bool has_entry_above(const char *kind, const char *path);
/* The journal from the value of its first entry of this kind on, or NULL. */
const char *first_entry(const char *kind);
int harness_id(void);
void add_entry(const char *kind, const char *value);

/* fence-files.c: the path without symbolic links, as far as it exists. */
Path resolved(Path path, bool follows_last);
/* fence-files.c: true once a file outside the test was opened for writing. Until then, no write needs a look. */
extern bool has_outside_file;
Answer on_open(const Call *call, int folder, uint64_t address, uint64_t flags);
Answer on_file_write(const Call *call, int descriptor, Answer result);
Answer on_map(const Call *call);
Answer on_change(const Call *call, int folder, uint64_t address, bool follows_last);
Answer on_change_of_descriptor(const Call *call, int descriptor);
Answer on_new_name(const Call *call, int folder, uint64_t address);
Answer on_move(const Call *call, int old_folder, uint64_t old_address, int new_folder, uint64_t new_address);

/* fence-servers.c */
Answer on_connect(const Call *call);
Answer on_bind(const Call *call);
/* `address` and `size` are those of the destination that the call names, if any. `result` is the answer for a dropped datagram. */
Answer on_send(const Call *call, int descriptor, uint64_t address, size_t size, Answer result);

/* fence-processes.c: adds an entry that has the id of the calling process before its value. */
void add_entry_of_caller(const Call *call, const char *kind, const char *what);
/* fence-processes.c: notes that the caller works on the test's data, in the data folder or at a server. */
void note_work(const Call *call);
/* fence-processes.c: `target` is a thread, a process or a group, in the form that `kill` takes. */
Answer on_signal(const Call *call, int target);
Answer on_signal_by_descriptor(const Call *call);
Answer on_control_of_process(const Call *call, int target);

/* fence-listeners.c: who listens at a port or a path of this machine. */
enum listener { NOBODY, OF_TEST, OUTSIDE };
enum listener listener_at_port(const Call *call, const char *protocol, int port);
enum listener listener_at_path(const Call *call, const char *path);
