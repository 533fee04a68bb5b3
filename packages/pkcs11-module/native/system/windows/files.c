#include "win32.h"

#include <wchar.h>

#include "../../path.h"

/* Windows accepts a path longer than MAX_PATH only if it is absolute and has one of these prefixes. */
static const WCHAR LONG_PATH[] = L"\\\\?\\", LONG_SHARE[] = L"\\\\?\\UNC\\";
enum { LONG_PATH_LENGTH = ARRAYSIZE(LONG_PATH) - 1, LONG_SHARE_LENGTH = ARRAYSIZE(LONG_SHARE) - 1 };
/* A folder's path must leave room for a file name of 12 characters. */
enum { SHORT_PATH_MAX = MAX_PATH - 13, WIDE_ROOM = PATH_ROOM + LONG_SHARE_LENGTH };

/* Converts a path for the Windows API. The result points into `room`. It is empty on failure, so the API call fails too. */
static const WCHAR *wide_path(const char *path, WCHAR room[WIDE_ROOM]) {
  ON_HEAP(WCHAR, given, PATH_ROOM, L"");
  WCHAR *full = room + LONG_SHARE_LENGTH;
  DWORD length = to_wide(path, given, PATH_ROOM) ? GetFullPathNameW(given, PATH_ROOM, full, NULL) : 0;
  if (length == 0 || length >= PATH_ROOM) return L"";
  if (length <= SHORT_PATH_MAX || wcsncmp(full, LONG_PATH, LONG_PATH_LENGTH) == 0) return full;
  if (*full == L'\\') return wmemcpy(full + 2 - LONG_SHARE_LENGTH, LONG_SHARE, LONG_SHARE_LENGTH);
  return wmemcpy(full - LONG_PATH_LENGTH, LONG_PATH, LONG_PATH_LENGTH);
}

/* Opens a file or folder. Other processes may still write, rename and remove it. */
static HANDLE open_path(const char *path, DWORD access, DWORD disposition) {
  WCHAR *room = malloc(WIDE_ROOM * sizeof *room);
  DWORD shared = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
  /* The path may name a pipe, whose server must not impersonate this program's user. */
  DWORD flags = (access == 0 ? FILE_FLAG_BACKUP_SEMANTICS : 0) | SECURITY_SQOS_PRESENT | SECURITY_IDENTIFICATION;
  HANDLE file = CreateFileW(room == NULL ? L"" : wide_path(path, room), access, shared, NULL, disposition, flags, NULL);
  DWORD error = room == NULL ? ERROR_NOT_ENOUGH_MEMORY : GetLastError();
  free(room);
  SetLastError(error);
  return file;
}

bool find_real_path(const char *path, char real[PATH_ROOM]) {
  ON_HEAP(WCHAR, wide, WIDE_ROOM, false);
  WCHAR *name = wide;
  HANDLE file = open_path(path, 0, OPEN_EXISTING);
  if (file == INVALID_HANDLE_VALUE) return false;
  DWORD length = GetFinalPathNameByHandleW(file, wide, PATH_ROOM, FILE_NAME_NORMALIZED | VOLUME_NAME_DOS);
  CloseHandle(file);
  /* Some drives, such as RAM disks, do not report a final path. */
  if (length == 0 || length >= PATH_ROOM) name = (WCHAR *)wide_path(path, wide);
  if (wcsncmp(name, LONG_SHARE, LONG_SHARE_LENGTH) == 0) *(name += LONG_SHARE_LENGTH - 2) = L'\\';
  else if (wcsncmp(name, LONG_PATH, LONG_PATH_LENGTH) == 0) name += LONG_PATH_LENGTH;
  return from_wide(name, real, PATH_ROOM);
}

/* The root is `C:` or `\\server\share`. The second form also covers `\\?\C:`. */
size_t length_of_root(const char *path) {
  if (path[0] != '\0' && path[1] == ':') return 2;
  if (!is_separator(path[0]) || !is_separator(path[1])) return 0;
  size_t length = 2 + strcspn(path + 2, "\\/");
  return path[length] == '\0' ? length : length + 1 + strcspn(path + length + 1, "\\/");
}

bool exists(const char *path) {
  ON_HEAP(WCHAR, room, WIDE_ROOM, false);
  return GetFileAttributesW(wide_path(path, room)) != INVALID_FILE_ATTRIBUTES;
}

problem_t check_readable(const char *path) {
  HANDLE file = open_path(path, GENERIC_READ, OPEN_EXISTING);
  if (file == INVALID_HANDLE_VALUE) return (problem_t)GetLastError();
  CloseHandle(file);
  return 0;
}

size_t read_file(const char *path, unsigned char *bytes, size_t room) {
  HANDLE file = open_path(path, GENERIC_READ, OPEN_EXISTING);
  if (file == INVALID_HANDLE_VALUE) return 0;
  size_t length = 0;
  for (DWORD got; length < room && ReadFile(file, bytes + length, (DWORD)(room - length), &got, NULL) && got > 0;) length += got;
  CloseHandle(file);
  return length;
}

problem_t append_to_file(const char *path, const char *text, size_t length) {
  HANDLE file = open_path(path, FILE_APPEND_DATA, OPEN_ALWAYS);
  if (file == INVALID_HANDLE_VALUE) return (problem_t)GetLastError();
  DWORD written;
  problem_t problem = WriteFile(file, text, (DWORD)length, &written, NULL) ? 0 : (problem_t)GetLastError();
  CloseHandle(file);
  return problem;
}

bool find_time_of_change(const char *path, time_t *time) {
  ON_HEAP(WCHAR, room, WIDE_ROOM, false);
  WIN32_FILE_ATTRIBUTE_DATA found;
  if (!GetFileAttributesExW(wide_path(path, room), GetFileExInfoStandard, &found)) return false;
  *time = millis_of(found.ftLastWriteTime) / 1000;
  return (found.dwFileAttributes & (FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_DEVICE)) == 0;
}

void rename_file(const char *path, const char *new_path) {
  ON_HEAP(WCHAR, room, WIDE_ROOM);
  ON_HEAP(WCHAR, new_room, WIDE_ROOM);
  MoveFileW(wide_path(path, room), wide_path(new_path, new_room));
}

void make_folder(const char *path) {
  ON_HEAP(WCHAR, room, WIDE_ROOM);
  CreateDirectoryW(wide_path(path, room), NULL);
}
