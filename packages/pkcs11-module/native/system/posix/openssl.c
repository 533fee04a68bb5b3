#define _GNU_SOURCE
#include "openssl.h"

#include <dlfcn.h>
#include <pthread.h>

#ifdef __APPLE__
/* The paths of Homebrew (Apple silicon and Intel) and MacPorts. Loading the system's libssl.dylib would abort the program. */
static const char *const NAMES[] = { "/opt/homebrew/opt/openssl@3/lib/libssl.3.dylib", "/usr/local/opt/openssl@3/lib/libssl.3.dylib",
                                     "/opt/local/libexec/openssl3/lib/libssl.3.dylib" };
const char NO_OPENSSL[] = "the connection needs OpenSSL 3 of Homebrew or MacPorts, for the program's processor: brew install openssl@3";
#else
static const char *const NAMES[] = { "libssl.so.3", "libssl.so.1.1", "libssl.so" };
const char NO_OPENSSL[] = "this machine has no OpenSSL (libssl.so.3 or libssl.so.1.1), which the connection needs";
#endif

static openssl_t functions;
static bool loaded;

static bool find_all(void *library) {
#define FIND(type, name, arguments) \
  if ((*(void **)&functions.name = dlsym(library, #name)) == NULL) return false;
  OPENSSL_FUNCTIONS(FIND)
#undef FIND
  *(void **)&functions.OSSL_LIB_CTX_new = dlsym(library, "OSSL_LIB_CTX_new");
  *(void **)&functions.SSL_CTX_new_ex = dlsym(library, "SSL_CTX_new_ex");
  *(void **)&functions.X509_new_ex = dlsym(library, "X509_new_ex");
  *(void **)&functions.PEM_read_bio_PrivateKey_ex = dlsym(library, "PEM_read_bio_PrivateKey_ex");
  return true;
}

static void load(void) {
  /* The library must prefer its own symbols, because some programs, such as Node, export another OpenSSL. */
  int flags = RTLD_NOW | RTLD_LOCAL;
/* Sanitizers refuse the flag. */
#if defined(RTLD_DEEPBIND) && !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
  flags |= RTLD_DEEPBIND;
#endif
  for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES && !loaded; i++) {
    void *library = dlopen(NAMES[i], flags);
    loaded = library != NULL && find_all(library);
  }
}

const openssl_t *openssl_load(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, load);
  return loaded ? &functions : NULL;
}
