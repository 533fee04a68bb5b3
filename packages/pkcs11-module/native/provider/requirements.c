/* What AWS's provider needs, and this one unless their rules are off: OpenSSL 3.2, and a cluster that answers while OpenSSL loads it. */
#include <stdatomic.h>
#include <string.h>

#include "../address.h"
#include "../keys/login.h"
#include "../link.h"
#include "../reason.h"
#include "provider.h"

static atomic_bool is_version_accepted;

bool accepts_version(const provider_t *provider) {
  if (is_version_accepted || libcrypto.OpenSSL_version_num() >= 0x30200000UL) return true;
  if (!instance_refuses("provider-openssl")) return is_version_accepted = true;
  return fail_unsupported(provider, refused("C_Initialize", CKR_FUNCTION_NOT_SUPPORTED,
                                            "AWS's provider needs OpenSSL 3.2 or newer, and so does hsmlab's. With this older "
                                            "OpenSSL, use the engine cloudhsm" RULE_NOTE("provider-openssl")));
}

/*
 * A test kit sets HSMLAB_DATA after `may_load` has connected to the shell's instance, so a changed value closes that connection.
 * Signatures do not check the variable: they run in other threads, where reading it would race with the program's setenv.
 */
void follow_data_folder(void) {
  static mutex_t lock = MUTEX_INITIALIZER;
  static char followed[PATH_ROOM];
  ON_HEAP(char, data, PATH_ROOM);
  if (!read_variable("HSMLAB_DATA", data)) return;
  mutex_lock(&lock);
  if (strcmp(data, followed) != 0) hsm_close();
  strcpy(followed, data);
  mutex_unlock(&lock);
}

/* A connection to another host would need OpenSSL, which may still be initializing itself. `is_active` and signatures check that case. */
bool may_load(const provider_t *provider) {
  follow_data_folder();
  if (!is_instance_here()) return true;
  if (!accepts_version(provider)) return false;
  return !instance_refuses("?start-without-hsm") || login_connect() || fail(provider, last_reason());
}

/* Without an instance the mode is unknown, and `login_connect` prints why. */
bool is_active(const provider_t *provider) {
  if (!login_connect()) return !link_was_refused();
  if (accepts_version(provider)) return true;
  print_reason();
  return false;
}
