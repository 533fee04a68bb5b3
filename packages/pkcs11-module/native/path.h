/* String functions for paths. `/` is a separator on every system. Each function returns false if its result would be too long. */
#ifndef HSMLAB_PATH_H
#define HSMLAB_PATH_H

#include "system.h"

static inline bool is_separator(char character) { return character == '/' || character == SEPARATOR; }

/* Returns the last component of a path. */
const char *name_in(const char *path);
bool is_absolute(const char *path);

bool copy_path(char path[PATH_ROOM], const char *from);
/* Joins with the system's separator. */
bool join(char path[PATH_ROOM], const char *folder, const char *name);
/* Removes the last component. Returns false if the path has no parent. */
bool to_parent(char *path);

/* Expands a leading `~` to the home folder. Also returns false if there is no home folder. */
bool with_home(const char *path, char expanded[PATH_ROOM]);

#endif
