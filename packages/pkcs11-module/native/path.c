#include "path.h"

#include <stdio.h>

const char *name_in(const char *path) {
  const char *name = path + strlen(path);
  while (name > path && !is_separator(name[-1])) name--;
  return name;
}

bool is_absolute(const char *path) { return is_separator(*path) || length_of_root(path) > 0; }

bool copy_path(char path[PATH_ROOM], const char *from) { return strlen(from) < PATH_ROOM && strcpy(path, from) != NULL; }

bool join(char path[PATH_ROOM], const char *folder, const char *name) {
  int length = snprintf(path, PATH_ROOM, "%s/%s", folder, name);
  for (char *at = path; *at != '\0'; at++) if (*at == '/') *at = SEPARATOR;
  return length > 0 && length < PATH_ROOM;
}

bool to_parent(char *path) {
  size_t length = (size_t)(name_in(path) - path);
  if (length <= length_of_root(path)) return false;
  path[length - 1] = '\0';
  return true;
}

bool with_home(const char *path, char expanded[PATH_ROOM]) {
  ON_HEAP(char, home, PATH_ROOM, false);
  if (path[0] != '~' || (!is_separator(path[1]) && path[1] != '\0')) return copy_path(expanded, path);
  return find_home(home) && snprintf(expanded, PATH_ROOM, "%s%s", home, path + 1) < PATH_ROOM;
}
