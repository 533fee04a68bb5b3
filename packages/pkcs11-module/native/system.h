/*
 * The module's interface to the operating system. system/posix implements it for Linux and macOS, and system/windows for Windows. No other
 * source has system-specific headers or conditionals. Paths and texts are UTF-8.
 */
#ifndef HSMLAB_SYSTEM_H
#define HSMLAB_SYSTEM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

#include "heap.h"

/* These headers define mutex_t, MUTEX_INITIALIZER, condition_t, stream_t, SEPARATOR and LIKE_PRINTF. */
#ifdef _WIN32
#include "system/windows/types.h"
#else
#include "system/posix/types.h"
#endif

enum { PATH_ROOM = 4096, EXPLANATION_ROOM = 256 };

/* The system's error number, or 0 for success. */
typedef int problem_t;
/* Returns the system's error message, which may be stored in `text`. */
const char *explain_problem(problem_t problem, char text[EXPLANATION_ROOM]);
bool is_denied(problem_t problem);
bool is_missing(problem_t problem);

/* Time */

#define SECOND_NANOS INT64_C(1000000000)
/* Reads the monotonic clock, which all deadlines use. */
int64_t now_nanos(void);
/* Milliseconds since 1970. */
int64_t wall_millis(void);
struct tm utc_of(time_t time);

/* Threads. The module starts none. */

void mutex_init(mutex_t *mutex);
void mutex_lock(mutex_t *mutex);
void mutex_unlock(mutex_t *mutex);
void condition_init(condition_t *condition);
void condition_destroy(condition_t *condition);
void condition_signal(condition_t *condition);
/* May wake up spuriously. */
void condition_wait(condition_t *condition, mutex_t *mutex, int64_t deadline_nanos);
/* Returns a thread-local block, initially zeroed, or NULL if there is no memory. All calls must pass the same size. */
void *thread_memory(size_t size);

/* The process */

/* Runs `in_child` in each process that is forked from now on. All calls must pass the same function. */
void after_fork(void (*in_child)(void));
/* At most 256 bytes. */
problem_t draw_random(void *bytes, size_t length);
/* False if the variable is unset, empty or too long. Programs with elevated privileges ignore the environment. */
bool read_variable(const char *name, char value[PATH_ROOM]);
void write_to_standard_error(const char *text, size_t length);

/* Used instead of memset, which the compiler removes if the memory is not read again. */
static inline void wipe(void *bytes, size_t length) {
  memset(bytes, 0, length);
  __asm__ volatile("" : : "r"(bytes) : "memory");
}

/* Well-known paths. Each function returns false if the path cannot be determined. */

bool find_home(char path[PATH_ROOM]);
bool find_working_folder(char path[PATH_ROOM]);
bool find_program(char path[PATH_ROOM]);
/* The path by which the program loaded this library. */
bool find_this_library(char path[PATH_ROOM]);
/* The folder with the CA certificate and the `data` folder of AWS's client, on systems that store them apart from programs. */
bool find_client_data(char path[PATH_ROOM]);
/* Resolves an existing path to an absolute path without links and `..`. */
bool find_real_path(const char *path, char real[PATH_ROOM]);
/* The length of the drive or share prefix of a path, which has no parent. */
size_t length_of_root(const char *path);

/* Files */

bool exists(const char *path);
problem_t check_readable(const char *path);
/* Reads at most `room` bytes and returns their count, or 0 if nothing could be read. */
size_t read_file(const char *path, unsigned char *bytes, size_t room);
/* Appends atomically, even while other processes append. Creates the file, but not its folder. */
problem_t append_to_file(const char *path, const char *text, size_t length);
/* Returns false if the path is not a regular file. */
bool find_time_of_change(const char *path, time_t *time);
/* Never replaces an existing file, so only one of several racing processes succeeds. */
void rename_file(const char *path, const char *new_path);
void make_folder(const char *path);

/* Streams. One thread may send while another one receives. No other program inherits them, and they raise no signal. */

/* Timeouts for a host that is switched off or disconnected, and therefore never responds. */
enum { CONNECT_SECONDS_MAX = 3, SILENT_SECONDS_MAX = 15, PROBE_SECONDS = 5, PROBES_MAX = 2 };

/* Connects to a Unix socket or a named pipe. On failure, returns false with the reason in `why`. */
bool stream_open_here(const char *path, stream_t *stream, char *why, size_t room);
/* Connects over TCP. On failure, `why` has the reason. */
typedef enum { CONNECTED, UNKNOWN_HOST, NOT_CONNECTED } connected_t;
connected_t stream_open_to(const char *host, const char *port, stream_t *stream, char *why, size_t room);
/* Whether a network interface of this machine has the IPv4 address. Sends nothing. */
bool is_own_address(const uint8_t address[4]);
/* Returns how many bytes may have been sent. If that is less than `length`, the stream is unusable. */
size_t stream_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos);
/* Waits up to one second. Returns the number of bytes, 0 on timeout, or -1 if the stream has ended. */
ptrdiff_t stream_receive(const stream_t *stream, void *bytes, size_t room);
/* Whether `stream_receive` would not wait. */
bool stream_is_readable(const stream_t *stream);
/* Wakes other threads that are blocked on the stream. */
void stream_break(const stream_t *stream);
void stream_close(const stream_t *stream);

#endif
