/*
 * All that the module needs of the operating system. system/posix has it for Linux and macOS, system/windows for Windows; no
 * other source has a header or a condition of a system. Paths and texts are in UTF-8.
 */
#ifndef HSMLAB_SYSTEM_H
#define HSMLAB_SYSTEM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

/* mutex_t, MUTEX_INITIALIZER, condition_t, stream_t, SEPARATOR and LIKE_PRINTF. */
#ifdef _WIN32
#include "system/windows/types.h"
#else
#include "system/posix/types.h"
#endif

enum { PATH_ROOM = 4096, EXPLANATION_ROOM = 256 };

/* The system's number for what went wrong; 0: nothing. */
typedef int problem_t;
/* Gives the system's words for it, which may be in `text`. */
const char *explain_problem(problem_t problem, char text[EXPLANATION_ROOM]);
bool is_denied(problem_t problem);
bool is_missing(problem_t problem);

/* Time */

#define SECOND_NANOS INT64_C(1000000000)
/* By the monotonic clock, as all deadlines are. */
int64_t now_nanos(void);
/* Since 1970. */
int64_t wall_millis(void);
struct tm utc_of(time_t time);

/* Threads. The module starts none. */

void mutex_init(mutex_t *mutex);
void mutex_lock(mutex_t *mutex);
void mutex_unlock(mutex_t *mutex);
void condition_init(condition_t *condition);
void condition_destroy(condition_t *condition);
void condition_signal(condition_t *condition);
/* May end early without a signal. */
void condition_wait(condition_t *condition, mutex_t *mutex, int64_t deadline_nanos);
/* One block for each thread, zeroed at first, until the thread ends. All calls give the same size. NULL without memory. */
void *thread_memory(size_t size);

/* The process */

/* `in_child` runs in each process that is forked from now on. All calls give the same function. */
void after_fork(void (*in_child)(void));
/* At most 256 bytes. */
problem_t draw_random(void *bytes, size_t length);
/* False where it is not set, empty or too long. Programs that gained rights take nothing from the user who starts them. */
bool read_variable(const char *name, char value[PATH_ROOM]);
void write_to_standard_error(const char *text, size_t length);

/* The compiler leaves out a plain memset of what is not read again. */
static inline void wipe(void *bytes, size_t length) {
  memset(bytes, 0, length);
  __asm__ volatile("" : : "r"(bytes) : "memory");
}

/* Places. Each is false where there is none. */

bool find_home(char path[PATH_ROOM]);
bool find_working_folder(char path[PATH_ROOM]);
bool find_program(char path[PATH_ROOM]);
/* As the program has named it. */
bool find_this_library(char path[PATH_ROOM]);
/* Where AWS's client has its CA certificate and `data` with its settings, on a system that keeps those apart from programs. */
bool find_client_data(char path[PATH_ROOM]);
/* Of what exists: absolute, and without links and `..`. */
bool find_real_path(const char *path, char real[PATH_ROOM]);
/* How much of a path names a drive or a share, above which there is nothing. */
size_t length_of_root(const char *path);

/* Files */

bool exists(const char *path);
problem_t check_readable(const char *path);
/* Reads at most `room` bytes, and gives their count: 0 where there are none. */
size_t read_file(const char *path, unsigned char *bytes, size_t room);
/* In one piece, also while other processes append. Makes the file, but not its folder. */
problem_t append_to_file(const char *path, const char *text, size_t length);
/* False for what is no ordinary file. */
bool find_time_of_change(const char *path, time_t *time);
/* Replaces no file, so only one of several processes does it. */
void rename_file(const char *path, const char *new_path);
void make_folder(const char *path);

/* Streams. One thread may send while another one receives. No other program inherits them, and they raise no signal. */

/* A host that is switched off or cut off says nothing: the system gives up after this time. */
enum { CONNECT_SECONDS_MAX = 3, SILENT_SECONDS_MAX = 15, PROBE_SECONDS = 5, PROBES_MAX = 2 };

/* To a Unix socket or a named pipe. False where that fails; `why` then has the reason. */
bool stream_open_here(const char *path, stream_t *stream, char *why, size_t room);
/* By TCP. `why` is as above. */
typedef enum { CONNECTED, UNKNOWN_HOST, NOT_CONNECTED } connected_t;
connected_t stream_open_to(const char *host, const char *port, stream_t *stream, char *why, size_t room);
/* How many bytes may have left. With fewer than all, the stream is of no more use. */
size_t stream_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos);
/* Waits for a second at most. The number of bytes: 0 where none have come, -1 where none will. */
ptrdiff_t stream_receive(const stream_t *stream, void *bytes, size_t room);
/* Whether `stream_receive` would not wait. Only for TCP. */
bool stream_is_readable(const stream_t *stream);
/* Ends the waiting of other threads. */
void stream_break(const stream_t *stream);
void stream_close(const stream_t *stream);

#endif
