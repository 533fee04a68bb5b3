/* The registry of all handles and buffers that the program holds. */
#include <stdlib.h>

#include "ksp.h"

typedef struct entry {
  struct entry *next;
  handle_kind_t kind;
  ULONG_PTR handle;
  size_t size;
  _Alignas(16) BYTE content[];
} entry_t;

static mutex_t lock = MUTEX_INITIALIZER;
static entry_t *entries;
static ULONG_PTR last_serial;

static SECURITY_STATUS unknown(handle_kind_t kind) {
  if (kind == BUFFER) return deny(NTE_FAIL, "The provider did not allocate this buffer, or it has been freed");
  if (kind == ENUMERATION) return deny(NTE_INVALID_PARAMETER, "*ppEnumState is not a running enumeration. Set it to null to begin one");
  return deny(NTE_INVALID_HANDLE, "The %s handle was never opened, or has been freed", kind == KEY ? "key" : "provider");
}

/* Returns the link to the entry, or the null link at the end. Programs free an enumeration as a buffer. */
static entry_t **find(handle_kind_t kind, ULONG_PTR handle) {
  entry_t **link = &entries;
  for (; *link != NULL; link = &(*link)->next) {
    if ((*link)->handle == handle && ((*link)->kind == kind || (kind == BUFFER && (*link)->kind == ENUMERATION))) break;
  }
  return link;
}

SECURITY_STATUS handle_add(handle_kind_t kind, const void *content, size_t size, ULONG_PTR *handle) {
  entry_t *entry = malloc(sizeof *entry + size);
  if (entry == NULL) return deny(NTE_FAIL, "The program is out of memory");
  mutex_lock(&lock);
  *handle = kind == PROVIDER || kind == KEY ? ++last_serial : (ULONG_PTR)entry->content;
  *entry = (entry_t){ entries, kind, *handle, size };
  memcpy(entry->content, content, size);
  entries = entry;
  mutex_unlock(&lock);
  return ERROR_SUCCESS;
}

SECURITY_STATUS handle_read(handle_kind_t kind, ULONG_PTR handle, size_t offset, void *content, size_t size) {
  mutex_lock(&lock);
  const entry_t *entry = *find(kind, handle);
  bool is_known = entry != NULL && offset + size <= entry->size;
  if (is_known) memcpy(content, entry->content + offset, size);
  mutex_unlock(&lock);
  return is_known ? ERROR_SUCCESS : unknown(kind);
}

SECURITY_STATUS handle_write(handle_kind_t kind, ULONG_PTR handle, const void *content, size_t size) {
  mutex_lock(&lock);
  entry_t *entry = *find(kind, handle);
  if (entry != NULL) memcpy(entry->content, content, size);
  mutex_unlock(&lock);
  return entry != NULL ? ERROR_SUCCESS : unknown(kind);
}

SECURITY_STATUS handle_remove(handle_kind_t kind, ULONG_PTR handle) {
  mutex_lock(&lock);
  entry_t **link = find(kind, handle), *entry = *link;
  if (entry != NULL) *link = entry->next;
  mutex_unlock(&lock);
  if (entry == NULL) return unknown(kind);
  free(entry);
  return ERROR_SUCCESS;
}
