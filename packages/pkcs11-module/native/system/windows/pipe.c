/* Pipes use overlapped I/O. Otherwise a thread that waits for data would block the threads that send. */
#include "pipe.h"

#include "win32.h"

#include <aclapi.h>
#include <stdio.h>

/* A pipe is busy until its server has created a new pipe instance for the next client. */
enum { BUSY_SECONDS_MAX = 10 };

static HANDLE open_pipe(const WCHAR *name) {
  /* The server may identify the user, but not impersonate them. */
  DWORD flags = FILE_FLAG_OVERLAPPED | SECURITY_SQOS_PRESENT | SECURITY_IDENTIFICATION;
  int64_t deadline = now_nanos() + BUSY_SECONDS_MAX * SECOND_NANOS;
  for (;;) {
    HANDLE pipe = CreateFileW(name, GENERIC_READ | GENERIC_WRITE, 0, NULL, OPEN_EXISTING, flags, NULL);
    if (pipe != INVALID_HANDLE_VALUE || GetLastError() != ERROR_PIPE_BUSY) return pipe;
    DWORD left = millis_until(deadline);
    if (left == 0) break;
    WaitNamedPipeW(name, left);
  }
  SetLastError(ERROR_PIPE_BUSY);
  return INVALID_HANDLE_VALUE;
}

/* `kind`: TokenUser or TokenOwner. Both structures begin with the SID. */
static bool is_in_token(PSID sid, TOKEN_INFORMATION_CLASS kind) {
  union { PSID sid; BYTE bytes[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE]; } own;
  HANDLE token;
  DWORD length;
  if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)) return false;
  bool is_same = GetTokenInformation(token, kind, &own, sizeof own, &length) && EqualSid(sid, own.sid);
  CloseHandle(token);
  return is_same;
}

/* Pipe names are shared by all users. While hsmlab is stopped, another user could create its pipe and receive the PIN. */
static bool is_owner_trusted(HANDLE pipe) {
  PSID owner = NULL;
  PSECURITY_DESCRIPTOR descriptor = NULL;
  if (GetSecurityInfo(pipe, SE_KERNEL_OBJECT, OWNER_SECURITY_INFORMATION, &owner, NULL, NULL, NULL, &descriptor) != 0) return false;
  /* Windows gives every pipe an owner. Wine gives none, and has only one user. */
  bool is_trusted = owner == NULL || is_in_token(owner, TokenUser) || is_in_token(owner, TokenOwner) ||
                    IsWellKnownSid(owner, WinBuiltinAdministratorsSid) || IsWellKnownSid(owner, WinLocalSystemSid);
  LocalFree(descriptor);
  return is_trusted;
}

/* Returns the reason if the pipe cannot be opened, otherwise NULL. */
static const char *open_stream(const char *path, stream_t *stream, char text[EXPLANATION_ROOM]) {
  ON_HEAP(WCHAR, name, PATH_ROOM, "there is no memory");
  /* Reject other paths, which would name a regular file or a pipe on another host. */
  bool is_pipe = _strnicmp(path, "\\\\.\\pipe\\", 9) == 0 || _strnicmp(path, "\\\\?\\pipe\\", 9) == 0;
  if (!is_pipe || !to_wide(path, name, PATH_ROOM)) return "this is not a named pipe. hsmlab env prints the name of hsmlab's";
  HANDLE pipe = open_pipe(name);
  if (pipe == INVALID_HANDLE_VALUE) return explain_problem((problem_t)GetLastError(), text);
  stream->pipe = pipe;
  if (!is_owner_trusted(pipe)) return "the pipe is another user's. Start hsmlab as this user, or with --listen";
  HANDLE *events[] = { &stream->sent, &stream->received, &stream->broken };
  for (size_t i = 0; i < ARRAYSIZE(events); i++) {
    *events[i] = CreateEventW(NULL, TRUE, FALSE, NULL);
    if (*events[i] == NULL) return explain_problem((problem_t)GetLastError(), text);
  }
  return NULL;
}

bool stream_open_here(const char *path, stream_t *stream, char *why, size_t room) {
  char text[EXPLANATION_ROOM];
  *stream = (stream_t){ 0 };
  const char *problem = open_stream(path, stream, text);
  if (problem == NULL) return true;
  snprintf(why, room, "%s", problem);
  pipe_close(stream);
  return false;
}

/* Waits for a pending call, or cancels it. Afterwards Windows no longer uses the buffer or `call`. */
static bool finish(const stream_t *stream, OVERLAPPED *call, DWORD millis_max, DWORD *count) {
  HANDLE events[] = { call->hEvent, stream->broken };
  if (WaitForMultipleObjects(2, events, FALSE, millis_max) != WAIT_OBJECT_0) CancelIoEx(stream->pipe, call);
  return GetOverlappedResult(stream->pipe, call, count, TRUE);
}

size_t pipe_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos) {
  OVERLAPPED call = { .hEvent = stream->sent };
  DWORD sent = 0;
  if (!WriteFile(stream->pipe, bytes, (DWORD)length, NULL, &call) && GetLastError() != ERROR_IO_PENDING) return 0;
  /* A failed write does not report how many bytes were sent. */
  return finish(stream, &call, millis_until(deadline_nanos), &sent) ? sent : length - 1;
}

ptrdiff_t pipe_receive(const stream_t *stream, void *bytes, size_t room) {
  OVERLAPPED call = { .hEvent = stream->received };
  DWORD got = 0;
  if (!ReadFile(stream->pipe, bytes, (DWORD)room, NULL, &call) && GetLastError() != ERROR_IO_PENDING) return -1;
  if (finish(stream, &call, 1000, &got)) return got;
  return GetLastError() == ERROR_OPERATION_ABORTED && WaitForSingleObject(stream->broken, 0) == WAIT_TIMEOUT ? 0 : -1;
}

void pipe_break(const stream_t *stream) { SetEvent(stream->broken); }

void pipe_close(const stream_t *stream) {
  HANDLE handles[] = { stream->pipe, stream->sent, stream->received, stream->broken };
  for (size_t i = 0; i < ARRAYSIZE(handles); i++) if (handles[i] != NULL) CloseHandle(handles[i]);
}
