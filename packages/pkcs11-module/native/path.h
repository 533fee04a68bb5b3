/* Paths as texts. `/` parts their names on every system. Each function is false where its result would be too long. */
#ifndef HSMLAB_PATH_H
#define HSMLAB_PATH_H

#include "system.h"

static inline bool is_separator(char character) { return character == '/' || character == SEPARATOR; }

/* What follows the last separator. */
const char *name_in(const char *path);
bool is_absolute(const char *path);

bool copy_path(char path[PATH_ROOM], const char *from);
/* With the system's separators. */
bool join(char path[PATH_ROOM], const char *folder, const char *name);
/* Cuts the last name off; false where nothing is above it. */
bool to_parent(char *path);

/* `path` with the home folder in the place of a leading `~`. False also where there is no home folder. */
bool with_home(const char *path, char expanded[PATH_ROOM]);

#endif
