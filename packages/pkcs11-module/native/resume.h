/* Restores sessions and logins on a new connection, after the instance has restarted. */
#ifndef HSMLAB_RESUME_H
#define HSMLAB_RESUME_H

#include "link.h"

/* Reopens the session on the server if necessary. Returns CKR_DEVICE_ERROR while that is not possible. */
CK_RV resume_session(link_t *link, session_t *session);
/* Restores a slot before a new session is opened in it, because all sessions of a slot share its login. */
CK_RV resume_slot(link_t *link, CK_SLOT_ID id);

#endif
