/* Writes the log configured in the program's own settings. For settings in a data folder, the instance writes the log. */
#ifndef HSMLAB_LOG_H
#define HSMLAB_LOG_H

#include <stdbool.h>
#include <stddef.h>

/* Reads the `logging` section of a settings file. NULL disables the log. Must be called before other threads use the module. */
void log_open(const char *settings);

/* Writes a line with a timestamp. `level` is a value of `log_level`, such as "error". */
void log_line(const char *level, const char *text, size_t length);

/* Logs a successful call at level debug. */
void log_success(const char *function);

#endif
