/* The log that the program's own settings name. The log of settings in a data folder is written by the product. */
#ifndef HSMLAB_LOG_H
#define HSMLAB_LOG_H

#include <stdbool.h>
#include <stddef.h>

/* Reads `logging` of a settings file; NULL: there is no log. To be called before other threads call anything. */
void log_open(const char *settings);

/* Writes a line with the time before it. `level` is that of `log_level`, such as "error". */
void log_line(const char *level, const char *text, size_t length);

/* At level debug: a call that was CKR_OK. */
void log_success(const char *function);

#endif
