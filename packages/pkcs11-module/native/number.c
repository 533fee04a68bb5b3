#include "number.h"

#include <stdatomic.h>

#include "system.h"

/*
 * The server's object handles have 49 bits, and the handles of one HSM are close together. A 32-bit handle therefore consists of a page
 * number and the low 16 bits of the server's handle. The page stores the remaining bits. Each C_Initialize adds pages, which eventually
 * replace the oldest. There is no page 0, and no handle is negative as an `int`.
 */
enum { PAGE_BITS = 16, IN_PAGE = (1 << PAGE_BITS) - 1, PAGES = 1 << 15 };
enum { IS_PAGED = sizeof(CK_OBJECT_HANDLE) < sizeof(uint64_t) };

static _Atomic uint64_t pages[PAGES];
static mutex_t lock = MUTEX_INITIALIZER;
/* Pages 1 to `used` are in use. */
static _Atomic size_t used;

static size_t page_of(uint64_t upper) {
  static size_t newest;
  mutex_lock(&lock);
  size_t page = used;
  while (page > 0 && pages[page] != upper) page--;
  if (page == 0) {
    page = newest = newest % (PAGES - 1) + 1;
    pages[page] = upper;
    if (page > used) used = page;
  }
  mutex_unlock(&lock);
  return page;
}

/* A handle that the module never issued is sent unchanged, and the server refuses it. */
void put_object(message_t *message, CK_OBJECT_HANDLE object) {
  size_t page = IS_PAGED ? object >> PAGE_BITS : 0;
  put_u64(message, page > 0 && page <= used ? pages[page] << PAGE_BITS | (object & IN_PAGE) : object);
}

CK_OBJECT_HANDLE get_object(reader_t *reader) {
  uint64_t object = get_u64(reader);
  return IS_PAGED && object != 0 ? page_of(object >> PAGE_BITS) << PAGE_BITS | (object & IN_PAGE) : object;
}
