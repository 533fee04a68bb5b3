/* Converts strings and times to and from their Windows API forms. A string conversion returns false if the result does not fit. */
#ifndef HSMLAB_WIN32_H
#define HSMLAB_WIN32_H

#define WIN32_LEAN_AND_MEAN
#include <windows.h>

#include "../../system.h"

/* `room` counts characters, including the null terminator. */
static inline bool to_wide(const char *text, WCHAR *wide, size_t room) {
  return MultiByteToWideChar(CP_UTF8, 0, text, -1, wide, (int)room) > 0;
}

static inline bool from_wide(const WCHAR *wide, char *text, size_t room) {
  return WideCharToMultiByte(CP_UTF8, 0, wide, -1, text, (int)room, NULL, NULL) > 0;
}

/* Converts the result of an API call that returns a path's length: 0 on failure, or at least the buffer size if it is too long. */
static inline bool path_from(const WCHAR wide[PATH_ROOM], DWORD length, char path[PATH_ROOM]) {
  return length > 0 && length < PATH_ROOM && from_wide(wide, path, PATH_ROOM);
}

/* Milliseconds since 1970. A FILETIME counts units of 100 ns since 1601. */
static inline int64_t millis_of(FILETIME time) {
  return (int64_t)((uint64_t)time.dwHighDateTime << 32 | time.dwLowDateTime) / 10000 - INT64_C(11644473600000);
}

static inline DWORD millis_until(int64_t deadline_nanos) {
  int64_t left = deadline_nanos - now_nanos();
  return left <= 0 ? 0 : (DWORD)(left / 1000000) + 1;
}

#endif
