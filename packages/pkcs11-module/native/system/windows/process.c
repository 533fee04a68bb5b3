/* Time, threads, the process and well-known paths. */
#include "win32.h"

#include <bcrypt.h>
#include <stdio.h>

#include "../../path.h"

const char *explain_problem(problem_t problem, char text[EXPLANATION_ROOM]) {
  WCHAR wide[EXPLANATION_ROOM];
  DWORD flags = FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS | FORMAT_MESSAGE_MAX_WIDTH_MASK;
  DWORD length = FormatMessageW(flags, NULL, (DWORD)problem, 0, wide, EXPLANATION_ROOM, NULL);
  while (length > 0 && (wide[length - 1] <= L' ' || wide[length - 1] == L'.')) wide[--length] = L'\0';
  if (length > 0 && from_wide(wide, text, EXPLANATION_ROOM)) return text;
  snprintf(text, EXPLANATION_ROOM, problem < 0 ? "error 0x%x of Windows" : "error %u of Windows", (unsigned)problem);
  return text;
}

bool is_denied(problem_t problem) { return problem == ERROR_ACCESS_DENIED; }
bool is_missing(problem_t problem) { return problem == ERROR_FILE_NOT_FOUND || problem == ERROR_PATH_NOT_FOUND; }

int64_t now_nanos(void) {
  LARGE_INTEGER ticks, rate;
  QueryPerformanceCounter(&ticks);
  QueryPerformanceFrequency(&rate);
  return ticks.QuadPart / rate.QuadPart * SECOND_NANOS + ticks.QuadPart % rate.QuadPart * SECOND_NANOS / rate.QuadPart;
}

int64_t wall_millis(void) {
  FILETIME now;
  GetSystemTimeAsFileTime(&now);
  return millis_of(now);
}

struct tm utc_of(time_t time) {
  struct tm utc = { 0 };
  gmtime_s(&utc, &time);
  return utc;
}

_Static_assert(sizeof(mutex_t) == sizeof(SRWLOCK) && sizeof(condition_t) == sizeof(CONDITION_VARIABLE), "see types.h");

void mutex_init(mutex_t *mutex) { InitializeSRWLock((SRWLOCK *)mutex); }
void mutex_lock(mutex_t *mutex) { AcquireSRWLockExclusive((SRWLOCK *)mutex); }
void mutex_unlock(mutex_t *mutex) { ReleaseSRWLockExclusive((SRWLOCK *)mutex); }
void condition_init(condition_t *condition) { InitializeConditionVariable((CONDITION_VARIABLE *)condition); }
void condition_destroy(condition_t *condition) { (void)condition; }
void condition_signal(condition_t *condition) { WakeConditionVariable((CONDITION_VARIABLE *)condition); }

void condition_wait(condition_t *condition, mutex_t *mutex, int64_t deadline_nanos) {
  SleepConditionVariableSRW((CONDITION_VARIABLE *)condition, (SRWLOCK *)mutex, millis_until(deadline_nanos), 0);
}

static HINSTANCE this_library;
static DWORD thread_slot = FLS_OUT_OF_INDEXES;

static void WINAPI free_thread_memory(void *memory) {
  if (memory != NULL) HeapFree(GetProcessHeap(), 0, memory);
}

/*
 * Runs under the loader lock, so it calls only kernel32 and never blocks. FlsFree frees the memory of all threads, so no thread calls into
 * this library after it is unloaded. At process exit the other threads were killed at arbitrary points, so nothing is cleaned up, and
 * Windows closes the connections.
 */
BOOL WINAPI DllMain(HINSTANCE library, DWORD reason, void *is_end_of_process) {
  if (reason == DLL_PROCESS_ATTACH) {
    this_library = library;
    thread_slot = FlsAlloc(free_thread_memory);
  }
  if (reason == DLL_PROCESS_DETACH && is_end_of_process == NULL && thread_slot != FLS_OUT_OF_INDEXES) FlsFree(thread_slot);
  return TRUE;
}

void *thread_memory(size_t size) {
  if (thread_slot == FLS_OUT_OF_INDEXES) return NULL;
  void *memory = FlsGetValue(thread_slot);
  if (memory != NULL) return memory;
  memory = HeapAlloc(GetProcessHeap(), HEAP_ZERO_MEMORY, size);
  if (memory == NULL || FlsSetValue(thread_slot, memory)) return memory;
  free_thread_memory(memory);
  return NULL;
}

/* Windows has no fork. */
void after_fork(void (*in_child)(void)) { (void)in_child; }

problem_t draw_random(void *bytes, size_t length) {
  return BCryptGenRandom(NULL, bytes, (ULONG)length, BCRYPT_USE_SYSTEM_PREFERRED_RNG);
}

/* Avoids getenv, which reads this C runtime's copy of the environment and misses changes made by the program's runtime. */
bool read_variable(const char *name, char value[PATH_ROOM]) {
  ON_HEAP(WCHAR, wide, PATH_ROOM, false);
  WCHAR wide_name[64];
  return to_wide(name, wide_name, ARRAYSIZE(wide_name)) &&
         path_from(wide, GetEnvironmentVariableW(wide_name, wide, PATH_ROOM), value);
}

/* A console would decode bytes by its code page. Files and pipes get UTF-8. */
void write_to_standard_error(const char *text, size_t length) {
  HANDLE errors = GetStdHandle(STD_ERROR_HANDLE);
  ON_HEAP(WCHAR, wide, PATH_ROOM);
  DWORD mode, written;
  if (errors == NULL || errors == INVALID_HANDLE_VALUE) return;
  int count = GetConsoleMode(errors, &mode) ? MultiByteToWideChar(CP_UTF8, 0, text, (int)length, wide, PATH_ROOM) : 0;
  if (count > 0) WriteConsoleW(errors, wide, (DWORD)count, &written, NULL);
  else WriteFile(errors, text, (DWORD)length, &written, NULL);
}

bool find_home(char path[PATH_ROOM]) { return read_variable("USERPROFILE", path); }

bool find_working_folder(char path[PATH_ROOM]) {
  ON_HEAP(WCHAR, wide, PATH_ROOM, false);
  return path_from(wide, GetCurrentDirectoryW(PATH_ROOM, wide), path);
}

static bool find_file_of(HINSTANCE loaded, char path[PATH_ROOM]) {
  ON_HEAP(WCHAR, wide, PATH_ROOM, false);
  return path_from(wide, GetModuleFileNameW(loaded, wide, PATH_ROOM), path);
}

bool find_program(char path[PATH_ROOM]) { return find_file_of(NULL, path); }
bool find_this_library(char path[PATH_ROOM]) { return find_file_of(this_library, path); }

bool find_client_data(char path[PATH_ROOM]) {
  ON_HEAP(char, shared, PATH_ROOM, false);
  return join(path, read_variable("ProgramData", shared) ? shared : "C:\\ProgramData", "Amazon/CloudHSM");
}
